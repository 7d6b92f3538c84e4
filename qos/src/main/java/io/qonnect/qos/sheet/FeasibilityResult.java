package io.qonnect.qos.sheet;

import io.qonnect.demand.nodes.NodeNeeds;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.QosSpec;
import io.qonnect.kb.application.UnknownValuePolicy;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.score.ClusterRejection;
import io.qonnect.qos.charge.Demand;
import io.qonnect.qos.filter.ClusterFilterChain;
import io.qonnect.qos.filter.ClusterFilterChain.Verdict;
import io.qonnect.qos.filter.ConstraintFilter;
import io.qonnect.qos.filter.Feasibility.Infeasible;
import io.qonnect.qos.filter.FilterInput;
import io.qonnect.qos.filter.RejectionCode;
import io.qonnect.qos.filter.TierFilter;
import io.qonnect.qos.objective.ObjectiveCalculators;
import io.qonnect.qos.objective.RawObjectiveValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The feasible and the rejected clusters for one component.
 *
 * @param feasible in no order
 * @param rejected in no order
 */
record FeasibilityResult(List<FeasibleCluster> feasible, List<Rejected> rejected) {
    /**
     * A cluster that can take the component.
     *
     * @param tierRank position of the cluster's tier (cloud, fog or edge) in the component's order of preference, from
     *     0
     * @param broken number of Preferred (soft) constraints that the cluster violates
     */
    record FeasibleCluster(ClusterProfile profile, int tierRank, int broken) {}

    /** A rejected cluster with the number of filters that it passed. */
    record Rejected(ClusterRejection rejection, int passed) {}

    static FeasibilityResult of(ScoreRequest request, ComponentSpec component, boolean methodKnown) {
        Set<String> present = request.presentOf(component.name());
        List<FeasibleCluster> feasible = new ArrayList<>();
        List<Rejected> rejected = new ArrayList<>();
        NodeNeeds needs = request.demandOf(component).needs();
        for (ClusterProfile profile : request.profiles()) {
            String name = profile.cluster();
            FilterInput filterInput =
                    new FilterInput(component, request.spec().qos(), profile, present.contains(name), needs);
            Verdict verdict = ClusterFilterChain.check(filterInput);
            if (verdict.feasibility() instanceof Infeasible no) {
                rejected.add(new Rejected(new ClusterRejection(name, no.code().text(), no.text()), verdict.passed()));
            } else if (!methodKnown) {
                ClusterRejection rejection = new ClusterRejection(
                        name,
                        RejectionCode.ALGORITHM_UNKNOWN.text(),
                        "This version of QONNECT does not know the algorithm that the application spec names.");
                rejected.add(new Rejected(rejection, verdict.passed()));
            } else {
                feasible.add(new FeasibleCluster(
                        profile,
                        TierFilter.rank(component, profile),
                        ConstraintFilter.countViolatedPreferred(filterInput)));
            }
        }
        if (request.spec().qos().whenUnknown() == UnknownValuePolicy.Exclude) {
            rejectUnknownValues(feasible, request.spec().qos(), request.demandOf(component), rejected);
        }
        return new FeasibilityResult(feasible, rejected);
    }

    /**
     * Rejects clusters without a fresh value for a weighted objective. The filters see one cluster at a time and miss
     * cases that depend on the competing clusters. For example, the carbon objective needs only a carbon intensity if
     * no cluster reports its power, but may also need the power once another cluster reports it.
     */
    private static void rejectUnknownValues(
            List<FeasibleCluster> feasible, QosSpec qos, Demand demand, List<Rejected> rejected) {
        for (Objective objective : ObjectiveCalculators.weighted(qos)) {
            for (List<FeasibleCluster> group : ClusterRanker.groups(feasible)) {
                List<RawObjectiveValue> values = ObjectiveCalculators.of(objective, qos)
                        .of(group.stream().map(FeasibleCluster::profile).toList(), demand);
                for (int i = 0; i < values.size(); i++) {
                    if (values.get(i).state() != FactState.Fresh) {
                        feasible.remove(group.get(i));
                        rejected.add(
                                new Rejected(unknown(group.get(i), objective, values), ClusterFilterChain.count()));
                    }
                }
            }
        }
    }

    private static ClusterRejection unknown(
            FeasibleCluster competitor, Objective objective, List<RawObjectiveValue> all) {
        String name = competitor.profile().cluster();
        String parts = all.stream()
                .flatMap(value -> value.parts().keySet().stream())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        return new ClusterRejection(
                name,
                RejectionCode.VALUE_UNKNOWN.text(),
                "Of " + name + " not all is known that " + objective + " is made of for others"
                        + (parts.isEmpty() ? "" : " (" + parts + ")") + "; objective " + objective
                        + " with whenUnknown Exclude needs it.");
    }
}
