package io.qonnect.planner.copies.jobs;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.record.JsonHash;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.copies.choice.ClusterChoiceRule;
import io.qonnect.planner.copies.data.VolumePinningRule;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.draft.ObservedCopy;
import io.qonnect.planner.selection.ClusterSelector;
import io.qonnect.planner.selection.SelectionResult;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a component in its cluster until its running Job has finished. Meanwhile the component does not move for a
 * better score, and stays even in a cluster that it should leave.
 *
 * <p>The Job is not waited for if the drain is forced, or if the copy is lost or broken. Nor is the Job waited for if
 * the newest application version changes its manifest, because the Job would be replaced anyway.
 */
public final class RunningJobRule {
    /**
     * Kinds that serve no requests. A forced drain may stop a component that has only these kinds before its
     * replacement is ready.
     */
    private static final Set<String> JOB_KINDS =
            Set.of("Job", "ConfigMap", "Secret", "ServiceAccount", "Role", "RoleBinding", "NetworkPolicy");

    private RunningJobRule() {}

    /** Returns the name of the running Job that keeps the component in this copy's cluster; null = none. */
    public static @Nullable String awaited(DecisionDraft draft, @Nullable CopyDraft copy) {
        if (copy == null
                || draft.input.facts().forced(copy.cluster)
                || draft.servingFailures.containsKey(copy.component)) {
            return null;
        }
        return running(draft, copy);
    }

    private static @Nullable String running(DecisionDraft draft, CopyDraft copy) {
        return lastReported(draft, copy).runs().stream()
                .filter(run -> !run.stuck() && isDesired(draft, copy, run))
                .map(BatchJobStatus.Run::name)
                .findFirst()
                .orElse(null);
    }

    /** Whether the newest application version lists the running Job with an unchanged manifest. */
    static boolean isDesired(DecisionDraft draft, CopyDraft copy, BatchJobStatus.Run run) {
        return run.manifest() != null
                && manifests(draft, copy).stream()
                        .anyMatch(manifest -> manifest.path("kind").asText().equals("Job")
                                && JsonHash.of(manifest).equals(run.manifest()));
    }

    private static List<JsonNode> manifests(DecisionDraft draft, CopyDraft copy) {
        return draft.input
                .spec()
                .component(copy.component)
                .map(ComponentSpec::manifests)
                .orElse(List.of());
    }

    /**
     * Returns the Jobs and CronJobs in the last report of a copy. A report on an earlier command counts too, because
     * Jobs keep running when a new command is issued.
     */
    static BatchJobStatus lastReported(DecisionDraft draft, CopyDraft copy) {
        return lastReported(draft, copy.before);
    }

    /**
     * Returns the Jobs and CronJobs in the last report of a copy. A Gone report on an earlier command describes a
     * previous copy in the same cluster, and is ignored. Some replicas of this process have already dropped that
     * report, so using it would make the result depend on which replica is the leader.
     */
    static BatchJobStatus lastReported(DecisionDraft draft, @Nullable Copy copy) {
        ObservedCopy last = copy == null
                ? null
                : draft.input
                        .facts()
                        .observed(copy.cluster(), draft.input.application().component(copy.component()));
        boolean earlier = copy != null
                && last != null
                && last.condition() == CopyCondition.Gone
                && last.stamp().isBelow(copy.stamp());
        return last == null || earlier ? BatchJobStatus.NONE : last.work();
    }

    /**
     * Records a pending reason for a component that should leave its cluster but waits for its Job. Nothing is recorded
     * if the component would have to stay after the Job too, because of its data or its repeated failures.
     */
    public static void explain(DecisionDraft draft, ClusterChoiceRule.ComponentToPlace open, SelectionResult pick) {
        CopyDraft copy = open.present();
        String job = awaited(draft, copy);
        if (copy == null
                || job == null
                || pick.kind() != SelectionResult.Kind.Stuck
                || VolumePinningRule.isTied(draft, copy.component)
                || draft.exhausted(copy.component)) {
            return;
        }
        String cause = draft.input.facts().leaving(copy.cluster);
        cause = cause == null ? ClusterSelector.exclusionReason(open.scores(), copy.cluster) : cause;
        String message = (cause == null ? "" : cause + "; ") + copy.component + " stays in " + copy.cluster
                + " until its Job " + job + " has finished";
        draft.pending.put(
                copy.component, new PendingComponent(copy.component, Map.of(PendingComponent.JOB_RUNS, 1), message));
    }

    /**
     * Retires a copy with a running Job during a forced drain as soon as its successor starts, so that the Job does not
     * run in two clusters. A copy that also serves calls is not retired here, but replaced as in any move.
     */
    static void endForced(DecisionDraft draft) {
        for (CopyDraft copy : draft.all()) {
            CopyDraft target = draft.targetCopy(copy.component);
            boolean leaves = copy.is(CopyState.Serving) && target != null && target != copy && target.state.runs();
            String job = leaves && draft.input.facts().forced(copy.cluster) ? running(draft, copy) : null;
            if (job != null && manifests(draft, copy).stream().allMatch(RunningJobRule::servesNobody)) {
                copy.transitionTo(
                        CopyState.Retired, "the drain of " + copy.cluster + " is forced, which ends its Job " + job);
                draft.addCause(DecisionCause.ClusterDrained, copy.reason);
            }
        }
    }

    private static boolean servesNobody(JsonNode manifest) {
        return JOB_KINDS.contains(manifest.path("kind").asText());
    }
}
