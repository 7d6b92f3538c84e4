package io.qonnect.kb.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.regex.Pattern;

/** Counts the GPUs among the resources that a node offers or a container requests. Other accelerators, such as TPUs, count as GPUs. */
public final class GpuResources {
    /** Upper limit for the GPUs of one node or container. Time slicing may offer each device many times. */
    public static final int MAX = 10_000;

    private static final Pattern NAME = Pattern.compile(
            "[^/]+/gpu(\\.shared)?|nvidia\\.com/mig-.+|gpu\\.intel\\.com/(i915|xe)|google\\.com/tpu|aws\\.amazon\\.com/neuron|habana\\.ai/gaudi");

    private GpuResources() {}

    public static boolean isGpu(String resource) {
        return NAME.matcher(resource).matches();
    }

    /** Returns the number of GPUs in a map of resources, such as {@code status.allocatable}. */
    public static int count(JsonNode resources) {
        long sum = resources.properties().stream()
                .filter(amount -> isGpu(amount.getKey()))
                .mapToLong(amount -> Math.max(0, amount.getValue().asInt()))
                .sum();
        return (int) Math.min(MAX, sum);
    }
}
