package io.qonnect.testbed.simulation.operators;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.cluster.SimClusters;
import io.qonnect.testbed.simulation.cluster.SimMemberCluster;
import io.qonnect.testbed.simulation.model.FleetLabels;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Simulates what operators do to a fleet in the scenario {@code spread}: they label clusters, change the labels, and
 * register a site late. One site may go offline, and stay so until everything else has come to rest.
 */
public final class SimFleet {

    private static final String RANDOM = "fleet";
    private static final long FOR_GOOD = Duration.ofDays(3).toNanos();

    private final SimEnvironment world;
    private final DiscreteEventEngine engine;
    private final SimClusters clusters;
    private final SimClusterAdministrators operators;
    private @Nullable String joining;
    private @Nullable String offline;

    public SimFleet(SimEnvironment world, SimClusters clusters, SimClusterAdministrators operators) {
        this.world = world;
        this.clusters = clusters;
        this.operators = operators;
        this.engine = world.engine;
    }

    /** Registers a cluster, now or later, with the labels that spread components select by. */
    public void register(ClusterRegistration registration) {
        ClusterRegistration result = registration;
        for (String label : List.of(FleetLabels.ZONE, FleetLabels.SHOP, FleetLabels.SIZE)) {
            result = relabelled(result, label);
        }
        if (postpones(result)) {
            operators.prepare(result);
        } else {
            operators.publish(result);
        }
    }

    private ClusterRegistration relabelled(ClusterRegistration registration, String label) {
        Map<String, String> labels = new TreeMap<>(registration.labels());
        labels.put(
                label,
                switch (label) {
                    case FleetLabels.ZONE -> "z" + engine.random(RANDOM).nextInt(3);
                    case FleetLabels.SHOP -> engine.chance(RANDOM, 0.8) ? "yes" : "no";
                    default -> engine.chance(RANDOM, 0.4) ? "large" : "small";
                });
        return registration.withLabels(labels);
    }

    /** Decides at random whether a cluster is the one that is registered only during the faults. */
    private boolean postpones(ClusterRegistration registration) {
        // Readings of an unregistered cluster are refused, and the calendar of prices is published only once.
        if (joining != null || world.hasReadings || registration.tier() != Tier.edge || !engine.chance(RANDOM, 0.25)) {
            return false;
        }
        joining = registration.name();
        engine.after(duringFaults(), RANDOM, () -> {
            world.count("site joined");
            operators.publish(operators.registration(registration.name()));
        });
        return true;
    }

    public boolean joinsLate(String cluster) {
        return cluster.equals(joining);
    }

    public void start() {
        if (world.variesSelectors) {
            clusters.all().forEach(cluster -> labelNode(cluster, Map.of(FleetLabels.ARCH, FleetLabels.USUAL_ARCH)));
        }
        if (engine.chance(RANDOM, 0.6)) {
            changeLabels();
        }
        if (engine.chance(RANDOM, 0.3)) {
            List<String> sites = world.clusterNames().stream()
                    .filter(cluster -> operators.registration(cluster).tier() == Tier.edge)
                    .toList();
            String site = sites.get(engine.random(RANDOM).nextInt(sites.size()));
            engine.after(duringFaults(), RANDOM, () -> {
                world.count("site offline");
                offline = site;
                clusters.get(site).cut(FOR_GOOD);
            });
        }
    }

    /** Labels a node, and changes its labels again and again while faults occur. */
    private void labelNode(SimMemberCluster cluster, Map<String, String> labels) {
        cluster.labelNode(labels);
        if (world.faults()) {
            engine.after(engine.span(SimEnvironment.SELECTORS, 2_000, 10_000), SimEnvironment.SELECTORS, () -> {
                boolean usual = !world.faults() || engine.chance(SimEnvironment.SELECTORS, 0.7);
                labelNode(
                        cluster,
                        usual
                                ? Map.of(FleetLabels.ARCH, FleetLabels.USUAL_ARCH)
                                : engine.chance(SimEnvironment.SELECTORS, 0.5)
                                        ? Map.of(FleetLabels.ARCH, "arm64")
                                        : Map.of());
            });
        }
    }

    private long duringFaults() {
        return engine.span(RANDOM, 1_000, 1_000L * world.options.faultySeconds() - 1);
    }

    private void changeLabels() {
        engine.after(engine.span(RANDOM, 500, 6_000), RANDOM, () -> {
            if (world.faults()) {
                List<String> names = List.copyOf(world.clusterNames());
                String cluster = names.get(engine.random(RANDOM).nextInt(names.size()));
                String label = List.of(
                                FleetLabels.ZONE,
                                FleetLabels.SHOP,
                                FleetLabels.SHOP,
                                FleetLabels.SIZE,
                                FleetLabels.SIZE)
                        .get(engine.random(RANDOM).nextInt(5));
                operators.publish(relabelled(operators.registration(cluster), label));
                changeLabels();
            }
        });
    }

    /** Whether a cluster is the site that stays cut off after the faults have ended. */
    public boolean isOffline(String cluster) {
        return cluster.equals(offline);
    }

    public boolean hasOfflineSite() {
        return offline != null;
    }

    public void reconnect() {
        clusters.get(Objects.requireNonNull(offline)).heal();
        offline = null;
    }
}
