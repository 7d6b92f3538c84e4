package io.qonnect.planner.copies.rules.choice;

import io.qonnect.kb.decision.TrialMove;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.draft.ServiceLevelMoveRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/** Determines which clusters a component avoids because it missed its service level there. */
final class SlowClusterFilter {
    private SlowClusterFilter() {}

    /**
     * Whether the component is trying another cluster after a missed service level. Meanwhile it does not move for a
     * better score.
     */
    static boolean isOnTrial(DecisionDraft draft, String component) {
        TrialMove trial = draft.trials.of(component);
        return trial != null && trial.phase() == TrialMove.Phase.Trying;
    }

    /** Returns the clusters in which the component missed its service level, each with a sentence that says so. */
    static Map<String, String> of(DecisionDraft draft, String component) {
        TrialMove trial = draft.trials.of(component);
        ServiceLevelMoveRequest departure = draft.trials.request(component);
        Set<String> clusters =
                new TreeSet<>(trial == null ? Set.of() : trial.slow().keySet());
        if (departure != null) {
            clusters.add(departure.cluster());
        } else if (trial != null && trial.phase() == TrialMove.Phase.Trying) {
            clusters.add(trial.from());
        }
        Map<String, String> slow = new TreeMap<>();
        clusters.forEach(cluster -> slow.put(cluster, component + " missed its service level in " + cluster));
        return slow;
    }

    /**
     * Returns the slow clusters that must not be chosen now, each with the reason. A slow cluster is allowed if the
     * component needs a cluster and no other cluster can take it.
     *
     * @param needsCluster whether the component has no cluster, or must leave its cluster
     */
    static Map<String, String> excludedClusters(
            DecisionDraft draft, ComponentToPlace open, BooleanSupplier needsCluster) {
        String name = open.component().name();
        ServiceLevelMoveRequest departure = draft.trials.request(name);
        Map<String, String> excluded = of(draft, name);
        if (excluded.isEmpty()) {
            return excluded;
        }
        CopyDraft present = open.present();
        List<String> others = open.scores().candidates().stream()
                .map(CandidateCluster::cluster)
                .filter(cluster -> present == null || !cluster.equals(present.cluster))
                .toList();
        if (departure != null && departure.back() != null) {
            others.forEach(cluster -> excluded.put(cluster, name + " returns to " + departure.back()));
            excluded.remove(departure.back());
        }
        excluded.keySet().retainAll(others);
        boolean lastResort = departure == null
                && needsCluster.getAsBoolean()
                && others.stream()
                        .filter(cluster -> !excluded.containsKey(cluster) && !draft.failures.hasFailed(name, cluster))
                        .allMatch(cluster -> draft.remainingCapacity.refuses(cluster, open.component()) != null);
        return lastResort ? Map.of() : excluded;
    }
}
