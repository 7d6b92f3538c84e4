package io.qonnect.planner.copies.lifecycle;

import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.RetainedVolumeClaims;
import io.qonnect.planner.copies.data.ObjectHandoverCheck;
import io.qonnect.planner.copies.data.ObjectHandoverRule;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.ObjectTakers;
import java.util.List;

/**
 * Retires all copies of a deleted application, or of a component that the spec no longer names. Objects that the spec
 * now lists under another component are not deleted; {@link ObjectHandoverRule} hands them over. A copy also stays while another application has yet to take its objects.
 */
public final class RemovedComponentRule {
    private RemovedComponentRule() {}

    public static void application(DecisionDraft draft) {
        draft.choices.clear();
        draft.pending.clear();
        draft.homes.clear();
        boolean orphan = draft.input.wish().orphan();
        String why = "the application was deleted" + (orphan ? ", and its objects are left running" : "");
        List<CopyDraft> running = draft.all().stream()
                .filter(copy -> !copy.is(CopyState.Retired)
                        && ObjectTakers.awaited(draft, draft.objects.of(copy)).isEmpty())
                .toList();
        List<RetainedVolumeClaims> kept = draft.kept().stream()
                .filter(claims -> !isAwaited(draft, claims))
                .toList();
        if (orphan) {
            // A copy that has given everything away is stopped. What it still has then runs in another cluster.
            running.stream()
                    .filter(copy -> !ObjectTakers.takeEverything(draft, draft.objects.of(copy)))
                    .forEach(copy -> orphan(draft, copy.component, copy.cluster));
            kept.forEach(claims -> orphan(draft, claims.component(), claims.cluster()));
        }
        // If the objects are to be left running (orphan), do not retire the copies permanently. An older QONNECT
        // release that became the leader would ignore the orphan flag and delete the data.
        running.forEach(copy -> retire(copy, !orphan, why));
        kept.forEach(claims -> remove(draft, claims, DecisionCause.Deleted, why));
        draft.addCause(DecisionCause.Deleted, why);
    }

    private static boolean isAwaited(DecisionDraft draft, RetainedVolumeClaims claims) {
        return !ObjectTakers.awaited(draft, draft.objects.of(claims.component(), claims.cluster()))
                .isEmpty();
    }

    private static void orphan(DecisionDraft draft, String component, String cluster) {
        draft.objects.put(new CopyObjects(component, cluster, List.of(), List.of(), true));
    }

    public static void components(DecisionDraft draft) {
        for (CopyDraft copy : draft.all()) {
            if (draft.input.spec().component(copy.component).isEmpty()
                    && !copy.is(CopyState.Retired)
                    && !ObjectHandoverCheck.isNeeded(draft, copy)) {
                String why = "the wish does not name " + copy.component + " any more";
                retire(copy, !draft.objects.hasWantedClaims(draft.objects.of(copy)), why);
                draft.addCause(DecisionCause.WishChanged, why);
            }
        }
        for (RetainedVolumeClaims claims : draft.kept()) {
            if (draft.input.spec().component(claims.component()).isEmpty()
                    && !isAwaited(draft, claims)
                    && !draft.objects.hasWantedClaims(draft.objects.of(claims.component(), claims.cluster()))) {
                String why = "the wish does not name " + claims.component() + " any more";
                remove(draft, claims, DecisionCause.WishChanged, why);
            }
        }
        draft.choices.keySet().removeIf(c -> draft.input.spec().component(c).isEmpty());
        draft.pending.keySet().removeIf(c -> draft.input.spec().component(c).isEmpty());
        draft.homes
                .keySet()
                .removeIf(c -> draft.input.spec().component(c).isEmpty() && !draft.heldUpByData.contains(c));
    }

    private static void retire(CopyDraft copy, boolean withData, String why) {
        if (withData) {
            copy.retirePermanently(why);
        } else {
            copy.transitionTo(CopyState.Retired, why);
        }
    }

    /** Orders the cluster to delete volume claims that a copy left behind. */
    private static void remove(DecisionDraft draft, RetainedVolumeClaims claims, DecisionCause cause, String why) {
        draft.put(new CopyDraft(claims, draft.input.wish().generation(), why));
        draft.addCause(cause, why);
    }
}
