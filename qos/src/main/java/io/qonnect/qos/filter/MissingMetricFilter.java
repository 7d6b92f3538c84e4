package io.qonnect.qos.filter;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.UnknownValuePolicy;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.qos.objective.ObjectiveCalculators;
import java.util.Locale;

/** With {@code whenUnknown: Exclude}, rejects clusters without a fresh value for a weighted objective. An estimate is not enough. */
final class MissingMetricFilter implements ClusterFilter {
    @Override
    public Feasibility check(FilterInput c) {
        if (c.qos().whenUnknown() != UnknownValuePolicy.Exclude) {
            return Feasibility.FEASIBLE;
        }
        for (Objective objective : ObjectiveCalculators.weighted(c.qos())) {
            for (String metric : ObjectiveCalculators.of(objective, c.qos()).needed(c.cluster())) {
                Fact fact = c.cluster().fact(metric);
                if (fact.state() != FactState.Fresh || fact.isEstimate()) {
                    return Feasibility.no(
                            RejectionCode.VALUE_UNKNOWN,
                            metric + " of " + c.name() + " is "
                                    + (fact.state() == FactState.Fresh
                                            ? "only an estimate"
                                            : fact.state().name().toLowerCase(Locale.ROOT))
                                    + (fact.problem() == null ? "" : " (" + fact.problem() + ")") + "; objective "
                                    + objective + " with whenUnknown Exclude needs it.");
                }
            }
        }
        return Feasibility.FEASIBLE;
    }

    @Override
    public boolean mayChange(ProfileChange change, ApplicationSpec spec, MaxResourceRequest maxRequest) {
        return spec.qos().whenUnknown() == UnknownValuePolicy.Exclude
                && ObjectiveCalculators.weighted(spec.qos()).stream()
                        .flatMap(objective -> ObjectiveCalculators.of(objective, spec.qos()).metrics().stream())
                        .anyMatch(change::factChanged);
    }
}
