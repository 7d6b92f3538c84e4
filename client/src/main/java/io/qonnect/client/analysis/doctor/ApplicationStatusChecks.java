package io.qonnect.client.analysis.doctor;

import io.qonnect.client.analysis.doctor.Finding.Area;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.component.ClaimStatus;
import io.qonnect.client.status.component.UndoneWork;
import io.qonnect.client.status.progress.PauseProgress;
import io.qonnect.client.status.risk.PlacementRisk;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.decision.Pause;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reports what the state Serving does not show: undone work, risks to data and protection, and pauses. */
final class ApplicationStatusChecks {
    private ApplicationStatusChecks() {}

    /** Returns a note on the deleted claims whose data is still kept. */
    static Optional<Finding> expiringClaims(DiagnosisInput snapshot) {
        int expiring = ClaimStatus.expiring(snapshot.view()).size();
        return expiring == 0
                ? Optional.empty()
                : Optional.of(Finding.ok(
                        Area.applications,
                        "Deleted PVCs whose data is still kept: " + expiring + "; `"
                                + snapshot.commands().of("get claims") + "` says until when."));
    }

    /** Returns all findings about one application. */
    static List<Finding> of(AppStatus status, DiagnosisInput snapshot) {
        String app = DisplayFormatter.app(status.application());
        List<Finding> findings = new ArrayList<>();
        status.undoneWork()
                .forEach(work -> findings.add(undoneWork(app, work)
                        .withHarm(Harm.degraded)
                        .withSubjects(
                                Subject.of(status.application(), work.component()), Subject.cluster(work.cluster()))));
        status.risks()
                .forEach(risk -> findings.add(risk(app, risk)
                        .withHarm(Harm.atRisk)
                        .withSubjects(Subject.of(status.application(), risk.component()))));
        SpreadChecks.ofRollout(snapshot, status).ifPresent(findings::add);
        findings.addAll(SpreadChecks.ofLostLabels(snapshot, status.application()));
        Pause pause = status.pause();
        if (pause != null) {
            findings.add(Finding.warning(
                            Area.applications,
                            app + " is " + PauseProgress.describe(pause)
                                    + ": changes by hand are not reverted, and only a failover moves it.",
                            "When the repair is done, `" + snapshot.commands().of("unpause " + app) + "`.",
                            RunbookEntry.PAUSED)
                    .withSince(pause.since())
                    .withSubjects(Subject.of(status.application()))
                    .withRemedies(new Remedy(Remedy.Kind.unpause, Subject.of(status.application()))));
        }
        return findings;
    }

    private static Finding undoneWork(String app, UndoneWork work) {
        String found = app + "/" + work.sentence();
        return switch (work.kind()) {
            case NoAddress ->
                Finding.warning(
                        Area.applications,
                        found,
                        "See whether " + work.cluster() + " has a controller for it, with a free address.",
                        RunbookEntry.NO_ADDRESS);
            case DataLost ->
                Finding.warning(Area.applications, found, "Restore the data from a backup.", RunbookEntry.DATA_LOST);
            default ->
                Finding.warning(
                        Area.applications,
                        found,
                        "Give the run what it lacks in " + work.cluster() + ", or publish a corrected version.",
                        RunbookEntry.RUN_CANNOT_START);
        };
    }

    private static Finding risk(String app, PlacementRisk risk) {
        String found = app + ": " + risk.message();
        String component = app + "/" + risk.component();
        Finding finding = Finding.warning(
                Area.applications, found, risk.kind().remedy(), risk.kind().runbook());
        return switch (risk.kind()) {
            case ProxyMissing ->
                Finding.problem(
                        Area.applications,
                        found,
                        risk.kind().remedy(),
                        risk.kind().runbook());
            case UndeclaredCopy ->
                finding.withDetail(found)
                        .withFound(component + " also runs in " + ObjectIds.name(risk.object())
                                + ", which must not get its Secrets.");
            case UndeclaredLabel ->
                finding.withDetail(found)
                        .withFound(
                                component
                                        + " has Secrets, and its cluster is allowed only by a label that the cluster reports about itself.");
            default -> finding;
        };
    }
}
