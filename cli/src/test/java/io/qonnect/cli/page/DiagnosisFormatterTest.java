package io.qonnect.cli.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.analysis.doctor.Diagnosis;
import io.qonnect.client.analysis.doctor.Finding;
import io.qonnect.client.analysis.doctor.Harm;
import io.qonnect.client.reason.RunbookEntry;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DiagnosisFormatterTest {

    private static final Finding OK = Finding.builder(Finding.Area.kafka, Finding.Level.ok, "31 topics at kafka:9092.")
            .build();

    @Test
    void saysThatAllIsWell() {
        assertThat(DiagnosisFormatter.text(new Diagnosis(List.of(OK)), false)).isEqualTo("""
                kafka          ok        31 topics at kafka:9092.

                All is well.
                """);
    }

    @Test
    void beginsWithTheWorstHarm() {
        Finding outage = Finding.builder(Finding.Area.applications, Finding.Level.problem, "till/web is down.")
                .action("Uncordon fog-2.")
                .runbook(RunbookEntry.UNSCHEDULABLE)
                .harm(Harm.down)
                .build();

        assertThat(DiagnosisFormatter.text(
                        new Diagnosis(List.of(OK, note("A setting differs."), note("So does another."), outage)),
                        false))
                .isEqualTo("""
                DOWN
                applications   problem   till/web is down.
                                         do: Uncordon fog-2.
                                         see: docs/runbook.md#unschedulable

                FOR THE OPERATOR
                kafka          warning   A setting differs.
                               warning   So does another.

                IN ORDER
                kafka          ok        31 topics at kafka:9092.

                --details adds what operators need.
                1 problem, 2 warnings.
                """);
    }

    @Test
    void listsEverythingWithItsDetailsOnlyOnRequest() {
        Diagnosis many = new Diagnosis(IntStream.range(0, 15)
                .mapToObj(index -> note("Note " + index + "."))
                .toList());

        assertThat(DiagnosisFormatter.text(many, false))
                .contains("Note 11.", "3 more of this kind")
                .doesNotContain("Note 12.", "offset")
                .endsWith("15 warnings.\n");
        assertThat(DiagnosisFormatter.text(many, true))
                .contains("Note 14.", "detail: At offset 8.")
                .doesNotContain("more of this kind");
    }

    private static Finding note(String found) {
        return Finding.builder(Finding.Area.kafka, Finding.Level.warning, found)
                .detail("At offset 8.")
                .build();
    }
}
