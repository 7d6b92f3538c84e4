package io.qonnect.qos.explain;

import io.qonnect.kb.cluster.Metric;

/** Names metrics in sentences. A metric of a user's own keeps its id, which is the only name that it has. */
public final class MetricNames {
    private MetricNames() {}

    /** Returns a noun without an article, such as "carbon intensity" for {@code carbon.intensity}. */
    public static String of(String id) {
        return Metric.byId(id).map(MetricNames::of).orElse(id);
    }

    private static String of(Metric metric) {
        return switch (metric) {
            case POWER -> "node power";
            case COST -> "node price";
            case BANDWIDTH -> "bandwidth";
            case CARBON -> "carbon intensity";
            case LATENCY -> "latency";
            case CPU -> "CPU";
            case MEMORY -> "memory";
            case STORAGE -> "storage";
            case ENERGY_PRICE -> "electricity price";
            case EXCHANGE_RATE -> "exchange rate";
            case IDLE_POWER -> "idle power";
            case CORE_POWER -> "power per core";
            case MEMORY_POWER -> "power per GiB";
            case GPU_POWER -> "power per GPU";
            case PUE -> "PUE";
            case CORE_COST -> "price per core";
            case MEMORY_COST -> "price per GiB";
            case GPU_COST -> "price per GPU";
            case EGRESS -> "price of outgoing traffic";
            case SPARE_CPU -> "spare CPU";
        };
    }
}
