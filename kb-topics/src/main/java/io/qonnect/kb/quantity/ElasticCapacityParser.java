package io.qonnect.kb.quantity;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.ElasticCapacity;
import io.qonnect.kb.cluster.NodeAutoscalingLimits;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Parses the quantities in the field {@code elastic} of a registration. */
public final class ElasticCapacityParser {
    private ElasticCapacityParser() {}

    /**
     * Returns the total capacity up to which a cluster's autoscaler may add nodes. Returns empty if the registration
     * declares no such limits, or if they cannot be parsed.
     */
    public static Optional<ElasticCapacity> declaredBy(@Nullable ClusterRegistration registration) {
        NodeAutoscalingLimits limits = registration == null ? null : registration.elastic();
        if (limits == null) {
            return Optional.empty();
        }
        Long cpu = KubernetesQuantityParser.millis(limits.maxCpu()).orNull();
        Long memory = KubernetesQuantityParser.units(limits.maxMemory()).orNull();
        if (cpu == null || memory == null) {
            return Optional.empty();
        }
        Long nodeCpu = limits.nodeCpu() == null
                ? cpu
                : KubernetesQuantityParser.millis(limits.nodeCpu()).orNull();
        Long nodeMemory = limits.nodeMemory() == null
                ? memory
                : KubernetesQuantityParser.units(limits.nodeMemory()).orNull();
        return nodeCpu == null || nodeMemory == null
                ? Optional.empty()
                : Optional.of(new ElasticCapacity(cpu, memory, nodeCpu, nodeMemory));
    }
}
