package io.qonnect.planner.copies;

import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionInputs;
import io.qonnect.kb.decision.DecisionTrigger;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionContent;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.draft.ReplanTriggers;
import io.qonnect.planner.copies.facts.MoveCauses;
import io.qonnect.planner.copies.facts.ObjectTakers;
import io.qonnect.planner.copies.facts.RecentState;
import io.qonnect.planner.copies.input.PlanningInput;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Plans one application: computes its next decision from the newest one and the present state, if anything must change.
 * The planner compares states and does not process events, so start, takeover, repair and all other triggers share this
 * one function.
 */
public final class Planner {
    private Planner() {}

    /** Runs one planning step. The resulting decision gets {@code stamp} as its epoch and sequence number. */
    public static PlanningResult plan(PlanningInput input, Stamp stamp) {
        Decision current = input.current();
        if (current != null && input.wish().generation() < current.generation()) {
            return unchangedPlan(input, Long.MAX_VALUE);
        }
        DecisionDraft draft = new DecisionDraft(input);
        PlanningRules.applyTo(draft);
        ReplanTriggers triggers = draft.triggers;
        if (input.wish().deleted() && current == null && draft.all().isEmpty()) {
            return unchangedPlan(input, triggers.wakeTime());
        }
        triggers.wakeAt(Math.min(RecentState.nextChange(draft), ObjectTakers.nextCheck(draft)));

        DecisionContent content = draft.content(stamp);
        boolean same = current == null ? input.waitsForSheet() : content.saysSameAs(current);
        return new PlanningResult(
                same
                        ? null
                        : new PlanningResult.Change(
                                content, triggerOf(draft, content), citation(input, content), MoveCauses.of(draft)),
                draft.failures.all(),
                draft.fullClusters(),
                triggers.awaitedChanges(),
                triggers.unconfirmedSilences(),
                triggers.awaitedPermits(),
                triggers.wakeTime());
    }

    private static DecisionTrigger triggerOf(DecisionDraft draft, DecisionContent content) {
        if (draft.input.newGeneration() && !content.deleted()) {
            draft.addCause(
                    DecisionCause.WishChanged,
                    "the spec of generation " + draft.input.wish().generation() + " is newer");
        }
        return draft.trigger().orElseGet(() -> withoutCause(draft, content.objects()));
    }

    private static PlanningResult unchangedPlan(PlanningInput input, long wakeAt) {
        return new PlanningResult(null, input.failures(), Map.of(), Set.of(), Set.of(), Set.of(), wakeAt);
    }

    /**
     * Returns the trigger to record if no rule has added a cause. In such a decision, only the explanations, the
     * recorded failures or the recorded objects have changed.
     */
    private static DecisionTrigger withoutCause(DecisionDraft draft, List<CopyObjects> objects) {
        Decision current = draft.input.current();
        if (current != null
                && (!current.objects().equals(objects) || draft.all().stream().anyMatch(CopyDraft::changesClaims))) {
            return new DecisionTrigger(DecisionCause.CopyReported.name(), "the objects of its copies are recorded");
        }
        if (draft.all().stream().anyMatch(CopyDraft::changesPods)) {
            return new DecisionTrigger(DecisionCause.CopyReported.name(), "the number of its pods has changed");
        }
        if (current != null && !current.traffic().equals(draft.traffic())) {
            return new DecisionTrigger(DecisionCause.CopyReported.name(), "the measured traffic is recorded");
        }
        if (current == null || current.failuresWithCauses().equals(draft.failures.all())) {
            return new DecisionTrigger(DecisionCause.CapacityFreed.name(), "the reasons of what is pending changed");
        }
        return new DecisionTrigger(
                DecisionCause.Deadline.name(),
                draft.input.resumed()
                        ? "an operator asked to retry it where it failed"
                        : "the clusters where it failed are recorded");
    }

    private static DecisionInputs citation(PlanningInput input, DecisionContent content) {
        Map<String, Long> sequences = new TreeMap<>();
        content.copies().forEach(c -> sequences.put(c.cluster(), input.facts().sequence(c.cluster())));
        @Nullable ScoreSheet sheet = input.usableSheet();
        return new DecisionInputs(content.generation(), sheet == null ? -1 : sheet.profileOffset(), sequences);
    }
}
