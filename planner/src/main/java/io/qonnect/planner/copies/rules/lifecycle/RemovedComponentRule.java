package io.qonnect.planner.copies.rules.lifecycle;

import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.RetainedVolumeClaims;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.ObjectHandovers;
import io.qonnect.planner.copies.facts.ObjectTakers;
import java.util.List;
import java.util.function.Predicate;

/**
 * Retires all copies of a deleted application, or of a component that the spec no longer names. Objects that the spec
 * now lists under another component are handed over, and not deleted. A copy also stays while another application has
 * yet to take its objects.
 */
public final class RemovedComponentRule {
    private RemovedComponentRule() {}

    public static void apply(DecisionDraft draft) {
        if (draft.input.wish().deleted()) {
            removeApplication(draft);
        } else {
            removeComponents(draft);
        }
    }

    private static void removeApplication(DecisionDraft draft) {
        draft.forgetComponents(component -> true);
        draft.data.forgetHomes((component, cluster) -> true);
        boolean orphan = draft.input.wish().orphan();
        String why = "the application was deleted" + (orphan ? ", and its objects are left running" : "");
        List<CopyDraft> running = draft.all().stream()
                .filter(copy -> !copy.is(CopyState.Retired)
                        && ObjectTakers.awaited(draft, draft.objects.of(copy)).isEmpty())
                .toList();
        List<RetainedVolumeClaims> kept = draft.data.kept().stream()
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
        // release that became the lead would ignore the orphan flag and delete the data.
        running.forEach(copy -> retire(copy, !orphan, why));
        kept.forEach(claims -> remove(draft, claims, DecisionCause.Deleted, why));
        draft.addCause(DecisionCause.Deleted, why);
    }

    private static boolean isAwaited(DecisionDraft draft, RetainedVolumeClaims claims) {
        return !ObjectTakers.awaited(draft, draft.objects.of(claims.component(), claims.cluster()))
                .isEmpty();
    }

    private static void orphan(DecisionDraft draft, String component, String cluster) {
        draft.objects.put(new CopyObjects(component, cluster, List.of(), List.of(), List.of(), true));
    }

    private static void removeComponents(DecisionDraft draft) {
        for (CopyDraft copy : draft.all()) {
            if (draft.input.spec().component(copy.component).isEmpty()
                    && !copy.is(CopyState.Retired)
                    && !ObjectHandovers.isNeeded(draft, copy)) {
                String why = "the spec does not name " + copy.component + " any more";
                retire(copy, !draft.objects.hasWantedClaims(draft.objects.of(copy)), why);
                draft.addCause(DecisionCause.WishChanged, why);
            }
        }
        for (RetainedVolumeClaims claims : draft.data.kept()) {
            if (draft.input.spec().component(claims.component()).isEmpty()
                    && !isAwaited(draft, claims)
                    && !draft.objects.hasWantedClaims(draft.objects.of(claims.component(), claims.cluster()))) {
                String why = "the spec does not name " + claims.component() + " any more";
                remove(draft, claims, DecisionCause.WishChanged, why);
            }
        }
        Predicate<String> removed =
                component -> draft.input.spec().component(component).isEmpty();
        draft.forgetComponents(removed);
        draft.data.forgetHomes((component, cluster) -> removed.test(component) && !draft.data.isDivided(component));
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
