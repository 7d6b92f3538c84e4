package io.qonnect.client.analysis.doctor;

import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.component.RolloutStatus;
import io.qonnect.client.status.component.SlotSentences;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.Silence;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.status.ClusterNameList;
import io.qonnect.planner.status.SlotState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Checks spread components and roll-outs. However many sites share a fault, it is one finding. */
final class SpreadChecks {
    /** The number of clusters that a finding links to. */
    private static final int MAX_SUBJECTS = 5;

    private SpreadChecks() {}

    /** Returns a finding if the roll-out of the newest version does not go on by itself. A pause has its own finding. */
    static Optional<Finding> ofRollout(DiagnosisInput snapshot, AppStatus status) {
        RolloutStatus rollout = status.rollout();
        if (rollout == null || rollout.command() == null || rollout.paused() || rollout.to() != status.generation()) {
            return Optional.empty();
        }
        String app = DisplayFormatter.app(status.application());
        String wave = " in wave " + rollout.wave() + " of " + rollout.waves();
        String resume = "`" + snapshot.commands().of("resume " + app) + "`";
        String found = "The new version of " + app
                + switch (rollout.state()) {
                    case RolledBack -> " failed" + wave + ", and the version before it runs again.";
                    case Progressing, Complete -> " waits" + wave + ".";
                    case Halted, UNKNOWN ->
                        " failed" + wave + ", and stays in " + rollout.updated() + " of " + rollout.copies()
                                + " places.";
                };
        Subject application = Subject.of(status.application());
        Remedy retry = new Remedy(Remedy.Kind.retry, application);
        Finding finding = Finding.warning(
                        Finding.Area.applications,
                        found,
                        "Bring back the sites that are not responding, or go on without them: " + resume + ".",
                        RunbookEntry.ROLLOUT_STALLED)
                .withHarm(Harm.atRisk)
                .withSubjects(application)
                .withRemedies(retry)
                .withDetail(rollout.describe() + ".");
        return Optional.of(
                !rollout.isStalled()
                        ? finding
                        : finding.withLevel(Finding.Level.problem)
                                .withAction("Publish a corrected version, or go back: `"
                                        + snapshot.commands().of("rollback " + app)
                                        + "`. To try the same version again: " + resume + ".")
                                .withRemedies(new Remedy(Remedy.Kind.rollBack, application), retry));
    }

    /** Returns a finding for each component and label of its selector that the nodes of some sites no longer share. */
    static List<Finding> ofLostLabels(DiagnosisInput snapshot, AppKey application) {
        Map<String, Map<String, List<String>>> sites = new TreeMap<>();
        for (Copy copy : snapshot.view()
                .decisionState()
                .decision(application)
                .map(Decision::copies)
                .orElse(List.of())) {
            copy.lostLabels()
                    .forEach(label -> sites.computeIfAbsent(copy.component(), any -> new TreeMap<>())
                            .computeIfAbsent(label, any -> new ArrayList<>())
                            .add(copy.cluster()));
        }
        List<Finding> findings = new ArrayList<>();
        sites.forEach((component, byLabel) -> byLabel.forEach((label, clusters) -> findings.add(Finding.warning(
                        Finding.Area.applications,
                        DisplayFormatter.app(application) + "/" + component + " stays in "
                                + ClusterNameList.of(clusters) + ", although the nodes there no longer share "
                                + DisplayFormatter.plain(label) + ".",
                        "If it belongs there, declare the label: `"
                                + snapshot.commands()
                                        .of("set cluster " + clusters.get(0) + " label."
                                                + DisplayFormatter.plain(label))
                                + "`. To remove it, declare another value.",
                        RunbookEntry.SITE_LABEL_LOST)
                .withHarm(Harm.atRisk)
                .withSubjects(Stream.concat(Stream.of(Subject.of(application, component)), subjects(clusters.stream()))
                        .toList()))));
        return findings;
    }

    /** Returns the finding about a degraded component, with the details of its slots if these are the cause. */
    static Finding addSlotDetails(DiagnosisInput snapshot, ComponentStatus component, Finding degraded) {
        String sites = "`"
                + snapshot.commands()
                        .of("get sites " + DisplayFormatter.app(component.application()) + "/" + component.component())
                + "`";
        Subject subject = Subject.of(component.application(), component.component());
        return switch (component.health().cause()) {
            case CopiesFail ->
                degraded.withRunbook(RunbookEntry.SITES_FAIL)
                        .withAction(degraded.action() + " " + sites + " has the reason of each cluster.")
                        .withSubjects(Stream.concat(
                                        Stream.of(subject),
                                        subjects(SlotSentences.inState(SlotState.Failing, component.slots()).stream()
                                                .flatMap(slot -> Stream.ofNullable(slot.cluster()))))
                                .toList());
            case CopiesMissing ->
                (SlotSentences.inState(SlotState.Pending, component.slots()).isEmpty()
                                ? degraded.withAction(
                                        "Wait: if a cluster still does not respond, another one takes its place. "
                                                + sites + " says how far that is.")
                                : degraded)
                        .withRunbook(RunbookEntry.TOO_FEW_CLUSTERS);
            default -> degraded;
        };
    }

    /** Returns a finding for each cluster whose callers have switched to another copy, because the cluster does not answer them. */
    static List<Finding> ofSwitchedCalls(DiagnosisInput snapshot) {
        FederationView view = snapshot.view();
        Map<String, Set<String>> callers = new TreeMap<>();
        view.clusters().keySet().stream()
                .filter(caller -> !view.isOffline(caller))
                .forEach(caller -> view.network().links(caller).values().stream()
                        .flatMap(report -> report.routes().stream())
                        .flatMap(route -> Stream.ofNullable(route.insteadOf()))
                        // the pods of the caller's own cluster, and a cluster that is offline, have findings of their
                        // own
                        .filter(avoided -> !avoided.equals(caller) && !view.isOffline(avoided))
                        .forEach(avoided -> callers.computeIfAbsent(avoided, any -> new TreeSet<>())
                                .add(caller)));
        return callers.entrySet().stream()
                .map(one -> Finding.warning(
                                Finding.Area.connections,
                                "Calls from " + ClusterNameList.of(List.copyOf(one.getValue()))
                                        + " go to another cluster, because " + one.getKey() + " does not answer them.",
                                "Check the network to " + one.getKey()
                                        + ". The calls return by themselves when it answers again.",
                                RunbookEntry.NOT_CONNECTED)
                        .withHarm(Harm.atRisk)
                        .withSubjects(Subject.cluster(one.getKey())))
                .toList();
    }

    /** Returns the one finding about clusters that are nothing but sites, and are offline. */
    static Finding ofOfflineSites(DiagnosisInput snapshot, List<String> sites) {
        String names = ClusterNameList.of(sites);
        return Finding.warning(
                        Finding.Area.clusters,
                        sites.size() == 1
                                ? "The site " + names
                                        + " is offline. It keeps what it runs, and catches up when it returns."
                                : sites.size() + " sites are offline: " + names
                                        + ". They keep what they run, and catch up when they return.",
                        "If that is unexpected, check the power, the network and the agent there. `"
                                + snapshot.commands().of("get sites") + "` says since when.",
                        RunbookEntry.SITES_OFFLINE)
                .withSince(sites.stream()
                        .flatMap(site -> snapshot.view().silences().of(site).stream())
                        .map(Silence::since)
                        .min(Comparator.naturalOrder())
                        .orElse(null))
                .withSubjects(subjects(sites.stream()).toList());
    }

    private static Stream<Subject> subjects(Stream<String> clusters) {
        return clusters.limit(MAX_SUBJECTS).map(Subject::cluster);
    }
}
