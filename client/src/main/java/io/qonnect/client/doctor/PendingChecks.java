package io.qonnect.client.doctor;

import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.view.ComponentDataStatus;
import io.qonnect.client.view.HoldKind;
import io.qonnect.client.view.PlacementBlockers;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.score.ClusterRejection;
import io.qonnect.qos.explain.RejectionKind;
import io.qonnect.qos.explain.RejectionSummary;
import java.util.Objects;
import java.util.Optional;

/** Says why a component is not where it should be, and what helps. */
final class PendingChecks {
    private final DiagnosisInput snapshot;
    private final PendingComponent pending;
    private final AppKey application;
    private final String app;
    private final Subject component;

    private PendingChecks(DiagnosisInput snapshot, AppKey application, PendingComponent pending) {
        this.snapshot = snapshot;
        this.pending = pending;
        this.application = application;
        app = DisplayFormatter.app(application);
        component = Subject.of(application, pending.component());
    }

    static Finding of(DiagnosisInput snapshot, Decision decision, PendingComponent pending) {
        Optional<String> servesIn = decision.copiesOf(pending.slot()).stream()
                .filter(copy -> copy.state() == CopyState.Serving)
                .map(Copy::cluster)
                .findFirst();
        return new PendingChecks(snapshot, Objects.requireNonNull(decision.application()), pending).check(servesIn);
    }

    private Finding check(Optional<String> servesIn) {
        Remedy edit = new Remedy(Remedy.Kind.edit, Subject.of(application));
        if (PlacementBlockers.lacksKey(pending)) {
            return finding(
                            "cannot start or change, because the lead lacks the key that opens its Secrets",
                            SealingChecks.IMPORT_KEYS,
                            RunbookEntry.KEY_MISSING)
                    .withLevel(Finding.Level.problem);
        }
        if (PlacementBlockers.withholdsSecrets(pending)) {
            return finding(
                            "runs in a cluster that must not get its Secrets",
                            "Look into that cluster before you decide. Then publish the changed application, or use `"
                                    + snapshot.commands().of("set cluster") + "`.",
                            RunbookEntry.SECRETS_WITHHELD)
                    .withRemedies(edit);
        }
        if (PlacementBlockers.awaitsFence(pending)) {
            return finding(
                    "must never run twice, and waits until it has certainly stopped in its old cluster",
                    "Bring the cluster back, or wait.",
                    RunbookEntry.FENCE_AWAITED);
        }
        if (PlacementBlockers.isPinnedByData(pending)) {
            return finding(
                    "stays with its data"
                            + servesIn.map(cluster -> " in " + cluster).orElse(""),
                    ComponentDataStatus.of(snapshot.view(), application.component(pending.component()))
                                    .isPresent()
                            ? "Bring its cluster back if that is lost. Else give it another cluster that fits, or a longer `maxPause`."
                            : "Bring its cluster back, or end its drain. To let it move with its data, give it `data`; else save what you need, and exclude the cluster.",
                    RunbookEntry.DATA_KEPT);
        }
        Optional<HoldKind> hold = HoldKind.of(pending);
        if (hold.isPresent()) {
            return held(hold.get(), "should leave " + servesIn.orElse("its cluster") + ", and stays ");
        }
        if (PlacementBlockers.hasExhaustedRetries(pending)) {
            return finding(
                            "failed in several clusters, and is not tried again",
                            "Publish a corrected version, or try the same again: `"
                                    + snapshot.commands().of("resume " + app) + "`.",
                            RunbookEntry.REPEATEDLY_FAILED)
                    .withRemedies(edit, new Remedy(Remedy.Kind.retry, Subject.of(application)));
        }
        if (pending.has(RejectionKind.NO_DATA_MOVER.code())) {
            return finding(
                    "waits for an agent that can move data",
                    "Upgrade the agents of the clusters that it may use.",
                    RunbookEntry.NO_DATA_MOVER);
        }
        if (pending.has(RejectionKind.NO_STORAGE_CLASS.code())) {
            return finding(
                            "finds no cluster with the storage class of its claims",
                            "Create that class in a cluster that it may use, or name another class in its claims.",
                            RunbookEntry.NO_STORAGE_CLASS)
                    .withRemedies(edit);
        }
        if (pending.has(PendingComponent.NO_AGENT_KEY)) {
            return finding(
                    "waits for an agent that can open its sealed Secrets",
                    SealingChecks.UPGRADE_AGENTS,
                    RunbookEntry.NO_AGENT_KEY);
        }
        return fitsNowhere(
                servesIn.map(cluster -> "serves in " + cluster + " and can go nowhere else")
                                .orElse("fits no cluster") + ": "
                        + OutageSentences.clause(RejectionSummary.whyPending(pending)),
                edit);
    }

    private Finding held(HoldKind hold, String stays) {
        String action = hold.remedy(snapshot.commands(), app);
        return switch (hold) {
            case JobRuns ->
                finding(stays + "until its Job has finished", action, RunbookEntry.JOB_RUNS)
                        .withHarm(Harm.operator);
            case InForce ->
                finding(
                        stays + "because a move would drop a change that is in force there",
                        action,
                        RunbookEntry.IN_FORCE);
            case Paused ->
                finding(stays + "because its application is paused", action, RunbookEntry.PAUSED)
                        .withRemedies(new Remedy(Remedy.Kind.unpause, Subject.of(application)));
        };
    }

    /** Advises against the reason that is easiest to remove. */
    private Finding fitsNowhere(String found, Remedy edit) {
        Remedy explain = new Remedy(Remedy.Kind.explain, component);
        RejectionKind kind = RejectionSummary.of(pending.reasons()).groups().stream()
                .findFirst()
                .map(group -> RejectionKind.of(group.code()))
                .orElse(RejectionKind.OTHER);
        Optional<String> cluster = rejectedFor(kind);
        if (kind == RejectionKind.CORDONED && cluster.isPresent()) {
            return finding(
                            found,
                            "Open the cordoned cluster " + cluster.get() + " again: `"
                                    + snapshot.commands().of("uncordon " + cluster.get()) + "`.",
                            RunbookEntry.UNSCHEDULABLE)
                    .withRemedies(new Remedy(Remedy.Kind.uncordon, Subject.cluster(cluster.get())), explain);
        }
        String action = switch (kind) {
            case CORDONED -> "Uncordon a cluster, or let " + app + " use others.";
            case NOT_READY ->
                "Bring " + cluster.orElse("a cluster that is not ready") + " back, or let " + app
                        + " use other clusters.";
            case NO_ROOM -> "Add nodes to " + cluster.orElse("a cluster") + ", or let " + app + " request less.";
            default -> "Let " + app + " use more clusters, or join one that meets its needs.";
        };
        return finding(
                        found,
                        action + " `" + snapshot.commands().of("explain " + app + " " + pending.component())
                                + "` has the reason of each cluster.",
                        RunbookEntry.UNSCHEDULABLE)
                .withRemedies(edit, explain);
    }

    private Optional<String> rejectedFor(RejectionKind kind) {
        return snapshot.view().sheet(application).stream()
                .flatMap(sheet -> sheet.components().stream())
                .filter(scores -> scores.component().equals(pending.component()))
                .flatMap(scores -> scores.rejections().stream())
                .filter(rejection -> RejectionKind.of(rejection.code()) == kind)
                .map(ClusterRejection::cluster)
                .findFirst();
    }

    private Finding finding(String predicate, String action, RunbookEntry runbook) {
        return Finding.warning(
                        Finding.Area.applications,
                        app + "/" + pending.component() + " " + predicate + ".",
                        action,
                        runbook)
                .withHarm(Harm.atRisk)
                .withSubjects(component)
                .withDetail(DisplayFormatter.plain(pending.message()));
    }
}
