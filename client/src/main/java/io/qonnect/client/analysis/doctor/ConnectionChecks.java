package io.qonnect.client.analysis.doctor;

import io.qonnect.client.analysis.doctor.Finding.Area;
import io.qonnect.client.changes.input.ConnectivityHints;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.ClusterStatus;
import io.qonnect.client.status.calls.ServiceCallLister;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.link.LinkObjectKind;
import io.qonnect.kb.link.ProbePeers;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.NetworkReport;
import io.qonnect.planner.connectivity.ConnectivityDrivers;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.connectivity.driver.NetworkPath;
import io.qonnect.planner.status.ClusterNameList;
import io.qonnect.planner.status.HealthCause;
import io.qonnect.planner.status.SiteClusters;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the connectivity between clusters, using the test connections that each agent makes to the other clusters. */
final class ConnectionChecks {

    private final DiagnosisInput snapshot;
    private final FederationView view;
    private final List<Finding> findings = new ArrayList<>();
    private final List<Finding> failed = new ArrayList<>();
    private final List<Double> connectMillis = new ArrayList<>();
    private final Set<String> unchecked = new TreeSet<>();
    private int failedFromSites;

    private ConnectionChecks(DiagnosisInput snapshot) {
        this.snapshot = snapshot;
        this.view = snapshot.view();
    }

    static List<Finding> of(DiagnosisInput snapshot) {
        return new ConnectionChecks(snapshot).check();
    }

    private List<Finding> check() {
        // skip clusters that are not ready or have never reported: ClusterChecks reports them, and their connection
        // tests are outdated
        Set<String> silent = ClusterStatus.all(view).stream()
                .filter(cluster -> cluster.lastReport() == null || cluster.state() == ClusterStatus.State.NotReady)
                .map(ClusterStatus::cluster)
                .collect(Collectors.toSet());
        List<ClusterNetwork> linked = view.clusters().values().stream()
                .map(cluster ->
                        ClusterNetwork.of(cluster).withPodRanges(view.network().podRanges(cluster.name())))
                .filter(network ->
                        network.driver() != ConnectivityDriverType.VALUES && !silent.contains(network.cluster()))
                .filter(this::checkAgent)
                .toList();
        // nobody probes a site, and a site probes only the clusters that it may call
        Set<String> sites = SiteClusters.of(view.decisionState().decisions().values());
        List<ClusterNetwork> probed = linked.stream()
                .filter(network -> !sites.contains(network.cluster()))
                .toList();
        for (ClusterNetwork from : linked) {
            if (!sites.contains(from.cluster())) {
                probed.stream().filter(to -> !to.equals(from)).forEach(to -> checkConnection(from, to));
            }
            checkDefinitions(from, probed);
        }
        List<String> online = linked.stream()
                .map(ClusterNetwork::cluster)
                .filter(cluster -> sites.contains(cluster) && !view.isOffline(cluster))
                .toList();
        probed.forEach(to -> checkConnectionsOfSites(online, to));
        findings.addAll(failed);
        findings.addAll(SpreadChecks.ofSwitchedCalls(snapshot));
        view.clusters().values().forEach(this::checkBalancers);
        view.wishes().keySet().forEach(this::checkCalls);
        findings.addAll(KeptLinkChecks.of(view));
        summarize();
        return findings;
    }

    /**
     * Returns whether the cluster's agent is recent enough to route Service calls between clusters, and adds a finding
     * if it is not.
     */
    private boolean checkAgent(ClusterNetwork network) {
        boolean takes =
                view.heartbeat(network.cluster()).map(Heartbeat::takesLinks).orElse(false);
        if (!takes) {
            findings.add(problem(
                    network.cluster() + " has the driver " + network.driver().id()
                            + ", but its agent is of a version without drivers.",
                    "Upgrade the agent.",
                    network));
        }
        return takes;
    }

    /**
     * Reports the kinds of objects that a cluster's connectivity driver needs, but that the cluster's API server does
     * not serve.
     */
    private void checkDefinitions(ClusterNetwork cluster, List<ClusterNetwork> linked) {
        boolean crosses = linked.stream()
                .anyMatch(to -> ConnectivityDrivers.pathBetween(cluster, to).equals(Optional.of(NetworkPath.GATEWAY)));
        view.servedApi(cluster.cluster())
                .ifPresent(api -> cluster.driver().kinds().stream()
                        .filter(kind ->
                                (kind != LinkObjectKind.GATEWAY || crosses) && !ConnectivityHints.serves(api, kind))
                        .forEach(kind -> kind.definedBy()
                                .ifPresent(source -> findings.add(problem(
                                        cluster.cluster() + " has the driver "
                                                + cluster.driver().id() + ", but does not serve " + kind.kind() + " of "
                                                + kind.apiVersion() + ".",
                                        "Install its definition from " + source + ".",
                                        cluster)))));
    }

    private void checkBalancers(ClusterRegistration cluster) {
        ConnectivityHints.warning(cluster, snapshot.commands())
                .ifPresent(open -> findings.add(Finding.warning(
                                Area.connections,
                                open.summary(),
                                open.remedy(),
                                open.code().runbook())
                        .withHarm(Harm.atRisk)
                        .withSubjects(Subject.cluster(cluster.name()))));
    }

    private void checkConnection(ClusterNetwork from, ClusterNetwork to) {
        if (from.cluster().compareTo(to.cluster()) < 0) {
            checkRanges(from, to);
        }
        if (ConnectivityDrivers.pathBetween(from, to).isEmpty()) {
            return; // a missing route between two clusters is reported only for the applications that need the route
        }
        NetworkReport.Connection connection =
                view.network().connection(from.cluster(), to.cluster()).orElse(null);
        if (connection == null) {
            unchecked.add(to.cluster());
        } else if (connection.millis() != null) {
            connectMillis.add(connection.millis());
        } else {
            ProbePeers.Peer peer = connection.peer();
            failed.add(problem(
                    from.cluster() + " does not reach " + to.cluster() + " by " + peer.way() + " at " + peer.address()
                            + " port " + peer.port() + ": " + connection.failure() + ".",
                    remedy(to, peer),
                    from,
                    to));
        }
    }

    /** Adds one finding for all sites that do not reach a cluster. */
    private void checkConnectionsOfSites(List<String> sites, ClusterNetwork to) {
        Map<String, NetworkReport.Connection> broken = new LinkedHashMap<>();
        for (String site : sites) {
            view.network().connection(site, to.cluster()).ifPresent(connection -> {
                Double millis = connection.millis();
                if (millis == null) {
                    broken.put(site, connection);
                } else {
                    connectMillis.add(millis);
                }
            });
        }
        broken.values().stream()
                .findFirst()
                .ifPresent(first -> findings.add(problem(
                        to.cluster() + " is not reached from " + ClusterNameList.of(List.copyOf(broken.keySet()))
                                + " by " + first.peer().way() + " at "
                                + first.peer().address() + " port "
                                + first.peer().port() + ": " + first.failure() + ".",
                        remedy(to, first.peer()),
                        to)));
        failedFromSites += broken.size();
    }

    private String remedy(ClusterNetwork to, ProbePeers.Peer peer) {
        if (peer.address().equals(to.gateway())) {
            return "Check that this gateway is the one of " + to.cluster() + " and passes the port on. To correct it: `"
                    + snapshot.commands().of("set cluster " + to.cluster() + " gateway=ADDRESS") + "`.";
        }
        return peer.way().equals(NetworkPath.PODS.text())
                ? "Check routes, firewalls and network policies between the pods. If they are not in one network: `"
                        + snapshot.commands().of("set cluster " + to.cluster() + " network= expose=nodes") + "`."
                : "Open the " + peer.way() + " of " + to.cluster()
                        + " to the other clusters, in firewalls and network policies.";
    }

    private void checkRanges(ClusterNetwork one, ClusterNetwork other) {
        one.overlapWith(other)
                .ifPresent(both -> findings.add(problem(
                        one.cluster() + " and " + other.cluster() + " declare the network "
                                + one.connectivity().network() + ", but the addresses of their pods overlap: " + both
                                + ".",
                        "Take one out of the network: `"
                                + snapshot.commands().of("set cluster " + other.cluster() + " network= expose=nodes")
                                + "`.",
                        one,
                        other)));
    }

    /**
     * Adds a finding for the application's first Service call that cannot reach the called component's cluster. It is
     * only a warning, because the application may never make the call, or may use a route that QONNECT does not know.
     */
    private void checkCalls(AppKey application) {
        ServiceCallLister.obstacles(view, application).stream()
                .findFirst()
                // calls that are known to fail are a finding of HealthChecks
                .filter(any -> AppStatus.of(view, application).health().cause() != HealthCause.CallsFail)
                .ifPresent(obstacle -> findings.add(Finding.warning(
                                Area.connections,
                                DisplayFormatter.app(application) + ": " + obstacle,
                                "See `" + snapshot.commands().of("describe app " + DisplayFormatter.app(application))
                                        + "`.",
                                RunbookEntry.NOT_CONNECTED)
                        .withHarm(Harm.atRisk)
                        .withSubjects(Subject.of(application))));
    }

    /** Whether one of the clusters is chosen for a component that has several numbered slots. */
    private boolean hasSpreadCopy(Set<String> clusters) {
        return view.decisionState().decisions().values().stream()
                .anyMatch(decision -> decision.choices().stream()
                        .anyMatch(choice -> clusters.contains(choice.cluster())
                                && decision.choicesOf(choice.component()).size() > 1));
    }

    private void summarize() {
        if (!unchecked.isEmpty()) {
            findings.add(Finding.warning(
                            Area.connections,
                            "Connections to " + String.join(", ", unchecked)
                                    + " are not checked: no address of the agent's probe port is known yet."
                                    + (hasSpreadCopy(unchecked)
                                            ? " Callers cannot switch to or from the spread components there by themselves."
                                            : ""),
                            "Install the agent's chart with connectivity.driver and connectivity.expose as the cluster declares them.",
                            RunbookEntry.NOT_CONNECTED)
                    .withSubjects(Subject.clusters(unchecked)));
        }
        if (!connectMillis.isEmpty()) {
            findings.add(Finding.ok(
                    Area.connections,
                    String.format(
                            Locale.ROOT,
                            "Working: %d of %s between clusters, in %.1f to %.1f ms.",
                            connectMillis.size(),
                            DisplayFormatter.count(
                                    connectMillis.size() + failed.size() + failedFromSites, "connection"),
                            Collections.min(connectMillis),
                            Collections.max(connectMillis))));
        }
    }

    private static Finding problem(String found, String action, ClusterNetwork... about) {
        return Finding.problem(Area.connections, found, action, RunbookEntry.NOT_CONNECTED)
                .withSubjects(Subject.clusters(
                        Stream.of(about).map(ClusterNetwork::cluster).toList()));
    }
}
