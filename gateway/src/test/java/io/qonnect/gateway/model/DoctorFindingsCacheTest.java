package io.qonnect.gateway.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.analysis.doctor.Finding;
import io.qonnect.client.reason.RunbookEntry;
import java.util.List;
import org.junit.jupiter.api.Test;

class DoctorFindingsCacheTest {
    private final DoctorFindingsCache checkup = new DoctorFindingsCache(false);

    @Test
    void showsAFindingFromItsSecondLookUntilItIsGone() {
        checkup.update(waiting("for 31 s"));
        assertThat(checkup.findings()).isEmpty();

        checkup.update(waiting("for 61 s"));
        assertThat(checkup.findings()).extracting(Finding::found).containsExactly("for 61 s");

        checkup.update(List.of());
        assertThat(checkup.findings()).isEmpty();
    }

    private static List<Finding> waiting(String text) {
        return List.of(Finding.builder(Finding.Area.scoring, Finding.Level.problem, text)
                .runbook(RunbookEntry.NOTHING_SCORED)
                .build());
    }
}
