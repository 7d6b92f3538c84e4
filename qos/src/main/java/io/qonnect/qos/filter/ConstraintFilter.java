package io.qonnect.qos.filter;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Constraint;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.qos.objective.AmountFormatter;
import java.util.Locale;
import java.util.Optional;

/**
 * Rejects clusters that violate a Required constraint, such as a maximum price. A cluster is also rejected if its value
 * for the constrained metric is stale, unknown or only an estimate.
 *
 * <p>Values from the topic {@code readings} change often, so their recent range is checked. A component is placed in a
 * cluster only if the whole range meets the constraint. A component that already runs there may stay if either end of
 * the range meets the constraint, even after the value has become stale.
 */
public final class ConstraintFilter implements ClusterFilter {
    @Override
    public Feasibility check(FilterInput c) {
        for (Constraint constraint : c.qos().constraints()) {
            Feasibility one = constraint.preferred() ? Feasibility.FEASIBLE : check(c, constraint);
            if (one instanceof Feasibility.Infeasible) {
                return one;
            }
        }
        return Feasibility.FEASIBLE;
    }

    @Override
    public boolean mayChange(ProfileChange change, ApplicationSpec spec, MaxResourceRequest maxRequest) {
        return spec.qos().constraints().stream().anyMatch(c -> !c.preferred() && change.factChanged(c.metric()));
    }

    /** Returns the number of violated Preferred constraints. A stale, unknown or estimated value counts as a violation. */
    public static int countViolatedPreferred(FilterInput c) {
        return (int) c.qos().constraints().stream()
                .filter(constraint -> constraint.preferred() && check(c, constraint) instanceof Feasibility.Infeasible)
                .count();
    }

    private static Feasibility check(FilterInput c, Constraint constraint) {
        String wanted = constraint.metric() + " " + constraint.op() + " " + constraint.text();
        String unit = Optional.ofNullable(constraint.unit())
                .or(() -> Metric.byId(constraint.metric()).map(Metric::unit))
                .orElse(null);
        if (unit == null) {
            return Feasibility.no(
                    RejectionCode.CONSTRAINT_VIOLATED,
                    "This version does not know the metric in " + wanted + " (Required).");
        }
        Fact fact = c.cluster().fact(constraint.metric());
        Double value = fact.value();
        ValueTrend trend = fact.course();
        String is = constraint.metric() + " of " + c.name() + " is ";
        String required = "; Required is " + wanted + ".";
        if (value == null || !(fact.state() == FactState.Fresh || (trend != null && c.present()))) {
            return Feasibility.no(
                    RejectionCode.VALUE_UNKNOWN,
                    is
                            + fact.state().name().toLowerCase(Locale.ROOT)
                            + (fact.problem() == null ? "" : " (" + fact.problem() + ")")
                            + required);
        }
        if (fact.isEstimate()) {
            return Feasibility.no(
                    RejectionCode.VALUE_UNKNOWN,
                    is + "only an estimate (" + AmountFormatter.text(value, fact.unit()) + "), which meets no limit"
                            + required);
        }
        if (!fact.unit().equals(unit)) {
            return Feasibility.no(
                    RejectionCode.VALUE_UNKNOWN,
                    is + AmountFormatter.text(value, fact.unit()) + ", in another unit" + required);
        }
        ValueTrend.Range recentRange = trend == null ? ValueTrend.Range.of(value) : trend.lately();
        boolean lowHolds = constraint.op().holds(recentRange.low(), constraint.value());
        boolean highHolds = constraint.op().holds(recentRange.high(), constraint.value());
        if (c.present() ? lowHolds || highHolds : lowHolds && highHolds) {
            return Feasibility.FEASIBLE;
        }
        boolean holdsNow = constraint.op().holds(value, constraint.value());
        String before = holdsNow
                ? ", but was " + AmountFormatter.text(lowHolds ? recentRange.high() : recentRange.low(), unit)
                        + " lately"
                : "";
        return Feasibility.no(
                RejectionCode.CONSTRAINT_VIOLATED,
                is + AmountFormatter.textDistinctFrom(value, unit, constraint.value()) + before + required);
    }
}
