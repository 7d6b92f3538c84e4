package io.qonnect.qos.profile;

import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.NodeLabels;
import io.qonnect.kb.cluster.NodePool;
import io.qonnect.kb.cluster.NodeTaint;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.report.ClusterCapacityCalculator;
import io.qonnect.kb.report.NodeReading;
import io.qonnect.kb.report.NodeReport;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Groups the nodes of a cluster into {@link NodePool}s by what makes their price and power differ, and gives each pool the values that its nodes report. */
final class NodePoolGrouper {
    /** Upper limit for the characters of a pool's labels, since every profile repeats them. */
    private static final int MAX_LABEL_CHARACTERS = 4_000;

    private static final int MAX_TAINTS = 8;
    private static final int MAX_NAME_LENGTH = 200;
    private static final double GIBIBYTE = 1 << 30;
    private static final List<Metric> REPORTED = List.of(Metric.COST, Metric.POWER);
    /** The labels in which the next node that an autoscaler adds may differ from a pool's only node. */
    private static final List<String> OF_ONE_NODE = List.of("kubernetes.io/hostname", "topology.kubernetes.io/zone");
    /** Separates the name of a kind of node from the number that tells its pools apart. */
    private static final String NUMBER_MARK = " #";

    /** What kind of machine a node is. An instance type of a cloud says the size, so the size is then 0. */
    private record Kind(
            @Nullable String pool,
            @Nullable String instanceType,
            boolean spot,
            int gpus,
            List<NodeTaint> taints,
            long cpuMillis,
            long gibibytes) {
        static Kind of(NodeReport node) {
            String type = node.label(NodeLabels.INSTANCE_TYPE);
            Resources size =
                    type != null && node.label(NodeLabels.PROVIDER) != null ? Resources.ZERO : node.allocatable();
            String pool = null;
            for (String label : NodeLabels.POOL_NAMES) {
                pool = pool == null ? node.label(label) : pool;
            }
            return new Kind(
                    pool,
                    type,
                    NodeLabels.SPOT.equals(node.label(NodeLabels.CAPACITY_TYPE)),
                    node.gpus(),
                    node.taints(),
                    size.cpuMillis(),
                    Math.round(size.memoryBytes() / GIBIBYTE));
        }

        String name() {
            String size = cpuMillis == 0
                    ? null
                    : BigDecimal.valueOf(cpuMillis, 3).stripTrailingZeros().toPlainString() + "cpu-" + gibibytes + "Gi";
            String name = Stream.of(
                            pool,
                            instanceType,
                            size,
                            gpus == 0 ? null : gpus + "gpu",
                            spot ? NodeLabels.SPOT : null,
                            taints.isEmpty() ? null : "tainted")
                    .filter(Objects::nonNull)
                    .collect(Collectors.joining("/"));
            return name.isEmpty() ? "nodes" : SafeText.plain(name, MAX_NAME_LENGTH);
        }
    }

    /**
     * What the nodes of one pool have in common.
     *
     * @param variant the prices and power on the node's labels, and its values of the labels that readings select by
     */
    private record Key(Kind kind, List<String> variant) {}

    private final Set<String> selectedLabels;
    private final boolean elastic;
    private final boolean stale;
    private final Map<Key, List<NodeReport>> groups = new HashMap<>();

    /**
     * Groups the nodes of one cluster.
     *
     * @param selectedLabels the keys of the node labels by which readings for the cluster select nodes
     * @param elastic whether nodes come and go with the pods
     * @param stale whether the nodes' measurements are too old
     */
    NodePoolGrouper(List<NodeReport> nodes, Set<String> selectedLabels, boolean elastic, boolean stale) {
        this.selectedLabels = selectedLabels;
        this.elastic = elastic;
        this.stale = stale;
        nodes.forEach(node ->
                groups.computeIfAbsent(key(node), key -> new ArrayList<>()).add(node));
    }

    /** Whether the nodes form one pool without GPUs and taints, which the cluster's own values describe. */
    boolean areOrdinaryAndAlike() {
        return groups.size() == 1
                && groups.keySet().stream()
                        .allMatch(key ->
                                key.kind().gpus() == 0 && key.kind().taints().isEmpty());
    }

    /** Returns the kind of each node, as {@link #kindOf} gives it, by node name. */
    Map<String, String> kindsByNode() {
        Map<String, String> kinds = new HashMap<>();
        groups.forEach((key, nodes) -> {
            String kind = key.kind().name();
            nodes.forEach(node -> kinds.put(node.name(), kind));
        });
        return kinds;
    }

    /** Returns the pools. Those of one kind are numbered in an order that does not depend on their nodes. */
    List<NodePool> pools() {
        Map<String, Integer> uses = new HashMap<>();
        List<NodePool> pools = new ArrayList<>();
        for (Key key : groups.keySet().stream()
                .sorted(Comparator.comparing(Key::toString))
                .toList()) {
            String kind = key.kind().name();
            int number = uses.merge(kind, 1, Integer::sum);
            pools.add(pool(number == 1 ? kind : kind + NUMBER_MARK + number, Objects.requireNonNull(groups.get(key))));
        }
        return pools;
    }

    /** Returns the part of a pool's name that says what kind of machines it has. */
    static String kindOf(NodePool pool) {
        int end = pool.name().lastIndexOf(NUMBER_MARK);
        return end < 0 ? pool.name() : pool.name().substring(0, end);
    }

    private Key key(NodeReport node) {
        List<String> variant = new ArrayList<>();
        for (Metric metric : REPORTED) {
            NodeReading reading = node.readings().get(metric.id());
            variant.add(
                    reading == null || reading.source().equals(ClusterMetricAggregator.MEASURED)
                            ? ""
                            : reading.value());
        }
        selectedLabels.forEach(label -> variant.add(Objects.requireNonNullElse(node.label(label), "")));
        return new Key(Kind.of(node), variant);
    }

    private NodePool pool(String name, List<NodeReport> nodes) {
        NodeReport first = nodes.get(0);
        Capacity capacity = ClusterCapacityCalculator.of(nodes, null);
        Map<String, Fact> facts = new ClusterMetricAggregator(null, nodes, capacity, stale).facts();
        facts.keySet().retainAll(NodePool.METRICS);
        Map<String, String> common = new TreeMap<>();
        Set<String> mixed = new TreeSet<>();
        int characters = 0;
        for (String key : labelKeys(nodes)) {
            String value = first.labels().getOrDefault(key, first.otherLabels().get(key));
            characters += key.length() + (value == null ? 0 : value.length());
            if (characters > MAX_LABEL_CHARACTERS) {
                break;
            }
            if (value != null
                    && !(elastic && OF_ONE_NODE.contains(key) && !selectedLabels.contains(key))
                    && nodes.stream().allMatch(node -> value.equals(node.label(key)))) {
                common.put(key, value);
            } else {
                mixed.add(key);
            }
        }
        Resources sum = capacity.allocatable();
        int count = nodes.size();
        return new NodePool(
                name,
                count,
                common,
                List.copyOf(mixed),
                first.taints().stream().limit(MAX_TAINTS).toList(),
                new Resources(
                        sum.cpuMillis() / count,
                        sum.memoryBytes() / count,
                        sum.storageBytes() / count,
                        sum.pods() / count),
                first.gpus(),
                facts,
                null);
    }

    /** Returns the keys of the nodes' labels, the most important first. */
    private Set<String> labelKeys(List<NodeReport> nodes) {
        Set<String> keys = new LinkedHashSet<>(selectedLabels);
        keys.removeIf(key -> !nodes.get(0).labels().containsKey(key)
                && !nodes.get(0).otherLabels().containsKey(key));
        nodes.forEach(node -> keys.addAll(node.labels().keySet()));
        nodes.forEach(node -> keys.addAll(node.otherLabels().keySet()));
        return keys;
    }
}
