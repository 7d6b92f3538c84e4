package io.qonnect.planner.copies;

import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionInputs;
import io.qonnect.kb.decision.DecisionTrigger;
import io.qonnect.kb.decision.Pause;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.copies.choice.ClusterChoiceRule;
import io.qonnect.planner.copies.choice.EndedHoldRule;
import io.qonnect.planner.copies.choice.MoveWithdrawalRule;
import io.qonnect.planner.copies.choice.RunningCopyAdoptionRule;
import io.qonnect.planner.copies.choice.ServiceLevelRule;
import io.qonnect.planner.copies.data.ApplicationTakeOverRule;
import io.qonnect.planner.copies.data.ClaimUseRule;
import io.qonnect.planner.copies.data.HandoverPlacementRule;
import io.qonnect.planner.copies.data.ObjectHandoverRule;
import io.qonnect.planner.copies.data.RetainedClaimRule;
import io.qonnect.planner.copies.data.VolumePinningRule;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.draft.PlanningInput;
import io.qonnect.planner.copies.entry.EntryPointOverlapRule;
import io.qonnect.planner.copies.entry.EntryPointPlacementRule;
import io.qonnect.planner.copies.exclusive.ExclusiveComponentRule;
import io.qonnect.planner.copies.facts.ObjectTakers;
import io.qonnect.planner.copies.facts.RecentState;
import io.qonnect.planner.copies.failure.BrokenCopyRule;
import io.qonnect.planner.copies.failure.CopyDeadlineRule;
import io.qonnect.planner.copies.jobs.CompletedJobRule;
import io.qonnect.planner.copies.jobs.ManualSuspensionRule;
import io.qonnect.planner.copies.lifecycle.CopyStartRule;
import io.qonnect.planner.copies.lifecycle.CopyStateUpdateRule;
import io.qonnect.planner.copies.lifecycle.DrainGracePeriodRule;
import io.qonnect.planner.copies.lifecycle.ImageReuseRule;
import io.qonnect.planner.copies.lifecycle.MoveRollbackRule;
import io.qonnect.planner.copies.lifecycle.PauseRule;
import io.qonnect.planner.copies.lifecycle.ProviderBindingRule;
import io.qonnect.planner.copies.lifecycle.RemovedComponentRule;
import io.qonnect.planner.copies.lifecycle.ReplacedCopyDrainRule;
import io.qonnect.planner.copies.lifecycle.StrayCopyRule;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
        if (input.wish().deleted()) {
            StrayCopyRule.apply(draft);
            if (current == null && draft.all().isEmpty()) {
                return unchangedPlan(input, draft.wake());
            }
            CopyStateUpdateRule.retired(draft);
            RemovedComponentRule.application(draft);
        } else {
            applyRules(draft);
        }
        draft.wakeAt(Math.min(RecentState.nextChange(draft), ObjectTakers.nextCheck(draft)));
        return finish(draft, stamp);
    }

    /** Runs the rules for an application that is not deleted. Each group needs the results of those before it. */
    private static void applyRules(DecisionDraft draft) {
        // 1. Remove the components that the new application version no longer has. Objects that it lists under another
        // component go to that component first, so that they are not deleted with the old one.
        ObjectHandoverRule.backfillObjects(draft);
        ScoreSheet sheet = draft.input.usableSheet();
        if (sheet != null) {
            ObjectHandoverRule.forgetTaken(draft);
            HandoverPlacementRule.apply(draft, sheet);
            RemovedComponentRule.components(draft);
        }

        // 2. Apply the clusters' reports, so that all later rules see the actual state of the copies.
        CopyStateUpdateRule.apply(draft);
        RunningCopyAdoptionRule.apply(draft);
        StrayCopyRule.apply(draft);

        // 3. Determine which components must stay in their cluster and which must leave. Both restrict the choice of
        // clusters.
        ClaimUseRule.apply(draft);
        CompletedJobRule.apply(draft);
        VolumePinningRule.apply(draft);
        ClaimUseRule.inheritDataClusters(draft);
        ApplicationTakeOverRule.apply(draft);
        RetainedClaimRule.apply(draft);
        CopyDeadlineRule.apply(draft);
        BrokenCopyRule.apply(draft);
        MoveWithdrawalRule.apply(draft);
        EndedHoldRule.apply(draft);
        ServiceLevelRule.apply(draft);

        // 4. Choose the cluster of each component. Entry points come last, because they follow their backend pods.
        ClusterChoiceRule.apply(draft);
        ServiceLevelRule.recordDepartures(draft);
        EntryPointPlacementRule.apply(draft);

        // 5. Decide which copies start, and which serve again.
        if (draft.input.spec().isExclusive()) {
            ExclusiveComponentRule.apply(draft);
        } else {
            CopyStartRule.apply(draft);
        }
        MoveRollbackRule.apply(draft);

        // 6. Give each copy the addresses of the components that it calls, now that all copies are known.
        ProviderBindingRule.apply(draft);

        // 7. Decide which copies are removed. This comes late, when it is certain that no other rule needs those
        // copies.
        ReplacedCopyDrainRule.apply(draft);
        EntryPointOverlapRule.apply(draft);
        DrainGracePeriodRule.apply(draft);
        ObjectHandoverRule.apply(draft);

        // 8. From the final copies, record the state that the agents and later planning steps need.
        ManualSuspensionRule.apply(draft);
        PauseRule.apply(draft);
        ClaimUseRule.apply(draft);
        VolumePinningRule.recordDataClusters(draft);
        CompletedJobRule.recordJobs(draft);
        ExclusiveComponentRule.recordGrace(draft);
        ImageReuseRule.apply(draft);
    }

    private static PlanningResult unchangedPlan(PlanningInput input, long wakeAt) {
        return new PlanningResult(null, input.failures(), Map.of(), Set.of(), Set.of(), Set.of(), wakeAt);
    }

    private static PlanningResult finish(DecisionDraft draft, Stamp stamp) {
        PlanningInput input = draft.input;
        Decision current = input.current();
        List<Copy> copies = draft.finish(stamp);
        List<PendingComponent> pending = List.copyOf(draft.pending.values());
        List<ClusterChoice> choices = List.copyOf(draft.choices.values());
        List<CopyObjects> objects = draft.objects.finish(copies, draft.kept());
        Pause pause = input.wish().deleted() ? null : input.pause();
        boolean waits = input.waitsForSheet();
        long generation = waits
                ? (current == null ? 0 : current.generation())
                : input.wish().generation();
        boolean same = current == null
                ? waits
                : current.generation() == generation
                        && current.deleted() == input.wish().deleted()
                        && current.copies().equals(copies)
                        && current.pending().equals(pending)
                        && current.choices().equals(choices)
                        && current.kept().equals(draft.kept())
                        && current.objects().equals(objects)
                        && current.homes().equals(draft.homes)
                        && current.trials().equals(draft.trials)
                        && Objects.equals(current.pause(), pause)
                        && (waits || current.failures().equals(draft.failures));
        PlanningResult.DecisionContent body = same
                ? null
                : new PlanningResult.DecisionContent(
                        generation,
                        input.wish().deleted(),
                        copies,
                        pending,
                        choices,
                        draft.kept(),
                        draft.homes,
                        waits && current != null ? current.failures() : draft.failures,
                        objects,
                        draft.trials,
                        pause,
                        trigger(withoutCause(draft, objects), draft),
                        citation(input, generation, copies));
        return new PlanningResult(
                body,
                draft.failures,
                draft.full,
                draft.waitsFor(),
                draft.silences(),
                draft.waitsForMovePermits(),
                draft.wake());
    }

    private static DecisionTrigger trigger(DecisionTrigger otherwise, DecisionDraft draft) {
        if (draft.input.newGeneration() && !draft.input.wish().deleted()) {
            draft.addCause(
                    DecisionCause.WishChanged,
                    "the wish of generation " + draft.input.wish().generation() + " is newer");
        }
        return draft.causes().entrySet().stream()
                .findFirst()
                .map(e -> new DecisionTrigger(e.getKey().name(), e.getValue()))
                .orElse(otherwise);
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
        if (current == null || current.failures().equals(draft.failures)) {
            return new DecisionTrigger(DecisionCause.CapacityFreed.name(), "the reasons of what is pending changed");
        }
        return new DecisionTrigger(
                DecisionCause.Deadline.name(),
                draft.input.resumed()
                        ? "an operator asked to retry it where it failed"
                        : "the clusters where it failed are recorded");
    }

    private static DecisionInputs citation(PlanningInput input, long generation, List<Copy> copies) {
        Map<String, Long> sequences = new TreeMap<>();
        copies.forEach(c -> sequences.put(c.cluster(), input.facts().sequence(c.cluster())));
        @Nullable ScoreSheet sheet = input.usableSheet();
        return new DecisionInputs(generation, sheet == null ? -1 : sheet.profileOffset(), sequences);
    }
}
