package io.qonnect.client.analysis.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.reason.RunbookEntry;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Requirements that tell findings apart by their codes, and by the names and values that they mention. */
final class ExpectedFinding {
    private ExpectedFinding() {}

    static Consumer<Finding> problem(Finding.Area area, RunbookEntry runbook, String... mentioned) {
        return of(Finding.Level.problem, area, runbook, mentioned);
    }

    static Consumer<Finding> warning(Finding.Area area, RunbookEntry runbook, String... mentioned) {
        return of(Finding.Level.warning, area, runbook, mentioned);
    }

    static Consumer<Finding> ok(Finding.Area area, String... mentioned) {
        return of(Finding.Level.ok, area, null, mentioned);
    }

    /** Requires the values in their order, in the sentence and the detail. */
    private static Consumer<Finding> of(
            Finding.Level level, Finding.Area area, @Nullable RunbookEntry runbook, String... mentioned) {
        return finding -> {
            assertThat(finding)
                    .extracting(Finding::level, Finding::area, Finding::runbook)
                    .containsExactly(level, area, runbook);
            if (mentioned.length > 0) {
                assertThat(finding.found() + " " + finding.detail()).containsSubsequence(mentioned);
            }
        };
    }
}
