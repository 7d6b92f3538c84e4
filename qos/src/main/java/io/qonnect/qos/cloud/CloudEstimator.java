package io.qonnect.qos.cloud;

import io.qonnect.kb.cluster.Billing;
import io.qonnect.kb.cluster.CarbonKind;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.NodeLabels;
import io.qonnect.kb.cluster.NodePool;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.qos.pool.LastResortFacts;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Adds to a cluster's profile what the provider, region and instance type of its nodes imply: that the nodes are rented,
 * their power, the PUE and the yearly carbon intensity. The method is that of Cloud Carbon Footprint; see {@link CloudFigures}.
 * Assess and {@code whatif} both estimate through this class.
 */
public final class CloudEstimator {
    /** The load of a core that a pod requests. Cloud Carbon Footprint assumes the same where it has no measurement. */
    private static final double UTILISATION = 0.5;

    private static final double GIBIBYTE = 1 << 30;

    /** The distributions that give their own name as a node's instance type and provider, which says nothing of the machine. */
    private static final Set<String> DISTRIBUTIONS = Set.of("k3s", "rke2");

    private CloudEstimator() {}

    /** Returns the profile with estimates for the values that it lacks, and marked as {@link #markRented} says. */
    public static ClusterProfile addTo(ClusterProfile cluster) {
        ClusterProfile estimated = LastResortFacts.fill(
                cluster,
                pool -> CloudNodes.of(cluster, pool.labels())
                        .map(nodes -> nodes.estimates(pool))
                        .orElse(Map.of()));
        return markRented(
                estimated, cluster.pools().stream().map(NodePool::labels).toList());
    }

    /**
     * Returns the profile with the label for rented nodes, if all its nodes are in a known cloud and it has no such label yet.
     *
     * @param nodeLabels the labels of each node or pool; empty = the cluster's labels describe all nodes
     */
    public static ClusterProfile markRented(ClusterProfile cluster, List<Map<String, String>> nodeLabels) {
        Stream<Map<String, String>> nodes = nodeLabels.isEmpty() ? Stream.of(cluster.labels()) : nodeLabels.stream();
        if (cluster.labels().containsKey(Billing.LABEL)
                || !nodes.allMatch(labels -> CloudNodes.of(cluster, labels).isPresent())) {
            return cluster;
        }
        Map<String, String> labels = new TreeMap<>(cluster.labels());
        labels.put(Billing.LABEL, Billing.RENTED);
        return cluster.withLabels(labels);
    }

    /**
     * Like nodes in a known cloud.
     *
     * @param type the instance type as the nodes spell it; empty = not known
     * @param region in lower case; empty = not known
     */
    private record CloudNodes(CloudProvider provider, String type, String region) {
        /** Returns empty for nodes in no known cloud. The nodes' own labels come first, then what is declared of the cluster. */
        static Optional<CloudNodes> of(ClusterProfile cluster, Map<String, String> nodeLabels) {
            Map<String, String> labels = new HashMap<>(cluster.labels());
            nodeLabels.forEach((key, value) -> {
                if (!DISTRIBUTIONS.contains(value)) {
                    labels.put(key, value);
                }
            });
            String type = labels.getOrDefault(NodeLabels.INSTANCE_TYPE, "");
            String region = labels.getOrDefault(NodeLabels.REGION, Objects.requireNonNullElse(cluster.region(), ""))
                    .toLowerCase(Locale.ROOT);
            return CloudProvider.of(labels.get(NodeLabels.PROVIDER), type.toLowerCase(Locale.ROOT), region)
                    .map(provider -> new CloudNodes(provider, type, region));
        }

        Map<String, Fact> estimates(NodePool pool) {
            Map<String, Fact> facts = new TreeMap<>();
            String site = (provider.id() + " " + SafeText.plain(region)).strip();
            put(facts, Metric.PUE, provider.pue(region), site);
            facts.put(Metric.CARBON.id(), intensity(site));
            if (pool.size().cpuMillis() > 0) {
                addPower(facts, pool);
            }
            return facts;
        }

        /** All grid factors count the operation of power plants only. The method's mean over all regions is not used, because it could make a dirty region win. */
        private Fact intensity(String site) {
            Double grams = provider.intensity(region);
            if (grams == null) {
                return Fact.unknown(
                        Metric.CARBON.unit(),
                        Fact.ESTIMATE,
                        (region.isEmpty() ? "its nodes name no common region" : "there is no estimate for " + site)
                                + ", so it needs a declared value or a source");
            }
            return Fact.estimate(Metric.CARBON, grams, site).withKind(CarbonKind.Direct);
        }

        /**
         * Pods share a node's idle power by its allocatable resources. So the idle power is that of all the instance's vCPUs,
         * and includes the memory that Kubernetes keeps for itself: pods that fill a node are charged the whole instance.
         */
        private void addPower(Map<String, Fact> facts, NodePool pool) {
            MachineFigures machine = provider.machine(type.toLowerCase(Locale.ROOT));
            String name = type.isEmpty() ? "nodes of unknown type" : SafeText.plain(type);
            String basis = machine.average() ? name + " (average processor of " + provider.id() + ")" : name;
            // managed clusters keep less than one core for themselves
            double cpus = Math.ceil(pool.size().cpuMillis() / 1000.0);
            double allocatable = pool.size().memoryBytes() / GIBIBYTE;
            double reserved = Math.max(0, Math.min(allocatable, machine.gibibytes(cpus, allocatable) - allocatable));
            put(facts, Metric.IDLE_POWER, cpus * machine.idleWatts() + reserved * machine.memoryWatts(), basis);
            put(facts, Metric.CORE_POWER, UTILISATION * (machine.fullWatts() - machine.idleWatts()), basis);
            put(facts, Metric.MEMORY_POWER, machine.memoryWatts(), basis);
            Double gpu = machine.gpuWatts();
            if (gpu != null) {
                put(facts, Metric.GPU_POWER, gpu, basis);
            } else if (pool.gpus() > 0) {
                put(facts, Metric.GPU_POWER, provider.averageGpuWatts(), "the average GPU of " + provider.id());
            }
        }

        /** Rounds to three decimals, so that nodes whose allocatable memory differs by a few pages get the same values. */
        private static void put(Map<String, Fact> facts, Metric metric, double value, String basis) {
            facts.put(metric.id(), Fact.estimate(metric, Math.rint(value * 1000) / 1000, basis));
        }
    }
}
