package io.qonnect.qos.filter;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Constraint;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.qos.objective.Amounts;
import java.util.Locale;
import java.util.Optional;

/** Rejects clusters that violate a Required constraint, or whose value for it is stale or unknown. */
public final class ConstraintFilter implements Filter {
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
    public boolean mayChange(ProfileChange change, ApplicationSpec spec, LargestRequest most) {
        return spec.qos().constraints().stream().anyMatch(c -> !c.preferred() && change.isOf(c.metric()));
    }

    /** Returns the number of violated Preferred constraints. A stale or unknown value counts as a violation. */
    public static int broken(FilterInput c) {
        return (int) c.qos().constraints().stream()
                .filter(constraint -> constraint.preferred() && check(c, constraint) instanceof Feasibility.Infeasible)
                .count();
    }

    private static Feasibility check(FilterInput c, Constraint constraint) {
        Optional<Metric> metric = Metric.byId(constraint.metric());
        String wanted = constraint.metric() + " " + constraint.op() + " " + constraint.text();
        if (metric.isEmpty()) {
            return Feasibility.no(
                    Codes.CONSTRAINT_VIOLATED, "This version does not know the metric in " + wanted + " (Required).");
        }
        Fact fact = c.cluster().fact(metric.get());
        Double value = fact.value();
        if (fact.state() != FactState.Fresh || value == null) {
            return Feasibility.no(
                    Codes.VALUE_UNKNOWN,
                    constraint.metric() + " of " + c.name() + " is "
                            + fact.state().name().toLowerCase(Locale.ROOT)
                            + (fact.problem() == null ? "" : " (" + fact.problem() + ")") + "; Required is " + wanted
                            + ".");
        }
        return constraint.op().holds(value, constraint.value())
                ? Feasibility.FEASIBLE
                : Feasibility.no(
                        Codes.CONSTRAINT_VIOLATED,
                        constraint.metric() + " of " + c.name() + " is "
                                + Amounts.textBeside(value, metric.get().unit(), constraint.value()) + "; Required is "
                                + wanted + ".");
    }
}
