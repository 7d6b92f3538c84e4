package io.qonnect.planner.output;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ProbePeers;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.LinkReport;
import io.qonnect.kb.report.NetworkReport;
import io.qonnect.kb.report.Report;
import io.qonnect.planner.connectivity.CrossAppCaller;
import io.qonnect.planner.connectivity.ProbePeerPlanner;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
    private final Map<String, ClusterNetwork> networks = new TreeMap<>();
    private final Map<String, ServiceEndpoints> probes = new HashMap<>();

    /** Clusters whose agents announce in their heartbeats that they can apply {@link Links} records. */
    private final Set<String> linkCapableClusters = new HashSet<>();

    /** Clusters whose reports were read to their end in this leadership term. */
    private final Set<String> caughtUp = new HashSet<>();

    /** Hash of the newest record that was read or sent, by key and cluster. A tombstone has no entry. */
    private final Map<String, Map<String, String>> newest = new HashMap<>();

    /** Hashes of records that were sent and not yet read back, oldest first, by cluster and key. */
    private final Map<List<String>, Deque<String>> unread = new HashMap<>();

    /** Applications whose decision was read before their spec. */
    private final Set<AppKey> unreadWishes = new HashSet<>();
    /**
     * Applications whose routing is not updated until {@link #unreadWishes} is empty. Other applications call them, and
     * an unread spec may belong to such a caller.
     */
    private final Set<AppKey> postponed = new HashSet<>();

    private final CrossAppCallerIndex externalCallerIndex = new CrossAppCallerIndex();
    private final ExternalAddressIndex addressIndex = new ExternalAddressIndex();
    private final TreeSet<AppKey> dirty = new TreeSet<>();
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
            change(key, application -> application.setDecision(effective));
        }
    }

    /** Stores the network settings from a cluster's registration; null = the cluster was removed. */
    public void onRegistration(String cluster, @Nullable ClusterRegistration registration) {
        ClusterNetwork before = network(cluster);
        if (registration == null) {
            networks.remove(cluster);
        } else {
            networks.put(cluster, ClusterNetwork.of(registration));
        }
        if (!before.equals(network(cluster))) {
            touch(cluster);
        }
    }

    /**
     * Stores the networking data in an agent's report: whether the agent can route calls between clusters, the
     * endpoints of an application's Services, and the address at which other agents probe it.
     */
    public void report(String cluster, Report report) {
        Heartbeat heartbeat = report.heartbeat();
        if (heartbeat != null
                && (heartbeat.takesLinks() ? linkCapableClusters.add(cluster) : linkCapableClusters.remove(cluster))) {
            touch(cluster);
        }
        LinkReport links = report.links();
        if (links != null) {
            change(links.application(), application -> application.report(cluster, links));
        }
        NetworkReport network = report.network();
        if (network != null) {
            peersDirty |= !network.probe().equals(probes.put(cluster, network.probe()));
        }
    }

    /** Drops the endpoints and routes that a cluster reported for an application, after a tombstone from its agent. */
    public void onForgotten(String cluster, AppKey key) {
        change(key, application -> application.report(cluster, null));
    }

    /** Marks a cluster's reports as read to the end, so that records which depend on its endpoints can be sent. */
    public void onCaughtUp(String cluster) {
        caughtUp.add(cluster);
        touch(cluster);
    }

    /**
     * Holds records back after this replica was elected, until {@link #onCaughtUp(String)} is called for their
     * clusters.
     */
    public void startTerm() {
        caughtUp.clear();
    }

    /**
     * Notes a record read from {@code commands.<cluster>}; a null value is a tombstone. Unless it is the record that
     * this replica expects to read back, {@link #next} checks the key again and corrects it if needed.
     */
    public void onTail(String cluster, String key, byte @Nullable [] value) {
        List<String> place = List.of(cluster, key);
        Deque<String> own = unread.get(place);
        if (own != null && hash(value).equals(own.pollFirst())) {
            if (own.isEmpty()) {
                unread.remove(place);
            }
            return;
        }
        unread.remove(place);
        remember(cluster, key, hash(value));
        touchKey(key);
    }

    /**
     * Forgets what a cluster's command topic held, so that its records are sent again. Called for a new topic, which
     * may replace a deleted one of the same name.
     */
    public void onCommandTopic(String cluster) {
        newest.values().forEach(byCluster -> byCluster.remove(cluster));
        unread.keySet().removeIf(place -> place.get(0).equals(cluster));
        touch(cluster);
    }

    /** Makes {@link #next} send a record's key again, after the send failed or its outcome is unknown. */
    public void onSendFailed(NetworkingOutputRecord record) {
        forgetSent(List.of(record.cluster(), record.recordKey()));
    }

    /** Treats all records that were sent but not read back as failed. Called when this replica may no longer send. */
    public void reset() {
        List.copyOf(unread.keySet()).forEach(this::forgetSent);
    }

    private void forgetSent(List<String> place) {
        unread.remove(place);
        remember(place.get(0), place.get(1), "unknown");
        touchKey(place.get(1));
    }

    /** Whether {@link #next} has more to check. */
    public boolean hasPendingWork() {
        return peersDirty || !dirty.isEmpty();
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
                    networks.keySet().stream().map(this::network).toList();
            List<String> addresses = addressIndex.all();
            for (String cluster : clusters(ProbePeers.KEY, networks.keySet())) {
                if (caughtUp.contains(cluster)) {
                    send(
                            cluster,
                            ProbePeers.KEY,
                            ProbePeerPlanner.plan(
                                    network(cluster),
                                    all,
                                    to -> probes.getOrDefault(to, ServiceEndpoints.NONE),
                                    networks.containsKey(cluster) ? addresses : List.of()),
                            out);
                }
            }
        }
        while (out.size() < max && !dirty.isEmpty()) {
            queueLinks(Objects.requireNonNull(dirty.pollFirst()), out);
        }
        return out;
    }

    private void queueLinks(AppKey key, List<NetworkingOutputRecord> out) {
        ApplicationRoutingState application = applications.getOrDefault(key, new ApplicationRoutingState());
        List<Copy> copies = application.copies();
        List<CrossAppCaller> externalCallers = new ArrayList<>();
        boolean known = application.knowsDecidedWish() && copies.stream().allMatch(copy -> isKnown(application, copy));
        if (application.isCalledByOthers() && !unreadWishes.isEmpty()) {
            // wait, because an unread spec may belong to one of the calling applications
            postponed.add(key);
            return;
        }
        for (AppKey caller : externalCallerIndex.callersOf(key)) {
            ApplicationRoutingState callerApplication =
                    applications.getOrDefault(caller, new ApplicationRoutingState());
            externalCallers.addAll(callerApplication.callsTo(caller, key));
        }
        List<String> needing = Stream.concat(
                        copies.stream().map(Copy::cluster),
                        externalCallers.stream().map(CrossAppCaller::cluster))
                .toList();
        for (String cluster : known ? clusters(Links.KEY + key, needing) : Set.<String>of()) {
            if (!application.isOrphanedIn(cluster)) {
                send(cluster, Links.KEY + key, application.links(cluster, this::network, externalCallers), out);
            }
        }
    }

    /**
     * Whether the routing of calls can be planned without waiting for more reports from a copy's cluster. Normally
     * those reports must be read to the end, because they contain the copy's endpoints. There is no need to wait if the
     * copy is being removed (Retired). If its cluster is lost (Stranded), the wait ends when a replacement serves or
     * the cluster is unregistered.
     */
    private boolean isKnown(ApplicationRoutingState application, Copy copy) {
        if (caughtUp.contains(copy.cluster()) || copy.state() == CopyState.Retired) {
            return true;
        }
        return copy.state() == CopyState.Stranded
                && (!networks.containsKey(copy.cluster())
                        || application.copies().stream()
                                .anyMatch(other -> other.component().equals(copy.component())
                                        && other.state() == CopyState.Serving));
    }

    /**
     * Returns the clusters to check for a key: the given clusters, which may need a record, plus the clusters that
     * already have a record.
     */
    private Set<String> clusters(String key, Collection<String> needing) {
        Set<String> clusters = new TreeSet<>(needing);
        clusters.addAll(newest.getOrDefault(key, Map.of()).keySet());
        return clusters;
    }

    private void send(String cluster, String key, Optional<?> wanted, List<NetworkingOutputRecord> out) {
        byte[] value = wanted.map(Json::bytes).orElse(null);
        String hash = hash(value);
        if (!hash.equals(newest.getOrDefault(key, Map.of()).getOrDefault(cluster, ""))) {
            remember(cluster, key, hash);
            unread.computeIfAbsent(List.of(cluster, key), place -> new ArrayDeque<>())
                    .add(hash);
            out.add(new NetworkingOutputRecord(cluster, key, value));
        }
    }

    private void remember(String cluster, String key, String hash) {
        Map<String, String> byCluster = newest.computeIfAbsent(key, none -> new HashMap<>());
        byCluster.put(cluster, hash);
        byCluster.remove(cluster, "");
        if (byCluster.isEmpty()) {
            newest.remove(key);
        }
    }

    private static String hash(byte @Nullable [] value) {
        return value == null ? "" : RecordFingerprint.hash(value);
    }

    /**
     * Returns a cluster's network settings. Its registered settings are ignored unless its agent can apply
     * {@link Links} records.
     */
    private ClusterNetwork network(String cluster) {
        ClusterNetwork declared = linkCapableClusters.contains(cluster) ? networks.get(cluster) : null;
        return declared == null ? ClusterNetwork.unknown(cluster) : declared;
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
        externalCallerIndex
                .put(key, hosts.stream().filter(host -> !host.equals(key)).collect(Collectors.toSet()))
                .forEach(dirty::add);
        if (application.canBeDropped()) {
            applications.remove(key);
            dirty.remove(key);
        }
        if (!application.canBeDropped() || newest.containsKey(Links.KEY + key)) {
            dirty.add(key);
        }
    }

    private void touch(String cluster) {
        peersDirty = true;
        applications.forEach((key, application) -> {
            if (application.copies().stream().anyMatch(copy -> copy.cluster().equals(cluster))) {
                dirty.add(key);
                dirty.addAll(externalCallerIndex.hostsOf(key));
            }
        });
    }

    private void touchKey(String key) {
        if (key.equals(ProbePeers.KEY)) {
            peersDirty = true;
        } else {
            dirty.add(AppKey.parse(key.substring(Links.KEY.length())));
        }
    }
}
