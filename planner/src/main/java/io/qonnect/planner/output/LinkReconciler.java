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
import io.qonnect.planner.lead.RoundTripTimeStore;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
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

    private final NetworkingRecordTracker records = new NetworkingRecordTracker();

    /** The last known round-trip times. Its clock stands still, so that an offline site keeps its nearest provider. */
    private final RoundTripTimeStore distances = new RoundTripTimeStore();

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
        peersDirty |= withSites.contains(wish.application());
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
        ClusterNetwork before = network(cluster);
        if (registration == null) {
            networks.remove(cluster);
        } else {
            networks.put(cluster, ClusterNetwork.of(registration));
        }
        if (!before.equals(network(cluster))) {
            touch(cluster);
        }
        distances.declare(cluster, registration);
        if (distances.advance(0)) {
            touchAllSpread();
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
            onLinkReport(cluster, links);
        }
        NetworkReport network = report.network();
        if (network != null) {
            peersDirty |= !network.probe().equals(probes.put(cluster, network.probe()));
            distances.measure(cluster, network, 0);
            if (distances.advance(0)) {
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
            queuePeers(out);
        }
        while (out.size() < max && !(dirty.isEmpty() && dirtyCallers.isEmpty())) {
            AppKey key = dirty.isEmpty() ? dirtyCallers.firstKey() : dirty.first();
            Set<String> callers = dirtyCallers.remove(key);
            queueLinks(key, dirty.remove(key) ? null : callers, out);
        }
        return out;
    }

    private void queuePeers(List<NetworkingOutputRecord> out) {
        ProbeScope scope = new ProbeScope(
                applications,
                externalCallerIndex,
                networks.keySet().stream().map(this::network).toList());
        List<String> addresses = addressIndex.all();
        for (String cluster : clusters(ProbePeers.KEY, networks.keySet())) {
            if (caughtUp.contains(cluster)) {
                Optional<ProbePeers> peers = ProbePeerPlanner.plan(
                        network(cluster),
                        scope.peersOf(cluster),
                        to -> probes.getOrDefault(to, ServiceEndpoints.NONE),
                        networks.containsKey(cluster) ? addresses : List.of());
                records.change(cluster, ProbePeers.KEY, peers).ifPresent(out::add);
            }
        }
    }

    /**
     * Adds the changed links of an application to {@code out}.
     *
     * @param callers the only callers' clusters whose links may have changed; null = any cluster's may
     */
    private void queueLinks(AppKey key, @Nullable Set<String> callers, List<NetworkingOutputRecord> out) {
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
        if (!known) {
            return;
        }
        Set<String> needing = Stream.concat(
                        copies.stream().map(Copy::cluster),
                        externalCallers.stream().map(CrossAppCaller::cluster))
                .collect(Collectors.toSet());
        String recordKey = Links.KEY + key;
        Set<String> clusters = clusters(recordKey, needing);
        clusters.removeAll(application.orphanedClusters());
        if (callers != null) {
            clusters.removeIf(cluster -> !callers.contains(cluster)
                    && !application.numberedClusters().contains(cluster));
        }
        boolean spread = isSpread(key);
        // A site whose reports are unread holds up no other cluster. It keeps its record, and providers keep its way
        // open.
        Predicate<String> unread = cluster -> spread
                && !caughtUp.contains(cluster)
                && needing.contains(cluster)
                && !application.numberedClusters().contains(cluster);
        clusters.removeIf(unread);
        Function<String, Optional<Links>> planner = application.linkPlanner(
                cluster -> unread.test(cluster) ? networks.getOrDefault(cluster, network(cluster)) : network(cluster),
                externalCallers,
                distances,
                cluster -> records.summary(cluster, recordKey));
        long fence = application.lastCommandEpoch();
        for (String cluster : clusters) {
            Optional<Links> links = planner.apply(cluster);
            if (!spread
                    || links.filter(wanted -> hasSameContent(cluster, recordKey, wanted, fence))
                            .isEmpty()) {
                records.change(cluster, recordKey, links).ifPresent(out::add);
            }
        }
    }

    /**
     * Whether a cluster's record differs from the wanted one only in its stamp, so that it can stay. A former lead could
     * still send routes to a copy that a later lead has stopped. So a record from before the epoch {@code fence} is sent
     * once more, and its new stamp makes the agent drop such routes.
     */
    private boolean hasSameContent(String cluster, String recordKey, Links wanted, long fence) {
        return records.summary(cluster, recordKey)
                .map(LinksSummary::stamp)
                .filter(stamp -> stamp.epoch() >= fence
                        && records.holds(cluster, recordKey, Json.bytes(wanted.withStamp(stamp))))
                .isPresent();
    }

    /** Whether an application or one of its callers has spread components. */
    private boolean isSpread(AppKey key) {
        return Stream.concat(Stream.of(key), externalCallerIndex.callersOf(key).stream())
                .map(applications::get)
                .anyMatch(application -> application != null && application.isSpread());
    }

    /**
     * Whether the routing of calls can be planned without waiting for more reports from a copy's cluster. Normally
     * those reports must be read to the end, because they contain the copy's endpoints. There is no need to wait if the
     * copy is being removed (Retired), or is that of a site, which exports nothing. If its cluster is lost (Stranded), the wait ends when a replacement serves or
     * the cluster is unregistered.
     */
    private boolean isKnown(ApplicationRoutingState application, Copy copy) {
        if (caughtUp.contains(copy.cluster())
                || copy.state() == CopyState.Retired
                || copy.slot().isSite()) {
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
        clusters.addAll(records.clustersWith(key));
        return clusters;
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

    private void touchAllSpread() {
        applications.keySet().stream().filter(this::isSpread).forEach(dirty::add);
    }

    private void touchKey(String key) {
        if (key.equals(ProbePeers.KEY)) {
            peersDirty = true;
        } else {
            dirty.add(AppKey.parse(key.substring(Links.KEY.length())));
        }
    }
}
