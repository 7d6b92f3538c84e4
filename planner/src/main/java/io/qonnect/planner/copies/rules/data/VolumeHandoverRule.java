package io.qonnect.planner.copies.rules.data;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.ComponentData;
import io.qonnect.planner.copies.facts.ObjectHandovers;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Pins a component that receives volume claims in a new version to the cluster that holds those claims.
 *
 * <p>If a component would have claims in several clusters, no claim is handed over. Wherever such a component started,
 * one of its claims would be empty. The location of the other data would also be lost, because only one data location
 * is recorded per component.
 */
public final class VolumeHandoverRule {
    private VolumeHandoverRule() {}

    public static void apply(DecisionDraft draft) {
        restoreHomes(draft);
        pinRecipients(draft, ObjectHandovers.donors(draft));
    }

    /**
     * Pins each component that receives volume claims to the cluster that holds them. If any component would have data
     * in several clusters, all components involved keep their placement instead.
     *
     * @param donors the object records with objects that go to other components
     */
    private static void pinRecipients(DecisionDraft draft, List<CopyObjects> donors) {
        Map<String, List<String>> clustersByRecipient = new TreeMap<>();
        Set<String> involved = new TreeSet<>();
        for (ComponentSpec component : draft.input.spec().singleComponents()) {
            List<CopyObjects> dataDonors = donors.stream()
                    .filter(donor -> handsOverData(draft, donor, component.name()))
                    .toList();
            if (!dataDonors.isEmpty()) {
                clustersByRecipient.put(component.name(), clusters(draft, component, dataDonors));
                involved.add(component.name());
                dataDonors.forEach(dataDonor -> involved.add(dataDonor.component()));
            }
        }
        String divided = clustersByRecipient.keySet().stream()
                .filter(recipient ->
                        clustersByRecipient.getOrDefault(recipient, List.of()).size() > 1)
                .findFirst()
                .orElse(null);
        if (divided == null) {
            clustersByRecipient.forEach((recipient, clusters) -> tie(draft, recipient, clusters.get(0)));
        } else {
            involved.forEach(component ->
                    markPending(draft, component, divided, clustersByRecipient.getOrDefault(divided, List.of())));
        }
    }

    /**
     * Pins a component to the cluster with its volume claims again after their hand-over was reverted. For example,
     * version 2 gives a claim to another component while the cluster is Lost, and version 3 gives it back.
     */
    private static void restoreHomes(DecisionDraft draft) {
        for (CopyDraft copy : draft.all()) {
            List<String> wanted = draft.objects.wantedBy(copy.component);
            if (isCutOff(draft, copy)
                    && ComponentData.canTie(draft, copy)
                    && !draft.data.hasHome(copy.component)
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

    /**
     * Whether the volume claims in {@code entry} hold the current data, rather than data left from an earlier
     * placement.
     */
    private static boolean hasData(DecisionDraft draft, CopyObjects entry) {
        CopyDraft copy = draft.copy(entry.component(), entry.cluster());
        // Normally, the recorded home is the cluster with the current data. During a hand-over it names that cluster
        // for
        // the new component, while the old component still has the claims. The last two cases cover that: the cluster
        // is unreachable, or the new component has not started there.
        return entry.cluster().equals(draft.data.home(entry.component()))
                || (copy != null && isCutOff(draft, copy) && draft.data.homes().containsValue(entry.cluster()))
                || (copy != null
                        && copy.state().runs()
                        && !draft.data.hasHome(entry.component())
                        && awaitsClaims(draft, entry.cluster()));
    }

    /** Whether a cluster holds the data of a component whose copy there has yet to start. */
    private static boolean awaitsClaims(DecisionDraft draft, String cluster) {
        return draft.data.homes().entrySet().stream()
                .anyMatch(home -> home.getValue().equals(cluster) && !runsIn(draft, home.getKey(), cluster));
    }

    private static boolean runsIn(DecisionDraft draft, String component, String cluster) {
        CopyDraft copy = draft.copy(component, cluster);
        return copy != null && copy.state().runs();
    }

    /** Whether a copy has served, and its cluster cannot be reached now. */
    private static boolean isCutOff(DecisionDraft draft, CopyDraft copy) {
        return copy.is(CopyState.Stranded) || (copy.is(CopyState.Serving) && !draft.isReachable(copy));
    }

    /**
     * Whether {@code donor} passes a volume claim with current data to the component {@code recipient}. A claim that
     * the recipient already has in the cluster with its own data does not count.
     */
    private static boolean handsOverData(DecisionDraft draft, CopyObjects donor, String recipient) {
        return hasData(draft, donor)
                && draft.objects.objectsToHandOver(donor).stream()
                        .anyMatch(id -> ObjectIds.isClaim(id)
                                && draft.objects.wantedBy(recipient).contains(id)
                                && !claimsInDataCluster(draft, recipient).contains(id));
    }

    private static List<String> claimsInDataCluster(DecisionDraft draft, String component) {
        String home = draft.data.home(component);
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
    private static List<String> clusters(DecisionDraft draft, ComponentSpec component, List<CopyObjects> dataDonors) {
        TreeSet<String> clusters = new TreeSet<>();
        dataDonors.forEach(dataDonor -> clusters.add(dataDonor.cluster()));
        String own = draft.data.home(component.name());
        if (own != null
                && claimsInDataCluster(draft, component.name()).stream()
                        .anyMatch(draft.objects.wantedBy(component.name())::contains)) {
            clusters.add(own);
        }
        List<String> allowed = clusters.stream()
                .filter(cluster -> ComponentData.wantsDataIn(component, cluster))
                .toList();
        return allowed.isEmpty() ? List.of(clusters.first()) : allowed;
    }

    private static void tie(DecisionDraft draft, String component, String home) {
        draft.data.setHome(component, home);
        if (ComponentData.isTied(draft, component) && !home.equals(draft.target(Slot.first(component)))) {
            draft.chooseCluster(Slot.first(component), home, 0, ComponentData.choiceReasons(component, home));
        }
    }

    private static void markPending(DecisionDraft draft, String component, String divided, List<String> clusters) {
        draft.settle(Slot.first(component));
        draft.data.markDivided(component);
        draft.markPending(
                Slot.first(component),
                PendingReason.DATA_KEPT,
                "the PVCs of " + divided + " have their data in " + String.join(" and in ", clusters)
                        + ", and a component runs in one cluster, so no PVC passes to another component. Keep the PVCs in separate components, or name one"
                        + " cluster under the clusterAffinity of " + divided
                        + ": its other PVCs then start empty");
    }
}
