package io.qonnect.admission.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Dependency;
import io.qonnect.kb.record.Json;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaxLatencyTest {
    @Test
    void isRequiredUnlessPreferred() {
        assertThat(edge("maxLatency: 20 ms").maxLatency()).isEqualTo(new Dependency.Limit(20, "20 ms", false));
        assertThat(edge("maxLatency: 2.5 ms, enforcement: Preferred").maxLatency())
                .isEqualTo(new Dependency.Limit(2.5, "2.5 ms", true));
    }

    /**
     * A connection without a latency limit must serialize without that field, because the hashes of stored wishes
     * depend on the exact bytes.
     */
    @Test
    void leavesNoTraceWhenAbsent() {
        assertThat(new String(Json.bytes(edge("port: 80")), StandardCharsets.UTF_8))
                .isEqualTo("{\"target\":\"b\",\"service\":\"b\",\"port\":80}");
    }

    @Test
    void isReadBackFromARecord() {
        Dependency dependency = edge("maxLatency: 20 ms, enforcement: Preferred");
        assertThat(Json.tryRead(Json.bytes(dependency), Dependency.class)).contains(dependency);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "maxLatency: 20 | maxLatency is \"20\", a number without a unit",
                "maxLatency: -1 ms | connectivity[0].maxLatency is",
                "maxLatency: [] | connectivity[0].maxLatency",
                "enforcement: Required | maxLatency is missing",
                "maxLatency: 1 ms, enforcement: Prefered | Write \"Preferred\" if you meant that",
                "minBandwidth: 1 Gbit/s | minBandwidth is not enforced"
            })
    void refusesWhatIsNoLimit(String fields, String sentence) {
        assertThat(ApplicationReader.read(application(fields)).sentences())
                .singleElement()
                .asString()
                .contains(sentence);
    }

    private static Dependency edge(String fields) {
        return ApplicationReader.read(application(fields))
                .orElseThrow()
                .spec()
                .components()
                .get(0)
                .connectivity()
                .get(0);
    }

    private static byte[] application(String fields) {
        String service =
                "manifests: [{apiVersion: v1, kind: Service, metadata: {name: %s}, spec: {ports: [{port: 80}]}}]";
        return ("{apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: mini}, spec: {components: ["
                        + "{name: a, connectivity: [{target: b, " + fields + "}], " + service.replace("%s", "a") + "},"
                        + "{name: b, " + service.replace("%s", "b") + "}]}}")
                .getBytes(StandardCharsets.UTF_8);
    }
}
