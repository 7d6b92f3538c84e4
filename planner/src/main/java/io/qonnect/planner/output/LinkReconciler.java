package io.qonnect.planner.output;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ProbePeers;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.LinkReport;
import io.qonnect.kb.report.NetworkReport;
import io.qonnect.kb.report.Report;
import io.qonnect.planner.connectivity.CrossAppCaller;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the networking records in each cluster's command topic up to date. {@link Links} tell an agent how to route
 * calls between clusters, and {@link ProbePeers} tell it where to measure round-trip times. Every replica feeds the
 * reconciler, but only the leader asks for the records to send. No I/O; not thread safe.
 *
 * <p>Nothing is sent for an application until its spec and the reports of its clusters are read. Otherwise a new leader
 * would remove endpoints that it merely has not read yet.
 */
public final class LinkReconciler {
    private final Map<AppKey, ApplicationRoutingState> applications = new HashMap<>();

    private final NetworkingRecordTracker records = new NetworkingRecordTracker();
    private final ClusterNetworkStore networks = new ClusterNetworkStore();
    private final NetworkingRecordPlanner planner = new NetworkingRecordPlanner(networks, records);

    /** Applications whose decision was read before their spec. */
    private final Set<AppKey> unreadWishes = new HashSet<>();
    /**
     * Applications whose routing is not updated until {@link #unreadWishes} is empty. Other applications call them, and
     * an unread spec may belong to such a caller.
     */
    private final Set<AppKey> postponed = new HashSet<>();

    /** Applications with copies of {@code All} components. While there are any, decisions change who probes whom. */
    private final Set<AppKey> withSites = new HashSet<>();

    private final CrossAppCallerIndex externalCallerIndex = new CrossAppCallerIndex();
    private final ExternalAddressIndex addressIndex = new ExternalAddressIndex();
    private final TreeSet<AppKey> dirty = new TreeSet<>();

    /** Spread applications that need new links only in some callers' clusters, with those clusters. */
    private final TreeMap<AppKey, Set<String>> dirtyCallers = new TreeMap<>();

    private boolean peersDirty;

    /** Stores a version of an application, whose spec determines the calls to route and the addresses to probe. */
    public void onWish(Wish wish) {
        change(wish.application(), application -> application.setWish(wish));

        peersDirty |= addressIndex.put(
                wish.application(),
                wish.wanted().map(ApplicationSpec::addresses).orElse(Set.of()));
    }

    /** Stores an application's record of the topic {@code baselines}, by which its older copies call; null = a tombstone. */
    public void onBaseline(AppKey key, @Nullable Wish baseline) {
        change(key, application -> application.setBaseline(baseline));
    }

    /** Stores where an application's components run, so that {@link #next} updates the routing of their calls. */
    public void onDecision(Decision effective) {
        AppKey key = effective.application();
        if (key != null) {
            change(key, application -> {
                List<Set<String>> before = List.of(application.sites(), application.numberedClusters());
                application.setDecision(effective);
                if (application.sites().isEmpty()) {
                    withSites.remove(key);
                } else {
                    withSites.add(key);
                }
                peersDirty |= !(withSites.isEmpty() && before.get(0).isEmpty())
                        && !before.equals(List.of(application.sites(), application.numberedClusters()));
            });
        }
    }

    /** Stores the network settings from a cluster's registration; null = the cluster was removed. */
    public void onRegistration(String cluster, @Nullable ClusterRegistration registration) {
        if (networks.register(cluster, registration)) {
            touch(cluster);
        }
        if (networks.declareDistances(cluster, registration)) {
            applications.keySet().stream().filter(this::isSpread).forEach(dirty::add);
        }
    }

    /**
     * Stores the networking data in an agent's report: whether the agent can route calls between clusters, the
     * endpoints of an application's Services, and the address at which other agents probe it.
     */
    public void report(String cluster, Report report) {
        Heartbeat heartbeat = report.heartbeat();
        if (heartbeat != null && networks.setTakesLinks(cluster, heartbeat)) {
            touch(cluster);
        }
        LinkReport links = report.links();
        if (links != null) {
            onLinkReport(cluster, links);
        }
        NetworkReport network = report.network();
        if (network != null) {
            peersDirty |= networks.setProbe(cluster, network.probe());
            if (networks.setPodRanges(cluster, network.usedPodRanges())) {
                touch(cluster);
            }
            if (networks.measureDistances(cluster, network)) {
                concerning(cluster).stream().filter(this::isSpread).forEach(key -> touchLinks(key, cluster));
            }
        }
    }

    private void onLinkReport(String cluster, LinkReport report) {
        ApplicationRoutingState known = applications.get(report.application());
        if (known != null && known.changesNoLink(cluster, report) && isSpread(report.application())) {
            // each of hundreds of sites confirms its routes, and planning all sites again each time would take
            // quadratic time
            known.report(cluster, report);
        } else {
            change(report.application(), application -> application.report(cluster, report));
        }
    }

    /** Drops the endpoints and routes that a cluster reported for an application, after a tombstone from its agent. */
    public void onForgotten(String cluster, AppKey key) {
        change(key, application -> application.report(cluster, null));
    }

    /** Marks a cluster's reports as read to the end, so that records which depend on its endpoints can be sent. */
    public void onCaughtUp(String cluster) {
        networks.markCaughtUp(cluster);
        touch(cluster);
    }

    /**
     * Holds records back after this replica was elected, until {@link #onCaughtUp(String)} is called for their
     * clusters.
     */
    public void startTerm() {
        networks.startTerm();
    }

    /**
     * Notes a record read from {@code commands.<cluster>}; a null value is a tombstone. Unless it is the record that
     * this replica expects to read back, {@link #next} checks the key again and corrects it if needed.
     */
    public void onTail(String cluster, String key, byte @Nullable [] value) {
        if (!records.onRead(cluster, key, value)) {
            touchKey(key);
        }
    }

    /**
     * Forgets what a cluster's command topic held, so that its records are sent again. Called for a new topic, which
     * may replace a deleted one of the same name.
     */
    public void onCommandTopic(String cluster) {
        records.forgetTopic(cluster);
        touch(cluster);
    }

    /** Makes {@link #next} send a record's key again, after the send failed or its outcome is unknown. */
    public void onSendFailed(NetworkingOutputRecord record) {
        records.forgetSent(record.cluster(), record.recordKey());
        touchKey(record.recordKey());
    }

    /** Treats all records that were sent but not read back as failed. Called when this replica may no longer send. */
    public void reset() {
        records.forgetUnread().forEach(this::touchKey);
    }

    /** Whether {@link #next} has more to check. */
    public boolean hasPendingWork() {
        return peersDirty || !dirty.isEmpty() || !dirtyCallers.isEmpty();
    }

    /**
     * Returns the records to send now. The result may exceed {@code max}, because the records of one application are
     * returned together.
     */
    public List<NetworkingOutputRecord> next(int max) {
        List<NetworkingOutputRecord> out = new ArrayList<>();
        if (peersDirty) {
            peersDirty = false;
            List<ClusterNetwork> all =
                    networks.registered().stream().map(networks::network).toList();
            out.addAll(
                    planner.changedPeers(new ProbeScope(applications, externalCallerIndex, all), addressIndex.all()));
        }
        while (out.size() < max && !(dirty.isEmpty() && dirtyCallers.isEmpty())) {
            AppKey key = dirty.isEmpty() ? dirtyCallers.firstKey() : dirty.first();
            Set<String> callers = dirtyCallers.remove(key);
            out.addAll(changedLinks(key, dirty.remove(key) ? null : callers));
        }
        return out;
    }

    /** Returns the changed links of an application, of all clusters if {@code callers} is null. */
    private List<NetworkingOutputRecord> changedLinks(AppKey key, @Nullable Set<String> callers) {
        ApplicationRoutingState application = applications.getOrDefault(key, new ApplicationRoutingState());
        if (application.isCalledByOthers() && !unreadWishes.isEmpty()) {
            // wait, because an unread spec may belong to one of the calling applications
            postponed.add(key);
            return List.of();
        }
        List<CrossAppCaller> externalCallers = new ArrayList<>();
        for (AppKey caller : externalCallerIndex.callersOf(key)) {
            ApplicationRoutingState callerApplication =
                    applications.getOrDefault(caller, new ApplicationRoutingState());
            externalCallers.addAll(callerApplication.callsTo(caller, key));
        }
        return planner.changedLinks(key, application, externalCallers, isSpread(key), callers);
    }

    /** Whether an application or one of its callers has spread components. */
    private boolean isSpread(AppKey key) {
        return Stream.concat(Stream.of(key), externalCallerIndex.callersOf(key).stream())
                .map(applications::get)
                .anyMatch(application -> application != null && application.isSpread());
    }

    private void change(AppKey key, Consumer<ApplicationRoutingState> change) {
        ApplicationRoutingState application = applications.computeIfAbsent(key, none -> new ApplicationRoutingState());
        change.accept(application);
        if (application.runsUnreadWish()) {
            unreadWishes.add(key);
        } else if (unreadWishes.remove(key) && unreadWishes.isEmpty()) {
            dirty.addAll(postponed);
            postponed.clear();
        }
        Set<AppKey> hosts = application.canBeDropped() ? Set.of() : application.calledApplications();
        Set<AppKey> otherHosts =
                hosts.stream().filter(host -> !host.equals(key)).collect(Collectors.toSet());
        // sites probe the clusters of the applications that they call
        peersDirty |= withSites.contains(key) && !otherHosts.equals(externalCallerIndex.hostsOf(key));
        dirty.addAll(externalCallerIndex.put(key, otherHosts));
        if (application.canBeDropped()) {
            applications.remove(key);
            dirty.remove(key);
        }
        if (!application.canBeDropped()
                || !records.clustersWith(Links.KEY + key).isEmpty()) {
            dirty.add(key);
        }
    }

    private void touch(String cluster) {
        peersDirty = true;
        concerning(cluster).forEach(key -> touchLinks(key, cluster));
    }

    /** Returns the applications that have a copy in a cluster, and those that they call. */
    private Set<AppKey> concerning(String cluster) {
        Set<AppKey> keys = new HashSet<>();
        applications.forEach((key, application) -> {
            if (application.hasCopyIn(cluster)) {
                keys.add(key);
                keys.addAll(externalCallerIndex.hostsOf(key));
            }
        });
        return keys;
    }

    /** Notes that a change in one cluster may change an application's links. A mere caller affects only itself and the providers. */
    private void touchLinks(AppKey key, String cluster) {
        ApplicationRoutingState application = applications.get(key);
        if (application != null && !application.numberedClusters().contains(cluster) && isSpread(key)) {
            dirtyCallers.computeIfAbsent(key, none -> new HashSet<>()).add(cluster);
        } else {
            dirty.add(key);
        }
    }

    private void touchKey(String key) {
        if (key.equals(ProbePeers.KEY)) {
            peersDirty = true;
        } else {
            dirty.add(AppKey.parse(key.substring(Links.KEY.length())));
        }
    }
}
