package io.qonnect.client.store;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.disclosure.SentSecretIndex;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.record.DeadLetter;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.ExpiringClaim;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.topic.Topics;
import java.time.Instant;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory view of all applications, clusters and placement decisions, materialized from the Kafka topics. The
 * records of each partition must be added in offset order. Records that cannot be parsed are counted and skipped. Not
 * thread safe.
 */
public final class FederationView {
    /** The key of the Kafka Streams process in {@link #versions}. */
    public static final String STREAMS = "Streams";

    private final Map<AppKey, Wish> wishes = new TreeMap<>();
    private final Map<String, ClusterRegistration> registrations = new TreeMap<>();
    /** The registrations without those of revoked clusters that were removed. */
    private final Map<String, ClusterRegistration> clusters = new TreeMap<>();

    private final Map<String, ClusterProfile> profiles = new TreeMap<>();
    private final Map<AppKey, ScoreSheet> sheets = new TreeMap<>();

    private final AgentReportIndex reports = new AgentReportIndex();
    private final TreeMap<Long, DeadLetter> refusedSpecs = new TreeMap<>();
    private final RefusalCollector refusals = new RefusalCollector();
    private final Map<String, Tenant> tenants = new TreeMap<>();
    private final ControlPlaneVersions writers = new ControlPlaneVersions();
    private final NetworkView network = new NetworkView();
    private final ClusterRecordCollector clusterLog = new ClusterRecordCollector();
    private final SilenceCollector silences = new SilenceCollector();
    private final HealthChangeCollector healthChanges = new HealthChangeCollector();
    private final Map<AppKey, Instant> acceptedAt = new HashMap<>();
    private final EventIndex events = new EventIndex();
    private DecisionLogReducer reducer = new DecisionLogReducer();
    private LeadTermCollector terms = new LeadTermCollector();
    private MoveCollector moves = new MoveCollector();
    private LastHomeIndex lastHomes = new LastHomeIndex();
    private RolloutResultIndex rolloutResults = new RolloutResultIndex();
    private final Map<DecisionLogReducer.Verdict, Long> verdicts = new EnumMap<>(DecisionLogReducer.Verdict.class);
    private final SentSecretIndex sentSecrets = new SentSecretIndex();
    /** The newest decision that each cluster refers to. The empty name stands for the topic {@code placements}. */
    private final Map<String, ReferencedStamp> cited = new TreeMap<>();

    private @Nullable SealingStatus sealing;
    private long unreadable;

    private Visibility visibility = Visibility.ALL;

    /** In a copy that hides namespaces, the copy of the same moment that hides none. */
    private @Nullable FederationView whole;

    /**
     * The newest decision that an agent's report or a record in the {@code placements} topic refers to.
     *
     * @param stamp the leader epoch and sequence number of that decision
     * @param by a description of the referring record, for messages
     */
    public record ReferencedStamp(Stamp stamp, String by) {}

    /** Updates the view with a record, according to the record's topic. */
    public void accept(TopicRecord entry) {
        writers.accept(entry);
        switch (entry.topic()) {
            case Topics.APPLICATIONS -> read(entry, Wish.class).ifPresent(wish -> store(wish, entry));
            case Topics.TENANTS -> read(entry, Tenant.class).ifPresent(this::store);
            case Topics.KEYS -> sealing = read(entry, SealingStatus.class).orElse(null);
            case Topics.CLUSTERS -> acceptCluster(entry);
            case Topics.SENT_SECRETS -> sentSecrets.onStored(entry.offset(), entry.key(), entry.value());
            case Topics.CLUSTER_PROFILES -> acceptProfile(entry);
            case Topics.PLACEMENTS -> acceptPlacement(entry);
            case Topics.SCORE_SHEETS -> read(entry, ScoreSheet.class).ifPresent(this::store);
            case Topics.DECISIONS -> acceptDecision(entry);
            case Topics.EVENTS -> read(entry, Event.class).ifPresent(event -> store(event, entry));
            default -> acceptOther(entry);
        }
    }

    /**
     * Discards the state built from the {@code decisions} topic when records of it were deleted before they were read.
     * Reading the remaining records rebuilds that state, because the lead repeats all current decisions before it trims
     * the topic. Does nothing for other topics.
     */
    public void onRecordsLost(String topic) {
        if (topic.equals(Topics.DECISIONS)) {
            reducer = new DecisionLogReducer();
            terms = new LeadTermCollector();
            moves = new MoveCollector();
            lastHomes = new LastHomeIndex();
            verdicts.clear();
            sentSecrets.onDecisionsLost();
        }
    }

    /**
     * Drops old events, dead letters and moves, so that the view of a long-running process does not grow without bound.
     *
     * @param before the time before which moves are dropped
     * @param max the number of events to keep; a tenth as many dead letters are kept
     */
    public void trim(Instant before, int max) {
        events.trim(max);
        while (refusedSpecs.size() > max / 10) {
            refusedSpecs.pollFirstEntry();
        }
        refusals.trim(wishes::containsKey, max / 10);
        moves.forgetBefore(before);
    }

    /**
     * Replaces what this view knows of some topics with what another view knows and a reader may see. Events are only appended.
     * The copy shares only immutable records with its source, and is to accept no records itself.
     */
    public void copyFrom(FederationView source, Predicate<String> topics, Visibility reader) {
        visibility = reader;

        if (reader.showsAll()) {
            whole = null;
        } else {
            whole = Objects.requireNonNullElseGet(whole, FederationView::new);
            whole.copyFrom(source, topics, Visibility.ALL);
        }
        writers.copyFrom(source.writers);
        silences.copyFrom(source.silences);
        unreadable = source.unreadable;
        if (reader.showsAll()) {
            MapCopier.replace(cited, source.cited);
        }
        copyApplications(source, topics);
        if (topics.test(Topics.CLUSTERS)) {
            MapCopier.replace(registrations, source.registrations);
            MapCopier.replace(clusters, source.clusters);
        }
        if (topics.test(Topics.SENT_SECRETS)) {
            sentSecrets.copyFrom(source.sentSecrets, reader::shows);
        }
        if (topics.test(Topics.CLUSTER_PROFILES)) {
            MapCopier.replace(profiles, source.profiles);
        }
        if (topics.test(Topics.DECISIONS)) {
            reducer = source.reducer.copy(reader::shows);
            terms = source.terms.copy();
            moves = source.moves.copy(reader);
            lastHomes = source.lastHomes.copy(reader);
            rolloutResults = source.rolloutResults.copy(reader);
            MapCopier.replace(verdicts, source.verdicts);
        }
        if (Stream.concat(source.reports.clusters(), reports.clusters())
                .map(Topics::reports)
                .anyMatch(topics)) {
            copyReports(source);
        }
        if (topics.test(Topics.EVENTS)) {
            events.appendFrom(source.events, reader);
        }
    }

    private void copyApplications(FederationView source, Predicate<String> topics) {
        if (topics.test(Topics.APPLICATIONS)) {
            MapCopier.replace(wishes, source.wishes, (application, any) -> visibility.shows(application));
            MapCopier.replace(acceptedAt, source.acceptedAt, (application, any) -> visibility.shows(application));
        }
        if (topics.test(Topics.TENANTS)) {
            // a namespace without a tenant inherits the default one
            MapCopier.replace(
                    tenants,
                    source.tenants,
                    (name, any) -> name.equals(Tenant.DEFAULT) || visibility.showsNamespace(name));
        }
        if (topics.test(Topics.KEYS)) {
            sealing = source.sealing;
        }
        if (topics.test(Topics.SCORE_SHEETS)) {
            MapCopier.replace(sheets, source.sheets, (application, any) -> visibility.shows(application));
        }
        if (topics.test(Topics.deadLetters(Topics.SPECS))) {
            MapCopier.replace(
                    refusedSpecs,
                    source.refusedSpecs,
                    (offset, letter) -> RefusalCollector.isShown(letter, visibility));
            refusals.copyFrom(source.refusals, visibility);
        }
    }

    private void copyReports(FederationView source) {
        reports.copyFrom(source.reports, visibility);
        network.copyFrom(source.network, visibility);
        healthChanges.copyFrom(source.healthChanges);
        if (visibility.showsAll()) {
            clusterLog.copyFrom(source.clusterLog);
        }
    }

    /** Returns the namespaces that this view has. Only a copy lacks any. */
    public Visibility visibility() {
        return visibility;
    }

    /** Returns the view of all namespaces, for a derivation that needs them and keeps to {@link #visibility} in what it says. */
    public FederationView withHiddenNamespaces() {
        return whole == null ? this : whole;
    }

    private void acceptOther(TopicRecord entry) {
        Optional<String> cluster = Topics.clusterOfReports(entry.topic());
        if (cluster.filter(this::isRevoked).isPresent()) {
            return;
        }
        if (cluster.isPresent() && entry.value() == null) {
            network.accept(cluster.get(), entry.key(), null);
            clusterLog.report(cluster.get(), entry, null);
            healthChanges.acceptTombstone(cluster.get(), String.valueOf(entry.key()));
            reports.acceptTombstone(cluster.get(), entry.key());
        } else if (cluster.isPresent()) {
            read(entry, Report.class).ifPresent(report -> store(cluster.get(), entry, report));
        } else if (entry.topic().equals(Topics.deadLetters(Topics.SPECS))) {
            read(entry, DeadLetter.class).ifPresent(deadLetter -> store(deadLetter, entry));
        }
    }

    private <T> Optional<T> read(TopicRecord entry, Class<T> type) {
        byte[] value = entry.value();
        if (value == null) {
            return Optional.empty();
        }
        Optional<T> read = Json.tryRead(value, type);
        if (read.isEmpty()) {
            unreadable++;
        }
        return read;
    }

    private void store(Wish wish, TopicRecord entry) {
        Wish old = wishes.get(wish.application());
        if (old == null || wish.generation() >= old.generation()) {
            wishes.put(wish.application(), wish);
            acceptedAt.put(wish.application(), Instant.ofEpochMilli(entry.timestamp()));
        }
    }

    private void store(Event event, TopicRecord entry) {
        events.add(event);
        silences.acceptEvent(event, entry.timestamp());
        refusals.accept(event, Instant.ofEpochMilli(entry.timestamp()));
    }

    private void store(DeadLetter letter, TopicRecord entry) {
        refusedSpecs.put(letter.offset(), letter);
        refusals.accept(letter, Instant.ofEpochMilli(entry.timestamp()));
    }

    private void store(Tenant tenant) {
        tenants.merge(tenant.namespace(), tenant, (old, now) -> now.generation() >= old.generation() ? now : old);
    }

    private void store(ScoreSheet sheet) {
        sheets.merge(sheet.application(), sheet, (old, now) -> now.isOlderThan(old) ? old : now);
    }

    private void acceptCluster(TopicRecord entry) {
        String key = entry.key() == null ? "" : entry.key();
        if (entry.value() == null) {
            registrations.remove(key);
        }
        read(entry, ClusterRegistration.class)
                .filter(c -> c.name().equals(key))
                .ifPresent(c -> registrations.put(key, c));
        ClusterRegistration registration = registrations.get(key);
        clusters.compute(key, (name, old) -> registration == null || registration.isRemoved() ? null : registration);
        silences.acceptRegistration(key, registration, entry.timestamp());
        if (isRevoked(key)) {
            discardReports(key);
        }
    }

    /** Discards what a revoked cluster has reported, so that it does not matter which of the two topics was read first. */
    private void discardReports(String cluster) {
        reports.forget(cluster);
        cited.remove(cluster);
        network.forget(cluster);
        clusterLog.forgetReports(cluster);
    }

    /** Whether a cluster is revoked. The view then has none of its reports. */
    public boolean isRevoked(String cluster) {
        ClusterRegistration registration = registrations.get(cluster);
        return registration != null && registration.revoked();
    }

    /** Returns the Secrets that clusters were sent. The index is complete only if the view has read every decision. */
    public SentSecretIndex sentSecrets() {
        return sentSecrets;
    }

    /**
     * Stores or removes a cluster's {@link ClusterProfile}, which holds its metrics and capacity. Every partition of
     * the topic gets the same records, so only partition 0 is used.
     */
    private void acceptProfile(TopicRecord entry) {
        Optional<ClusterProfile> profile = read(entry, ClusterProfile.class);
        if (entry.partition() != 0) {
            return;
        }
        profile.ifPresent(p -> clusterLog.profile(profiles.put(p.cluster(), p), p));
        profile.ifPresent(p -> silences.acceptProfile(p, entry.timestamp()));
        if (entry.value() == null && entry.key() != null) {
            profiles.remove(entry.key());
        }
    }

    private void acceptPlacement(TopicRecord entry) {
        read(entry, Placement.class).ifPresent(p -> recordStamp("", p.stamp(), "the placement of " + p.component()));
    }

    private void recordStamp(String cluster, Stamp stamp, String by) {
        cited.merge(cluster, new ReferencedStamp(stamp, by), FederationView::newer);
    }

    private static ReferencedStamp newer(ReferencedStamp one, ReferencedStamp other) {
        return other.stamp().isAbove(one.stamp()) ? other : one;
    }

    private void acceptDecision(TopicRecord entry) {
        Optional<Decision> decision = read(entry, Decision.class);
        DecisionLogReducer.Verdict verdict = decision.map(d -> reducer.accept(entry.offset(), d))
                .orElseGet(() -> reducer.acceptUnreadable(entry.offset()));
        verdicts.merge(verdict, 1L, Long::sum);
        decision.ifPresent(read -> sentSecrets.onDecision(entry.offset(), read, Set.of()));
        if (verdict == DecisionLogReducer.Verdict.Effective) {
            terms.accept(decision.orElseThrow());
            moves.accept(decision.orElseThrow());
            lastHomes.accept(decision.orElseThrow());
            rolloutResults.accept(decision.orElseThrow());
            silences.acceptDecision(decision.orElseThrow());
        }
    }

    /**
     * Counts a decision that a later one replaces, from its header fields alone. Skipping it entirely would leave a gap
     * in the lead's sequence numbers.
     */
    void acceptSuperseded(long offset, Decision header) {
        verdicts.merge(reducer.accept(offset, header), 1L, Long::sum);
        terms.accept(header);
    }

    private void store(String cluster, TopicRecord entry, Report report) {
        reports.accept(cluster, entry, report);
        network.accept(cluster, entry.key(), report);
        clusterLog.report(cluster, entry, report);
        if (report.heartbeat() != null) {
            silences.acceptHeartbeat(cluster, report.heartbeat(), entry.timestamp());
        }
        ComponentReport body = report.component();
        if (body != null) {
            healthChanges.accept(cluster, body, Instant.ofEpochMilli(entry.timestamp()));
            recordStamp(cluster, body.stamp(), "the agent of " + cluster + " for " + body.component());
        }
    }

    /** The newest accepted version of each application, including deletions. */
    public Map<AppKey, Wish> wishes() {
        return Collections.unmodifiableMap(wishes);
    }

    /** Returns the limits of each namespace that has a {@link Tenant}, including deleted tenants. */
    public Map<String, Tenant> tenants() {
        return Collections.unmodifiableMap(tenants);
    }

    /** Whether the newest decision is of a lead from before 0.1.0. */
    public boolean isLedByEarlierRelease() {
        return writers.isLedByEarlierRelease();
    }

    /** Returns how the federation seals Secrets; empty = it has never done so. */
    public Optional<SealingStatus> sealing() {
        return Optional.ofNullable(sealing);
    }

    /** Returns the registrations of the members, and those that remain only to keep the name of a removed cluster revoked. */
    public Map<String, ClusterRegistration> registrations() {
        return Collections.unmodifiableMap(registrations);
    }

    /** Returns the registrations of the members. */
    public Map<String, ClusterRegistration> clusters() {
        return Collections.unmodifiableMap(clusters);
    }

    public Map<String, ClusterProfile> profiles() {
        return Collections.unmodifiableMap(profiles);
    }

    public Optional<ScoreSheet> sheet(AppKey application) {
        return Optional.ofNullable(sheets.get(application));
    }

    /** The state built from the decision log: each application's newest decision that took effect. */
    public DecisionLogReducer decisionState() {
        return reducer;
    }

    /** Returns who was lead and when, according to the {@code decisions} topic, oldest first. */
    public List<LeadTermCollector.Term> terms() {
        return terms.all();
    }

    /** The moves of an application's components, oldest first. */
    public List<MoveCollector.Move> moves(AppKey application) {
        return moves.of(application);
    }

    public LastHomeIndex lastHomes() {
        return lastHomes;
    }

    /** Returns how the roll-outs of an application ended, by generation, as far as decisions and events still tell. */
    public Map<Long, RolloutResultIndex.Result> rolloutResults(AppKey application) {
        return rolloutResults.of(application, events.all());
    }

    public List<Event> events() {
        return events.all();
    }

    /** Returns the last report of a cluster's agent on a component. */
    public Optional<ComponentReport> report(String cluster, ComponentKey component) {
        return report(cluster, Report.COMPONENT_KEY + component);
    }

    /** Returns the last report on a component by the key of its record. */
    public Optional<ComponentReport> report(String cluster, String key) {
        return reports.component(cluster, key);
    }

    /** Returns an immutable copy of what a dry run needs of each cluster. */
    public Map<String, ClusterRecords> clusterRecords() {
        return clusterLog.all(clusters, profiles);
    }

    public SilenceCollector silences() {
        return silences;
    }

    /** Whether a cluster is silent or lost, or its agent has never reported. */
    public boolean isOffline(String cluster) {
        return reports.lastReport(cluster).isEmpty() || silences.of(cluster).isPresent() || silences.isLost(cluster);
    }

    public HealthChangeCollector healthChanges() {
        return healthChanges;
    }

    /** Returns when the newest version of an application was accepted, by the broker's clock. */
    public Optional<Instant> acceptedAt(AppKey application) {
        return Optional.ofNullable(acceptedAt.get(application));
    }

    public NetworkView network() {
        return network;
    }

    /** Returns the last heartbeat of a cluster. */
    public Optional<Heartbeat> heartbeat(String cluster) {
        return reports.heartbeat(cluster);
    }

    /** Returns the time of the agent's last report, in ms since 1970 by the broker's clock. */
    public Optional<Long> lastReport(String cluster) {
        return reports.lastReport(cluster);
    }

    /** Returns why the record at an offset of the {@code specs} topic was refused; empty = it was not. */
    public Optional<DeadLetter> refusedSpec(long offset) {
        return Optional.ofNullable(refusedSpecs.get(offset));
    }

    /**
     * Returns the generation that Intake found equal to the document at an offset of {@code specs}. Intake says so only in a
     * federation that seals, in an event, which expires.
     */
    public Optional<Long> unchangedGeneration(AppKey application, long offset) {
        return events.unchangedGeneration(application, offset);
    }

    /** Returns an application's last change if Intake refused it. */
    public Optional<RefusedVersion> refusedVersion(AppKey application) {
        return refusals.of(application, wishes.get(application));
    }

    /** Returns the names for which a change was refused at some time, whether or not an application has them. */
    public Set<AppKey> refusedNames() {
        return refusals.applications();
    }

    /** Returns the newest refused change that names no application, such as that of a tenant. */
    public Optional<RefusedVersion> refusedWithoutName() {
        return refusals.withoutName();
    }

    /**
     * Returns the newest decision that an agent's report or the {@code placements} topic refers to. If the
     * {@code decisions} topic ends before this decision, it has lost records.
     */
    public ReferencedStamp highestReferencedStamp() {
        return cited.values().stream().reduce(new ReferencedStamp(Stamp.NONE, "nothing"), FederationView::newer);
    }

    /**
     * Returns how many records of the {@code decisions} topic had the given outcome, such as {@code StaleEpoch} for
     * those that were ignored because a former lead wrote them.
     */
    public long refused(DecisionLogReducer.Verdict verdict) {
        return verdicts.getOrDefault(verdict, 0L);
    }

    /** Returns the newest event with one of these reasons. */
    public Optional<Event> lastEvent(String... reasons) {
        return events.newest(e -> List.of(reasons).contains(e.reason()));
    }

    /** Returns the newest event about a cluster with one of these reasons. */
    public Optional<Event> lastEventOf(String cluster, String... reasons) {
        return events.newest(
                e -> cluster.equals(e.cluster()) && List.of(reasons).contains(e.reason()));
    }

    /** Returns how many records could not be parsed. */
    public long unreadable() {
        return unreadable;
    }

    /**
     * Returns the version of each process that has written records, by its display name; an empty version = the process
     * did not report it.
     */
    public Map<String, String> versions() {
        Map<String, String> versions = writers.all();
        clusters.keySet()
                .forEach(cluster -> heartbeat(cluster)
                        .ifPresent(last -> versions.put(
                                "the agent of " + cluster, Objects.requireNonNullElse(last.version(), ""))));
        return versions;
    }

    /** Returns what the API server of a cluster serves; empty = no agent of the cluster has reported it. */
    public Optional<ServedApi> servedApi(String cluster) {
        return reports.servedApi(cluster);
    }

    /** Returns the claims that the agents keep as a safety net, by cluster. */
    public Map<String, List<ExpiringClaim>> expiringClaims() {
        return reports.expiringClaims();
    }
}
