package io.qonnect.admission.tenant;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.manifest.PodRequestCalculator;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.cluster.Resources;
import java.util.List;
import java.util.stream.Stream;

/**
 * The share of a tenant's quota that applications request. A workload with an autoscaler counts with its maximum
 * replicas. A component that runs in two clusters during a move counts once, because the tenant does not decide on
 * moves.
 */
public record QuotaUsage(int components, long cpuMillis, long memoryBytes) {
    public static final QuotaUsage NONE = new QuotaUsage(0, 0, 0);

    /** The default of KEDA for {@code maxReplicaCount}. */
    private static final int KEDA_DEFAULT_MAX_REPLICAS = 100;

    private static final long MIB = 1024 * 1024;

    public static QuotaUsage of(ApplicationSpec spec) {
        // an autoscaler also scales the workload of another component, whenever both run in the same cluster
        List<JsonNode> autoscalers = spec.components().stream()
                .<JsonNode>flatMap(component -> component.manifests().stream())
                .filter(manifest -> maxReplicasOf(manifest) > 0)
                .toList();
        return spec.components().stream()
                .map(component -> of(component, autoscalers))
                .reduce(NONE, QuotaUsage::plus);
    }

    /** Returns the total usage of these applications. Deleted ones count as nothing. */
    public static QuotaUsage of(Stream<Wish> wishes) {
        return wishes.flatMap(wish -> wish.wanted().stream())
                .map(QuotaUsage::of)
                .reduce(NONE, QuotaUsage::plus);
    }

    private static QuotaUsage of(ComponentSpec component, List<JsonNode> autoscalers) {
        Resources request = component.totalRequest().plus(daemonSetRequest(component));
        return component.manifests().stream()
                .map(manifest -> addedByAutoscalers(autoscalers, manifest))
                .reduce(new QuotaUsage(1, request.cpuMillis(), request.memoryBytes()), QuotaUsage::plus);
    }

    /** Returns the request of one pod of each DaemonSet. The component's own request leaves these out. */
    static Resources daemonSetRequest(ComponentSpec component) {
        return component.manifests().stream()
                .filter(manifest -> kindOf(manifest) == ManifestKind.DaemonSet)
                .map(manifest -> PodRequestCalculator.ofAccepted(ManifestKind.DaemonSet, manifest))
                .reduce(Resources.ZERO, Resources::plus);
    }

    /** Returns the usage of the pods that the autoscalers may add to the replicas of one object. */
    private static QuotaUsage addedByAutoscalers(List<JsonNode> autoscalers, JsonNode object) {
        ManifestKind kind = kindOf(object);
        if (!kind.hasReplicas() && !kind.isIntegration()) {
            return NONE;
        }
        long maxReplicas = autoscalers.stream()
                .filter(manifest -> scales(manifest, kind, object))
                .mapToLong(QuotaUsage::maxReplicasOf)
                .max()
                .orElse(0);
        long added = maxReplicas - Math.max(0, object.at("/spec/replicas").asInt(1));
        if (added <= 0) {
            return NONE;
        }
        Resources pod = PodRequestCalculator.ofAccepted(kind, object);
        return new QuotaUsage(0, product(pod.cpuMillis(), added), product(pod.memoryBytes(), added));
    }

    /**
     * Kubernetes accepts the kind in any case. An integration matches by name alone, because Camel K gives its name to
     * the objects that run it.
     */
    private static boolean scales(JsonNode autoscaler, ManifestKind kind, JsonNode workload) {
        JsonNode target = autoscaler.at("/spec/scaleTargetRef");
        String targetKind = target.path("kind").asText("Deployment");
        return target.path("name").equals(workload.at("/metadata/name"))
                && (kind.isIntegration() || targetKind.equalsIgnoreCase(kind.name()));
    }

    private static ManifestKind kindOf(JsonNode manifest) {
        String apiVersion = manifest.path("apiVersion").asText();
        return ManifestKind.of(apiVersion, manifest.path("kind").asText()).orElse(ManifestKind.Custom);
    }

    private static long maxReplicasOf(JsonNode manifest) {
        return switch (manifest.path("kind").asText()) {
            case "HorizontalPodAutoscaler" -> manifest.at("/spec/maxReplicas").asInt();
            case "ScaledObject" -> manifest.at("/spec/maxReplicaCount").asInt(KEDA_DEFAULT_MAX_REPLICAS);
            default -> 0;
        };
    }

    public QuotaUsage plus(QuotaUsage other) {
        return new QuotaUsage(
                components + other.components, sum(cpuMillis, other.cpuMillis), sum(memoryBytes, other.memoryBytes));
    }

    /** Returns what this usage has above another, for each resource. */
    public QuotaUsage minus(QuotaUsage other) {
        return new QuotaUsage(
                Math.max(0, components - other.components),
                Math.max(0, cpuMillis - other.cpuMillis),
                Math.max(0, memoryBytes - other.memoryBytes));
    }

    /** Adds with saturation, so that huge requests cannot overflow to a small sum. */
    private static long sum(long one, long other) {
        return one < 0 || other < 0 || one + other < 0 ? Long.MAX_VALUE : one + other;
    }

    /** Multiplies by a positive count, with saturation. */
    private static long product(long amount, long count) {
        return amount > Long.MAX_VALUE / count ? Long.MAX_VALUE : amount * count;
    }

    /** Returns CPU as Kubernetes writes it. */
    public static String cpu(long millis) {
        return millis % 1000 == 0 ? Long.toString(millis / 1000) : millis + "m";
    }

    /** Returns memory as Kubernetes writes it, without rounding. */
    public static String memory(long bytes) {
        if (bytes == 0 || bytes % MIB != 0) {
            return Long.toString(bytes);
        }
        return bytes % (1024 * MIB) == 0 ? bytes / (1024 * MIB) + "Gi" : bytes / MIB + "Mi";
    }
}
