package io.qonnect.qos.filter;

/** Rejects clusters that {@code placement.clusterAffinity} rules out by name, label or exclusion. */
final class AffinityFilter implements StaticAttributeFilter {

    @Override
    public Feasibility check(FilterInput c) {
        return Feasibility.unless(ClusterAttributes.of(c.cluster()).affinityMismatch(c.component()));
    }
}
