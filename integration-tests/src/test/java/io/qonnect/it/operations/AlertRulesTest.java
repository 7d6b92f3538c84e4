package io.qonnect.it.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AlertRulesTest {
    @ParameterizedTest
    @ValueSource(strings = {"hub-alerts.yaml", "sealing-alerts.yaml", "spread-alerts.yaml"})
    void passTheirUnitTests(String file) throws IOException, InterruptedException {
        assumeTrue(Prometheus.isInstalled() || System.getenv("CI") != null, "prometheus is not installed");
        Process promtool = new ProcessBuilder("promtool", "test", "rules", "src/test/prometheus/" + file)
                .redirectErrorStream(true)
                .start();
        String output = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(promtool.waitFor()).as(output).isZero();
    }
}
