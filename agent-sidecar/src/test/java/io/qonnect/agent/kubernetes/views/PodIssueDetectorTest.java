package io.qonnect.agent.kubernetes.views;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodIssueDetectorTest {

    @ParameterizedTest
    @CsvSource({"Never, 1, true", "Never, 0, true", "OnFailure, 0, true", "OnFailure, 1, false", "Always, 0, false"})
    void namesAProxyThatKeepsAJobFromEnding(String restartPolicy, int exitCode, boolean named) throws IOException {
        JsonNode pod = Json.mapper().readTree("""
    {"metadata": {"name": "job-1"}, "spec": {"restartPolicy": "%s"}, "status": {"containerStatuses": [
      {"name": "istio-proxy", "state": {"running": {}}}, {"name": "main", "state": {"terminated": {"exitCode": %d}}}]}}""".formatted(restartPolicy, exitCode));

        assertThat(Objects.requireNonNull(PodIssueDetector.of(pod)).message().contains("proxy still runs"))
                .isEqualTo(named);
    }
}
