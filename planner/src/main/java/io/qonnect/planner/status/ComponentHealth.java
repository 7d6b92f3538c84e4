package io.qonnect.planner.status;

import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.JobRun;
import io.qonnect.kb.decision.Outage;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Whether a component serves its users, whatever the lead is doing with it. Both the health that users see and the
 * labels of the metrics are derived from this record.
 *
 * @param cause the health and its cause
 * @param copy the copy that the cause is about; null = the cause is about no copy
 */
public record ComponentHealth(HealthCause cause, @Nullable ReportedCopy copy) {
    /**
     * Derives the health of a component.
     *
     * @param decision the application's newest decision; null = there is none
     * @param reports returns a cluster's last report on the component; null = there is none
     * @param silent tells whether a cluster has stopped reporting, or reports that it cannot run anything
     */
    public static ComponentHealth of(
            ComponentProgress progress,
            @Nullable Decision decision,
            String component,
            Function<String, @Nullable ComponentReport> reports,
            Predicate<String> silent) {
        if (progress.phase() == ComponentProgress.Phase.Deleting
                || progress.phase() == ComponentProgress.Phase.Deleted) {
            return new ComponentHealth(HealthCause.Removed, null);
        }
        if (decision == null) {
            return new ComponentHealth(HealthCause.NotUpYet, null);
        }
        JobRun run = decision.runs().get(component);
        if (run != null && run.state() != JobRun.State.Started) {
            return new ComponentHealth(
                    decision.pending(component) == null ? HealthCause.Scheduled : HealthCause.NeverRan, null);
        }
        SpreadProgress spread = progress.spread();
        if (spread != null && spread.answers()) {
            return spread.healthWhileAnswering();
        }
        List<ReportedCopy> copies = decision.copiesOf(component).stream()
                .map(copy -> new ReportedCopy(copy, reports.apply(copy.cluster())))
                .toList();
        if (ComponentProgress.isFinished(decision.choice(component), copies)) {
            return new ComponentHealth(HealthCause.Completed, null);
        }
        return ofBestCopy(copies, reports, silent).orElseGet(() -> withoutServingCopy(decision, component, copies));
    }

    /** Returns the best that any of the copies offers to users; empty = users reach none of them. */
    static Optional<ComponentHealth> ofBestCopy(
            List<ReportedCopy> copies, Function<String, @Nullable ComponentReport> reports, Predicate<String> silent) {
        return copies.stream()
                .flatMap(copy -> ofCopy(copy, reports.apply(copy.copy().cluster()), silent).stream()
                        .map(cause -> new ComponentHealth(cause, copy)))
                .max(Comparator.comparing(ComponentHealth::cause));
    }

    /**
     * Returns what a copy offers to users; empty = they do not reach it.
     *
     * @param last the cluster's last report, which still tells of the pods while a newer command is on its way
     */
    private static Optional<HealthCause> ofCopy(
            ReportedCopy copy, @Nullable ComponentReport last, Predicate<String> silent) {
        boolean unheard = silent.test(copy.copy().cluster());
        if (copy.is(CopyState.Serving)) {
            HealthCause reported = last == null ? HealthCause.Serves : ofReport(last);
            return Optional.of(unheard && !reported.isOutage() ? HealthCause.ClusterSilent : reported);
        }
        // a new copy gets the calls as soon as it has a ready pod, if no other copy works
        ComponentReport report = copy.report();
        return copy.is(CopyState.Preparing) && !unheard && report != null && report.readyReplicas() > 0
                ? Optional.of(ofReport(report))
                : Optional.empty();
    }

    /** Returns the health of a copy that is meant to serve, by its agent's report alone. */
    public static HealthCause ofReport(ComponentReport report) {
        if (report.condition() != CopyCondition.Available) {
            boolean stopped = report.condition() == CopyCondition.Fenced || report.condition() == CopyCondition.Gone;
            boolean expectsPods = report.wantedReplicas() > 0 || ReportedCopy.isFailure(report.condition());
            if (stopped || (expectsPods && report.readyReplicas() == 0)) {
                return HealthCause.NoReadyPod;
            }
            if (ReportedCopy.hasFault(report)) {
                return HealthCause.PodsFail;
            }
            if (report.readyReplicas() < report.wantedReplicas()) {
                return HealthCause.PodsMissing;
            }
        }
        if (!report.undoneWork().isEmpty()) {
            return HealthCause.WorkUndone;
        }
        if (report.completed()) {
            return HealthCause.Completed;
        }
        return report.idle() ? HealthCause.ScaledToZero : HealthCause.Serves;
    }

    private static ComponentHealth withoutServingCopy(Decision decision, String component, List<ReportedCopy> copies) {
        Optional<ReportedCopy> stranded =
                copies.stream().filter(copy -> copy.is(CopyState.Stranded)).findFirst();
        Outage outage = decision.openOutage(component);
        if (stranded.isPresent()) {
            return new ComponentHealth(HealthCause.ClusterLost, stranded.get());
        }
        Transfer move = decision.transfer(component);
        if (move != null
                && move.stoppedAt() != null
                && (outage == null || !outage.lost())
                && copies.stream().noneMatch(ReportedCopy::isStalled)) {
            return new ComponentHealth(HealthCause.DataMoving, null);
        }
        if (outage != null) {
            return new ComponentHealth(outage.lost() ? HealthCause.ClusterLost : HealthCause.Stopped, null);
        }
        // the lead of an earlier release records no outage
        if (copies.stream().anyMatch(copy -> copy.copy().wasAvailable() || copy.is(CopyState.Draining))) {
            return new ComponentHealth(HealthCause.Stopped, null);
        }
        Optional<ReportedCopy> stalled =
                copies.stream().filter(ReportedCopy::isStalled).findFirst();
        boolean fails = stalled.isPresent()
                || decision.pending(component) != null
                || decision.failures().containsKey(component);
        return new ComponentHealth(fails ? HealthCause.NeverRan : HealthCause.NotUpYet, stalled.orElse(null));
    }
}
