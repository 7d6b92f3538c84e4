package io.qonnect.demand;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.stream.LongStream;

/** The largest number of replicas that a HorizontalPodAutoscaler or a ScaledObject of KEDA can give to its target. */
public record AutoscalerDemand(String targetKind, String targetName, long replicas) {
    /** The default of KEDA for {@code maxReplicaCount}. */
    private static final int KEDA_DEFAULT_MAX_REPLICAS = 100;

    private static final String PAUSED_REPLICAS = "autoscaling.keda.sh/paused-replicas";

    /** Returns the demand of an autoscaler; empty = the object is no autoscaler. */
    static Optional<AutoscalerDemand> of(JsonNode object) {
        JsonNode spec = object.path("spec");
        long replicas = switch (object.path("kind").asText()) {
            case "HorizontalPodAutoscaler" ->
                Math.max(count(spec.path("maxReplicas"), 0), count(spec.path("minReplicas"), 0));
            case "ScaledObject" ->
                Math.max(
                        kedaReplicas(spec),
                        count(object.at("/metadata/annotations").path(PAUSED_REPLICAS), 0));
            default -> 0;
        };
        JsonNode target = spec.path("scaleTargetRef");
        String kind = target.path("kind").asText("");
        return replicas == 0
                ? Optional.empty()
                : Optional.of(new AutoscalerDemand(
                        kind.isEmpty() ? "Deployment" : kind,
                        target.path("name").asText(),
                        replicas));
    }

    /**
     * Returns the largest count among KEDA's settings. KEDA writes its minimum and idle counts to the target itself, so
     * the maximum of its HorizontalPodAutoscaler does not bound them. The count of the fallback is included to be safe.
     */
    static long kedaReplicas(JsonNode settings) {
        return LongStream.of(
                        count(settings.path("maxReplicaCount"), KEDA_DEFAULT_MAX_REPLICAS),
                        count(settings.path("minReplicaCount"), 0),
                        count(settings.path("idleReplicaCount"), 0),
                        count(settings.at("/fallback/replicas"), 0))
                .max()
                .orElseThrow();
    }

    /** Reads a count that is written as a number or, as in an annotation, as a text. */
    static long count(JsonNode value, long otherwise) {
        return value.isNumber() && !value.canConvertToLong() ? Long.MAX_VALUE : Math.max(0, value.asLong(otherwise));
    }
}
