package io.qonnect.cli.page;

import io.qonnect.cli.render.Table;
import io.qonnect.client.status.ClusterStatus;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.NodePool;
import io.qonnect.kb.cluster.NodeTaint;
import io.qonnect.kb.reading.FactConverter;
import io.qonnect.qos.objective.AmountFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The section of {@code describe cluster} that shows the kinds of nodes with their prices and power. */
final class NodePoolsFormatter {
    private NodePoolsFormatter() {}

    /** Returns the lines of the table and its notes; none if all nodes are alike. */
    static List<String> lines(ClusterStatus cluster) {
        List<NodePool> pools = cluster.pools();
        if (pools.isEmpty()) {
            return List.of();
        }
        List<String> metrics = NodePool.METRICS.stream()
                .filter(metric -> pools.stream().anyMatch(pool -> pool.facts().containsKey(metric)))
                .toList();
        Table table = new Table(Stream.concat(Stream.of("POOL", "NODES", "CPU", "MEMORY", "GPUS"), metrics.stream())
                .toList());
        List<String> notes = new ArrayList<>();
        for (NodePool pool : pools) {
            Stream<String> size = Stream.of(
                    pool.name(),
                    Integer.toString(pool.nodes()),
                    AmountFormatter.text((double) pool.size().cpuMillis(), Metric.CPU.unit()),
                    AmountFormatter.text((double) pool.size().memoryBytes(), Metric.MEMORY.unit()),
                    Integer.toString(pool.gpus()));
            table.row(Stream.concat(
                            size,
                            metrics.stream()
                                    .map(pool.facts()::get)
                                    .map(fact -> fact == null ? "-" : ClusterStatus.text(fact)))
                    .map(DisplayFormatter::plain)
                    .toList());
            notes(pool).forEach(note -> notes.add(DisplayFormatter.plain(pool.name() + ": " + note + ".")));
        }
        metrics.stream()
                .filter(metric -> Optional.ofNullable(cluster.facts().get(metric))
                        .filter(fact -> fact.source().equals(FactConverter.DECLARED))
                        .isPresent())
                .forEach(
                        metric -> notes.add("The declared " + metric + " of the cluster wins over that of its pools."));
        return Stream.concat(table.text().lines(), notes.stream()).toList();
    }

    private static List<String> notes(NodePool pool) {
        List<String> notes = new ArrayList<>();
        if (!pool.taints().isEmpty()) {
            notes.add("only for pods that tolerate "
                    + pool.taints().stream().map(NodeTaint::text).collect(Collectors.joining(", ")));
        }
        if (pool.nodes() == 0) {
            notes.add("has no node now, and counts because one may be added again");
        } else {
            pool.facts().values().stream()
                    .map(Fact::problem)
                    .filter(Objects::nonNull)
                    .distinct()
                    .forEach(notes::add);
        }
        return notes;
    }
}
