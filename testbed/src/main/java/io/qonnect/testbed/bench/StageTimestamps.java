package io.qonnect.testbed.bench;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Times at which each application first reached each stage. Thread safe. */
public final class StageTimestamps {
    private final Map<String, Map<PipelineStage, Long>> byApplication = new ConcurrentHashMap<>();

    /** Records the time of a stage; later calls for the same stage are ignored. */
    void recordStage(String application, PipelineStage hop, long nanos) {
        Map<PipelineStage, Long> hops =
                byApplication.computeIfAbsent(application, a -> new EnumMap<>(PipelineStage.class));
        synchronized (hops) {
            hops.putIfAbsent(hop, nanos);
        }
    }

    boolean has(String application, PipelineStage hop) {
        Map<PipelineStage, Long> hops = byApplication.getOrDefault(application, Map.of());
        synchronized (hops) {
            return hops.containsKey(hop);
        }
    }

    /** Returns the durations between two stages in nanoseconds, for the applications that reached both. */
    public List<Long> between(List<String> applications, PipelineStage from, PipelineStage to) {
        List<Long> nanos = new ArrayList<>();
        for (String application : applications) {
            Map<PipelineStage, Long> hops = byApplication.getOrDefault(application, Map.of());
            synchronized (hops) {
                Long startNanos = hops.get(from);
                Long ended = hops.get(to);
                if (startNanos != null && ended != null) {
                    nanos.add(ended - startNanos);
                }
            }
        }
        return nanos;
    }

    /**
     * Returns latency percentiles for each pair of consecutive stages, with keys such as {@code specs->applications}.
     */
    Map<String, Object> hops(List<String> applications) {
        Map<String, Object> all = new LinkedHashMap<>();
        PipelineStage[] stations = PipelineStage.values();
        for (int i = 1; i < stations.length; i++) {
            all.put(
                    stations[i - 1] + "->" + stations[i],
                    new Percentiles(between(applications, stations[i - 1], stations[i])).summary());
        }
        return all;
    }

    /** Returns the longest time between two consecutive arrivals of the applications at a stage, in nanoseconds. */
    public long longestGap(List<String> applications, PipelineStage stage) {
        long[] arrivals = applications.stream()
                .map(application -> byApplication.getOrDefault(application, Map.of()))
                .flatMap(hops -> {
                    synchronized (hops) {
                        return Stream.ofNullable(hops.get(stage));
                    }
                })
                .mapToLong(Long::longValue)
                .sorted()
                .toArray();
        return IntStream.range(1, arrivals.length)
                .mapToLong(i -> arrivals[i] - arrivals[i - 1])
                .max()
                .orElse(0);
    }
}
