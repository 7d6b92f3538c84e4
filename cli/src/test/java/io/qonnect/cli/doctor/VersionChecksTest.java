package io.qonnect.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class VersionChecksTest {
    @Test
    void namesWhoIsBehind() {
        Map<String, String> versions = new TreeMap<>(Map.of(
                "Streams",
                "0.10.0",
                "the lead",
                "0.10.0-rc.1",
                "the agent of a",
                "0.9.0",
                "the agent of b",
                "",
                "the agent of c",
                "9\u001b[2J"));
        assertThat(VersionChecks.of(versions)).singleElement().satisfies(finding -> {
            assertThat(finding.level()).isEqualTo(Finding.Level.warning);
            assertThat(finding.found())
                    .isEqualTo("Behind version 0.10.0: the agent of a (0.9.0), the agent of b (an earlier version),"
                            + " the agent of c (an earlier version), the lead (0.10.0-rc.1).");
        });
    }

    @Test
    void acceptsOneVersion() {
        assertThat(VersionChecks.of(Map.of("Streams", "1.0.0", "the lead", "1.0.0")))
                .extracting(Finding::level)
                .containsExactly(Finding.Level.ok);
    }
}
