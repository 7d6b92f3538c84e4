package io.qonnect.cli.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.doctor.Diagnosis;
import io.qonnect.client.doctor.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiagnosisFormatterTest {

    private static final Finding OK =
            new Finding(Finding.Area.kafka, Finding.Level.ok, "31 topics at kafka:9092.", null, null);

    @Test
    void saysThatAllIsWell() {
        assertThat(DiagnosisFormatter.text(new Diagnosis(List.of(OK)))).isEqualTo("""
                kafka          ok        31 topics at kafka:9092.

                All is well.
                """);
    }

    @Test
    void namesAnAreaOnceAndSaysWhatToDo() {
        Finding problem =
                new Finding(Finding.Area.kafka, Finding.Level.problem, "A topic is missing.", "Start a lead.", null);

        assertThat(DiagnosisFormatter.text(new Diagnosis(List.of(OK, problem)))).isEqualTo("""
                kafka          ok        31 topics at kafka:9092.
                               problem   A topic is missing.
                                         do: Start a lead.

                1 problem, 0 warnings.
                """);
    }
}
