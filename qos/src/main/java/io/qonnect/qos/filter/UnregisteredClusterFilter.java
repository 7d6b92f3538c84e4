package io.qonnect.qos.filter;

/** Rejects clusters that are not registered, or not any more. */
final class UnregisteredClusterFilter implements StaticAttributeFilter {
    @Override
    public Feasibility check(FilterInput c) {
        return c.cluster().registered()
                ? Feasibility.FEASIBLE
                : Feasibility.no(RejectionCode.NOT_REGISTERED, c.name() + " is not a registered member.");
    }
}
