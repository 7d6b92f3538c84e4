package io.qonnect.planner.lead;

import io.qonnect.demand.nodes.PodSet;
import io.qonnect.kb.cluster.ClusterClasses;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.ExpiringClaim;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.report.ReportPosition;
import io.qonnect.planner.capacity.CapacityLedger;
import io.qonnect.planner.capacity.FreeCapacity;
import io.qonnect.planner.connectivity.ReportedLinks;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.copies.input.HeartbeatGap;
import io.qonnect.planner.copies.input.MoveQueueKey;
import io.qonnect.planner.copies.input.ObservedCopy;
import io.qonnect.planner.copies.input.PlanningContext;
import io.qonnect.planner.joint.RoundTripTime;
import io.qonnect.planner.leadership.SiblingGate;
import io.qonnect.planner.liveness.ClusterLivenessTracker;
import io.qonnect.planner.liveness.ClusterState;
import io.qonnect.planner.selection.ExclusionReason;
import io.qonnect.planner.selection.LeaveReason;
import io.qonnect.planner.start.Booking;
import io.qonnect.qos.filter.ClusterAttributes;
import io.qonnect.qos.filter.RejectionCode;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** State of all clusters: registrations, gateways, liveness, capacity, and the last report of every copy. */
final class ClusterStore implements PlanningContext {
    private final ReportedLinks links = new ReportedLinks();
    private final ClusterDirectory directory = new ClusterDirectory();
    private final Map<String, ClusterReports> reports = new TreeMap<>();
    private final TreeSet<String> caughtUp = new TreeSet<>();
    private final TreeSet<String> unread = new TreeSet<>();
    private final ClusterLivenessTracker liveness;
    private final SiblingGate siblings;
    private final DataSenders dataSenders = new DataSenders();
    private final BookedRuns bookedRuns = new BookedRuns();
    private final MoveLimiter moveLimiter;
    private final ClusterSilenceTracker silences = new ClusterSilenceTracker();
    private final CapacityLedger ledger;
    private final RoundTripTimeStore distances = new RoundTripTimeStore();
    private final Map<String, List<ExpiringClaim>> expiringClaims = new TreeMap<>();

    /** The time of each cluster's last heartbeat that showed it to work. */
    private final Map<String, Instant> lastWorked = new TreeMap<>();

    /** Since when the reports on each copy have shown a ready pod, by cluster. */
    private final Map<String, Map<ComponentKey, Instant>> readySince = new TreeMap<>();

    private final Map<String, Long> attributesSince = new HashMap<>();

    /** The ids of the private keys that this process has; null = all are assumed. */
    private @Nullable Set<String> keyIds;

    private long keyIdsSince = Long.MIN_VALUE;
    private final Map<String, Long> agentKeySince = new HashMap<>();

    private long nanos;

    /** Time until which decisions wait for the reports of live clusters. */
    private long reportsAwaitedUntil = Long.MIN_VALUE;

    ClusterStore(
            ClusterLivenessTracker liveness,
            int movesAtOnce,
            SiblingGate siblings,
            Function<ComponentKey, PodSet> podsOf) {
        ledger = new CapacityLedger(podsOf);
        this.liveness = liveness;
        this.siblings = siblings;
        moveLimiter = new MoveLimiter(movesAtOnce, ledger::readyNodes);
    }

    void advanceTo(long now) {
        nanos = now;
    }

    @Override
    public long siblingsAllowedFrom() {
        return siblings.opensAt(nanos);
    }

    void setKeys(Set<String> ids) {
        keyIds = Set.copyOf(ids);
        keyIdsSince = nanos;
    }

    /** Notes that a cluster's agent, which had no key, has reported one. */
    void onAgentKey(String cluster) {
        agentKeySince.put(cluster, nanos);
    }

    @Override
    public long keysSince(String cluster) {
        return Math.max(keyIdsSince, agentKeySince.getOrDefault(cluster, Long.MIN_VALUE));
    }

    @Override
    public boolean hasKey(String keyId) {
        return keyIds == null || keyIds.contains(keyId);
    }

    ClusterLivenessTracker liveness() {
        return liveness;
    }

    BookedRuns bookedRuns() {
        return bookedRuns;
    }

    @Override
    public Stream<Booking> bookingsOfOthers(AppKey application) {
        return bookedRuns.ofOthers(application);
    }

    DataSenders dataSenders() {
        return dataSenders;
    }

    @Override
    public boolean sendsDataOfOthers(String cluster, AppKey application) {
        return dataSenders.sendsForOthers(cluster, application);
    }

    MoveLimiter moveLimiter() {
        return moveLimiter;
    }

    ClusterSilenceTracker silences() {
        return silences;
    }

    CapacityLedger ledger() {
        return ledger;
    }

    RoundTripTimeStore distances() {
        return distances;
    }

    @Override
    public @Nullable RoundTripTime distance(String one, String other) {
        return distances.between(one, other);
    }

    /** Applies a cluster's registration. Returns whether anything that placements depend on changed. */
    boolean register(String cluster, @Nullable ClusterRegistration registration) {
        distances.declare(cluster, registration);
        boolean moreRoom = ledger.applyRegistration(cluster, registration);
        return directory.register(cluster, registration) || moreRoom;
    }

    /**
     * Stores the gateway address and the labels from a {@link ClusterProfile}. Returns whether this changes how other clusters reach
     * the cluster.
     */
    boolean profile(ClusterProfile profile) {
        return directory.profile(profile);
    }

    /** The effect of an agent's report on the known state of its cluster. */
    enum Change {
        /** The addresses of the cluster's pods have changed. */
        Network,
        /** The report was read before, or does not affect placements. */
        Nothing,
        /** The state of a copy changed. */
        Copy,
        /** The routing of an application's calls changed. */
        Routes,
        /** The cluster can accept more copies than before. */
        Room,
        /**
         * The agent's backlog has arrived after an outage or a restart, so the stored reports are up to date again. The
         * cluster may also have more capacity.
         */
        Present
    }

    /** Stores a report from a cluster's agent. Returns what changed, so that the caller knows what to plan again. */
    Change report(LeadInput.ReportRead read) {
        String cluster = read.cluster();
        Report report = read.report();
        ClusterReports clusterReports = reports.computeIfAbsent(cluster, c -> new ClusterReports());
        if (!clusterReports.read(report)) {
            return Change.Nothing;
        }
        distances.measure(cluster, report.network(), nanos);
        if (report.network() != null
                && directory.setPodRanges(cluster, report.network().usedPodRanges())) {
            return Change.Network;
        }
        ComponentReport component = report.component();
        if (component != null) {
            if (clusterReports.changesOnlyDetails(component)) {
                return Change.Nothing;
            }
            clusterReports.put(component.withDetails(null), read.old(), nanos);
            ledger.onComponent(cluster, report.incarnation(), report.sequence(), component);
            return Change.Copy;
        }
        if (report.links() != null) {
            if (!read.old()) {
                links.noteLostEndpoints(cluster, report.links(), nanos);
            }
            return links.put(cluster, report.links()) ? Change.Routes : Change.Nothing;
        }
        if (report.heartbeat() != null) {
            List<ExpiringClaim> expiring = report.expiring();
            if (expiring != null) {
                expiringClaims.put(cluster, expiring);
            }
            boolean otherRelease = links.onHeartbeat(cluster, report.heartbeat());
            boolean served = clusterReports.served.follow(report);
            if (served) {
                ledger.setClasses(cluster, ClusterClasses.of(clusterReports.served.api()));
            }
            boolean kinds = clusterReports.updateMissingKinds(report.heartbeat(), nanos) || served;
            boolean capacityChanged = ledger.heartbeat(cluster, report.incarnation()) || kinds || otherRelease;
            boolean present = !read.old() && clusterReports.countHeartbeat(report.heartbeat());
            return present ? Change.Present : capacityChanged ? Change.Room : Change.Nothing;
        }
        boolean more =
                report.node() != null && ledger.node(cluster, report.incarnation(), report.sequence(), report.node());
        return more ? Change.Room : Change.Nothing;
    }

    /** Drops a component's last report after a tombstone from the agent, provided that the report says Gone. */
    void forget(String cluster, ComponentKey component) {
        ClusterReports clusterReports = reports.get(cluster);
        ClusterReports.Entry last = clusterReports == null ? null : clusterReports.components.get(component);
        if (clusterReports != null && last != null && last.report().condition() == CopyCondition.Gone) {
            clusterReports.remove(component);
        }
    }

    void forgetRoutes(String cluster, AppKey application) {
        links.remove(cluster, application);
    }

    @Override
    public ReportedLinks links() {
        return links;
    }

    /** Returns the components that a cluster reports and that are not gone. */
    List<ComponentKey> running(String cluster) {
        ClusterReports clusterReports = reports.get(cluster);
        return clusterReports == null
                ? List.of()
                : clusterReports.components.values().stream()
                        .map(ClusterReports.Entry::report)
                        .filter(r -> r.condition() != CopyCondition.Gone)
                        .map(ComponentReport::component)
                        .toList();
    }

    /** Returns the last report of a copy; null = none. */
    @Nullable
    ComponentReport reported(String cluster, ComponentKey component) {
        ClusterReports clusterReports = reports.get(cluster);
        ClusterReports.Entry entry = clusterReports == null ? null : clusterReports.components.get(component);
        return entry == null ? null : entry.report();
    }

    void noteReadyPods(String cluster, ComponentReport report, Instant at) {
        Map<ComponentKey, Instant> own = readySince.computeIfAbsent(cluster, none -> new HashMap<>());
        if (report.readyReplicas() > 0) {
            own.putIfAbsent(report.component(), at);
        } else {
            own.remove(report.component());
        }
    }

    /** Returns since when a copy has had a ready pod; empty = it has none. */
    Optional<Instant> readySince(String cluster, ComponentKey component) {
        return Optional.ofNullable(readySince.getOrDefault(cluster, Map.of()).get(component));
    }

    void markWorking(String cluster, Instant at) {
        lastWorked.put(cluster, at);
    }

    /** Returns when a Lost cluster last showed that it works, or {@code now} if no heartbeat did; empty = it is not Lost. */
    Optional<Instant> lostSince(String cluster, Instant now) {
        return state(cluster) == ClusterState.Lost
                ? Optional.of(lastWorked.getOrDefault(cluster, now))
                : Optional.empty();
    }

    void markLost(String cluster) {
        ClusterReports clusterReports = reports.get(cluster);
        if (clusterReports != null) {
            clusterReports.markLost();
        }
    }

    /** Treats a cluster's reports as stale, including those still unread, because another lead declared it Lost. */
    void markLostElsewhere(String cluster) {
        ClusterReports clusterReports = reports.get(cluster);
        if (clusterReports != null) {
            clusterReports.markLostElsewhere(nanos);
            unread.add(cluster);
        }
    }

    /** Returns clusters that another lead declared Lost and whose earlier reports may still be unread. */
    Set<String> unread() {
        return Collections.unmodifiableSet(unread);
    }

    /** Records that the reports of a cluster have been read up to the given time. */
    void readTo(String cluster, long nanos) {
        silences.readTo(cluster, nanos);
        ClusterReports clusterReports = reports.get(cluster);
        if (clusterReports != null && clusterReports.readTo(nanos)) {
            unread.remove(cluster);
        }
    }

    /**
     * Drops a component's last report after a decision has removed the component from the cluster. Only a report that
     * says Gone is dropped. Otherwise the component may still run in a lost cluster, which may return without reporting
     * it again.
     *
     * @param stamp identifies the removing decision; a report on that decision or a later one is kept
     */
    void forget(String cluster, ComponentKey component, Stamp stamp) {
        ClusterReports clusterReports = reports.get(cluster);
        ClusterReports.Entry entry = clusterReports == null ? null : clusterReports.components.get(component);
        if (clusterReports != null
                && entry != null
                && entry.report().condition() == CopyCondition.Gone
                // the report on data that stays is needed if a lead of an earlier release drops the stay
                && entry.report().data() == null
                && entry.report().stamp().isBelow(stamp)) {
            clusterReports.remove(component);
        }
    }

    /** Starts a leadership term. No cluster gets new copies before its existing reports are read to their end. */
    void startTerm() {
        caughtUp.clear();
        silences.clearPendingRequests();
    }

    /**
     * Makes decisions wait for the reports of all live clusters, but only until the given time, so that one unreadable
     * topic cannot block all decisions.
     */
    void awaitReports(long until) {
        reportsAwaitedUntil = until;
    }

    /**
     * Whether decisions must wait because this replica has not yet read the reports of some live cluster. Deciding now
     * would skip that cluster, and a component could end up in a worse cluster and stay there.
     */
    boolean mustAwaitReports(long now) {
        return liveness.awaitsFirstHeartbeat(now)
                || (now < reportsAwaitedUntil
                        && reports.keySet().stream()
                                .anyMatch(cluster ->
                                        !caughtUp.contains(cluster) && liveness.state(cluster) == ClusterState.Alive));
    }

    void readToEnd(String cluster) {
        caughtUp.add(cluster);
        ClusterReports clusterReports = reports.get(cluster);
        if (clusterReports != null) {
            clusterReports.components.values().stream()
                    .filter(e -> e.unsure() && e.report().condition() == CopyCondition.Available)
                    .forEach(e -> ledger.markCounted(cluster, e.report().component()));
        }
    }

    @Override
    public @Nullable List<String> missingKinds(String cluster) {
        ClusterReports clusterReports = reports.get(cluster);
        return clusterReports == null ? null : clusterReports.missingKinds();
    }

    @Override
    public @Nullable ServedApi servedApi(String cluster) {
        ClusterReports clusterReports = reports.get(cluster);
        return clusterReports == null ? null : clusterReports.served.api();
    }

    @Override
    public boolean hasOperatorAnywhere(String operator) {
        return registered().stream()
                .map(this::servedApi)
                .anyMatch(api -> api != null
                        && api.operators() != null
                        && api.operators().contains(operator));
    }

    @Override
    public Stream<ClusterClasses> clusterClasses() {
        return reports.values().stream().map(cluster -> ClusterClasses.of(cluster.served.api()));
    }

    @Override
    public long steadyFrom(String cluster) {
        return liveness.steadyFrom(cluster);
    }

    @Override
    public boolean isCaughtUp(String cluster) {
        return caughtUp.contains(cluster);
    }

    @Override
    public long nanos() {
        return nanos;
    }

    @Override
    public ClusterState state(String cluster) {
        return liveness.state(cluster);
    }

    @Override
    public long stateSince(String cluster) {
        return liveness.since(cluster).orElse(nanos);
    }

    @Override
    public @Nullable String unhealthyReason(String cluster) {
        return liveness.unhealthyReason(cluster, nanos);
    }

    @Override
    public @Nullable HeartbeatGap silence(String cluster) {
        return silences.of(cluster);
    }

    @Override
    public @Nullable ExclusionReason closed(String cluster) {
        ExclusionReason declared = directory.closed(cluster);
        if (declared != null) {
            return declared;
        }
        if (!caughtUp.contains(cluster)) {
            return new ExclusionReason(
                    RejectionCode.NOT_READY, "the reports of " + cluster + " are not read to their end yet");
        }
        ClusterState state = liveness.state(cluster);
        return state == ClusterState.Alive
                ? null
                : new ExclusionReason(RejectionCode.NOT_READY, state.describe(cluster));
    }

    @Override
    public FreeCapacity free(String cluster, ComponentKey component) {
        return ledger.freeFor(cluster, component);
    }

    @Override
    public long attributesSince(String cluster) {
        return attributesSince.getOrDefault(cluster, nanos);
    }

    void onAttributesChanged(String cluster) {
        attributesSince.put(cluster, nanos);
    }

    @Override
    public Set<String> registered() {
        return directory.registered();
    }

    boolean registered(String cluster) {
        return directory.registered().contains(cluster);
    }

    @Override
    public Optional<LeaveReason> leaving(String cluster) {
        return directory.leaving(cluster);
    }

    @Override
    public boolean forced(String cluster) {
        return directory.forced(cluster);
    }

    @Override
    public boolean mayMove(AppKey application, MoveQueueKey permit) {
        return moveLimiter.mayMove(application, permit);
    }

    @Override
    public boolean forgotten(String cluster) {
        return directory.forgotten(cluster);
    }

    @Override
    public boolean revoked(String cluster) {
        return directory.revoked(cluster);
    }

    /** Discards what a cluster has reported about its copies, its links and its watchdog. */
    void discardReports(String cluster) {
        reports.remove(cluster);
        unread.remove(cluster);
        expiringClaims.remove(cluster);
        readySince.remove(cluster);
        lastWorked.remove(cluster);
        links.removeAll(cluster);
        silences.forget(cluster);
    }

    @Override
    public ClusterNetwork network(String cluster) {
        return directory.network(cluster);
    }

    @Override
    public @Nullable ObservedCopy observed(String cluster, ComponentKey component) {
        ClusterReports clusterReports = reports.get(cluster);
        ClusterReports.Entry entry = clusterReports == null ? null : clusterReports.components.get(component);
        if (clusterReports == null || entry == null) {
            return null;
        }
        ComponentReport report = entry.report();
        String text = report.message() == null ? report.reason() : report.message();
        return new ObservedCopy(
                report.stamp(),
                report.condition(),
                clusterReports.isCurrent(entry),
                report.reason(),
                text,
                report.readyReplicas(),
                report.wantedReplicas(),
                report.completed(),
                report.kept(),
                report.workOrNone(),
                report.entries(),
                report.images(),
                report.providers(),
                report.requests(),
                entry.history(),
                entry.recent(),
                report.data(),
                report.boundClaims(),
                report.proxies());
    }

    @Override
    public Map<String, List<ExpiringClaim>> expiringClaims() {
        return Collections.unmodifiableMap(expiringClaims);
    }

    @Override
    public int busy(String cluster) {
        ClusterReports clusterReports = reports.get(cluster);
        return clusterReports == null ? 0 : clusterReports.busy();
    }

    @Override
    public @Nullable ReportPosition lastReportPosition(String cluster) {
        ClusterReports clusterReports = reports.get(cluster);
        return clusterReports == null || clusterReports.incarnation().isEmpty()
                ? null
                : new ReportPosition(clusterReports.incarnation(), clusterReports.sequence());
    }

    @Override
    public long sequence(String cluster) {
        ClusterReports clusterReports = reports.get(cluster);
        return clusterReports == null ? -1 : clusterReports.sequence();
    }

    @Override
    public Optional<ClusterAttributes> attributes(String cluster) {
        return directory.attributes(cluster);
    }
}
