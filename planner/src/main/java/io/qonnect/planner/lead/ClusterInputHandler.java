package io.qonnect.planner.lead;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.ExpiringClaim;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.LinkReport;
import io.qonnect.planner.copies.input.AwaitedChange;
import io.qonnect.planner.copies.input.HeartbeatGap;
import io.qonnect.planner.copies.input.StrayCopy;
import io.qonnect.planner.lead.events.CopyEventFactory;
import io.qonnect.planner.lead.events.DecisionEventFactory;
import io.qonnect.planner.lead.events.LivenessEventFactory;
import io.qonnect.planner.lead.events.ObjectEventFactory;
import io.qonnect.planner.lead.events.ReportEventLimiter;
import io.qonnect.planner.liveness.ClusterLivenessTracker;
import io.qonnect.planner.liveness.LivenessChange;
import io.qonnect.qos.filter.ClusterAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Applies registrations, profiles, reports and heartbeats of clusters, and marks the affected applications for
 * planning. Returns events for operators, which only the leader sends.
 */
final class ClusterInputHandler {
    private final ClusterStore clusters;
    private final ClusterLivenessTracker liveness;
    private final ApplicationStore applications;
    private final PlanningLoop planningLoop;
    private final DecisionEventFactory decisionEvents;
    private final UnavailableCopyDetector unavailableCopies;
    private final CopyEventFactory copyEvents;
    private final ObjectEventFactory objectEvents;

    private final ReportEventLimiter eventLimiter = new ReportEventLimiter();
    private final HeartbeatHistory heartbeatHistory = new HeartbeatHistory();

    /** Unregistered clusters that run a managed component, or did at the last check. */
    private final TreeSet<String> unregisteredClusters = new TreeSet<>();

    /** Clusters that another lead declared Lost, as read from the log since the last {@link #advance}. */
    private final TreeSet<String> lostElsewhere = new TreeSet<>();

    /** Suspected clusters that may still have unread reports in Kafka. */
    private final TreeSet<String> suspects = new TreeSet<>();

    ClusterInputHandler(
            LeadCoreSettings settings,
            ClusterStore clusters,
            ApplicationStore applications,
            PlanningLoop planningLoop,
            DecisionEventFactory decisionEvents) {
        this.clusters = clusters;
        this.liveness = clusters.liveness();
        this.applications = applications;
        this.planningLoop = planningLoop;
        this.decisionEvents = decisionEvents;
        this.unavailableCopies =
                new UnavailableCopyDetector(settings.copies().progressDeadline(), applications, decisionEvents);
        this.copyEvents = new CopyEventFactory(decisionEvents);
        this.objectEvents = new ObjectEventFactory(decisionEvents);
    }

    List<Event> registration(Instant at, LeadInput.RegistrationRead read) {
        boolean wasRevoked = clusters.revoked(read.cluster());
        List<Event> events = new ArrayList<>(register(at, read));
        if (clusters.revoked(read.cluster())) {
            // every record is confirmed, because `revoke` waits for this event even if it is run again
            if (!clusters.forgotten(read.cluster())) {
                events.add(revokedEvent(at, read.cluster()));
            }
            if (!wasRevoked) {
                events.addAll(revoke(at, read.cluster()));
            }
        }
        return events;
    }

    /** Makes a cluster Lost at once. Its reports are discarded, since a new process cannot tell which of them came before the revocation. */
    private List<Event> revoke(Instant at, String cluster) {
        clusters.discardReports(cluster);
        heartbeatHistory.forget(cluster);

        applications.markDirtyOn(cluster);
        applications.markWaitingDirty(cluster);
        return changes(at, liveness.declareLost(cluster, clusters.nanos()));
    }

    /** Returns an event for each revoked cluster that is not removed yet. A new lead sends these, since it may have read the revocation as a standby. */
    List<Event> revocations(Instant at) {
        return clusters.registered().stream()
                .filter(cluster -> clusters.revoked(cluster) && !clusters.forgotten(cluster))
                .map(cluster -> revokedEvent(at, cluster))
                .toList();
    }

    private Event revokedEvent(Instant at, String cluster) {
        return decisionEvents.event(
                at,
                Event.Severity.Warning,
                EventReasons.CLUSTER_REVOKED,
                null,
                null,
                cluster,
                cluster + " is revoked: it gets no commands, and its reports are ignored");
    }

    private List<Event> register(Instant at, LeadInput.RegistrationRead read) {
        String cluster = read.cluster();
        boolean monitored = clusters.registered(cluster) || unregisteredClusters.remove(cluster);
        Optional<ClusterAttributes> attributes = clusters.attributes(cluster);
        if (clusters.register(cluster, read.registration())) {
            planningLoop.onRegistration(cluster);
            // a cluster that was removed as gone and now joins again may still run its old copies
            clusters.running(cluster).forEach(component -> addIfStray(component, cluster, clusters.nanos()));
        }
        replanIfChanged(cluster, attributes);
        if (read.registration() != null) {
            return monitored ? List.of() : startMonitoring(at, cluster);
        }
        if (monitored) {
            unregisteredClusters.add(cluster);
        }
        return List.of();
    }

    /**
     * Updates the monitoring of clusters from another leader's decision. Every cluster in which the decision has a
     * component is monitored, even if it is not registered.
     *
     * <p>A newly Stranded copy shows that the other leader declared its cluster Lost. The cluster's reports then count
     * as stale, even if this replica never saw the cluster time out.
     */
    List<Event> decided(Instant at, @Nullable Decision before, Decision decision) {
        List<Event> events = new ArrayList<>();
        for (Copy copy : decision.copies()) {
            if (copy.state() == CopyState.Stranded && !isStranded(before, copy)) {
                lostElsewhere.add(copy.cluster());
            }
            if (!clusters.registered(copy.cluster()) && unregisteredClusters.add(copy.cluster())) {
                events.addAll(startMonitoring(at, copy.cluster()));
            }
        }
        return events;
    }

    private static boolean isStranded(@Nullable Decision decision, Copy copy) {
        Copy decidedCopy = decision == null ? null : decision.copy(copy.component(), copy.cluster());
        return decidedCopy != null && decidedCopy.state() == CopyState.Stranded;
    }

    /** Starts to monitor the liveness of a cluster, using the heartbeats read so far. */
    private List<Event> startMonitoring(Instant at, String cluster) {
        Long since = heartbeatHistory.since(cluster);
        liveness.add(cluster, since == null ? clusters.nanos() : since);
        List<Event> events = new ArrayList<>();
        heartbeatHistory.of(cluster).forEach(signal -> events.addAll(applySignal(at, cluster, signal)));
        return events;
    }

    /**
     * Keeps a cluster registered although its record in the {@code clusters} topic is invalid, so that a typing error
     * does not evict its components. The previous registration stays in force. If there is none, an empty registration
     * is used.
     */
    List<Event> refused(Instant at, LeadInput.RegistrationRefused refused) {
        String cluster = refused.cluster();
        if (clusters.registered(cluster)) {
            return List.of();
        }
        ClusterRegistration member = ClusterRegistration.open(cluster, Tier.UNKNOWN, null, null, Map.of(), Map.of());
        return register(at, new LeadInput.RegistrationRead(cluster, member));
    }

    void onProfile(LeadInput.ProfileRead read) {
        String cluster = read.profile().cluster();
        Optional<ClusterAttributes> attributes = clusters.attributes(cluster);
        if (clusters.profile(read.profile())) {
            applications.markDirtyOn(cluster);
        }
        replanIfChanged(cluster, attributes);
    }

    /** Plans the applications that depend on labels, if a cluster's tier or labels are no longer those of {@code before}. */
    private void replanIfChanged(String cluster, Optional<ClusterAttributes> before) {
        if (!clusters.attributes(cluster).equals(before)) {
            clusters.onAttributesChanged(cluster);
            applications.markWaitingDirty(AwaitedChange.CLUSTER_ATTRIBUTES);
        }
    }

    List<Event> report(InputArrival arrival, LeadInput.ReportRead read) {
        if (clusters.revoked(read.cluster())) {
            return List.of();
        }
        ComponentReport copy = read.report().component();
        ComponentReport before = copy == null ? null : clusters.reported(read.cluster(), copy.component());
        List<ExpiringClaim> expiringBefore = expiringIn(read.cluster());
        ClusterStore.Change change = clusters.report(read);
        if (read.report().api() != null) {
            applications.setPriorityClasses(PlanningQueue.medianPriorities(clusters.clusterClasses()));
        }
        Heartbeat heartbeat = read.report().heartbeat();
        if (change == ClusterStore.Change.Present) {
            applications.markDirtyOn(read.cluster());
            clusters.running(read.cluster()).forEach(key -> addIfStray(key, read.cluster(), arrival.nanos()));
        }
        if (change == ClusterStore.Change.Present || change == ClusterStore.Change.Room) {
            applications.markWaitingDirty(read.cluster());
        }
        if (change == ClusterStore.Change.Network) {
            applications.markWaitingDirty(read.cluster());
            applications.markWaitingDirty(AwaitedChange.NETWORK_PATHS);
        }
        LinkReport links = read.report().links();
        if (change == ClusterStore.Change.Routes && links != null) {
            replan(links.application());
        }
        if (heartbeat != null) {
            List<Event> events = new ArrayList<>(heartbeat(arrival, read, heartbeat));
            if (read.report().expiring() != null) {
                events.addAll(expiringChanged(arrival, read.cluster(), expiringBefore));
            }
            return events;
        }
        if (change == ClusterStore.Change.Copy && copy != null) {
            AppState state = applications.find(copy.component().application());
            if (state != null) {
                applications.touch(state.key);
                state.recordCause(arrival);
            }
            if (copy.condition() == CopyCondition.Gone) {
                applications.removeStray(copy.component(), read.cluster());
            } else if (!read.old()) {
                addIfStray(copy.component(), read.cluster(), arrival.nanos());
            }
            clusters.noteReadyPods(read.cluster(), copy, Objects.requireNonNullElse(read.appendedAt(), arrival.at()));
            unavailableCopies.onReport(read.cluster(), copy, arrival.nanos());
            List<Event> events = new ArrayList<>(
                    read.old() ? List.of() : objectEvents.of(arrival.at(), read.cluster(), before, copy));
            copyEvents.of(arrival.at(), read.cluster(), before, copy).ifPresent(events::add);
            return eventLimiter.filter(events);
        }
        return List.of();
    }

    private List<ExpiringClaim> expiringIn(String cluster) {
        return clusters.expiringClaims().getOrDefault(cluster, List.of());
    }

    /** Plans the applications whose claims a cluster has begun to retain, and returns events for the expired claims. */
    private List<Event> expiringChanged(InputArrival arrival, String cluster, List<ExpiringClaim> before) {
        List<ExpiringClaim> now = expiringIn(cluster);
        now.stream().filter(claim -> !before.contains(claim)).forEach(claim -> replan(claim.application()));
        return objectEvents.ofExpired(arrival.at(), cluster, before, now);
    }

    /**
     * Finds components of a newly read application that run in a cluster where no decision places them. Their reports
     * could not be checked on arrival, because the application was still unknown.
     */
    void findStrays(Wish first, long nanos) {
        for (ComponentSpec component :
                first.wanted().map(ApplicationSpec::components).orElse(List.of())) {
            ComponentKey key = first.application().component(component.name());
            for (String cluster : clusters.registered()) {
                ComponentReport report = clusters.reported(cluster, key);
                if (report != null && report.condition() != CopyCondition.Gone) {
                    addIfStray(key, cluster, nanos);
                }
            }
        }
    }

    private void addIfStray(ComponentKey component, String cluster, long nanos) {
        AppState state = applications.findOrRestore(component.application(), nanos);
        if (state != null && state.addIfStray(new StrayCopy(component.component(), cluster))) {
            applications.touch(state.key);
        }
    }

    void onForgotten(LeadInput.ReportForgotten read) {
        clusters.forget(read.cluster(), read.component());
        applications.removeStray(read.component(), read.cluster());
        unavailableCopies.forget(read.cluster(), read.component());
    }

    void onForgotten(LeadInput.LinksForgotten read) {
        clusters.forgetRoutes(read.cluster(), read.application());
        replan(read.application());
    }

    private void replan(AppKey application) {
        if (applications.find(application) != null) {
            applications.touch(application);
        }
    }

    private List<Event> heartbeat(InputArrival arrival, LeadInput.ReportRead read, Heartbeat heartbeat) {
        String cluster = read.cluster();
        HeartbeatGap before = clusters.silence(cluster);
        boolean hadKey = before != null && before.last().publicKey() != null;
        if (!hadKey && heartbeat.publicKey() != null) {
            clusters.onAgentKey(cluster);
        }
        if (hadKey != (heartbeat.publicKey() != null)) {
            applications.markDirtyOn(cluster);
            applications.markWaitingDirty(cluster);
        }
        if (clusters.silences().recordHeartbeat(cluster, heartbeat, arrival.nanos())) {
            applications.markWaitingDirty(cluster);
        }
        LivenessSignal signal = new LivenessSignal(
                arrival.nanos(),
                sign(read, heartbeat),
                heartbeat.stopping() && heartbeat.apiServerReachable(),
                TimeUnit.MILLISECONDS.toNanos(heartbeat.apiPatienceMillis()),
                heartbeat.quietInterval().toNanos());
        heartbeatHistory.add(cluster, signal);
        if (heartbeat.apiServerReachable() && !clusters.ledger().isDown(cluster)) {
            clusters.markWorking(cluster, Objects.requireNonNullElse(read.appendedAt(), arrival.at()));
        }
        // the liveness of an unregistered cluster without managed components does not matter
        boolean monitored = clusters.registered(cluster) || unregisteredClusters.contains(cluster);
        return monitored ? applySignal(arrival.at(), cluster, signal) : List.of();
    }

    private LivenessSignal.HeartbeatStatus sign(LeadInput.ReportRead read, Heartbeat heartbeat) {
        if (read.old()) {
            return LivenessSignal.HeartbeatStatus.Remembered;
        }
        if (!heartbeat.apiServerReachable()) {
            return LivenessSignal.HeartbeatStatus.Unanswered;
        }
        return clusters.ledger().isDown(read.cluster())
                ? LivenessSignal.HeartbeatStatus.Unready
                : LivenessSignal.HeartbeatStatus.Lives;
    }

    private List<Event> applySignal(Instant at, String cluster, LivenessSignal signal) {
        List<Event> events = List.of();
        liveness.setQuietInterval(cluster, signal.quietInterval(), signal.nanos());
        switch (signal.sign()) {
            case Remembered -> liveness.markRemembered(cluster, signal.nanos());
            case Unanswered -> liveness.markUnanswered(cluster, signal.nanos(), signal.apiPatience());
            case Unready -> liveness.markUnready(cluster, signal.nanos(), signal.apiPatience());
            case Lives -> events = changes(at, liveness.recordHeartbeat(cluster, signal.nanos()));
        }
        liveness.awaitAgent(cluster, signal.last());
        return events;
    }

    /** Marks a cluster's reports as read to the end, and has the applications that use or await it planned again. */
    void onCaughtUp(String cluster) {
        clusters.readToEnd(cluster);
        clusters.running(cluster).forEach(component -> addIfStray(component, cluster, clusters.nanos()));
        applications.markDirtyOn(cluster);
        applications.markWaitingDirty(cluster);
    }

    void readTo(LeadInput.ReportsReadTo read) {
        clusters.readTo(read.cluster(), read.askedNanos());
        liveness.readTo(read.cluster(), clusters.nanos());
        applications.markDirtyOn(read.cluster());
    }

    /** Declares the timed-out clusters Lost, after an operator has confirmed that a mass failure is real. */
    List<Event> resume(InputArrival arrival) {
        return changes(arrival.at(), liveness.resume(arrival.nanos()));
    }

    /** Evaluates all timeouts up to the arrival's time. */
    List<Event> advance(InputArrival arrival) {
        unregisteredClusters.removeIf(this::hasNoCopies);
        // Apply the cluster losses that another lead declared now, after the whole batch of inputs. Decisions and
        // reports come from different topics, so a report from before a loss may be read after the decision.
        lostElsewhere.forEach(clusters::markLostElsewhere);
        lostElsewhere.clear();
        if (clusters.distances().advance(arrival.nanos())) {
            applications.markWaitingDirty(AwaitedChange.ROUND_TRIP_TIMES);
        }
        List<Event> events = new ArrayList<>(changes(arrival.at(), liveness.advance(arrival.nanos())));
        events.addAll(eventLimiter.filter(unavailableCopies.advance(arrival)));
        return events;
    }

    /**
     * Stops monitoring an unregistered cluster if it has no managed copies left, and returns whether that is so. Called
     * only after all available input was read, because an unread decision may still name copies on the cluster.
     */
    private boolean hasNoCopies(String cluster) {
        boolean gone = applications.on(cluster).isEmpty();
        if (gone) {
            liveness.forget(cluster);
        }
        return gone;
    }

    /**
     * Returns requests to read the reports of silent or lost clusters to the end. At most one request per cluster is
     * pending.
     */
    List<LeadEffect> readRequests(long nanos) {
        suspects.removeIf(cluster -> !liveness.isUnread(cluster));
        List<LeadEffect> requests = new ArrayList<>();
        for (String cluster : suspects) {
            if (clusters.silences().tryRequestRead(cluster, nanos)) {
                requests.add(new LeadEffect.ReadReports(cluster, nanos));
            }
        }
        for (String cluster : clusters.unread()) {
            if (clusters.silences().tryRequestReadToEnd(cluster)) {
                requests.add(new LeadEffect.ReadReports(cluster, nanos));
            }
        }
        return requests;
    }

    private List<Event> changes(Instant at, List<LivenessChange> changes) {
        List<Event> events = new ArrayList<>();
        for (LivenessChange change : changes) {
            String cluster = change.cluster();
            if (cluster != null) {
                if (change.kind() == LivenessChange.Kind.Lost) {
                    clusters.markLost(cluster);
                } else if (change.kind() == LivenessChange.Kind.Suspected) {
                    suspects.add(cluster);
                }
                applications.markDirtyOn(cluster);
                applications.markWaitingDirty(cluster);
            }
            events.add(LivenessEventFactory.of(decisionEvents, at, change));
        }
        return events;
    }
}
