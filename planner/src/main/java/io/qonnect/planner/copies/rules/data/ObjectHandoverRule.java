package io.qonnect.planner.copies.rules.data;

import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.DataMoves;
import io.qonnect.planner.copies.facts.ObjectHandovers;
import io.qonnect.planner.copies.facts.ObjectTakers;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps Kubernetes objects running when a new wish lists them under another component. The copy that has the objects
 * (the donor) keeps them, and is not retired, until the hand-over is complete.
 *
 * <p>The hand-over is complete when each new component has taken the objects over in the donor's cluster, or serves
 * with them in another cluster. Volume claims are handed over only within one cluster, because a claim elsewhere has
 * other data.
 */
public final class ObjectHandoverRule {
    private ObjectHandoverRule() {}

    /**
     * Cancels the retirement of copies whose objects are still needed, and updates the recorded objects of every copy.
     * Must run after the rules that retire copies.
     */
    public static void apply(DecisionDraft draft) {
        Map<CopyDraft, List<String>> held = new HashMap<>();
        Map<CopyDraft, List<String>> heldForOthers = new HashMap<>();
        Map<String, Set<String>> offeredByCluster = new HashMap<>();
        // First collect the objects that each copy hands over, before any object list is changed. Which of these
        // objects a copy must keep is decided in a later pass, because that depends on the updated lists of the other
        // copies.
        for (CopyDraft copy : draft.all()) {
            List<String> handedOver = draft.objects.objectsToHandOver(draft.objects.of(copy));
            held.put(copy, handedOver);
            heldForOthers.put(copy, heldForOthers(draft, copy));
            if (copy.before != null && copy.before.state().runs()) {
                handedOver.stream()
                        .filter(ObjectIds::needsHandover)
                        .forEach(offeredByCluster.computeIfAbsent(copy.cluster, none -> new HashSet<>())::add);
            }
        }
        for (CopyDraft copy : draft.all()) {
            if (draft.runsWantedWish(copy)) {
                CopyObjects entry = draft.objects.of(copy);
                Set<String> inherited = new HashSet<>(offeredByCluster.getOrDefault(copy.cluster, Set.of()));
                if (startsAgain(copy) && !draft.input.spec().isExclusive()) {
                    entry.all().stream().filter(ObjectIds::needsHandover).forEach(inherited::add);
                }
                draft.objects.put(entry.with(draft.slots.objects(copy.slot()), entry.held(), inherited));
            }
        }
        keepDonors(draft);
        for (CopyDraft copy : draft.all()) {
            if (draft.runsWantedWish(copy)) {
                hold(draft, copy, held.getOrDefault(copy, List.of()), heldForOthers.getOrDefault(copy, List.of()));
            }
        }
    }

    /**
     * Returns the objects that a copy must keep although its version does not list them: claims that pods mount, objects that another
     * application awaits, and claims that the copy gets again in its wave.
     */
    private static List<String> heldForOthers(DecisionDraft draft, CopyDraft copy) {
        CopyObjects entry = draft.objects.of(copy);
        Stream<String> awaitWave = entry.all().stream()
                .filter(id -> ObjectIds.isClaim(id)
                        && draft.objects.wantedBy(copy.component).contains(id)
                        && !draft.slots.objects(copy.slot()).contains(id));
        return Stream.of(
                        draft.objects.claimsStillMounted(entry).stream(),
                        ObjectTakers.awaited(draft, entry).stream(),
                        awaitWave)
                .flatMap(ids -> ids)
                .toList();
    }

    /**
     * Whether a copy restarts in this step because its lost cluster has returned. The copy's own objects then count as
     * inherited, so that they are not deleted if the restart fails.
     */
    private static boolean startsAgain(CopyDraft copy) {
        return copy.before != null && copy.before.state() == CopyState.Stranded && copy.is(CopyState.Preparing);
    }

    /**
     * Keeps every copy that is still needed. A copy that is kept may be the recipient for which another one is needed.
     */
    private static void keepDonors(DecisionDraft draft) {
        long retired;
        do {
            retired = countRetired(draft);
            draft.all().forEach(copy -> keepDonor(draft, copy));
        } while (countRetired(draft) < retired);
    }

    private static long countRetired(DecisionDraft draft) {
        return draft.all().stream().filter(copy -> copy.is(CopyState.Retired)).count();
    }

    private static void keepDonor(DecisionDraft draft, CopyDraft copy) {
        Copy before = copy.before;
        if (before == null || !before.state().runs() || !copy.is(CopyState.Retired)) {
            return;
        }
        boolean lostAtStart = before.state() == CopyState.Preparing
                && !draft.isReachable(copy)
                && draft.objects.of(copy).inherited().isEmpty()
                && !ObjectHandovers.hasRecipientBeside(draft, copy);
        String retired = copy.reason();
        // evaluate the copy in its previous state: a retired copy counts as changed, which would restart its timers
        copy.cancelRetirement(before.reason());
        boolean stays = draft.input.spec().isExclusive()
                ? ObjectHandovers.isBeingTakenOver(draft, copy)
                : ObjectHandovers.isNeeded(draft, copy)
                        || (draft.awaitsUpgradeHooks()
                                && draft.input.spec().component(copy.component).isEmpty())
                        || (draft.hasOnlyInstance(copy, before.state()) && !DataMoves.isStopped(draft, copy.component));
        if (!stays || lostAtStart) {
            copy.transitionTo(CopyState.Retired, retired);
        } else if (before.state() != CopyState.Draining
                && draft.input.lostFor(copy.cluster, draft.input.toleration())) {
            copy.transitionTo(CopyState.Stranded, copy.cluster + " is lost");
        }
    }

    private static void hold(DecisionDraft draft, CopyDraft copy, List<String> handedOver, List<String> forOthers) {
        CopyObjects entry = draft.objects.of(copy);
        // a copy that runs a baseline still lists what the newest wish passes on, and needs no command to keep that
        Stream<String> awaited = handedOver.stream()
                .filter(id -> !entry.listed().contains(id))
                .filter(id -> ObjectIds.isClaim(id)
                        ? !ObjectHandovers.isTaken(draft, entry, id)
                        : ObjectHandovers.isAwaited(draft, entry, id));
        List<String> held =
                Stream.concat(awaited, forOthers.stream()).distinct().sorted().toList();
        if (!held.equals(entry.held())) {
            draft.objects.put(entry.with(entry.listed(), held, Set.of()));
            copy.restamp();
            draft.addCause(DecisionCause.CopyReported, ObjectHandovers.describeHandover(entry));
        }
    }
}
