package io.qonnect.agent.loop;

import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.ComponentConditionEvaluator;
import io.qonnect.agent.observe.HealthIssue;
import io.qonnect.agent.observe.ObjectOwner;
import io.qonnect.agent.observe.ObservedCluster;
import io.qonnect.agent.observe.ObservedComponentHealth;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.command.CommandOutcome;
import io.qonnect.agent.reconcile.command.CommandOutcome.Phase;
import io.qonnect.agent.reconcile.command.JobRunPolicy;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.text.Phrases;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates component reports from the outcome of the last command and the observed state. All methods are pure
 * functions.
 */
final class ComponentReportFactory {
    /** Number of volume claims that a report names; the rest are only counted. */
    private static final int MAX_NAMED_CLAIMS = 3;

    private static final String TERMINATING = "Terminating";

    private ComponentReportFactory() {}

    /** Returns the report of a component that should run, as described by the inventory. */
    static ComponentReport running(
            ComponentKey key,
            @Nullable Command command,
            @Nullable CommandOutcome outcome,
            InventoryEntry entry,
            ObservedCluster observed,
            DriftCorrector.@Nullable DriftNotice notice) {
        ObservedComponentHealth verdict =
                ComponentConditionEvaluator.of(observed, OwnershipLabeler.owner(key), entry.stamp(), entry.objects());
        if (outcome != null
                && (outcome.phase() == Phase.Hooks || ComponentReport.HOOK_FAILED.equals(outcome.reason()))) {
            return ofHooks(key, outcome, entry, observed);
        }
        if (outcome != null && isFinal(outcome)) {
            // keep the observed pod counts although the command failed, as pods of the previous version of the
            // application may still run
            ObservedComponentHealth refused = verdict(outcome, verdict.ready(), verdict.wanted());
            ComponentReport end = report(key, entry.stamp(), entry.generation(), refused, outcome);
            return TERMINATING.equals(end.reason()) ? withBlockingFinalizer(end, entry, observed) : end;
        }
        boolean applied = outcome == null ? command == null : outcome.phase() == Phase.Applied;
        if (!applied && verdict.condition() == CopyCondition.Available) {
            verdict = new ObservedComponentHealth(
                    CopyCondition.Progressing, false, verdict.ready(), verdict.wanted(), null);
        }
        ComponentReport report = report(key, entry.stamp(), entry.generation(), verdict, applied ? null : outcome);
        ComponentReport detailedReport = applied ? report : withBlockingFinalizer(report, entry, observed);
        return notice == null || detailedReport.reason() != null
                ? detailedReport
                : detailedReport.withReason(notice.reason(), notice.message());
    }

    /** Returns the report on a stage of hooks. The other pods are only counted, because they may crash until a migration has run. */
    private static ComponentReport ofHooks(
            ComponentKey key, CommandOutcome outcome, InventoryEntry entry, ObservedCluster observed) {
        ObjectOwner owner = OwnershipLabeler.owner(key);
        List<ObjectRef> jobs =
                entry.objects().stream().filter(JobRunPolicy::isJob).toList();
        ObservedComponentHealth pods = ComponentConditionEvaluator.of(
                observed,
                owner,
                entry.stamp(),
                entry.objects().stream().filter(ref -> !jobs.contains(ref)).toList());
        HealthIssue issue = ComponentConditionEvaluator.of(observed, owner, entry.stamp(), jobs)
                .issue();
        CopyCondition condition = isFinal(outcome) ? CopyCondition.Failed : CopyCondition.Progressing;
        ComponentReport report = report(
                key,
                entry.stamp(),
                entry.generation(),
                new ObservedComponentHealth(condition, pods.podsScheduled(), pods.ready(), pods.wanted(), null),
                outcome);
        if (issue == null || ComponentReport.HOOKS_DONE.equals(outcome.reason())) {
            return isFinal(outcome) ? report : report.withDeadlinePaused();
        }
        // a hook that finds no node has not begun, so another cluster may be tried
        return report.withReason(
                issue.reason().equals(ComponentReport.UNSCHEDULABLE)
                        ? issue.reason()
                        : String.valueOf(outcome.reason()),
                outcome.message() + " (" + issue.message() + ")");
    }

    /**
     * Returns the report of a component that should stop. If a finalizer blocks the deletion of one of its objects, the
     * report names the finalizer.
     */
    static ComponentReport stopped(
            ComponentKey key, @Nullable CommandOutcome outcome, InventoryEntry entry, ObservedCluster observed) {
        ComponentReport report = stopped(key, outcome, entry);
        return report.condition() == CopyCondition.Gone ? report : withBlockingFinalizer(report, entry, observed);
    }

    /**
     * Adds the finalizer that blocks a deletion to the report, as that is more useful than the reason Terminating
     * alone.
     */
    private static ComponentReport withBlockingFinalizer(
            ComponentReport report, InventoryEntry entry, ObservedCluster observed) {
        boolean open = report.reason() == null || report.reason().equals(TERMINATING);
        HealthIssue finalizerIssue = open ? observed.finalizerIssue(entry.objects()) : null;
        return finalizerIssue == null ? report : report.withReason(finalizerIssue.reason(), finalizerIssue.message());
    }

    /** Returns the report of a component that should stop. The component is gone once the inventory says so. */
    static ComponentReport stopped(ComponentKey key, @Nullable CommandOutcome outcome, InventoryEntry entry) {
        boolean gone = entry.goneSince() != null;
        CopyCondition condition = gone ? CopyCondition.Gone : CopyCondition.Progressing;
        ObservedComponentHealth verdict = new ObservedComponentHealth(condition, false, 0, 0, null);
        ComponentReport report = report(key, entry.stamp(), entry.generation(), verdict, gone ? null : outcome);
        return entry.kept().isEmpty()
                ? report
                : report.withKeptClaims(
                        names(entry.kept().stream().map(ObjectRef::name).toList()));
    }

    /**
     * Returns the report of a stopped component whose own objects are deleted while something with its labels remains:
     * a pod on an unreachable node, or an object to which somebody else gave these labels.
     */
    static ComponentReport leftoverReport(ComponentKey key, InventoryEntry entry, ObservedCluster observed) {
        ObjectOwner owner = OwnershipLabeler.owner(key);
        String what = observed.workloadsOf(owner).stream()
                .map(ObjectRef::text)
                .findFirst()
                .orElseGet(() -> observed.podsOf(owner).stream()
                        .map(pod -> "Pod " + pod.id() + " on node " + pod.node())
                        .findFirst()
                        .orElse("something of it"));
        return stopped(key, null, entry).withReason(TERMINATING, what + " is still there after more than a minute");
    }

    /** Returns the names of claims as text for people. */
    static String names(List<String> claims) {
        return Phrases.firstOf(claims, MAX_NAMED_CLAIMS);
    }

    /**
     * Returns the failure report for a command that was refused or blocked before the agent could record it in the
     * {@link InventoryEntry}; null = that is not the case. The report refers to the failed command, not to the one
     * recorded earlier.
     *
     * @param command the last command that was tried
     * @param entry last inventory entry, possibly of an earlier command; null = there is none
     */
    static @Nullable ComponentReport forUnrecordedCommand(
            ComponentKey key,
            @Nullable Command command,
            CommandOutcome outcome,
            @Nullable InventoryEntry entry,
            ObservedCluster observed) {
        if (command == null || !isFinal(outcome)) {
            return null;
        }
        if (entry == null) {
            return report(key, command.stamp(), command.generation(), verdict(outcome, 0, 0), outcome);
        }
        if (command.action() != Command.Action.Run || !command.stamp().isAbove(entry.stamp())) {
            return null;
        }
        ObservedComponentHealth before =
                ComponentConditionEvaluator.of(observed, OwnershipLabeler.owner(key), entry.stamp(), entry.objects());
        ObservedComponentHealth refused = verdict(outcome, before.ready(), before.wanted());
        return report(key, command.stamp(), command.generation(), refused, outcome);
    }

    /** Returns the last report with a note that a stale command arrived. */
    static ComponentReport stale(ComponentReport last, Command stale, Stamp newest) {
        return last.withReason(
                "StaleCommand",
                "the command of decision " + stale.stamp().text() + " came after that of decision " + newest.text()
                        + "; it was dropped");
    }

    /** Returns whether a retry cannot succeed until somebody changes something. */
    private static boolean isFinal(CommandOutcome outcome) {
        return switch (outcome.phase()) {
            case Blocked, Refused, Denied, Fenced -> true;
            case Applied, Hooks, Stopping, ObjectsGone, Stale, Waiting, Retry -> false;
        };
    }

    private static ObservedComponentHealth verdict(CommandOutcome outcome, int ready, int wanted) {
        CopyCondition condition = switch (outcome.phase()) {
            case Blocked -> CopyCondition.Blocked;
            case Fenced -> CopyCondition.Fenced;
            default -> CopyCondition.Failed;
        };
        return new ObservedComponentHealth(condition, false, ready, wanted, null);
    }

    private static ComponentReport report(
            ComponentKey key,
            Stamp stamp,
            long generation,
            ObservedComponentHealth verdict,
            @Nullable CommandOutcome outcome) {
        HealthIssue issue = verdict.issue();
        String reason = issue != null ? issue.reason() : outcome == null ? null : outcome.reason();
        String message = issue != null ? issue.message() : outcome == null ? null : outcome.message();
        ComponentReport report = ComponentReport.builder(key, stamp, generation, verdict.condition())
                .podsScheduled(verdict.podsScheduled())
                .readyReplicas(verdict.ready())
                .wantedReplicas(verdict.wanted())
                .reason(reason)
                .message(message)
                .build();
        return verdict.deadlinePaused() ? report.withDeadlinePaused() : report;
    }
}
