package io.qonnect.planner.copies.facts;

import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.input.ObservedCopy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a copy is still needed after a new wish lists some of its Kubernetes objects under another component.
 * The copy that has the objects is called the donor, and the other component the recipient.
 */
public final class ObjectHandovers {
    private ObjectHandovers() {}

    /** Whether a copy has objects that another component or application still waits for. */
    public static boolean isNeeded(DecisionDraft draft, CopyDraft donor) {
        CopyObjects entry = draft.objects.of(donor);
        return !ObjectTakers.awaited(draft, entry).isEmpty()
                || (!draft.input.facts().forgotten(donor.cluster)
                        && draft.objects.objectsToHandOver(entry).stream().anyMatch(id -> isAwaited(draft, entry, id)));
    }

    /**
     * Whether objects of {@code donor} go to another copy in the same cluster whose command the agent has not yet
     * started to apply.
     */
    public static boolean isBeingTakenOver(DecisionDraft draft, CopyDraft donor) {
        CopyObjects entry = draft.objects.of(donor);
        return draft.isReachable(donor)
                && draft.objects.objectsToHandOver(entry).stream()
                        .anyMatch(id -> draft.objects.recipients(donor.component, id).stream()
                                .map(recipient -> newestCopy(draft, recipient, donor.cluster))
                                .anyMatch(copy -> copy != null && !hasBegun(draft, copy)));
    }

    /** Whether a copy in the donor's cluster is to take over one of its objects. */
    public static boolean hasRecipientBeside(DecisionDraft draft, CopyDraft donor) {
        return draft.objects.objectsToHandOver(draft.objects.of(donor)).stream()
                .flatMap(id -> draft.objects.recipients(donor.component, id).stream())
                .anyMatch(recipient -> newestCopy(draft, recipient, donor.cluster) != null);
    }

    public static boolean isTaken(DecisionDraft draft, CopyObjects donor, String id) {
        return draft.objects.recipients(donor.component(), id).stream()
                .map(recipient -> newestCopy(draft, recipient, donor.cluster()))
                .anyMatch(copy -> copy != null && draft.isConfirmed(copy));
    }

    public static boolean isAwaited(DecisionDraft draft, CopyObjects donor, String id) {
        return !isTaken(draft, donor, id)
                && draft.objects.recipients(donor.component(), id).stream()
                        .anyMatch(recipient -> awaits(draft, donor, recipient, id));
    }

    /**
     * Whether the copy that hands an object over (the donor) must stay for the component that receives the object (the
     * recipient). If the donor has volume claims and both are in one cluster, the donor may stop as soon as the agent
     * starts to apply the recipient's command. Waiting longer could deadlock, because the donor's pods may hold a
     * volume that the recipient's pods need.
     */
    private static boolean awaits(DecisionDraft draft, CopyObjects donor, String recipient, String id) {
        CopyDraft colocatedCopy = newestCopy(draft, recipient, donor.cluster());
        if (colocatedCopy != null) {
            return !(donor.all().stream().anyMatch(ObjectIds::isClaim) && hasBegun(draft, colocatedCopy));
        }
        if (donor.cluster().equals(draft.target(Slot.first(recipient))) && !draft.isDone(Slot.first(recipient))) {
            return true;
        }
        if (new UnfinishedWork(draft).isFinishing(draft.copy(donor.component(), donor.cluster()), id)) {
            return true;
        }
        return !draft.isDone(Slot.first(recipient))
                && (!servesElsewhere(draft, recipient)
                        || isCalled(draft, donor, id)
                        || lacksAddress(draft, donor, recipient));
    }

    /**
     * Whether users still reach an object at the donor, while the recipient's object in another cluster has no address.
     */
    private static boolean lacksAddress(DecisionDraft draft, CopyObjects donor, String recipient) {
        CopyDraft old = draft.copy(donor.component(), donor.cluster());
        CopyDraft successor = draft.targetCopy(Slot.first(recipient));
        return old != null
                && successor != null
                && RecentState.mayStillServe(draft, old)
                && RecentState.missingAddress(draft, old, successor).isPresent();
    }

    private static boolean servesElsewhere(DecisionDraft draft, String recipient) {
        long steady = draft.input.limits().steadyFor() + draft.input.limits().drainGrace();
        return draft.copiesInAllSlots(recipient).stream()
                .anyMatch(copy -> copy.is(CopyState.Serving)
                        && draft.runsWantedWish(copy)
                        && draft.hasBeenAvailableFor(copy, steady));
    }

    /**
     * Whether a cluster still reports that it sends the calls for a Service to the Service's previous owner,
     * {@code donor}.
     */
    private static boolean isCalled(DecisionDraft draft, CopyObjects donor, String id) {
        return ObjectIds.kind(id).equals("Service")
                && draft.all().stream()
                        .filter(caller -> caller.state().runs() && draft.isReachable(caller))
                        .flatMap(caller ->
                                draft.input.facts().routes(caller.cluster, draft.input.application()).stream())
                        .anyMatch(route -> route.service().equals(ObjectIds.name(id))
                                && route.cluster().equals(donor.cluster()));
    }

    /**
     * Returns a component's copy in a cluster if that copy runs the newest wish; else null. Older copies are ignored,
     * because they may list an object that another component has taken over since.
     */
    private static @Nullable CopyDraft newestCopy(DecisionDraft draft, String component, String cluster) {
        CopyDraft copy = draft.copy(component, cluster);
        return copy != null && draft.runsWantedWish(copy) ? copy : null;
    }

    /** Whether the agent has started to apply a copy's latest command. */
    private static boolean hasBegun(DecisionDraft draft, CopyDraft copy) {
        ObservedCopy observed = copy.before == null || copy.changed() ? null : draft.input.seen(copy.before);
        return observed != null && observed.hasBegun();
    }

    /**
     * Returns the copies outside {@code cluster} that still have a workload, such as a Deployment, which the newest
     * wish transfers to {@code component}.
     */
    public static List<CopyDraft> donorsOfWorkloads(DecisionDraft draft, String component, String cluster) {
        return draft.all().stream()
                .filter(copy -> !copy.cluster.equals(cluster))
                .filter(copy -> draft.objects.of(copy).all().stream()
                        .anyMatch(id -> ManifestKind.names(ManifestKind::hasReplicas)
                                        .contains(ObjectIds.kind(id))
                                && draft.objects.recipients(copy.component, id).contains(component)))
                .toList();
    }

    public static String describeHandover(CopyObjects donor) {
        return donor.component() + " has handed over objects in " + donor.cluster();
    }

    /** Returns the objects of each copy that must hand at least one of them over to another component. */
    public static List<CopyObjects> donors(DecisionDraft draft) {
        return draft.objects.all().stream()
                .filter(entry -> !entry.orphaned()
                        && !draft.objects.objectsToHandOver(entry).isEmpty())
                .toList();
    }
}
