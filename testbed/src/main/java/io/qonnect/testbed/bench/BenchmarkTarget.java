package io.qonnect.testbed.bench;

import io.qonnect.testbed.bench.proc.ProcessCategory;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The federation to measure.
 *
 * @param bootstrapServers its Kafka bootstrap servers
 * @param kubeconfigs kubeconfigs of its member clusters, by cluster name
 * @param clusterKind kind of the member clusters, such as {@code kube}
 * @param pids its process ids, by process name
 */
public record BenchmarkTarget(
        String bootstrapServers, Map<String, Path> kubeconfigs, String clusterKind, Map<String, Long> pids) {
    public BenchmarkTarget {
        kubeconfigs = Collections.unmodifiableMap(new TreeMap<>(kubeconfigs));
        pids = Collections.unmodifiableMap(new TreeMap<>(pids));
    }

    /** Returns the names of the processes of a category, sorted. */
    public List<String> parts(ProcessCategory category) {
        return pids.keySet().stream()
                .filter(part -> ProcessCategory.of(part) == category)
                .toList();
    }
}
