package io.qonnect.client.doctor;

import io.qonnect.client.doctor.Finding.Area;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.view.AppStatus;
import io.qonnect.client.view.ClaimStatus;
import io.qonnect.client.view.PauseProgress;
import io.qonnect.client.view.PlacementRisk;
import io.qonnect.client.view.UndoneWork;
import io.qonnect.kb.decision.Pause;
import java.util.ArrayList;
import java.util.List;

/** Reports what the state Serving does not show: undone work, risks to data and protection, and pauses. */
final class ApplicationStatusChecks {
    private ApplicationStatusChecks() {}

    static List<Finding> of(DiagnosisInput snapshot) {
        List<Finding> findings = new ArrayList<>();
        AppStatus.all(snapshot.view()).forEach(status -> findings.addAll(of(status, snapshot)));
        int expiring = ClaimStatus.expiring(snapshot.view()).size();
        if (expiring > 0) {
            findings.add(Finding.ok(
                    Area.applications,
                    "Deleted claims whose data is still kept: " + expiring + "; `"
                            + snapshot.commands().of("get claims") + "` says until when."));
        }
        return findings;
    }

    /** Returns all findings about one application. */
    static List<Finding> of(AppStatus status, DiagnosisInput snapshot) {
        String app = DisplayFormatter.app(status.application());
        List<Finding> findings = new ArrayList<>();
        status.undoneWork().forEach(work -> findings.add(undoneWork(app, work)));
        status.risks().forEach(risk -> findings.add(risk(app, risk)));
        Pause pause = status.pause();
        if (pause != null) {
            findings.add(Finding.warning(
                    Area.applications,
                    app + " is " + PauseProgress.describe(pause)
                            + ": changes by hand are not reverted, and only a failover moves it.",
                    "When the repair is done, `" + snapshot.commands().of("unpause " + app) + "`.",
                    RunbookEntry.PAUSED));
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
        return switch (risk.kind()) {
            case UnlistedClaim ->
                Finding.warning(
                        Area.applications,
                        found,
                        "Publish it again, so that it waits for its data. If the claim is SameEverywhere or"
                                + " Disposable, say so under spec.claims.",
                        RunbookEntry.UNLISTED_CLAIM);
            case ClaimElsewhere ->
                Finding.warning(
                        Area.applications,
                        found,
                        "Allow both components in one cluster, and publish it again. If the claim is SameEverywhere,"
                                + " say so under spec.claims.",
                        RunbookEntry.CLAIM_ELSEWHERE);
            case UndeclaredCopy ->
                Finding.warning(
                        Area.applications,
                        found,
                        "If the copy is not yours or not needed, exclude that cluster under the component's clusterAffinity. If it has the data, name only that cluster there.",
                        RunbookEntry.SECRETS_WITHHELD);
            case UndeclaredLabel ->
                Finding.warning(
                        Area.applications,
                        found,
                        "If the label is true, declare it with `set cluster NAME label.KEY=VALUE`. If not, exclude the cluster and change the Secrets.",
                        RunbookEntry.UNDECLARED_LABEL);
            case PolicyElsewhere ->
                Finding.warning(
                        Area.applications,
                        found,
                        "Publish it again; the object then goes where the pods run.",
                        RunbookEntry.POLICY_ELSEWHERE);
        };
    }
}
