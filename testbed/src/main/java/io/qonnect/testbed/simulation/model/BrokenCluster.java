package io.qonnect.testbed.simulation.model;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A cluster in which one component of every application does not work, as if the component's image or database could
 * not be reached from there. The failure outlasts the fault injection phase, so the component has to serve in another
 * cluster.
 *
 * @param component name of the component; never a component with data, because such a component is bound to a cluster
 * @param cluster the broken cluster; its tier always has another cluster
 * @param tier tier of that cluster
 * @param way how the component fails there
 */
public record BrokenCluster(String component, String cluster, Tier tier, FailureMode way) {
    public enum FailureMode {
        /** The roll-out is reported as failed. */
        Fails,
        /** The pods never become ready. */
        NeverReady,
        /** The pods are available for a moment and then keep crashing. */
        CrashesSoon,
        /** The pods are available for 1.5 to 4 s, long enough for a move to finish, and then keep crashing. */
        CrashesLate
    }

    private static final String RANDOM = "barren";

    /**
     * Picks a broken cluster at random in a quarter of the calls, and returns null otherwise. Also returns null if the
     * chosen component's tier has fewer than two clusters.
     */
    public static @Nullable BrokenCluster draw(DiscreteEventEngine engine, Map<String, Tier> tiers) {
        if (!engine.chance(RANDOM, 0.25)) {
            return null;
        }
        List<ComponentSpec> components = Bookinfo.components().stream()
                .filter(c -> !c.name().equals(SimManifests.WITH_DATA))
                .toList();
        ComponentSpec component = components.get(engine.random(RANDOM).nextInt(components.size()));
        Tier tier = component.tiers().get(0);
        List<String> clusters =
                tiers.keySet().stream().filter(c -> tiers.get(c) == tier).toList();
        if (clusters.size() < 2) {
            return null;
        }
        String cluster = clusters.get(engine.random(RANDOM).nextInt(clusters.size()));
        FailureMode way = FailureMode.values()[engine.random(RANDOM).nextInt(FailureMode.values().length)];
        return new BrokenCluster(component.name(), cluster, tier, way);
    }

    public boolean isFor(ComponentKey key, String place) {
        return component.equals(key.component()) && cluster.equals(place);
    }
}
