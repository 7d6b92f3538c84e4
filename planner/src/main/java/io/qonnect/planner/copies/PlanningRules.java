package io.qonnect.planner.copies;

import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.input.PlanningInput;
import io.qonnect.planner.copies.rules.PlanningRule;
import io.qonnect.planner.copies.rules.choice.ClusterChoiceRule;
import io.qonnect.planner.copies.rules.choice.DataMoveRule;
import io.qonnect.planner.copies.rules.choice.EndedHoldRule;
import io.qonnect.planner.copies.rules.choice.MeasuredTrafficRule;
import io.qonnect.planner.copies.rules.choice.MoveWithdrawalRule;
import io.qonnect.planner.copies.rules.choice.RunningCopyAdoptionRule;
import io.qonnect.planner.copies.rules.choice.WithheldSecretsRule;
import io.qonnect.planner.copies.rules.data.ApplicationTakeOverRule;
import io.qonnect.planner.copies.rules.data.ClaimLossRule;
import io.qonnect.planner.copies.rules.data.ClaimUseRule;
import io.qonnect.planner.copies.rules.data.DataExpiryRule;
import io.qonnect.planner.copies.rules.data.DataInheritanceRule;
import io.qonnect.planner.copies.rules.data.HandoverPlacementRule;
import io.qonnect.planner.copies.rules.data.ObjectBackfillRule;
import io.qonnect.planner.copies.rules.data.ObjectHandoverRule;
import io.qonnect.planner.copies.rules.data.RetainedClaimRule;
import io.qonnect.planner.copies.rules.data.TakenObjectRule;
import io.qonnect.planner.copies.rules.data.VolumeHandoverRule;
import io.qonnect.planner.copies.rules.data.VolumePinningRule;
import io.qonnect.planner.copies.rules.entry.DnsTargetRule;
import io.qonnect.planner.copies.rules.entry.EntryOverlapRule;
import io.qonnect.planner.copies.rules.entry.EntryPlacementRule;
import io.qonnect.planner.copies.rules.exclusive.ExclusiveStartRule;
import io.qonnect.planner.copies.rules.exclusive.FenceRecordRule;
import io.qonnect.planner.copies.rules.failure.BrokenCopyRule;
import io.qonnect.planner.copies.rules.failure.CopyDeadlineRule;
import io.qonnect.planner.copies.rules.hooks.HookCommandRule;
import io.qonnect.planner.copies.rules.hooks.HookStageRule;
import io.qonnect.planner.copies.rules.jobs.CompletedJobRule;
import io.qonnect.planner.copies.rules.jobs.CronJobRule;
import io.qonnect.planner.copies.rules.jobs.ForcedDrainRule;
import io.qonnect.planner.copies.rules.jobs.JobHashRule;
import io.qonnect.planner.copies.rules.jobs.JobRunRule;
import io.qonnect.planner.copies.rules.jobs.JobStartRule;
import io.qonnect.planner.copies.rules.jobs.ManualSuspensionRule;
import io.qonnect.planner.copies.rules.lifecycle.CopyStartRule;
import io.qonnect.planner.copies.rules.lifecycle.CopyStateUpdateRule;
import io.qonnect.planner.copies.rules.lifecycle.DrainGracePeriodRule;
import io.qonnect.planner.copies.rules.lifecycle.ImageReuseRule;
import io.qonnect.planner.copies.rules.lifecycle.MoveRollbackRule;
import io.qonnect.planner.copies.rules.lifecycle.PauseRule;
import io.qonnect.planner.copies.rules.lifecycle.ProviderBindingRule;
import io.qonnect.planner.copies.rules.lifecycle.RemovedComponentRule;
import io.qonnect.planner.copies.rules.lifecycle.ReplacedCopyDrainRule;
import io.qonnect.planner.copies.rules.lifecycle.RunningPodsRule;
import io.qonnect.planner.copies.rules.lifecycle.StrayCopyRule;
import io.qonnect.planner.copies.rules.servicelevel.ServiceLevelRule;
import io.qonnect.planner.copies.rules.servicelevel.TrialOutcomeRule;
import io.qonnect.planner.copies.rules.spread.ClusterValueRule;
import io.qonnect.planner.copies.rules.spread.LeavingSiteRule;
import io.qonnect.planner.copies.rules.spread.NodeLabelRule;
import io.qonnect.planner.copies.rules.spread.RolloutRule;
import io.qonnect.planner.copies.rules.spread.SiteRule;
import io.qonnect.planner.copies.rules.spread.SlotRule;
import io.qonnect.planner.copies.rules.transfer.ArrivalRule;
import io.qonnect.planner.copies.rules.transfer.DataHomeRule;
import io.qonnect.planner.copies.rules.transfer.DataSizeRule;
import io.qonnect.planner.copies.rules.transfer.EmptyHomeRule;
import io.qonnect.planner.copies.rules.transfer.HomeStartRule;
import io.qonnect.planner.copies.rules.transfer.LeftoverRule;
import io.qonnect.planner.copies.rules.transfer.PermitRule;
import io.qonnect.planner.copies.rules.transfer.TransferStepRule;
import java.util.List;

/** The planning rules, in the order in which they run. Each phase needs the results of those before it. */
final class PlanningRules {
    /** The planning steps in which a phase runs. */
    private enum When {
        ALWAYS,
        DELETED,
        WANTED,
        /** The scores of the newest wish have arrived. */
        SCORED,
        EXCLUSIVE,
        NOT_EXCLUSIVE;

        boolean holdsFor(PlanningInput input) {
            boolean wanted = !input.wish().deleted();
            return switch (this) {
                case ALWAYS -> true;
                case DELETED -> !wanted;
                case WANTED -> wanted;
                case SCORED -> input.usableSheet() != null;
                case EXCLUSIVE -> wanted && input.spec().isExclusive();
                case NOT_EXCLUSIVE -> wanted && !input.spec().isExclusive();
            };
        }
    }

    private record Phase(When when, List<PlanningRule> rules) {}

    private static final List<Phase> PHASES = List.of(
            // Remove the components that the new wish no longer has. Objects that it lists under another component
            // go to that component first, so that they are not deleted with the old one.
            phase(When.WANTED, ObjectBackfillRule::apply),
            phase(
                    When.SCORED,
                    TakenObjectRule::apply,
                    VolumeHandoverRule::apply,
                    HandoverPlacementRule::apply,
                    RemovedComponentRule::apply),

            // Apply the clusters' reports, so that all later rules see the actual state of the copies.
            phase(When.ALWAYS, CopyStateUpdateRule::apply),

            // Determine which slots the components fill, and which version each slot runs.
            phase(When.SCORED, SlotRule::apply, SiteRule::apply, LeavingSiteRule::apply),
            phase(When.WANTED, HookStageRule::apply, RolloutRule::apply),

            // Handle the copies that run although no decision placed them.
            phase(When.ALWAYS, RunningCopyAdoptionRule::apply, StrayCopyRule::apply),
            phase(When.DELETED, RemovedComponentRule::apply),

            // Determine which components must stay in their cluster.
            phase(
                    When.WANTED,
                    ClaimUseRule::apply,
                    CompletedJobRule::apply,
                    DataExpiryRule::apply,
                    VolumePinningRule::apply,
                    DataInheritanceRule::apply,
                    ApplicationTakeOverRule::apply,
                    RetainedClaimRule::apply),

            // Begin the runs of Jobs with a deadline, and hold back those whose start has not come.
            phase(When.SCORED, JobRunRule::apply, JobStartRule::apply),
            // Take the moves with data a step further. Only a commit changes the cluster of such a component.
            phase(When.SCORED, DataHomeRule::apply, EmptyHomeRule::apply, DataSizeRule::apply, ArrivalRule::apply),
            phase(When.ALWAYS, TransferStepRule::apply),
            phase(When.SCORED, HomeStartRule::apply),

            // Determine which components must leave their cluster, and which moves end.
            phase(
                    When.WANTED,
                    CopyDeadlineRule::apply,
                    BrokenCopyRule::apply,
                    MoveWithdrawalRule::apply,
                    EndedHoldRule::apply,
                    ServiceLevelRule::apply),

            // Choose the cluster of each component. Entries come last, because they follow their pods.
            phase(
                    When.WANTED,
                    MeasuredTrafficRule::apply,
                    ClusterChoiceRule::apply,
                    TrialOutcomeRule::apply,
                    EntryPlacementRule::apply),
            phase(When.SCORED, DataMoveRule::apply, WithheldSecretsRule::apply),

            // Decide which copies start, and which serve again.
            phase(When.EXCLUSIVE, ExclusiveStartRule::apply),
            phase(When.NOT_EXCLUSIVE, CopyStartRule::apply),
            phase(When.WANTED, MoveRollbackRule::apply),

            // Give each copy the addresses of the components that it calls, now that all copies are known.
            phase(When.WANTED, ProviderBindingRule::apply),

            // Decide which copies are removed. This comes late, when it is certain that no other rule needs them.
            phase(
                    When.WANTED,
                    ReplacedCopyDrainRule::apply,
                    EntryOverlapRule::apply,
                    ForcedDrainRule::apply,
                    CronJobRule::apply,
                    DrainGracePeriodRule::apply,
                    ObjectHandoverRule::apply),
            phase(When.SCORED, DnsTargetRule::apply),
            // Record what the clusters must not be able to forget: why they are sites, and which claims they have had.
            phase(When.SCORED, NodeLabelRule::apply, ClaimLossRule::apply),

            // Tell the agents where pods may start on data, and which old data to delete.
            phase(When.ALWAYS, LeftoverRule::apply, PermitRule::apply),

            // From the final copies, record what the agents and later planning steps need.
            phase(
                    When.WANTED,
                    HookCommandRule::apply,
                    ClusterValueRule::apply,
                    ManualSuspensionRule::apply,
                    PauseRule::apply,
                    ClaimUseRule::apply,
                    VolumePinningRule::apply,
                    JobHashRule::apply,
                    JobStartRule::recordStarts,
                    FenceRecordRule::apply,
                    ImageReuseRule::apply,
                    RunningPodsRule::apply));

    private PlanningRules() {}

    private static Phase phase(When when, PlanningRule... rules) {
        return new Phase(when, List.of(rules));
    }

    static void applyTo(DecisionDraft draft) {
        for (Phase phase : PHASES) {
            if (phase.when().holdsFor(draft.input)) {
                phase.rules().forEach(rule -> rule.apply(draft));
            }
        }
    }
}
