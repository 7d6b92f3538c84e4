package io.qonnect.client.status.component;

import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.Silence;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Outage;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.text.Phrases;
import io.qonnect.planner.status.ComponentHealth;
import io.qonnect.planner.status.ComponentProgress;
import io.qonnect.planner.status.HealthCause;
import io.qonnect.planner.status.HealthStatus;
import io.qonnect.planner.status.SlotState;
import io.qonnect.qos.explain.RejectionSummary;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds the time and the words to the health of a component, and sums up the health of an application. */
public final class HealthAssessor {
    private HealthAssessor() {}

    private static ComponentHealth derive(FederationView view, ComponentKey key, ComponentProgress progress) {
        return ComponentHealth.of(
                progress,
                view.decisionState().decision(key.application()).orElse(null),
                key.component(),
                cluster -> view.report(cluster, key).orElse(null),
                cluster -> view.silences().of(cluster).isPresent());
    }

    /**
     * Returns the health of a component.
     *
     * @param spread the summary of its slots; null = the component is not spread
     */
    static Health ofComponent(
            FederationView view,
            ComponentKey key,
            ComponentProgress progress,
            @Nullable SpreadStatus spread,
            List<SlotStatus> slots) {
        Decision decision = view.decisionState().decision(key.application()).orElse(null);
        ComponentHealth health = derive(view, key, progress);
        HealthCause cause = health.cause();
        if (spread != null && (cause == HealthCause.CopiesFail || cause == HealthCause.CopiesMissing)) {
            return ofSlots(cause, spread, slots);
        }
        if (spread != null && cause == HealthCause.Serves && progress.phase() != ComponentProgress.Phase.Pending) {
            return Health.UP;
        }
        if (decision == null || cause.status() == HealthStatus.Up) {
            return cause == HealthCause.NotUpYet
                    ? Health.of(cause, view.acceptedAt(key.application()).orElse(null), "no cluster is chosen yet")
                    : Health.of(cause, null, remark(cause, decision, key));
        }
        String cluster = health.copy() == null ? null : health.copy().copy().cluster();
        if (cause == HealthCause.NeverRan || cause == HealthCause.NotUpYet) {
            return Health.of(
                    cause,
                    view.acceptedAt(key.application()).orElse(null),
                    WaitExplainer.whyNotServing(view, decision, key));
        }
        Transfer move = decision.transfer(key.component());
        if (cause == HealthCause.DataMoving && move != null) {
            return Health.of(
                    cause,
                    move.stoppedAt(),
                    "it is stopped for about " + move.predictedPauseSeconds() + " s while its data moves from "
                            + move.source() + " to " + move.destination());
        }
        if (cluster == null || cause == HealthCause.ClusterLost) {
            return ofOutage(view, decision, key, cause, cluster);
        }
        if (cause == HealthCause.ClusterSilent) {
            Silence silence = view.silences().of(cluster).orElseThrow();
            String what = view.silences().isLost(cluster) ? cluster + " is lost" : silence.describe(cluster);
            return Health.of(cause, silence.since(), what + "; whether the pods there still serve is not known");
        }
        ComponentReport report = view.report(cluster, key).orElseThrow();
        return Health.of(
                cause, view.healthChanges().since(cluster, key).orElse(null), describe(report, cause, cluster));
    }

    /** Returns the health of a spread component that serves, but not in all the clusters in which it should. */
    private static Health ofSlots(HealthCause cause, SpreadStatus spread, List<SlotStatus> slots) {
        SlotState harmed = cause == HealthCause.CopiesFail ? SlotState.Failing : SlotState.Offline;
        return Health.of(
                cause,
                SlotSentences.inState(harmed, slots).stream()
                        .flatMap(slot -> Stream.ofNullable(slot.since()))
                        .min(Comparator.naturalOrder())
                        .orElse(null),
                "it " + SlotSentences.failing(slots).orElseGet(() -> SlotSentences.serving(spread, slots)));
    }

    /** Whether no pod of a component answers, for another reason than its first start or a planned pause. */
    public static boolean isDown(FederationView view, ComponentKey key) {
        HealthCause cause =
                derive(view, key, ComponentStatus.progress(view, key)).cause();
        return cause.status() == HealthStatus.Down && !cause.isExpected();
    }

    /** Returns what is worth saying of a component that is Up; null = nothing. */
    private static @Nullable String remark(HealthCause cause, @Nullable Decision decision, ComponentKey key) {
        PendingComponent pending = decision == null ? null : decision.pending(key.component());
        return switch (cause) {
            case Completed -> "its Jobs have completed";
            case Scheduled ->
                Optional.ofNullable(decision)
                        .flatMap(last -> last.waitingRun(key.component()))
                        .map(run -> "it " + run.describeWait())
                        .orElse(null);
            case ScaledToZero -> "it is scaled to zero";
            case Serves ->
                pending == null
                        ? null
                        : "it serves, but cannot move or change as it should: "
                                + DisplayFormatter.plain(RejectionSummary.whyPending(pending));
            default -> null;
        };
    }

    /**
     * Returns the health of a component whose serving copy was lost or stopped.
     *
     * @param stranded the cluster of its Stranded copy; null = it has none
     */
    private static Health ofOutage(
            FederationView view, Decision decision, ComponentKey key, HealthCause cause, @Nullable String stranded) {
        Outage outage = decision.openOutage(key.component());
        String cluster = outage == null ? stranded : outage.cluster();
        // the lead of an earlier release records no outage
        Instant since = outage != null
                ? outage.since()
                : Optional.ofNullable(stranded)
                        .flatMap(view.silences()::of)
                        .map(Silence::since)
                        .orElse(null);
        String what = cluster == null
                ? "it was stopped"
                : cause == HealthCause.Stopped
                        ? "it was stopped in " + cluster
                        : cluster + (view.silences().isLost(cluster) || outage == null ? " is lost" : " was lost");
        return Health.of(cause, since, what + "; " + WaitExplainer.whyNotServing(view, decision, key));
    }

    private static String describe(ComponentReport report, HealthCause cause, String cluster) {
        if (cause == HealthCause.WorkUndone) {
            return "in " + cluster + ": "
                    + DisplayFormatter.plain(report.undoneWork().get(0).message());
        }
        String pods = report.readyReplicas() == 0
                ? "no pod is ready"
                : report.readyReplicas() + " of "
                        + DisplayFormatter.count(report.wantedReplicas(), "pod is", "pods are") + " ready";
        return pods + " in " + cluster
                + WaitExplainer.agentMessage(report)
                        .map(message -> ": " + message)
                        .orElse("");
    }

    /**
     * Returns the health of an application, which is that of its worst component. A component that never ran does not
     * take down an application whose other components serve.
     *
     * @param failingCalls the calls of the application that do not arrive, one sentence each
     */
    public static Health ofApplication(
            @Nullable Decision decision, List<ComponentStatus> components, List<String> failingCalls) {
        List<ComponentStatus> wanted = components.stream()
                .filter(component -> component.health().cause() != HealthCause.Removed)
                .sorted(Comparator.comparing(ComponentStatus::health, Health.WORST_FIRST))
                .toList();
        if (wanted.isEmpty()) {
            return Health.of(HealthCause.Removed, null, null);
        }
        ComponentStatus worst = wanted.get(0);
        HealthCause cause = worst.health().cause();
        if (!failingCalls.isEmpty() && HealthCause.CallsFail.compareTo(cause) < 0) {
            return Health.of(HealthCause.CallsFail, null, failingCalls.get(0));
        }
        List<ComponentStatus> up = wanted.stream()
                .filter(component -> component.health().status() == HealthStatus.Up)
                .toList();
        if (up.size() == wanted.size() || (cause == HealthCause.NotUpYet && isAddedLater(decision, worst, up))) {
            return Health.of(up.get(0).health().cause(), null, null);
        }
        long others = wanted.stream()
                        .filter(component -> component.health().cause() == cause)
                        .count()
                - 1;
        String who = worst.component() + Phrases.andMore(others);
        return Health.of(
                cause == HealthCause.NeverRan && !up.isEmpty() ? HealthCause.Incomplete : cause,
                worst.health().since(),
                who
                        + (cause == HealthCause.NeverRan ? " never ran: " : ": ")
                        + worst.health().reason());
    }

    /** Whether a component that starts was added by a new version, to components that were placed before that version. */
    private static boolean isAddedLater(
            @Nullable Decision decision, ComponentStatus starting, List<ComponentStatus> up) {
        Instant accepted = starting.health().since();
        return decision != null
                && accepted != null
                && up.stream()
                        .anyMatch(other -> PlacementAge.predatesNewestVersion(decision, other.component(), accepted));
    }
}
