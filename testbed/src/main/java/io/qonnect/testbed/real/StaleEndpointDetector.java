package io.qonnect.testbed.real;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.StreamSupport;

/**
 * Detects outdated endpoints after a power cut. The API server restarts with its stored state, which shows all pods as
 * ready. In fact no pod runs until the kubelets have started the pods again.
 */
final class StaleEndpointDetector {
    private StaleEndpointDetector() {}

    /**
     * Returns whether every ready endpoint belongs to a pod that was started after the power cut.
     *
     * @param slices all EndpointSlices of the cluster
     * @param pods all pods of the cluster
     * @param returned time at which the cluster was started again
     */
    static boolean areRenewed(Collection<JsonNode> slices, Collection<JsonNode> pods, Instant returned) {
        Map<String, JsonNode> byId = new HashMap<>();
        pods.forEach(pod -> byId.put(pod.at("/metadata/uid").asText(), pod));
        return slices.stream()
                .flatMap(slice -> StreamSupport.stream(slice.path("endpoints").spliterator(), false))
                .filter(endpoint -> endpoint.at("/conditions/ready").asBoolean())
                .map(endpoint -> endpoint.path("targetRef"))
                .filter(target -> target.path("kind").asText().equals("Pod"))
                .map(target -> byId.get(target.path("uid").asText()))
                .allMatch(pod -> pod != null && hasRunSince(pod, returned));
    }

    /**
     * Returns whether all containers run and were started after the power cut. Pods report start times in whole
     * seconds.
     */
    private static boolean hasRunSince(JsonNode pod, Instant returned) {
        Instant earliest = returned.truncatedTo(ChronoUnit.SECONDS);
        JsonNode containers = pod.at("/status/containerStatuses");
        return !containers.isEmpty()
                && StreamSupport.stream(containers.spliterator(), false)
                        .map(container ->
                                container.at("/state/running/startedAt").asText())
                        .allMatch(started ->
                                !started.isEmpty() && !Instant.parse(started).isBefore(earliest));
    }
}
