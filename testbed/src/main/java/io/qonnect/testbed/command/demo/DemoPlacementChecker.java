package io.qonnect.testbed.command.demo;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.Tier;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a component runs in the expected cluster, without relying on QONNECT's own ranking.
 *
 * <p>The expected cluster follows from its name: a component of the tier {@code edge} that optimizes cost must run in
 * {@code edge-cost}. If that cluster is down, any other edge cluster is accepted. A component without a tier may run in
 * any tier.
 */
final class DemoPlacementChecker {
    private DemoPlacementChecker() {}

    /**
     * Returns what is wrong with a placement; empty if the placement is correct.
     *
     * @param cluster cluster of the component
     * @param wish objective whose best clusters must be chosen; null if any cluster of the tier is accepted
     * @param members all clusters
     * @param lost clusters that are down
     */
    static Optional<String> problem(
            ComponentSpec component, String cluster, @Nullable Objective wish, Set<String> members, Set<String> lost) {
        if (lost.contains(cluster)) {
            return Optional.of(component.name() + " is on " + cluster + ", which is lost");
        }
        List<Tier> tiers = component.tiers().stream().limit(1).toList();
        if (!allows(component, cluster)) {
            return Optional.of(component.name() + " is on " + cluster + "; its tier is " + tiers.get(0));
        }
        if (wish == null) {
            return Optional.empty();
        }
        List<String> best = (tiers.isEmpty() ? List.of(Tier.values()) : tiers)
                .stream()
                        .map(tier -> tier.name() + "-" + wish.name())
                        .filter(name -> members.contains(name) && !lost.contains(name))
                        .toList();
        return best.isEmpty() || best.contains(cluster)
                ? Optional.empty()
                : Optional.of(component.name() + " is on " + cluster + "; for " + wish + " it must be on "
                        + String.join(" or ", best));
    }

    /** Whether a cluster is of the tier (cloud, fog or edge) that a component prefers. */
    static boolean allows(ComponentSpec component, String cluster) {
        return component.tiers().isEmpty()
                || cluster.startsWith(component.tiers().get(0).name() + "-");
    }
}
