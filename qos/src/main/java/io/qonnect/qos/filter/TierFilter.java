package io.qonnect.qos.filter;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Tier;

/**
 * Rejects clusters in a tier (cloud, fog or edge) that the component does not list. A component without tiers accepts
 * all.
 */
public final class TierFilter implements StaticAttributeFilter {

    @Override
    public Feasibility check(FilterInput c) {
        return Feasibility.unless(ClusterAttributes.of(c.cluster()).tierMismatch(c.component()));
    }

    /**
     * Returns the position of the tier in the component's order of preference, from 0. Returns 0 if the component
     * accepts any tier, and -1 if the component does not accept the given tier.
     */
    public static int rank(ComponentSpec component, Tier tier) {
        if (component.tiers().isEmpty()) {
            return 0;
        }
        return tier == Tier.UNKNOWN ? -1 : component.tiers().indexOf(tier);
    }

    /** Returns the rank of a cluster that passes this filter. The cluster to which the component was moved by hand counts as a tier of its own before all others, so leads of every release follow it. */
    public static int rank(ComponentSpec component, ClusterProfile cluster) {
        int rank = rank(component, cluster.tier());
        if (component.movedTo() == null || rank < 0) {
            return rank;
        }
        return cluster.cluster().equals(component.movedTo()) ? 0 : rank + 1;
    }
}
