package io.qonnect.planner.copies.facts;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says whether a component has data in claims, and in which cluster. */
public final class ComponentData {
    private ComponentData() {}

    /** Whether the newest wish gives the component claims whose data ties it to a cluster. */
    public static boolean hasPinningClaims(DecisionDraft draft, String component) {
        return draft.input.spec().component(component).isPresent()
                && (pinsAny(draft, draft.input.claims().listed(component)) || isPinnedByUse(draft, component));
    }

    /** Whether a copy of an earlier wish has claims already that the newest wish pins. */
    public static boolean hasClaimsThatNowPin(DecisionDraft draft, CopyDraft copy) {
        List<String> own = draft.objects.of(copy).all().stream()
                .filter(ObjectIds::isClaim)
                .map(ObjectIds::name)
                .filter(draft.input.claims().listed(copy.component)::contains)
                .toList();
        return pinsAny(draft, own)
                || (copy.slot().isSite() ? pinsAny(draft, copy.usedClaims()) : isPinnedByUse(draft, copy.component));
    }

    /** Whether the component is tied to a cluster by claims that it uses without listing them. */
    private static boolean isPinnedByUse(DecisionDraft draft, String component) {
        return draft.input.spec().followsUse()
                && (pinsAny(draft, draft.input.claims().outside(component))
                        || draft.copiesInAllSlots(component).stream()
                                .anyMatch(copy -> copy.state().runs() && pinsAny(draft, copy.usedClaims())));
    }

    /** Returns the claims with data that a copy uses without listing them. */
    static Stream<String> unlistedData(DecisionDraft draft, CopyDraft copy) {
        Collection<String> mounted = draft.input.spec().followsUse()
                ? draft.input.claims().outside(copy.component)
                : draft.input.claims().borrowed(copy.component);
        return Stream.concat(mounted.stream(), copy.usedClaims().stream()).filter(draft.input.spec()::pins);
    }

    private static boolean pinsAny(DecisionDraft draft, Collection<String> claims) {
        return claims.stream().anyMatch(draft.input.spec()::pins);
    }

    /** Returns the cluster that holds the data of the component; null = the component may run anywhere. */
    public static @Nullable String dataCluster(DecisionDraft draft, String component) {
        String home = draft.data.home(component);
        if (home == null) {
            return null;
        }
        boolean desired = draft.input
                .spec()
                .component(component)
                .filter(c -> c.data() != null || wantsDataIn(c, home))
                .isPresent();
        // Keep the component pinned to its data until the new wish has a score sheet, even if that wish excludes the
        // cluster. A wish without a score sheet may never take effect.
        String target = draft.target(Slot.first(component));
        boolean stillBound = draft.input.waitsForSheet() && (target == null || target.equals(home));
        return desired || stillBound ? home : null;
    }

    /**
     * Whether the user still wants the data that a component has in a cluster. A user gives data up by excluding the
     * cluster by name. Labels, tiers and a tenant's clusters are ignored: they may change without that intention.
     */
    public static boolean wantsDataIn(ComponentSpec component, String cluster) {
        return component.affinity().asWritten().allows(cluster);
    }

    /** Whether the component is pinned to the cluster that holds its data. */
    public static boolean isTied(DecisionDraft draft, String component) {
        return dataCluster(draft, component) != null;
    }

    /** Whether a copy is in the cluster that holds its component's data. Always true if the component is not pinned. */
    public static boolean hasData(DecisionDraft draft, CopyDraft copy) {
        String home = dataCluster(draft, copy.component);
        return home == null || copy.cluster.equals(home);
    }

    /** Whether the component must wait, because its data moves, or it cannot start now in the cluster that holds its data. */
    public static boolean waitsForData(DecisionDraft draft, String component) {
        PendingComponent pending = draft.pending(Slot.first(component));
        return DataMoves.isStopped(draft, component)
                || (isTied(draft, component) && pending != null && pending.has(PendingReason.DATA_KEPT));
    }

    /**
     * Returns the explanation for placing a component in the cluster that holds its data, where no scores are compared.
     */
    public static List<String> choiceReasons(String component, String home) {
        return List.of(component + " -> " + home + ": its data is there, in its PVCs, so nothing is compared.");
    }

    /**
     * Whether it is still open if the newest wish will take effect for a component. That is so while the version has no
     * cluster scores, or if it gives one component volume claims from several clusters. Such a version must not erase
     * the recorded location of the data.
     */
    public static boolean isUndecided(DecisionDraft draft, String component) {
        return draft.input.waitsForSheet() || draft.data.isDivided(component);
    }

    public static boolean handsOverCustomResource(DecisionDraft draft, CopyDraft donor, String recipient) {
        return !donor.usedClaims().isEmpty()
                && draft.objects.of(donor).all().stream()
                        .anyMatch(id -> ObjectIds.isCustom(id)
                                && ObjectIds.needsHandover(id)
                                && draft.objects.recipients(donor.component, id).contains(recipient));
    }

    /** Whether the data of a copy can tie its component to one cluster. Each site has data of its own. */
    public static boolean canTie(DecisionDraft draft, CopyDraft copy) {
        return !copy.slot().isSite() && (isUndecided(draft, copy.component) || !isSpread(draft, copy.component));
    }

    /** Whether the newest wish runs a component in several clusters. */
    public static boolean isSpread(DecisionDraft draft, String component) {
        return draft.input
                .spec()
                .component(component)
                .filter(spec -> !spec.runsInOneCluster())
                .isPresent();
    }
}
