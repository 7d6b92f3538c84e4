package io.qonnect.testbed.simulation.load;

import io.qonnect.testbed.simulation.truth.Hardware;
import io.qonnect.testbed.simulation.truth.TrueCluster;
import io.qonnect.testbed.simulation.truth.World;
import java.util.DoubleSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks at which loads the meters of a {@link World} have measured. A meter that gives only the power of a whole node says nothing about its two parts before it has measured two different loads.
 */
final class MeterExposure {
    /** How long a load must last until a late meter has shown it several times. */
    private static final long STEADY_SECONDS = 300;
    /** The lag of a meter plus its period. */
    private static final long LONGEST_LAG_SECONDS = 120;
    /** The least difference between two loads, as a share of the cores. */
    private static final double SPREAD = 0.2;

    private final World world;
    private final Map<String, Loads> clusters = new TreeMap<>();

    private static final class Loads {
        double present = Double.NaN;
        long since;
        final DoubleSummaryStatistics lasting = new DoubleSummaryStatistics();
    }

    MeterExposure(World world) {
        this.world = world;
    }

    void observe() {
        for (TrueCluster cluster : world.scenario().clusters()) {
            if (world.second() == world.scenario().restartSecond() && !revealsParts(cluster)) {
                // Assess stores what it has fitted, but not the values at a single load
                clusters.remove(cluster.name());
            }
            Loads loads = loadsOf(cluster);
            Hardware node = cluster.node();
            double load = (world.wattsPerNode(cluster) - node.idleWatts()) / node.coreWatts() / node.cores();
            if (Double.compare(load, loads.present) != 0) {
                loads.present = load;
                loads.since = world.second();
            } else if (isSteady(cluster)) {
                loads.lasting.accept(load);
            }
        }
    }

    /** Whether QONNECT has been told enough to know both parts of a cluster's power. */
    boolean revealsParts(TrueCluster cluster) {
        DoubleSummaryStatistics lasting = loadsOf(cluster).lasting;
        return cluster.meter().kind() != TrueCluster.MeterKind.wholeNode
                || lasting.getMax() - lasting.getMin() >= SPREAD;
    }

    private boolean isSteady(TrueCluster cluster) {
        return world.second() - loadsOf(cluster).since >= STEADY_SECONDS;
    }

    private Loads loadsOf(TrueCluster cluster) {
        return clusters.computeIfAbsent(cluster.name(), name -> new Loads());
    }

    /** Whether a cluster's load has lasted for so long that even the latest meter has shown it. */
    boolean showsPresentLoad(TrueCluster cluster) {
        return world.second() - loadsOf(cluster).since >= LONGEST_LAG_SECONDS;
    }
}
