package io.qonnect.demand;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.record.Json;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

class PodRequestCalculatorTest {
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
        assertThat(PodRequestCalculator.of(pod(status, "")).cpuMillis()).isEqualTo(millis);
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

        assertThat(PodRequestCalculator.of(pod).cpuMillis()).isEqualTo(millis);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                     | {limits: {cpu: 2}}                     | 2000
            {}                                     | {requests: {cpu: 0}, limits: {cpu: 2}} | 0
            {limits: {cpu: 4}}                     | {}                                     | 4000
            {limits: {cpu: 4}}                     | {requests: {memory: 1Gi}}              | 4000
            {limits: {cpu: 4}}                     | {limits: {cpu: 2}}                     | 2000
            {limits: {cpu: 4}}                     | {requests: {cpu: 0}}                   | 0
            {requests: {cpu: 0}, limits: {cpu: 4}} | {}                                     | 0
            {requests: {cpu: 3}, limits: {cpu: 4}} | {requests: {cpu: 1}}                   | 3000
            """)
    void givesATemplateTheDefaultsOfTheApiServer(String ofPod, String ofContainer, long millis) {
        String spec = "{resources: %s, containers: [{resources: %s}]}".formatted(ofPod, ofContainer);

        assertThat(PodRequestCalculator.ofSpec(Json.mapper().valueToTree(new Yaml().load(spec)))
                        .cpuMillis())
                .isEqualTo(millis);
    }

    private static JsonNode pod(String container, String status) {
        String yaml = "{spec: {containers: [{name: web, resources: {requests: {cpu: 300m}}}]}, status: {"
                + "containerStatuses: [{name: web" + (container.isEmpty() ? "" : ", " + container) + "}]"
                + (status.isEmpty() ? "" : ", " + status) + "}}";
        return Json.mapper().valueToTree(new Yaml().load(yaml));
    }
}
