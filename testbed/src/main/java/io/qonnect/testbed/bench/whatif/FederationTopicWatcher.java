package io.qonnect.testbed.bench.whatif;

import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.dryrun.simulation.DryRunInput;
import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.reading.FactConverter;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.kb.topic.Topics;
import io.qonnect.qos.sheet.Scorer;
import io.qonnect.testbed.bench.observe.MeasurementFailedException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Follows the topics of a federation, and waits until it has settled. */
final class FederationTopicWatcher implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /**
     * Time without new records after which the federation counts as settled; a lead reacts to its inputs well within
     * this time.
     */
    private static final Duration QUIET = Duration.ofSeconds(1);

    private static final Set<String> BUSY = Set.of(Topics.DECISIONS, Topics.SCORE_SHEETS, Topics.APPLICATIONS);

    /**
     * The event reasons that mean that a lead stops placing components on a cluster. {@link #OPENS} lists the reasons
     * that mean that the lead uses the cluster again.
     */
    private static final Set<String> CLOSES =
            Set.of(EventReasons.CLUSTER_SUSPECTED, EventReasons.CLUSTER_LOST, EventReasons.CLUSTER_RETURNING);

    private static final Set<String> OPENS =
            Set.of(EventReasons.CLUSTER_APPEARED, EventReasons.CLUSTER_RECOVERED, EventReasons.CLUSTER_RETURNED);

    private final FederationView view = new FederationView();
    private final TopicFollower follower;
    private final Set<String> suspectedClusters = new TreeSet<>();
    private final List<Event> hiccups = new ArrayList<>();
    private final List<Decision> decisions = new ArrayList<>();
    private final Map<String, Map<String, String>> nodeLabels = new TreeMap<>();
    private long lastWritten = System.nanoTime();

    FederationTopicWatcher(String bootstrapServers) {
        follower = new TopicFollower(
                KafkaConnectionSettings.open(bootstrapServers),
                topic -> DryRunSnapshot.reads(topic) || BUSY.contains(topic) || topic.equals(Topics.EVENTS),
                this::take);
        follower.readToEnd();
    }

    private void take(TopicRecord entry) {
        view.accept(entry);
        byte[] value = entry.value();
        if (value == null) {
            return;
        }
        lastWritten = BUSY.contains(entry.topic()) ? System.nanoTime() : lastWritten;
        if (entry.topic().equals(Topics.EVENTS)) {
            Json.tryRead(value, Event.class).ifPresent(this::take);
        } else if (entry.topic().equals(Topics.DECISIONS)) {
            Json.tryRead(value, Decision.class).ifPresent(decisions::add);
        } else if (String.valueOf(entry.key()).startsWith(Report.NODE_KEY)) {
            Json.tryRead(value, Report.class)
                    .map(Report::node)
                    .ifPresent(node -> nodeLabels.put(
                            Topics.clusterOfReports(entry.topic()).orElseThrow(), node.labels()));
        }
    }

    private void take(Event event) {
        String cluster = event.cluster();
        if (cluster != null && CLOSES.contains(event.reason())) {
            suspectedClusters.add(cluster);
            hiccups.add(event);
        } else if (cluster != null && OPENS.contains(event.reason())) {
            suspectedClusters.remove(cluster);
        } else if (event.reason().equals(EventReasons.LEADER_CHANGED)) {
            suspectedClusters.clear();
            hiccups.add(event);
        }
    }

    FederationView view() {
        return view;
    }

    Map<String, String> nodeLabels(String cluster) {
        return nodeLabels.getOrDefault(cluster, Map.of());
    }

    /** Starts a new observation period: clears the unplanned events and the decisions recorded so far. */
    void startObservation() {
        hiccups.clear();
        decisions.clear();
    }

    /**
     * Returns the events since {@link #startObservation} that may have spoiled a prediction: a healthy cluster seemed
     * silent, or the leader changed.
     *
     * @param lost the clusters that were silenced on purpose; their events are left out
     */
    List<String> unplannedEvents(Collection<String> lost) {
        return hiccups.stream()
                .filter(event -> event.cluster() == null || !lost.contains(event.cluster()))
                .map(Event::message)
                .toList();
    }

    /** Returns the decisions since the last call of {@link #startObservation}. */
    List<Decision> decisions() {
        return List.copyOf(decisions);
    }

    void await(String what, BooleanSupplier done) {
        await(() -> done.getAsBoolean() ? Optional.empty() : Optional.of(what));
    }

    /**
     * Waits until the federation has finished reacting to a change. Cluster state, scores, decisions and agents'
     * reports must agree. No application, score or decision may have been written for {@link #QUIET}.
     *
     * @param lost the clusters that were silenced on purpose, and that the lead must have noticed as silent
     */
    void awaitSettled(Collection<String> lost) {
        lastWritten = System.nanoTime();
        await(() -> {
            if (System.nanoTime() - lastWritten < QUIET.toNanos()) {
                return Optional.of("the end of decisions and score sheets");
            }
            follower.readToEnd();
            return System.nanoTime() - lastWritten < QUIET.toNanos()
                    ? Optional.of("the end of decisions")
                    : unsettled(lost);
        });
    }

    private void await(Supplier<Optional<String>> awaited) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        for (Optional<String> what = awaited.get(); what.isPresent(); what = awaited.get()) {
            if (System.nanoTime() > end) {
                throw new MeasurementFailedException("waited " + TIMEOUT.toSeconds() + " s in vain for " + what.get());
            }
            follower.pollMore(Duration.ofMillis(200));
        }
    }

    private Optional<String> unsettled(Collection<String> lost) {
        DryRunInput dryRunInput = DryRunSnapshot.of(view).situation();
        return Stream.concat(
                        view.clusters().keySet().stream()
                                .filter(cluster -> !isCurrent(cluster, lost.contains(cluster)))
                                .map(cluster -> "the profile and the liveness of " + cluster),
                        view.wishes().values().stream()
                                .filter(wish ->
                                        !hasSettledCopies(wish, lost) || !isScored(wish.application(), dryRunInput))
                                .map(wish -> "the copies and the score sheet of " + wish.application()))
                .findFirst();
    }

    private boolean isCurrent(String cluster, boolean lost) {
        ClusterProfile profile = view.profiles().get(cluster);
        ClusterRegistration declared = Objects.requireNonNull(view.clusters().get(cluster));
        long requested = view.decisionState().decisions().values().stream()
                .flatMap(decision -> decision.copies().stream())
                .filter(copy -> copy.cluster().equals(cluster))
                .mapToLong(copy -> copy.request().cpuMillis())
                .sum();
        return profile != null
                && profile.registered()
                && profile.ready() != lost
                && suspectedClusters.contains(cluster) == lost
                && profile.cordoned() == declared.closed()
                && (lost || profile.capacity().requested().cpuMillis() == requested)
                && declared.facts().entrySet().stream()
                        .allMatch(fact -> Objects.equals(
                                FactConverter.declared(fact.getKey(), fact.getValue())
                                        .value(),
                                profile.fact(fact.getKey()).value()));
    }

    private boolean hasSettledCopies(Wish wish, Collection<String> lost) {
        Decision decision = view.decisionState().decision(wish.application()).orElse(null);
        return decision != null
                && decision.generation() == wish.generation()
                && decision.copies().stream()
                        .allMatch(copy -> lost.contains(copy.cluster())
                                ? copy.state() != CopyState.Serving
                                : serves(wish.application(), decision, copy));
    }

    private boolean serves(AppKey application, Decision decision, Copy copy) {
        return copy.state() == CopyState.Serving
                && decision.copiesOf(copy.component()).stream()
                                .filter(one -> one.state() == CopyState.Serving)
                                .count()
                        == 1
                && view.report(copy.cluster(), application.component(copy.component()))
                        .filter(report -> report.condition() == CopyCondition.Available
                                && !report.stamp().isBelow(copy.stamp()))
                        .isPresent();
    }

    private boolean isScored(AppKey application, DryRunInput dryRunInput) {
        List<String> due = totals(Scorer.score(dryRunInput.scoreRequest(application, Instant.now())));
        return view.sheet(application)
                .map(FederationTopicWatcher::totals)
                .filter(due::equals)
                .isPresent();
    }

    private static List<String> totals(ScoreSheet sheet) {
        return sheet.components().stream()
                .flatMap(scores ->
                        scores.candidates().stream().map(one -> scores.component() + one.cluster() + one.total()))
                .toList();
    }

    @Override
    public void close() {
        follower.close();
    }
}
