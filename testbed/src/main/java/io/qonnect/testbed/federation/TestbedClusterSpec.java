package io.qonnect.testbed.federation;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.link.Connectivity;
import io.qonnect.kb.link.ServiceExposureMode;
import io.qonnect.testbed.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A cluster modelled on the testbed of the QONNECT paper. The cluster is in one of three tiers and has one worker node
 * in Berlin, with one of three hardware profiles.
 *
 * @param name {@code <tier>-<profile>}, with a number appended from the tenth cluster on
 * @param tier tier of the cluster
 * @param profile hardware profile of its node
 */
public record TestbedClusterSpec(String name, Tier tier, Profile profile) {
    /**
     * Hardware profiles: CPU cores, bytes of memory and storage, bit/s, kWh per hour and EUR per hour, as in the paper.
     * Carbon intensity and latency are not in the paper; their values are invented.
     */
    public enum Profile {
        energy(6, 7_160_844_288L, 4_114_046_976L, "52500000000", "0.0024042", "16.3884", "380 gCO2eq/kWh", "24 ms"),
        cost(6, 7_160_844_288L, 4_114_046_976L, "5000000000", "0.0025689", "0.0042", "410 gCO2eq/kWh", "6 ms"),
        performance(
                10, 12_529_553_408L, 6_261_530_624L, "100000000000", "0.0027335", "32.7726", "40 gCO2eq/kWh", "15 ms");

        private final int cpu;
        private final long memory;
        private final long storage;
        private final String bandwidth;
        private final String kilowattHours;
        private final String price;
        private final String carbon;
        private final String latency;

        Profile(
                int cpu,
                long memory,
                long storage,
                String bandwidth,
                String kilowattHours,
                String price,
                String carbon,
                String latency) {
            this.cpu = cpu;
            this.memory = memory;
            this.storage = storage;
            this.bandwidth = bandwidth;
            this.kilowattHours = kilowattHours;
            this.price = price;
            this.carbon = carbon;
            this.latency = latency;
        }
    }

    private static final String LABEL = "swarmchestrate.tu-berlin.de/";

    /**
     * Returns the first n clusters. The first nine are those of the paper. Further clusters repeat these nine, with a
     * number appended to the name. Any three consecutive clusters are in different tiers.
     */
    public static List<TestbedClusterSpec> first(int n) {
        List<TestbedClusterSpec> clusters = new ArrayList<>();
        for (int round = 1; clusters.size() < n; round++) {
            for (Profile profile : Profile.values()) {
                for (Tier tier : List.of(Tier.cloud, Tier.fog, Tier.edge)) {
                    String suffix = round == 1 ? "" : "-" + round;
                    clusters.add(new TestbedClusterSpec(tier + "-" + profile + suffix, tier, profile));
                }
            }
        }
        return List.copyOf(clusters.subList(0, n));
    }

    /**
     * Returns n clusters, ordered so that even a small federation offers a choice. The first three are
     * {@code cloud-performance}, {@code fog-energy} and {@code edge-cost}, so changing an application's objective
     * changes its best cluster.
     */
    public static List<TestbedClusterSpec> spread(int n) {
        List<TestbedClusterSpec> clusters = new ArrayList<>(List.of(
                new TestbedClusterSpec("cloud-performance", Tier.cloud, Profile.performance),
                new TestbedClusterSpec("fog-energy", Tier.fog, Profile.energy),
                new TestbedClusterSpec("edge-cost", Tier.edge, Profile.cost)));
        first(Math.max(n, Profile.values().length * clusters.size())).stream()
                .filter(cluster -> !clusters.contains(cluster))
                .forEach(clusters::add);
        return List.copyOf(clusters.subList(0, n));
    }

    /**
     * Returns the worker nodes of a cluster with real nodes. A cloud cluster has two nodes, so that one can be drained;
     * every other cluster has one node.
     */
    List<NodeSpec> nodes() {
        NodeSpec first = node();
        return tier == Tier.cloud
                ? List.of(first, new NodeSpec("worker-2", first.cpu(), first.memory(), first.storage(), first.labels()))
                : List.of(first);
    }

    /** Returns the worker node with the labels that the QONNECT paper uses. */
    public NodeSpec node() {
        return new NodeSpec(
                "worker",
                Integer.toString(profile.cpu),
                Long.toString(profile.memory),
                Long.toString(profile.storage),
                Map.of(
                        LABEL + "energy",
                        profile.kilowattHours,
                        LABEL + "price",
                        profile.price,
                        LABEL + "bandwidth",
                        profile.bandwidth,
                        LABEL + "location",
                        "Europe_Berlin",
                        "topology.kubernetes.io/region",
                        "berlin",
                        "topology.kubernetes.io/zone",
                        tier.name()));
    }

    /**
     * Returns the cluster's registration without any address or settings by which other clusters reach its Services.
     */
    ClusterRegistration unlinkedRegistration() {
        ClusterRegistration with = registration();
        return ClusterRegistration.open(name, tier, with.region(), null, with.labels(), with.facts());
    }

    /**
     * Returns a registration that declares that other clusters can reach this cluster's Services through node ports.
     *
     * @param flat whether to also declare a pod network shared by all clusters, so that callers can use pod addresses
     */
    public ClusterRegistration realRegistration(boolean flat) {
        return unlinkedRegistration()
                .withConnectivity(
                        new Connectivity(null, flat ? "testbed" : null, ServiceExposureMode.NODES, Map.of(), null));
    }

    /**
     * Returns the record for the {@code clusters} topic that makes this cluster a member of the federation. It omits
     * price, energy use and bandwidth, which the agent reads from the node's labels.
     */
    public ClusterRegistration registration() {
        return ClusterRegistration.open(
                name,
                tier,
                "berlin",
                "gateway." + name + ".internal",
                Map.of("tier", tier.name(), "profile", profile.name()),
                Map.of(Metric.CARBON.id(), profile.carbon, Metric.LATENCY.id(), profile.latency));
    }
}
