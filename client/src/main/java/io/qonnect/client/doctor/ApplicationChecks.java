package io.qonnect.client.doctor;

import io.qonnect.client.doctor.Finding.Area;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.view.FederationView;
import io.qonnect.client.view.HoldKind;
import io.qonnect.client.view.PlacementBlockers;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Checks whether every component serves, and reports the reason for those that do not. */
final class ApplicationChecks {
    /** Number of findings that are listed one by one; the others are only counted. */
    private static final int MAX_LISTED = 5;

    private static final Duration STUCK_AFTER = Duration.ofMinutes(5);

    /**
     * The event reasons with which the leader reports that a component became unavailable or available in a cluster.
     */
    private static final Set<String> AVAILABILITY_EVENTS =
            Set.of(RunbookEntry.COPY_NOT_AVAILABLE.heading(), EventReasons.COPY_SERVING, EventReasons.COPY_RETURNED);

    private ApplicationChecks() {}

    static List<Finding> of(DiagnosisInput snapshot) {
        List<Finding> findings = new ArrayList<>();
        int serving = 0;
        List<Finding> waiting = new ArrayList<>();
        for (Decision decision : snapshot.view().decisionState().decisions().values()) {
            waiting.addAll(of(decision, snapshot));
            for (Copy copy : decision.copies()) {
                serving += copy.state() == CopyState.Serving ? 1 : 0;
            }
        }
        if (waiting.isEmpty()) {
            findings.add(
                    Finding.ok(Area.applications, "Copies that serve: " + serving + "; nothing is pending or stuck."));
        }
        findings.addAll(waiting.subList(0, Math.min(MAX_LISTED, waiting.size())));
        if (waiting.size() > MAX_LISTED) {
            findings.add(Finding.warning(
                    Area.applications,
                    (waiting.size() - MAX_LISTED) + " more are pending, failed or stuck.",
                    "`" + snapshot.commands().of("get components") + "` lists all.",
                    RunbookEntry.UNSCHEDULABLE));
        }
        return findings;
    }

    /** Returns all findings about the application of a placement decision. */
    static List<Finding> of(Decision decision, DiagnosisInput snapshot) {
        String app = DisplayFormatter.app(Objects.requireNonNull(decision.application()));
        List<Finding> findings = new ArrayList<>();
        decision.pending().forEach(p -> findings.add(pending(app, decision, p, snapshot)));
        decision.copies().forEach(copy -> copy(app, decision, copy, snapshot).ifPresent(findings::add));
        return findings;
    }

    private static Finding pending(String app, Decision decision, PendingComponent pending, DiagnosisInput snapshot) {
        if (PlacementBlockers.withholdsSecrets(pending)) {
            return Finding.warning(
                    Area.applications,
                    app + ": " + DisplayFormatter.plain(pending.message()),
                    "Look into that cluster before you decide. Then publish the changed application, or use `"
                            + snapshot.commands().of("set cluster") + "`.",
                    RunbookEntry.SECRETS_WITHHELD);
        }
        if (PlacementBlockers.awaitsFence(pending)) {
            return Finding.warning(
                    Area.applications,
                    app + ": " + DisplayFormatter.plain(pending.message()),
                    "Bring the cluster back, or wait.",
                    RunbookEntry.FENCE_AWAITED);
        }
        if (PlacementBlockers.isPinnedByData(pending)) {
            return Finding.warning(
                    Area.applications,
                    app + ": " + DisplayFormatter.plain(pending.message()),
                    "Bring its cluster back, or end its drain; else copy what you need, and exclude the cluster or"
                            + " delete it.",
                    RunbookEntry.DATA_KEPT);
        }
        Optional<HoldKind> hold = HoldKind.of(pending);
        if (hold.isPresent()) {
            return Finding.warning(
                    Area.applications,
                    app + ": " + DisplayFormatter.plain(pending.message()),
                    hold.get().remedy(snapshot.commands(), app),
                    switch (hold.get()) {
                        case JobRuns -> RunbookEntry.JOB_RUNS;
                        case InForce -> RunbookEntry.IN_FORCE;
                        case Paused -> RunbookEntry.PAUSED;
                    });
        }
        boolean leftAlone = PlacementBlockers.hasExhaustedRetries(pending);
        return Finding.warning(
                Area.applications,
                app + "/" + pending.component() + " " + place(decision, pending) + ": "
                        + DisplayFormatter.plain(pending.message()),
                leftAlone
                        ? "Publish a corrected wish, or `" + snapshot.commands().of("resume " + app) + "`."
                        : "`" + snapshot.commands().of("explain " + app + " " + pending.component())
                                + "`; then make room, or relax a limit.",
                leftAlone ? RunbookEntry.REPEATEDLY_FAILED : RunbookEntry.UNSCHEDULABLE);
    }

    private static String place(Decision decision, PendingComponent pending) {
        return decision.copies().stream()
                .filter(c -> c.component().equals(pending.component()) && c.state() == CopyState.Serving)
                .findFirst()
                .map(c -> "serves in " + c.cluster() + " and can go nowhere else")
                .orElse("is placed nowhere");
    }

    private static Optional<Finding> copy(String app, Decision decision, Copy copy, DiagnosisInput snapshot) {
        FederationView view = snapshot.view();
        Optional<ComponentReport> report = view.report(
                        copy.cluster(),
                        new ComponentKey(Objects.requireNonNull(decision.application()), copy.component()))
                .filter(r -> !r.stamp().isBelow(copy.stamp()));
        String where = app + "/" + copy.component() + " in " + copy.cluster();
        String describe = "`" + snapshot.commands().of("describe app " + app) + "` shows more.";
        Optional<ComponentReport> refused =
                report.filter(r -> r.condition() == CopyCondition.Blocked || r.condition() == CopyCondition.Failed);
        if (refused.isPresent() && copy.state().runs()) {
            ComponentReport refusalReport = refused.get();
            String message = refusalReport.message();
            return Optional.of(Finding.warning(
                    Area.applications,
                    where + " is " + refusalReport.condition()
                            + (message == null ? "." : ": " + DisplayFormatter.plain(message)),
                    describe,
                    RunbookEntry.ofComponent(refusalReport.reason())
                            .orElse(
                                    refusalReport.condition() == CopyCondition.Failed
                                            ? RunbookEntry.COPY_FAILED
                                            : RunbookEntry.ALREADY_EXISTS)));
        }
        Optional<ComponentReport> starting = report.filter(r -> r.condition() == CopyCondition.Progressing);
        if (copy.state() == CopyState.Serving && starting.isPresent() && wasReported(snapshot, decision, copy)) {
            String message = starting.get().message();
            return Optional.of(Finding.warning(
                    Area.applications,
                    where + " serves, but has not been Available for a while"
                            + (message == null ? "." : ": " + DisplayFormatter.plain(message)),
                    describe,
                    RunbookEntry.COPY_NOT_AVAILABLE));
        }
        Duration since = Duration.between(decision.at(), snapshot.at());
        if (copy.state() != CopyState.Serving && since.compareTo(STUCK_AFTER) > 0) {
            return Optional.of(Finding.warning(
                    Area.applications,
                    where + " is " + copy.state() + " for " + DisplayFormatter.span(since) + ": "
                            + DisplayFormatter.plain(copy.reason()),
                    describe,
                    copy.state() == CopyState.Stranded ? RunbookEntry.COPY_STRANDED : RunbookEntry.COPY_STUCK));
        }
        return Optional.empty();
    }

    /**
     * Returns whether the leader has reported the component as unavailable in this cluster, and has not reported a
     * recovery since.
     *
     * <p>If a new spec was accepted after that report, returns false for {@link #STUCK_AFTER}, which gives the roll-out
     * time to fix the component.
     */
    private static boolean wasReported(DiagnosisInput snapshot, Decision decision, Copy copy) {
        String app = String.valueOf(decision.application());
        Instant rollOut = snapshot.at().minus(STUCK_AFTER);
        return snapshot.view().events().stream()
                .filter(e -> app.equals(e.application()))
                .filter(e ->
                        isOf(copy, e) || (e.reason().equals(EventReasons.SPEC_ACCEPTED) && e.at().isAfter(rollOut)))
                .reduce((older, newer) -> newer)
                .filter(e -> e.reason().equals(RunbookEntry.COPY_NOT_AVAILABLE.heading()))
                .isPresent();
    }

    private static boolean isOf(Copy copy, Event event) {
        return copy.component().equals(event.component())
                && copy.cluster().equals(event.cluster())
                && AVAILABILITY_EVENTS.contains(event.reason());
    }
}
