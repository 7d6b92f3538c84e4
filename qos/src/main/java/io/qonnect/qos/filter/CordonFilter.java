package io.qonnect.qos.filter;

/** Rejects cordoned clusters for new placements. A cordon does not drain, so running components stay. */
final class CordonFilter implements StaticAttributeFilter {
    @Override
    public Feasibility check(FilterInput c) {
        return c.cluster().cordoned() && !c.present()
                ? Feasibility.no(RejectionCode.CORDONED, c.name() + " is cordoned: nothing new may be placed on it.")
                : Feasibility.FEASIBLE;
    }
}
