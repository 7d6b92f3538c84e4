package io.qonnect.planner.copies.facts;

import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.input.CopyLimits;
import io.qonnect.planner.copies.input.ObservedCopy;
import io.qonnect.planner.copies.input.OtherApplication;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Says which objects of an application are still awaited by the applications that take them over. An object is awaited
 * until its taker has the object in the same cluster, or has served for a while in another.
 */
public final class ObjectTakers {
    /** Interval at which a hand-over is checked. Reports of the taker trigger no planning step for the giver. */
    private static final long LOOK_AGAIN_NANOS = 1_000_000_000L;

    private ObjectTakers() {}

    /** Returns the objects of a copy, or of the claims that it left behind, which must not be deleted yet. */
    public static List<String> awaited(DecisionDraft draft, CopyObjects donor) {
        return draft.input.facts().forgotten(donor.cluster())
                ? List.of()
                : donor.all().stream().filter(id -> isAwaited(draft, donor, id)).toList();
    }

    /** Whether other applications take all objects of a copy, apart from configuration that they do not need. */
    public static boolean takeEverything(DecisionDraft draft, CopyObjects donor) {
        var takers = draft.input.wish().transfersOrNone().to();
        return donor.all().stream().anyMatch(takers::containsKey)
                && donor.all().stream().allMatch(id -> takers.containsKey(id) || !ObjectIds.needsHandover(id));
    }

    /** Returns the time at which to look at the takers again; Long.MAX_VALUE = nothing is awaited. */
    public static long nextCheck(DecisionDraft draft) {
        boolean waits = !draft.input.wish().transfersOrNone().to().isEmpty()
                && draft.objects.all().stream()
                        .anyMatch(entry -> !awaited(draft, entry).isEmpty());
        return waits ? draft.input.facts().nanos() + LOOK_AGAIN_NANOS : Long.MAX_VALUE;
    }

    private static boolean isAwaited(DecisionDraft draft, CopyObjects donor, String id) {
        String name = draft.input.wish().transfersOrNone().to().get(id);
        if (name == null) {
            return false;
        }
        OtherApplication taker = draft.input.other(name);
        Wish wish = taker.wish();
        if (wish == null || !lists(wish, id)) {
            // the wishes of the two applications may be in different partitions, and arrive in any order
            return wish == null || wish.generation() < draft.input.wish().generation();
        }
        Decision decision = taker.decision();
        if (decision == null) {
            return true;
        }
        List<Copy> copies = decision.copies().stream()
                .filter(copy -> copy.state().runs()
                        && decision.objectsOf(copy.component(), copy.cluster())
                                .listed()
                                .contains(id))
                .toList();
        List<Copy> beside = copies.stream()
                .filter(copy -> copy.cluster().equals(donor.cluster()))
                .toList();
        return beside.isEmpty()
                ? copies.stream()
                        .noneMatch(copy -> hasServed(draft, copy, report(draft, wish, copy))
                                && !lacksAddress(draft, donor, report(draft, wish, copy)))
                : beside.stream().noneMatch(copy -> hasTaken(donor, report(draft, wish, copy)));
    }

    private static boolean lists(Wish wish, String id) {
        return wish.wanted().stream()
                .flatMap(spec -> spec.components().stream())
                .anyMatch(component -> ObjectIds.listedBy(component).contains(id));
    }

    /** Returns the report on the latest command of a taker's copy; null = none yet. */
    private static @Nullable ObservedCopy report(DecisionDraft draft, Wish taker, Copy copy) {
        ObservedCopy observed =
                draft.input.facts().observed(copy.cluster(), taker.application().component(copy.component()));
        return observed == null || !observed.present() || observed.stamp().isBelow(copy.stamp()) ? null : observed;
    }

    /**
     * Whether the taker has the objects. A donor with claims does not wait until the taker is Available, because its
     * own pods may hold a volume that the taker's pods need.
     */
    private static boolean hasTaken(CopyObjects donor, @Nullable ObservedCopy taker) {
        return taker != null
                && (taker.condition() == CopyCondition.Available
                        || (donor.all().stream().anyMatch(ObjectIds::isClaim)
                                && taker.hasBegun()
                                && taker.wanted() > 0));
    }

    private static boolean lacksAddress(DecisionDraft draft, CopyObjects donor, @Nullable ObservedCopy taker) {
        CopyDraft old = draft.copy(donor.component(), donor.cluster());
        return old != null
                && RecentState.mayStillServe(draft, old)
                && RecentState.addressMissingIn(draft, old, taker).isPresent();
    }

    private static boolean hasServed(DecisionDraft draft, Copy copy, @Nullable ObservedCopy taker) {
        CopyLimits limits = draft.input.limits();
        Long since = taker == null ? null : taker.history().availableSince();
        return copy.state() == CopyState.Serving
                && since != null
                && draft.input.facts().state(copy.cluster()).receivesHeartbeats()
                && draft.input.facts().nanos() - since >= limits.steadyFor() + limits.drainGrace();
    }
}
