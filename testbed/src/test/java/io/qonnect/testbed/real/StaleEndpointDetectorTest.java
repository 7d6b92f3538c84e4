package io.qonnect.testbed.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class StaleEndpointDetectorTest {
    private static final Instant RETURNED = Instant.parse("2026-03-01T12:00:00.400Z");
    private static final String BEFORE = "{\"running\": {\"startedAt\": \"2026-03-01T11:50:00Z\"}}";
    private static final String SINCE = "{\"running\": {\"startedAt\": \"2026-03-01T12:00:00Z\"}}";

    @Test
    void detectsPodStartedBeforePowerCut() {
        assertThat(areRenewed(slice("a", true), pod("a", BEFORE))).isFalse();
        assertThat(areRenewed(slice("a", true), pod("a", SINCE))).isTrue();
    }

    @Test
    void detectsMissingAndStoppedPods() {
        assertThat(areRenewed(slice("a", true), pod("b", SINCE))).isFalse();
        assertThat(areRenewed(slice("a", true), pod("a", "{\"waiting\": {}}"))).isFalse();
    }

    @Test
    void ignoresUnreadyAndForeignEndpoints() {
        assertThat(areRenewed(slice("a", false), pod("a", BEFORE))).isTrue();
        JsonNode apiServer = ConfigFiles.json("""
                {"endpoints": [{"addresses": ["10.131.16.1"], "conditions": {"ready": true}}]}
                """);
        assertThat(areRenewed(apiServer, pod("a", BEFORE))).isTrue();
    }

    private static boolean areRenewed(JsonNode slice, JsonNode pod) {
        return StaleEndpointDetector.areRenewed(List.of(slice), List.of(pod), RETURNED);
    }

    private static JsonNode slice(String pod, boolean ready) {
        return ConfigFiles.json("""
                {"endpoints": [{"conditions": {"ready": %s}, "targetRef": {"kind": "Pod", "uid": "%s"}}]}
                """.formatted(ready, pod));
    }

    private static JsonNode pod(String id, String state) {
        return ConfigFiles.json("""
                {"metadata": {"uid": "%s"}, "status": {"containerStatuses": [{"state": %s}]}}
                """.formatted(id, state));
    }
}
