package io.qonnect.planner.copies.data;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Pending;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Pins a component that receives claims in a new version to the cluster that holds those claims.
 *
 * <p>If a component would have claims in several clusters, no claim is handed over. Wherever such a component started,
 * one of its claims would be empty. The location of the other data would also be lost, because only one home cluster is
 * recorded per component.
 */
final class HandedClaimRule {
    private HandedClaimRule() {}

    /**
     * Pins each component that receives claims to the cluster that holds them. If any component would have data in
     * several clusters, all components involved keep their placement instead.
     *
     * @param donors the object records with objects that go to other components
     */
    static void apply(DecisionDraft draft, List<CopyObjects> donors) {
        Map<String, List<String>> clustersByTaker = new TreeMap<>();
        Set<String> involved = new TreeSet<>();
        for (ComponentSpec component : draft.input.spec().components()) {
            List<CopyObjects> givers = donors.stream()
                    .filter(donor -> givesData(draft, donor, component.name()))
                    .toList();
            if (!givers.isEmpty()) {
                clustersByTaker.put(component.name(), clusters(draft, component, givers));
                involved.add(component.name());
                givers.forEach(giver -> involved.add(giver.component()));
            }
        }
        String divided = clustersByTaker.keySet().stream()
                .filter(taker -> clustersByTaker.getOrDefault(taker, List.of()).size() > 1)
                .findFirst()
                .orElse(null);
        if (divided == null) {
            clustersByTaker.forEach((taker, clusters) -> tie(draft, taker, clusters.get(0)));
        } else {
            involved.forEach(
                    component -> holdUp(draft, component, divided, clustersByTaker.getOrDefault(divided, List.of())));
        }
    }

    /**
     * Restores a component's home cluster after a hand-over of its claims was reverted. This happens when a new version
     * gives the claims back to the component while their cluster is Lost, so that the hand-over never took place.
     */
    static void restoreHomes(DecisionDraft draft) {
        for (CopyDraft copy : draft.all()) {
            List<String> wanted = draft.objects.wantedBy(copy.component);
            if (isCutOff(draft, copy)
                    && !draft.homes.containsKey(copy.component)
                    && draft.objects.of(copy).all().stream()
                            .anyMatch(id -> ObjectIds.isClaim(id)
                                    && wanted.contains(id)
                                    && !hasDataElsewhere(draft, id, copy.cluster))
                    && !draft.input.facts().forgotten(copy.cluster)) {
                tie(draft, copy.component, copy.cluster);
            }
        }
    }

    private static boolean hasDataElsewhere(DecisionDraft draft, String claim, String cluster) {
        return draft.objects.all().stream()
                .anyMatch(entry ->
                        !entry.cluster().equals(cluster) && entry.all().contains(claim) && hasData(draft, entry));
    }

    /** Whether the claims in an object record hold the current data. */
    private static boolean hasData(DecisionDraft draft, CopyObjects entry) {
        CopyDraft copy = draft.copy(entry.component(), entry.cluster());
        // Normally the claims are current if they are in their component's home cluster. The other two cases cover an
        // unfinished hand-over, in which the home is already recorded for the new component while the old component
        // still has the claims: the cluster is unreachable, or the new copy has not started.
        return entry.cluster().equals(draft.homes.get(entry.component()))
                || (copy != null && isCutOff(draft, copy) && draft.homes.containsValue(entry.cluster()))
                || (copy != null
                        && copy.state.runs()
                        && !draft.homes.containsKey(entry.component())
                        && awaitsClaims(draft, entry.cluster()));
    }

    /** Whether a cluster is the home of a component whose copy there has yet to start. */
    private static boolean awaitsClaims(DecisionDraft draft, String cluster) {
        return draft.homes.entrySet().stream()
                .anyMatch(home -> home.getValue().equals(cluster) && !runsIn(draft, home.getKey(), cluster));
    }

    private static boolean runsIn(DecisionDraft draft, String component, String cluster) {
        CopyDraft copy = draft.copy(component, cluster);
        return copy != null && copy.state.runs();
    }

    /** Whether a copy has served, and its cluster cannot be reached now. */
    private static boolean isCutOff(DecisionDraft draft, CopyDraft copy) {
        return copy.is(CopyState.Stranded) || (copy.is(CopyState.Serving) && !draft.reachable(copy));
    }

    /**
     * Whether a donor passes a claim with current data to the receiving component. A claim that the receiver already
     * has in its own home cluster does not count.
     */
    private static boolean givesData(DecisionDraft draft, CopyObjects donor, String taker) {
        return hasData(draft, donor)
                && draft.objects.passedOn(donor).stream()
                        .anyMatch(id -> ObjectIds.isClaim(id)
                                && draft.objects.wantedBy(taker).contains(id)
                                && !claimsAtHome(draft, taker).contains(id));
    }

    private static List<String> claimsAtHome(DecisionDraft draft, String component) {
        String home = draft.homes.get(component);
        return home == null
                ? List.of()
                : draft.objects.of(component, home).all().stream()
                        .filter(ObjectIds::isClaim)
                        .toList();
    }

    /**
     * Returns the clusters that hold data of a component and that its affinity allows. If the affinity allows none of
     * them, returns the first one anyway.
     */
    private static List<String> clusters(DecisionDraft draft, ComponentSpec component, List<CopyObjects> givers) {
        TreeSet<String> clusters = new TreeSet<>();
        givers.forEach(giver -> clusters.add(giver.cluster()));
        String own = draft.homes.get(component.name());
        if (own != null
                && claimsAtHome(draft, component.name()).stream()
                        .anyMatch(draft.objects.wantedBy(component.name())::contains)) {
            clusters.add(own);
        }
        List<String> allowed = clusters.stream()
                .filter(cluster -> ClaimRule.allows(component.affinity(), cluster))
                .toList();
        return allowed.isEmpty() ? List.of(clusters.first()) : allowed;
    }

    private static void tie(DecisionDraft draft, String component, String home) {
        draft.homes.put(component, home);
        if (ClaimRule.isTied(draft, component) && !home.equals(draft.target(component))) {
            draft.choosePlace(component, home, 0, ClaimRule.why(component, home));
        }
    }

    private static void holdUp(DecisionDraft draft, String component, String divided, List<String> clusters) {
        draft.adopted.add(component);
        draft.heldUpByData.add(component);
        draft.pending.put(
                component,
                new Pending(
                        component,
                        Map.of(Pending.DATA_KEPT, 1),
                        "the claims of " + divided + " have their data in " + String.join(" and in ", clusters)
                                + ", and a component runs in one cluster, so no claim changes its component. Keep the claims in separate components, or name one"
                                + " cluster under the clusterAffinity of " + divided
                                + ": its other claims then start empty"));
    }
}
