package io.qonnect.streams.assess;

import io.qonnect.admission.cluster.ClusterReader;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.reading.ReadingSubject;
import io.qonnect.kb.reading.ServiceReading;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import io.qonnect.qos.profile.AssessSettings;
import io.qonnect.qos.profile.ClusterProfileAssembler;
import io.qonnect.qos.profile.ClusterState;
import io.qonnect.qos.profile.ProfileChangeFilter;
import io.qonnect.streams.core.IncomingRecord;
import io.qonnect.streams.core.StreamEffect;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The logic of the Assess stage, which summarises each cluster's readiness, capacity and metric values in a
 * {@link ClusterProfile}. Its inputs are cluster registrations, agent reports and the topic {@code readings}. A profile
 * is published whenever it differs enough from the last published one.
 *
 * <p>Parameters named {@code now} are {@link System#nanoTime} values. Heartbeats from before a restart count as
 * received at the restart. Does no I/O; not thread safe.
 */
public final class AssessCore {

    /** Upper limit for the nodes of one cluster. */
    static final int MAX_NODES = 5_000;

    /**
     * Node count above which a cluster's {@link ClusterProfile} is rebuilt once per {@link #tick} instead of after
     * every node report. A starting agent reports all its nodes, and each rebuild reads all nodes. Rebuilding after
     * every report would take quadratic time and delay the other clusters.
     */
    static final int MANY_NODES = 100;

    /**
     * How long the state of an unregistered, silent cluster is kept. A cluster that rejoins needs its stored nodes,
     * because an agent that was only disconnected does not report its nodes again.
     */
    static final Duration FORGOTTEN_AFTER = Duration.ofDays(1);

    private static final String REGISTRATION = "registration/";
    private static final String HEARTBEAT_PREFIX = "heartbeat/";
    private static final String NODE = "node/";
    private static final String SENT = "sent/";

    private final AssessSettings settings;
    private final ProfileChangeFilter deadBand;
    private final SilentClusterDetector silence;
    private final Map<String, ClusterState> clusters = new TreeMap<>();

    private final MissedUnregistrationDetector restoredClusters = new MissedUnregistrationDetector();

    private final ReadingStore readings = new ReadingStore();
    private final MeterLoadTracker meters = new MeterLoadTracker();
    private final ServiceReadingSampler serviceReadings = new ServiceReadingSampler();

    /**
     * Wall-clock time of the last call of {@link #readings}. It determines which time-limited values, such as hourly
     * prices, are currently valid.
     */
    private Instant wallTime = Instant.EPOCH;

    public AssessCore(AssessSettings settings) {
        this.settings = settings;
        this.deadBand = new ProfileChangeFilter(settings.band());
        this.silence = new SilentClusterDetector(settings.silentAfter());
    }

    /**
     * Restores a value written by {@link StreamEffect.StoreValue}. Values must arrive in key order. A cluster that was not ready
     * before the restart remains not ready until its next heartbeat.
     */
    public void restore(String key, byte[] value, long now) throws UnreadableRecordException {
        if (key.equals(MissedUnregistrationDetector.LAST_OFFSET_KEY)) {
            restoredClusters.restoreRead(Json.read(value, Long.class));
            return;
        }
        if (ReadingStore.owns(key)) {
            readings.restore(key, value);
            return;
        }
        if (key.startsWith(MeterLoadTracker.PREFIX)) {
            meters.restore(key, value);
            return;
        }
        String[] parts = key.split("/", 3);
        if (parts.length < 2) {
            return;
        }
        ClusterState state = state(parts[1]);
        if (key.startsWith(REGISTRATION)) {
            state.register(Json.read(value, ClusterRegistration.class));
            restoredClusters.restore(parts[1]);
        } else if (key.startsWith(SENT)) {
            ClusterProfile sent = Json.read(value, ClusterProfile.class);
            state.markPublished(sent);
            if (!sent.ready()) {
                state.restoreNotReady(
                        sent.notReadyReason(), now - settings.silentAfter().toNanos() - 1);
            }
        } else {
            Report report = Json.read(value, Report.class);
            state.updateSequence(report);
            Heartbeat heartbeat = report.heartbeat();
            NodeReport node = report.node();
            if (heartbeat != null) {
                state.recordHeartbeat(report, heartbeat, now);
            } else if (node != null) {
                state.node(report, node, now);
            }
        }
    }

    /**
     * Registers or updates a cluster from a record of the topic {@code clusters}, and publishes its
     * {@link ClusterProfile} if that has changed. A tombstone unregisters the cluster. An invalid record goes to the
     * dead letter topic.
     */
    public List<StreamEffect> registration(IncomingRecord record, long now) {
        byte[] value = record.value();
        String key = record.keyText();
        if (value == null) {
            return key == null || !DnsLabel.is(key) ? List.of() : register(record, key, null, now);
        }
        ReadResult<ClusterRegistration> read = ClusterReader.read(key, value);
        if (!read.isOk() || key == null) {
            List<String> sentences = read.isOk() ? List.of("A registration has its cluster as key.") : read.sentences();
            String code = read.isOk()
                    ? ErrorCodes.KEY_MISSING
                    : read.problems().get(0).code();
            return RefusalEffectFactory.effects(record, key, code, sentences, EventReasons.REGISTRATION_REFUSED);
        }
        return register(record, key, read.orElseThrow(), now);
    }

    private List<StreamEffect> register(
            IncomingRecord record, String cluster, @Nullable ClusterRegistration registration, long now) {
        List<StreamEffect> effects = new ArrayList<>();
        if (restoredClusters.isNew(record.offset())) {
            effects.addAll(RegistrationEventFactory.of(
                    cluster,
                    state(cluster).registration(),
                    registration,
                    record.change().author()));
        }
        effects.add(restoredClusters.read(cluster, record.offset()));
        effects.addAll(register(cluster, registration, now));
        return effects;
    }

    /**
     * Unregisters the restored clusters that are missing from the topic {@code clusters}. Called after all values were
     * restored and the topic was read to its end.
     */
    public List<StreamEffect> members(RegisteredClusters members, long now) {
        List<StreamEffect> effects = new ArrayList<>();
        restoredClusters.takeUnregistered(members).forEach(gone -> effects.addAll(register(gone, null, now)));
        return effects;
    }

    private List<StreamEffect> register(String cluster, @Nullable ClusterRegistration registration, long now) {
        ClusterState state = state(cluster);
        state.register(registration);
        if (registration == null) {
            readings.forget(cluster);
            meters.forget(cluster);
        }
        List<StreamEffect> effects = new ArrayList<>();
        effects.add(new StreamEffect.StoreValue(REGISTRATION + cluster, registration));
        effects.addAll(assess(state, now));
        return effects;
    }

    /**
     * Applies an agent's heartbeat or node report to the state of its cluster, which may publish a new
     * {@link ClusterProfile}. A tombstone for a node removes that node. An invalid report goes to the dead letter
     * topic.
     */
    public List<StreamEffect> report(String cluster, IncomingRecord record, long now) {
        byte[] value = record.value();
        String key = record.keyText();
        ClusterState state = state(cluster);
        if (state.isRevoked()) {
            return List.of();
        }
        if (value == null) {
            return key != null && key.startsWith(Report.NODE_KEY)
                    ? nodeForgotten(state, key.substring(Report.NODE_KEY.length()), now)
                    : List.of();
        }
        try {
            Report report = ReportReader.read(key, value);
            return isOneNodeTooMany(state, report)
                    ? RefusalEffectFactory.tooManyNodes(cluster, record)
                    : report(state, report, now);
        } catch (UnreadableRecordException e) {
            String message = e.getMessage() == null ? "not a report" : e.getMessage();
            return RefusalEffectFactory.effects(
                    record, cluster, ErrorCodes.REPORT, List.of(message), EventReasons.REPORT_REFUSED);
        }
    }

    private static boolean isOneNodeTooMany(ClusterState state, Report report) {
        NodeReport node = report.node();
        return node != null && node.present() && state.nodeCount() >= MAX_NODES && !state.hasNode(node.name());
    }

    private List<StreamEffect> report(ClusterState state, Report report, long now) {
        Heartbeat heartbeat = report.heartbeat();
        NodeReport node = report.node();
        if (heartbeat != null) {
            if (state.isOldHeartbeat(report)) {
                return List.of();
            }
            state.updateSequence(report);
            return heartbeat(state, report, heartbeat, now);
        }
        if (node != null) {
            if (state.isOldNodeReport(report, node)) {
                return List.of();
            }
            state.updateSequence(report);
            state.node(report, node, now);
            state.updateStaleness(now, settings.staleAfter());
            return withKeepEffect(
                    NODE + state.name() + "/" + node.name(), node.present() ? report : null, assessNode(state, now));
        }
        state.updateSequence(report);
        return List.of();
    }

    private List<StreamEffect> heartbeat(ClusterState state, Report report, Heartbeat heartbeat, long now) {
        List<String> departed = state.dropDeparted(report);
        if (!state.recordHeartbeat(report, heartbeat, now) && departed.isEmpty()) {
            return List.of();
        }
        List<StreamEffect> effects = new ArrayList<>();
        departed.forEach(node -> effects.add(new StreamEffect.StoreValue(NODE + state.name() + "/" + node, null)));
        effects.addAll(withKeepEffect(HEARTBEAT_PREFIX + state.name(), report, assess(state, now)));
        return effects;
    }

    /**
     * Returns the offset from which {@code readings} must be read. Call this only after all stored values were
     * restored.
     */
    public long nextReading() {
        return readings.nextOffset();
    }

    /**
     * Applies new records of the topic {@code readings}, and marks the clusters whose metric values may have changed.
     * The next {@link #tick} rebuilds their profiles. Must be called even without new records, because values expire
     * and announced values take effect as time passes.
     */
    public List<StreamEffect> readings(List<ReadingValidator.CheckedReading> records, Instant time) {
        wallTime = time;
        List<StreamEffect> effects = new ArrayList<>();
        records.forEach(record ->
                effects.addAll(readings.add(record, this::isMember, reading -> serviceReadings.add(reading, time))));
        readings.dropAbandoned(this::hasNodes, time);
        for (ReadingSubject subject : readings.takeChanged(time)) {
            clusters.values().stream()
                    .filter(state -> Optional.ofNullable(state.lastPublished())
                            .map(subject::matches)
                            .orElse(true))
                    .forEach(ClusterState::assessLater);
        }
        meters.settled(time).forEach(cluster -> state(cluster).assessLater());
        effects.addAll(readings.store(time));
        effects.addAll(meters.store());
        return effects;
    }

    /** Whether a subject is about whole clusters, or about nodes that a cluster has now. */
    private boolean hasNodes(ReadingSubject subject) {
        return subject.nodes() == null
                || clusters.values().stream()
                        .map(ClusterState::lastPublished)
                        .anyMatch(profile -> profile != null
                                && subject.matches(profile)
                                && profile.pools().stream()
                                        .anyMatch(pool -> pool.nodes() > 0 && pool.hasLabels(subject.nodes())));
    }

    private boolean isMember(String cluster) {
        return Optional.ofNullable(clusters.get(cluster))
                .map(ClusterState::registration)
                .isPresent();
    }

    /** Removes and returns the service-level measurements of components that have not been sent to the leader yet. */
    public List<ServiceReading> takeServiceReadings() {
        return serviceReadings.take(wallTime);
    }

    /**
     * Returns which publishers of the topic {@code readings} have stopped delivering values. Each key is the list
     * {@code [source, metric]}. Its value is true if at least one time series of that source and metric has no currently valid value. A series of nodes that are gone does not count.
     */
    public Map<List<String>, Boolean> silentSources() {
        return readings.all().stream()
                .collect(Collectors.toMap(
                        series -> List.of(series.source(), series.metric()),
                        series -> series.fact(wallTime).state() != FactState.Fresh && hasNodes(series.subject()),
                        Boolean::logicalOr));
    }

    private ClusterProfile profile(ClusterState state, long now) {
        return ClusterProfileAssembler.of(
                state,
                settings,
                new ClusterProfileAssembler.Readings(
                        readings.ofClusters(),
                        readings.ofNodes(),
                        profile -> meters.track(profile, wallTime),
                        wallTime),
                now);
    }

    /**
     * Applies the timeouts and publishes the cluster profiles that have changed; called periodically. Clusters without
     * recent heartbeats become not ready, and old measurements become stale. A cluster's state is deleted once it has
     * been unregistered and without heartbeats for {@link #FORGOTTEN_AFTER}.
     */
    public List<StreamEffect> tick(long now) {
        Set<ClusterState> changed = new LinkedHashSet<>(silence.tick(now, clusters.values()));
        for (ClusterState state : clusters.values()) {
            boolean ages = state.updateStaleness(now, settings.staleAfter());
            if (ages || state.isDue(now)) {
                changed.add(state);
            }
        }
        List<StreamEffect> effects = new ArrayList<>();
        changed.forEach(state -> effects.addAll(assess(state, now)));
        List<ClusterState> gone = clusters.values().stream()
                .filter(state -> state.isGone(now, FORGOTTEN_AFTER))
                .toList();
        gone.forEach(state -> effects.addAll(forget(state)));
        return effects;
    }

    private List<StreamEffect> forget(ClusterState state) {
        String cluster = state.name();
        clusters.remove(cluster);
        meters.forget(cluster);
        List<StreamEffect> effects = new ArrayList<>();
        effects.add(new StreamEffect.Unpublish(cluster));
        state.nodes()
                .forEach(node -> effects.add(new StreamEffect.StoreValue(NODE + cluster + "/" + node.name(), null)));
        effects.add(new StreamEffect.StoreValue(HEARTBEAT_PREFIX + cluster, null));
        effects.add(new StreamEffect.StoreValue(SENT + cluster, null));
        return effects;
    }

    /** Publishes the current profile of every cluster, changed or not. */
    public List<StreamEffect> republishAll(long now) {
        List<StreamEffect> effects = new ArrayList<>();
        for (ClusterState state : clusters.values()) {
            ClusterProfile profile = profile(state, now);
            effects.addAll(send(state, profile));
        }
        return effects;
    }

    /**
     * Rebuilds a cluster's {@link ClusterProfile} after one of its nodes has changed. For a cluster with more than
     * {@link #MANY_NODES} nodes, this is left to the next {@link #tick}.
     */
    private List<StreamEffect> assessNode(ClusterState state, long now) {
        if (state.nodeCount() > MANY_NODES) {
            state.assessLater();
            return List.of();
        }
        return assess(state, now);
    }

    private List<StreamEffect> assess(ClusterState state, long now) {
        state.markAssessed();
        ClusterProfile before = state.lastPublished();
        ClusterProfile next = profile(state, now);
        if (before != null) {
            state.trackFreeCapacity(ProfileChangeFilter.hasMoreFreeCapacity(before.capacity(), next.capacity()), now);
        }
        boolean hasChanged =
                before == null || deadBand.differsEnough(before, next) || state.hasLastingFreeCapacity(now);
        return hasChanged ? send(state, next) : List.of();
    }

    private static List<StreamEffect> send(ClusterState state, ClusterProfile now) {
        ClusterProfile before = state.lastPublished();
        state.markPublished(now);
        List<StreamEffect> effects = new ArrayList<>();
        effects.add(new StreamEffect.Publish(now.cluster(), now));
        effects.add(new StreamEffect.StoreValue(SENT + now.cluster(), now));
        now.facts().forEach((metric, fact) -> {
            String problem = fact.problem();
            if (problem != null && !problem.equals(problemOf(before, metric))) {
                String result = fact.course() == null ? " is not counted on: " : " keeps its last value: ";
                effects.add(StreamEffect.EmitEvent.of(
                        Severity.Warning,
                        fact.isReading() ? EventReasons.SOURCE_SILENT : EventReasons.VALUE_UNKNOWN,
                        null,
                        now.cluster(),
                        metric + " of " + now.cluster() + result + problem + "."));
            }
        });
        return effects;
    }

    private static @Nullable String problemOf(@Nullable ClusterProfile profile, String metric) {
        return Optional.ofNullable(profile)
                .map(p -> p.facts().get(metric))
                .map(Fact::problem)
                .orElse(null);
    }

    private static List<StreamEffect> withKeepEffect(String key, @Nullable Object value, List<StreamEffect> rest) {
        List<StreamEffect> effects = new ArrayList<>();
        effects.add(new StreamEffect.StoreValue(key, value));
        effects.addAll(rest);
        return effects;
    }

    private List<StreamEffect> nodeForgotten(ClusterState state, String node, long now) {
        return state.removeNode(node)
                ? withKeepEffect(NODE + state.name() + "/" + node, null, assessNode(state, now))
                : List.of();
    }

    private ClusterState state(String cluster) {
        return clusters.computeIfAbsent(cluster, ClusterState::new);
    }
}
