package io.qonnect.qos.filter;

/** Rejects clusters without fresh heartbeats, and those that have no ready node and cannot add one. */
final class ReadinessFilter implements StaticAttributeFilter {
    @Override
    public Feasibility check(FilterInput c) {
        if (c.cluster().ready()) {
            return Feasibility.FEASIBLE;
        }
        String reason = c.cluster().notReadyReason();
        return Feasibility.no(
                RejectionCode.NOT_READY, c.name() + " is not ready: " + (reason == null ? "no reason given." : reason));
    }
}
