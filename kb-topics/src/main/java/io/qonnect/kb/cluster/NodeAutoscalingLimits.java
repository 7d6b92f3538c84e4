package io.qonnect.kb.cluster;

import org.jspecify.annotations.Nullable;

/**
 * The limits up to which a cluster may grow when its autoscaler adds nodes for pods that find no room. The amounts are
 * written as in Kubernetes, such as {@code "64"} and {@code 256Gi}.
 *
 * @param maxCpu the maximum allocatable CPU of all nodes together
 * @param maxMemory the maximum allocatable memory of all nodes together
 * @param nodeCpu the most CPU that one pod can get on an added node; null = {@code maxCpu}
 * @param nodeMemory the most memory that one pod can get on an added node; null = {@code maxMemory}
 */
public record NodeAutoscalingLimits(
        String maxCpu,
        String maxMemory,
        @Nullable String nodeCpu,
        @Nullable String nodeMemory) {}
