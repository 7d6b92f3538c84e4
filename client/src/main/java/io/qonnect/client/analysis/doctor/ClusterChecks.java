package io.qonnect.client.analysis.doctor;

import io.qonnect.client.analysis.doctor.Finding.Area;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.status.ClusterStatus;
import io.qonnect.client.status.component.PlacementBlockers;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.NodeLabels;
import io.qonnect.kb.cluster.NodePool;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.text.Phrases;
import io.qonnect.planner.status.SiteClusters;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks whether the clusters report, and which state the leader has recorded for them. */
final class ClusterChecks {
    /**
     * How long a Ready cluster may go without a report before {@code doctor} shows a problem. Agents normally report
     * about once a second.
     */
    static final Duration LATE_AFTER = Duration.ofSeconds(30);

    private ClusterChecks() {}

    /**
     * Returns the findings about the clusters.
     *
     * @param incidents the findings about lost clusters with their victims, which are not repeated
     */
    static List<Finding> of(DiagnosisInput snapshot, List<Finding> incidents) {
        Set<Subject> named = incidents.stream()
                .flatMap(incident -> incident.subjects().stream())
                .collect(Collectors.toSet());
        FederationView view = snapshot.view();
        List<Finding> findings = new ArrayList<>();
        PlacementBlockers.massFailure(view)
                .filter(any ->
                        incidents.stream().noneMatch(incident -> incident.runbook() == RunbookEntry.MASS_FAILURE))
                .ifPresent(message -> findings.add(Finding.problem(
                                Area.clusters,
                                "Nothing fails over, because too many clusters stopped responding at once.",
                                "Look for what these clusters have in common. If they are really gone: `"
                                        + snapshot.commands().of("resume") + "`.",
                                RunbookEntry.MASS_FAILURE)
                        .withDetail(message + ".")
                        .withRemedies(new Remedy(Remedy.Kind.resumeFailovers, null))));
        List<ClusterStatus> clusters = ClusterStatus.all(view);
        int healthyCount = 0;
        Set<String> sites = SiteClusters.of(view.decisionState().decisions().values());
        List<String> offline = new ArrayList<>();
        for (ClusterStatus cluster : clusters) {
            if (sites.contains(cluster.cluster())
                    && cluster.state() != ClusterStatus.State.Revoked
                    && (view.isOffline(cluster.cluster()) || cluster.state() == ClusterStatus.State.NotReady)) {
                offline.add(cluster.cluster());
                continue;
            }
            Optional<Finding> finding = finding(cluster, snapshot);
            Subject subject = Subject.cluster(cluster.cluster());
            finding.filter(any -> !named.contains(subject))
                    .ifPresent(found -> findings.add(found.withSubjects(subject)));
            undeclaredAutoscaler(cluster.cluster(), snapshot).ifPresent(findings::add);
            healthyCount += finding.isEmpty() ? 1 : 0;
        }
        if (!offline.isEmpty()) {
            findings.add(SpreadChecks.ofOfflineSites(snapshot, offline));
        }
        if (clusters.isEmpty()) {
            findings.add(Finding.warning(
                    Area.clusters,
                    "No cluster is registered, so nothing can be placed.",
                    "`" + snapshot.commands().of("join NAME --tier cloud") + "`.",
                    RunbookEntry.NOT_REGISTERED));
        } else if (healthyCount > 0) {
            findings.add(Finding.ok(
                    Area.clusters,
                    "Ready: " + healthyCount + " of " + DisplayFormatter.count(clusters.size(), "cluster") + "."));
        }
        return findings;
    }

    private static Optional<Finding> finding(ClusterStatus cluster, DiagnosisInput snapshot) {
        boolean revoked = cluster.state() == ClusterStatus.State.Revoked;
        if (cluster.lastReport() == null && !revoked && cluster.state() != ClusterStatus.State.Unregistered) {
            return Optional.of(Finding.warning(
                    Area.clusters,
                    cluster.cluster() + " has joined, but has never reported.",
                    "Start its agent, as `" + snapshot.commands().of("join") + "` said.",
                    RunbookEntry.NOT_READY));
        }
        Optional<Event> lost = snapshot.view()
                .lastEventOf(
                        cluster.cluster(),
                        EventReasons.CLUSTER_LOST,
                        EventReasons.CLUSTER_RETURNED,
                        EventReasons.CLUSTER_APPEARED)
                .filter(e -> e.reason().equals(EventReasons.CLUSTER_LOST))
                .filter(e -> !hasRecovered(cluster, e, snapshot.view()));
        if (lost.isPresent() && !revoked) {
            return Optional.of(Finding.problem(
                            Area.clusters,
                            cluster.cluster() + " is lost. " + components(cluster),
                            restore(snapshot, cluster.cluster()),
                            RunbookEntry.CLUSTER_LOST)
                    .withHarm(harm(cluster))
                    .withSince(cluster.lastReport())
                    .withDetail(lost.get().message() + "."));
        }
        return switch (cluster.state()) {
            case Ready -> late(cluster, snapshot);
            case Cordoned, Draining ->
                Optional.of(Finding.warning(
                                Area.clusters,
                                cluster.cluster() + " is "
                                        + (cluster.state() == ClusterStatus.State.Draining ? "drained" : "cordoned")
                                        + ": nothing new is placed there. " + components(cluster),
                                "`" + snapshot.commands().of("uncordon " + cluster.cluster()) + "` opens it again.",
                                RunbookEntry.CLUSTER_CLOSED)
                        .withRemedies(new Remedy(Remedy.Kind.uncordon, Subject.cluster(cluster.cluster()))));
            case Revoked ->
                Optional.of(Finding.warning(
                        Area.clusters,
                        cluster.cluster() + " is revoked. " + components(cluster),
                        restore(snapshot, cluster.cluster()),
                        RunbookEntry.CLUSTER_REVOKED));
            case Unregistered ->
                Optional.of(Finding.warning(
                        Area.clusters,
                        cluster.cluster() + " reports, and is not registered.",
                        "`" + snapshot.commands().of("join " + cluster.cluster() + " --tier TIER")
                                + "`, or stop its agent.",
                        RunbookEntry.NOT_REGISTERED));
            case Silent, NotReady ->
                Optional.of(Finding.problem(
                                Area.clusters,
                                cluster.cluster() + " is not ready: " + reason(cluster) + " " + components(cluster),
                                "See whether its agent and its API server run.",
                                RunbookEntry.NOT_READY)
                        .withHarm(harm(cluster)));
        };
    }

    /**
     * Whether a lost cluster has reported again since its loss. Reports are checked instead of events, because no event
     * is written for a cluster that returned while there was no leader. The times are compared with a margin, because
     * the report's time comes from the broker's clock and the event's time from the leader's clock.
     */
    private static boolean hasRecovered(ClusterStatus cluster, Event lost, FederationView view) {
        ClusterProfile profile = view.profiles().get(cluster.cluster());
        Instant lastReportAt = cluster.lastReport();
        return profile != null
                && profile.ready()
                && lastReportAt != null
                && lastReportAt.isAfter(lost.at().plus(LATE_AFTER));
    }

    private static Optional<Finding> undeclaredAutoscaler(String cluster, DiagnosisInput snapshot) {
        ClusterRegistration registration = snapshot.view().registrations().get(cluster);
        ClusterProfile profile = snapshot.view().profiles().get(cluster);
        if (registration == null
                || profile == null
                || registration.addsNodes()
                || Stream.concat(
                                Stream.of(profile.labels()),
                                profile.pools().stream().map(NodePool::labels))
                        .noneMatch(labels -> labels.containsKey(NodeLabels.KARPENTER_POOL))) {
            return Optional.empty();
        }
        Resources twice = profile.capacity().allocatable().times(2);
        long cores = Math.max(1, twice.cpuMillis() / 1000);
        long gibibytes = Math.max(1, twice.memoryBytes() >> 30);
        return Optional.of(Finding.warning(
                        Area.clusters,
                        cluster + " has nodes of Karpenter, but only its present nodes count as room.",
                        "Declare how far it may grow, such as to twice its size: `"
                                + snapshot.commands()
                                        .of("set cluster " + cluster + " max-cpu=" + cores + " max-memory=" + gibibytes
                                                + "Gi")
                                + "`.",
                        RunbookEntry.UNSCHEDULABLE)
                .withSubjects(Subject.cluster(cluster)));
    }

    private static Optional<Finding> late(ClusterStatus cluster, DiagnosisInput snapshot) {
        Instant lastReportAt = cluster.lastReport();
        if (lastReportAt == null
                || Duration.between(lastReportAt, snapshot.at()).compareTo(LATE_AFTER) <= 0) {
            return Optional.empty();
        }
        return Optional.of(Finding.problem(
                        Area.clusters,
                        cluster.cluster() + " was last heard "
                                + DisplayFormatter.span(Duration.between(lastReportAt, snapshot.at())) + " ago. "
                                + components(cluster),
                        "See whether its agent runs, and reaches Kafka.",
                        RunbookEntry.CLUSTER_SUSPECTED)
                .withHarm(harm(cluster))
                .withSince(lastReportAt));
    }

    private static String reason(ClusterStatus cluster) {
        String reason = cluster.reason();
        return reason == null ? "no reason is given." : DisplayFormatter.plain(Phrases.sentence(reason));
    }

    /** Says what to do about a lost or revoked cluster. */
    static String restore(DiagnosisInput snapshot, String cluster) {
        if (snapshot.view().isRevoked(cluster)) {
            return "Change the passwords that `" + snapshot.commands().of("revoke " + cluster + " --dry-run")
                    + "` lists. Then give the cluster up: `"
                    + snapshot.commands().of("remove " + cluster + " --forget") + "`.";
        }
        return "Bring " + cluster + " or its agent back. If it is gone for good: `"
                + snapshot.commands().of("remove " + cluster + " --forget") + "`.";
    }

    private static Harm harm(ClusterStatus cluster) {
        return cluster.copies() == 0 ? Harm.operator : Harm.atRisk;
    }

    private static String components(ClusterStatus cluster) {
        return cluster.copies() == 0
                ? "It is empty."
                : "It has " + DisplayFormatter.count(cluster.copies(), "component") + ".";
    }
}
