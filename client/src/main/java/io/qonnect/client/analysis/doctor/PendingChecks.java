package io.qonnect.client.analysis.doctor;

import io.qonnect.client.reason.WaitAdvisor;
import io.qonnect.client.reason.WaitReason;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.name.AppKey;
import io.qonnect.qos.explain.RejectionKind;
import java.util.Objects;

/** Turns the reason for which a component waits into a finding, with its severity and the console's buttons. */
final class PendingChecks {
    private PendingChecks() {}

    static Finding of(DiagnosisInput snapshot, Decision decision, PendingComponent pending) {
        AppKey application = Objects.requireNonNull(decision.application());
        String app = DisplayFormatter.app(application);
        Subject whole = Subject.of(application);
        Subject component = Subject.of(application, pending.component());
        WaitAdvisor advisor =
                new WaitAdvisor(decision, pending, snapshot.view().sheet(application), snapshot.commands());
        WaitReason reason = advisor.reason();
        Finding finding = Finding.warning(
                        Finding.Area.applications,
                        app + "/" + pending.component() + " " + reason.summary() + ".",
                        reason.remedy(),
                        reason.runbook())
                .withHarm(Harm.atRisk)
                .withSubjects(component)
                .withDetail(DisplayFormatter.plain(pending.message()));
        Remedy edit = new Remedy(Remedy.Kind.edit, whole);
        Remedy explain = new Remedy(Remedy.Kind.explain, component);
        return switch (reason.runbook()) {
            case KEY_MISSING -> finding.withLevel(Finding.Level.problem);
            case JOB_RUNS -> finding.withHarm(Harm.operator);
            case SECRETS_WITHHELD, NO_STORAGE_CLASS -> finding.withRemedies(edit);
            case PAUSED -> finding.withRemedies(new Remedy(Remedy.Kind.unpause, whole));
            case REPEATEDLY_FAILED -> finding.withRemedies(edit, new Remedy(Remedy.Kind.retry, whole));
            case UNSCHEDULABLE ->
                advisor.rejectedFor(RejectionKind.CORDONED)
                        .filter(any -> advisor.mainRejection() == RejectionKind.CORDONED)
                        .map(cluster -> finding.withRemedies(
                                new Remedy(Remedy.Kind.uncordon, Subject.cluster(cluster)), explain))
                        .orElseGet(() -> finding.withRemedies(edit, explain)
                                .withAction(reason.remedy() + " `"
                                        + snapshot.commands().of("explain " + app + " " + pending.component())
                                        + "` has the reason of each cluster."));
            default -> finding;
        };
    }
}
