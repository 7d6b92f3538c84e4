package io.qonnect.qos.sheet;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.QosSpec;
import io.qonnect.kb.application.UnknownValuePolicy;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.score.ClusterRejection;
import io.qonnect.qos.filter.ConstraintFilter;
import io.qonnect.qos.filter.Feasibility.Infeasible;
import io.qonnect.qos.filter.FilterInput;
import io.qonnect.qos.filter.Filters;
import io.qonnect.qos.filter.Filters.Verdict;
import io.qonnect.qos.filter.RejectionCode;
import io.qonnect.qos.filter.TierFilter;
import io.qonnect.qos.objective.ObjectiveRequest;
import io.qonnect.qos.objective.Objectives;
import io.qonnect.qos.objective.RawValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The feasible and the rejected clusters for one component.
 *
 * @param feasible in no order
 * @param rejected in no order
 */
record FeasibilityResult(List<Competitor> feasible, List<Rejected> rejected) {
    /**
     * A feasible cluster, with the position of its tier in the component's order of preference and the number of
     * Preferred limits that the cluster violates.
     */
    record Competitor(ClusterProfile profile, int tierRank, int broken) {}

    /** A rejected cluster with the number of filters that it passed. */
    record Rejected(ClusterRejection rejection, int passed) {}

    static FeasibilityResult of(ScoreRequest request, ComponentSpec component, boolean methodKnown) {
        Set<String> present = request.presentOf(component.name());
        List<Competitor> feasible = new ArrayList<>();
        List<Rejected> rejected = new ArrayList<>();
        for (ClusterProfile profile : request.profiles()) {
            String name = profile.cluster();
            FilterInput candidacy = new FilterInput(component, request.spec().qos(), profile, present.contains(name));
            Verdict verdict = Filters.check(candidacy);
            if (verdict.feasibility() instanceof Infeasible no) {
                rejected.add(new Rejected(new ClusterRejection(name, no.code().text(), no.text()), verdict.passed()));
            } else if (!methodKnown) {
                ClusterRejection rejection = new ClusterRejection(
                        name,
                        RejectionCode.ALGORITHM_UNKNOWN.text(),
                        "This version does not know the algorithm that the wish names.");
                rejected.add(new Rejected(rejection, verdict.passed()));
            } else {
                feasible.add(new Competitor(
                        profile,
                        TierFilter.rank(component, profile.tier()),
                        ConstraintFilter.countViolatedPreferred(candidacy)));
            }
        }
        if (request.spec().qos().whenUnknown() == UnknownValuePolicy.Exclude) {
            rejectUnknownValues(
                    feasible,
                    request.spec().qos(),
                    ObjectiveRequest.of(request.spec().qos(), component),
                    rejected);
        }
        return new FeasibilityResult(feasible, rejected);
    }

    /**
     * Rejects clusters without a fresh value for a weighted objective. The filters see one cluster at a time and miss
     * cases that depend on the competing clusters. For example, the carbon objective needs only a carbon intensity if
     * no cluster reports its power, but may also need the power once another cluster reports it.
     */
    private static void rejectUnknownValues(
            List<Competitor> feasible, QosSpec qos, ObjectiveRequest demand, List<Rejected> rejected) {
        for (Objective objective : Objectives.weighted(qos)) {
            for (List<Competitor> group : ClusterRanking.groups(feasible)) {
                List<RawValue> values = Objectives.of(objective, qos)
                        .of(group.stream().map(Competitor::profile).toList(), demand);
                for (int i = 0; i < values.size(); i++) {
                    if (values.get(i).state() != FactState.Fresh) {
                        feasible.remove(group.get(i));
                        rejected.add(new Rejected(unknown(group.get(i), objective, qos), Filters.count()));
                    }
                }
            }
        }
    }

    private static ClusterRejection unknown(Competitor competitor, Objective objective, QosSpec qos) {
        String name = competitor.profile().cluster();
        return new ClusterRejection(
                name,
                RejectionCode.VALUE_UNKNOWN.text(),
                "Of " + name + " not all is known that " + objective + " is made of for others ("
                        + String.join(", ", Objectives.of(objective, qos).metrics())
                        + "); objective " + objective + " with whenUnknown Exclude needs it.");
    }
}
