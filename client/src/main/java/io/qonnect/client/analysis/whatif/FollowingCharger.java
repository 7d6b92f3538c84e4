package io.qonnect.client.analysis.whatif;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.planner.joint.RoundTripTimeTable;
import io.qonnect.qos.charge.Charge;
import io.qonnect.qos.charge.ChargeCalculator;
import io.qonnect.qos.charge.Demand;
import io.qonnect.qos.gain.MinimumGain;
import io.qonnect.qos.sheet.ScoreRequest;
import io.qonnect.qos.sheet.Scorer;
import io.qonnect.qos.traffic.TrafficFlow;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Charges a component as if it had been in the best of its clusters in each past hour. One cluster's mean would overstate what such a component
 * uses, and so what a change can save.
 */
final class FollowingCharger {
    private static final int MAX_CLUSTERS = 8;

    private FollowingCharger() {}

    /** Whether nothing but its own scores moves a component. */
    static boolean follows(ApplicationSpec spec, ComponentSpec component, Decision decision) {
        return component.spread() == null
                && !decision.homes().containsKey(component.name())
                && !RoundTripTimeTable.affects(spec)
                && TrafficFlow.of(spec, decision.traffic()).isEmpty();
    }

    /**
     * Returns the mean hourly charge.
     *
     * @param request the application at the mean values
     * @param settled its cluster at those values
     * @param there its charge in that cluster
     */
    static Charge perHour(ScoreRequest request, String name, String settled, Charge there, PastDays past) {
        ComponentSpec component = request.spec().component(name).orElseThrow();
        Set<String> names = clusters(request, component, settled);
        if (names.size() < 2) {
            return there;
        }
        ChargeCalculator charges = ChargeCalculator.forCandidates(component, request.profiles());
        Demand demand = request.demandOf(component).comparedBy(RankingAlgorithm.Proportional);
        List<EstimatedConsumption> hours = past.hours(request.profiles().stream()
                        .filter(cluster -> names.contains(cluster.cluster()))
                        .toList())
                .map(clusters -> best(request.withProfiles(clusters), component)
                        .map(best -> charges.perHour(demand, best).total())
                        .filter(used -> used.byUnit()
                                .keySet()
                                .equals(there.total().byUnit().keySet()))
                        .orElse(there.total()))
                .toList();
        return new Charge(
                hours.stream()
                        .reduce(EstimatedConsumption.NONE, EstimatedConsumption::plus)
                        .times(1.0 / hours.size()),
                there.idle(),
                there.estimated(),
                there.stale());
    }

    /** Returns the clusters that a component may follow. One that is clearly better and was not chosen must lack something that only the lead knows. */
    private static Set<String> clusters(ScoreRequest request, ComponentSpec component, String settled) {
        List<CandidateCluster> ranked =
                Scorer.scoreAllClusters(request, component).candidates();
        return ranked.stream()
                .filter(own -> own.cluster().equals(settled))
                .flatMap(own -> ranked.stream()
                        .filter(other -> other.equals(own)
                                || (CandidateCluster.RANK.compare(other, own) == 0
                                        && !MinimumGain.of(request.spec()).isReachedBy(other, own))))
                .limit(MAX_CLUSTERS)
                .map(CandidateCluster::cluster)
                .collect(Collectors.toSet());
    }

    private static Optional<ClusterProfile> best(ScoreRequest request, ComponentSpec component) {
        return Scorer.scoreAllClusters(request, component).candidates().stream()
                .limit(1)
                .flatMap(best -> request.profiles().stream()
                        .filter(cluster -> cluster.cluster().equals(best.cluster())))
                .findFirst();
    }
}
