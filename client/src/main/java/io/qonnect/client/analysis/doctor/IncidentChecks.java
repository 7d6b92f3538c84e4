package io.qonnect.client.analysis.doctor;

import io.qonnect.client.analysis.incident.Incident;
import io.qonnect.client.analysis.incident.IncidentFinder;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Outage;
import io.qonnect.kb.name.AppKey;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns an {@link Incident} into one finding with all its clusters and victims. */
final class IncidentChecks {
    private static final int MAX_ACTIONS = 3;
    private static final int MAX_REMEDIES = 2;
    private static final int MAX_NAMED = 3;

    private final DiagnosisInput snapshot;
    private final Incident incident;

    /** The clusters of the incident, and those without victims that fell silent with them. */
    private final Set<String> clusters = new TreeSet<>();

    /** Whether nothing is replaced, because too many clusters fell silent at once. */
    private final boolean failoversHeld;

    private IncidentChecks(DiagnosisInput snapshot, Incident incident) {
        this.snapshot = snapshot;
        this.incident = incident;
        clusters.addAll(incident.clusters());
        snapshot.view().silences().all().forEach((cluster, silence) -> {
            if (Duration.between(incident.silentSince(), silence.since())
                            .abs()
                            .compareTo(IncidentFinder.TOGETHER_WITHIN)
                    <= 0) {
                clusters.add(cluster);
            }
        });
        failoversHeld =
                incident.actions().stream().anyMatch(action -> action.kind() == Incident.Action.Kind.ResumeFailovers);
    }

    /** Returns a finding for each incident of the selected applications that has left a component down or a cluster lost. */
    static List<Finding> of(DiagnosisInput snapshot, Predicate<AppKey> selected) {
        return IncidentFinder.find(snapshot.view(), selected, snapshot.at()).stream()
                .filter(incident -> incident.state() != Incident.State.Ended
                        || awaitedCluster(snapshot, incident).isPresent())
                .map(incident -> new IncidentChecks(snapshot, incident).finding())
                .toList();
    }

    /** Returns a cluster of an incident that has neither returned nor been given up. */
    private static Optional<String> awaitedCluster(DiagnosisInput snapshot, Incident incident) {
        return incident.clusters().stream()
                .filter(cluster -> !incident.clusterBack() && IncidentFinder.isAwaited(snapshot.view(), cluster))
                .findFirst();
    }

    private Finding finding() {
        Harm harm = switch (incident.state()) {
            case Ongoing -> Harm.down;
            case Unconfirmed -> Harm.degraded;
            case Ended -> Harm.atRisk;
        };
        boolean suspected = harm == Harm.degraded
                && !failoversHeld
                && !snapshot.view().silences().isLost(incident.cluster());
        boolean brief = suspected
                && incident.silentSince().plus(ClusterChecks.LATE_AFTER).isAfter(snapshot.at());
        Impact impact = new Impact(
                title(),
                cause(),
                incident.down().stream().map(this::victim).toList(),
                incident.recoveredCount(),
                incident.longestWaitSeconds(),
                // a card needs no command for a step that has a button
                actions()
                        .map(action ->
                                action.kind() == Incident.Action.Kind.ConfirmGone ? withCommand(action) : action.text())
                        .toList());
        String found = Stream.of(OutageSentences.of(impact.victims(), snapshot.at()), impact.title() + ".", recovery())
                .filter(sentence -> !sentence.isEmpty())
                .collect(Collectors.joining(" "));
        Remedy inspect = new Remedy(Remedy.Kind.inspect, Subject.cluster(incident.cluster()));
        return Finding.builder(Finding.Area.clusters, brief ? Finding.Level.warning : Finding.Level.problem, found)
                .action(action())
                .runbook(
                        failoversHeld
                                ? RunbookEntry.MASS_FAILURE
                                : suspected ? RunbookEntry.CLUSTER_SUSPECTED : lossEntry())
                .harm(harm)
                .since(incident.silentSince())
                .impact(impact)
                .detail(incident.unknown())
                .build()
                .withSubjects(Stream.concat(
                                incident.down().stream()
                                        .map(Incident.Down::application)
                                        .distinct()
                                        .map(Subject::of),
                                Subject.clusters(clusters).stream())
                        .toList())
                .withRemedies(Stream.concat(actions().flatMap(this::remedy), Stream.of(inspect))
                        .distinct()
                        .limit(MAX_REMEDIES)
                        .toList());
    }

    private RunbookEntry lossEntry() {
        return snapshot.view().isRevoked(incident.cluster()) ? RunbookEntry.CLUSTER_REVOKED : RunbookEntry.CLUSTER_LOST;
    }

    private Impact.Victim victim(Incident.Down down) {
        Optional<Outage> outage = snapshot.view()
                .decisionState()
                .decision(down.application())
                .map(decision -> decision.openOutage(down.component()));
        boolean inDoubt = snapshot.view().decisionState().decision(down.application()).stream()
                .flatMap(decision -> decision.copiesOf(down.component()).stream())
                .anyMatch(copy -> copy.state() == CopyState.Serving);
        return new Impact.Victim(
                down.application(),
                down.component(),
                outage.map(Outage::since).orElse(incident.silentSince()),
                DisplayFormatter.clause(down.why()),
                inDoubt);
    }

    private @Nullable String cause() {
        if (failoversHeld) {
            return "So many clusters stopped responding at once that the network may be at fault. QONNECT therefore replaces nothing by itself.";
        }
        return incident.state() == Incident.State.Ended
                ? "Nothing is down any more, but fewer clusters are left for the next failure."
                : null;
    }

    private String title() {
        boolean lost = incident.state() != Incident.State.Unconfirmed
                || clusters.stream().allMatch(snapshot.view().silences()::isLost);
        if (clusters.size() == 1) {
            return "The cluster " + incident.cluster()
                    + (incident.clusterBack()
                            ? " was lost, and is back"
                            : snapshot.view().isRevoked(incident.cluster())
                                    ? " is revoked"
                                    : lost ? " is lost" : " is not responding");
        }
        return wholeTier()
                        .map(tier -> "All " + tier + " clusters")
                        .orElse(
                                clusters.size() <= MAX_NAMED
                                        ? "The clusters " + OutageSentences.list(List.copyOf(clusters))
                                        : clusters.size() + " clusters")
                + (incident.clusterBack() ? " were lost, and are back" : lost ? " are lost" : " are not responding");
    }

    /** Returns the tier that consists of exactly these clusters. */
    private Optional<Tier> wholeTier() {
        return snapshot.view().clusters().values().stream()
                .collect(Collectors.groupingBy(
                        ClusterRegistration::tier, Collectors.mapping(ClusterRegistration::name, Collectors.toSet())))
                .entrySet()
                .stream()
                .filter(tier -> tier.getValue().equals(clusters))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private String recovery() {
        Double wait = incident.longestWaitSeconds();
        return wait == null
                ? ""
                : DisplayFormatter.count(incident.recoveredCount(), "component") + " recovered"
                        + (incident.recoveredCount() == 1 ? " after " : " within ")
                        + DisplayFormatter.span(Duration.ofMillis(Math.round(wait * 1000))) + ".";
    }

    /** Returns what to do, in sentences. */
    private String action() {
        if (incident.actions().isEmpty()) {
            String restore = awaitedCluster(snapshot, incident)
                    .map(cluster -> ClusterChecks.restore(snapshot, cluster))
                    .orElse("");
            return incident.down().isEmpty()
                    ? restore
                    : ("Wait: QONNECT starts the components again by itself. " + restore).strip();
        }
        return actions().map(this::withCommand).collect(Collectors.joining(" "));
    }

    private Stream<Remedy> remedy(Incident.Action action) {
        Stream<Subject> cluster = Stream.ofNullable(action.cluster()).map(Subject::cluster);
        Stream<Subject> application = Stream.ofNullable(action.application()).map(Subject::of);
        return switch (action.kind()) {
            case ResumeFailovers -> Stream.of(new Remedy(Remedy.Kind.resumeFailovers, null));
            case Uncordon -> cluster.map(subject -> new Remedy(Remedy.Kind.uncordon, subject));
            case Retry -> application.map(subject -> new Remedy(Remedy.Kind.retry, subject));
            case Relax -> application.map(subject -> new Remedy(Remedy.Kind.edit, subject));
            case RestoreCluster ->
                Stream.of(new Remedy(
                        Remedy.Kind.inspect,
                        Subject.cluster(Objects.requireNonNullElse(action.cluster(), incident.cluster()))));
            case AddRoom, ConfirmGone -> cluster.map(subject -> new Remedy(Remedy.Kind.inspect, subject));
        };
    }

    private String withCommand(Incident.Action action) {
        String arguments = action.command();
        return arguments == null
                ? action.text()
                : DisplayFormatter.clause(action.text()) + " (`"
                        + snapshot.commands().of(arguments) + "`).";
    }

    /** Returns the few actions that help most components. Those that may lose data, or run a component twice, come last. */
    private Stream<Incident.Action> actions() {
        return incident.actions().stream()
                .sorted(Comparator.comparing(
                                (Incident.Action action) -> action.kind() == Incident.Action.Kind.ConfirmGone
                                        || action.kind() == Incident.Action.Kind.ResumeFailovers)
                        .thenComparing(Incident.Action::helps, Comparator.reverseOrder()))
                .limit(MAX_ACTIONS);
    }
}
