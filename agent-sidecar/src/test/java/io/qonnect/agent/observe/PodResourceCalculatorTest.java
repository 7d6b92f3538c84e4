package io.qonnect.agent.observe;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.reader.StrictDocumentParser;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodResourceCalculatorTest {
    /** A pod whose requests were lowered keeps its old resources until its node has applied the resize. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | 300",
                "'resources: {requests: {cpu: 500m}}' | 500",
                "'allocatedResources: {cpu: 400m}, resources: {requests: {cpu: 200m}}' | 400",
                "'allocatedResources: {cpu: 100m}, resources: {requests: {cpu: 100m}}' | 300"
            })
    void countsTheLargestOfAllResizeStates(String status, long millis) {
        assertThat(PodResourceCalculator.of(pod(status, "")).cpuMillis()).isEqualTo(millis);
    }

    /** A pod whose resize is infeasible keeps its current size, so the new requests must not count. */
    @ParameterizedTest
    @CsvSource({
        "'conditions: [{type: PodResizePending, status: ''True'', reason: Infeasible}]', 100",
        "'conditions: [{type: PodResizePending, status: ''True'', reason: Deferred}]', 300",
        "resize: Infeasible, 100"
    })
    void ignoresAnInfeasibleResize(String status, long millis) {
        JsonNode pod = pod("allocatedResources: {cpu: 100m}, resources: {requests: {cpu: 100m}}", status);

        assertThat(PodResourceCalculator.of(pod).cpuMillis()).isEqualTo(millis);
    }

    private static JsonNode pod(String container, String status) {
        String yaml = "{spec: {containers: [{name: web, resources: {requests: {cpu: 300m}}}]}, status: {"
                + "containerStatuses: [{name: web" + (container.isEmpty() ? "" : ", " + container) + "}]"
                + (status.isEmpty() ? "" : ", " + status) + "}}";
        return StrictDocumentParser.read(yaml.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .value();
    }
}
