package io.qonnect.testbed.simulation.reports;

import io.qonnect.kb.cluster.Tier;
import io.qonnect.testbed.simulation.Dice;
import java.util.ArrayList;
import java.util.List;

/**
 * The clusters that a user allows for a component. This record shares no code with QONNECT's filters, so that it can check them.
 *
 * @param tiers empty = any
 * @param selects whether the component wants the label {@value Member#LABEL}={@value Member#WANTED}
 * @param names empty = any
 * @param exclude never these
 */
record Declaration(List<Tier> tiers, boolean selects, List<String> names, List<String> exclude) {
    static Declaration draw(Dice dice) {
        List<List<Tier>> tiers = List.of(
                List.of(),
                List.of(Tier.cloud),
                List.of(Tier.edge),
                List.of(Tier.fog, Tier.cloud),
                List.of(Tier.edge, Tier.cloud));
        return new Declaration(
                dice.oneOf(tiers),
                dice.chance(0.35),
                dice.chance(0.15) ? List.of("cloud-1", "edge-1") : List.of(),
                dice.chance(0.15) ? List.of(Member.LIAR) : List.of());
    }

    boolean allows(Member cluster, boolean declaredLabelsOnly) {
        String label = cluster.declared() != null || declaredLabelsOnly || cluster.onlyNamed()
                ? cluster.declared()
                : cluster.reported();
        return allowsName(cluster)
                && namesIfNeeded(cluster)
                && (tiers.isEmpty() || tiers.contains(cluster.tier()))
                && (!selects || Member.WANTED.equals(label));
    }

    /** Whether the cluster gets all Secrets, or this declaration names it, its tier or its declared label. */
    boolean namesIfNeeded(Member cluster) {
        return !cluster.onlyNamed()
                || names.contains(cluster.name())
                || tiers.contains(cluster.tier())
                || (selects && Member.WANTED.equals(cluster.declared()));
    }

    boolean allowsName(Member cluster) {
        return !exclude.contains(cluster.name()) && (names.isEmpty() || names.contains(cluster.name()));
    }

    /** Returns the fields of a component that say this, as YAML. */
    String yaml() {
        List<String> affinity = new ArrayList<>();
        if (selects) {
            affinity.add("labelSelector: {matchLabels: {" + Member.LABEL + ": " + Member.WANTED + "}}");
        }
        if (!names.isEmpty()) {
            affinity.add("clusterNames: " + names);
        }
        if (!exclude.isEmpty()) {
            affinity.add("exclude: " + exclude);
        }
        return (tiers.isEmpty() ? "" : "tier: " + tiers + ", ")
                + (affinity.isEmpty() ? "" : "placement: {clusterAffinity: {" + String.join(", ", affinity) + "}}, ");
    }
}
