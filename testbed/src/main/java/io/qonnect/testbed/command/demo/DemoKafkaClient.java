package io.qonnect.testbed.command.demo;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.application.ApplicationExporter;
import io.qonnect.client.changes.input.ClusterRegistrationEditor;
import io.qonnect.client.kafka.RecordSender;
import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.usage.SavingsAggregator;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.reading.Reading;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The demonstration's access to Kafka. Publishes the application as a user would, and reads back where its components
 * are placed and which clusters are ready.
 */
final class DemoKafkaClient implements AutoCloseable {
    private static final List<String> TOPICS =
            List.of(Topics.APPLICATIONS, Topics.DECISIONS, Topics.CLUSTERS, Topics.CLUSTER_PROFILES);

    private final Application application;
    private final KafkaConnectionSettings kafka;
    private final RecordSender sender;
    private final FederationView view = new FederationView();
    private final TopicFollower follower;

    DemoKafkaClient(KafkaConnectionSettings kafka, Application application) {
        this.application = application;
        this.kafka = kafka;
        this.sender = new RecordSender(kafka, "cli", "demo");
        this.follower = new TopicFollower(
                kafka, t -> TOPICS.contains(t) || Topics.clusterOfReports(t).isPresent(), view::accept);
    }

    /**
     * Publishes a version of the application whose placement optimizes only the given objective, such as cost. Returns
     * the offset of the record, which is also the number of that version.
     */
    long wish(Objective objective) {
        return publish(document(objective));
    }

    /**
     * Publishes the application with the objective of least carbon and a cooldown of one second, so that it moves
     * promptly.
     */
    void publishWithCarbonObjective() {
        ObjectNode document = document(Objective.carbon);
        document.withObject("/spec/qos").put("algorithm", RankingAlgorithm.Proportional.name());
        document.withObject("/spec/rescheduling").put("cooldown", "1s");
        publish(document);
    }

    private ObjectNode document(Objective objective) {
        return ApplicationExporter.document(application.key(), application.spec(), Map.of(objective, 1.0));
    }

    private long publish(ObjectNode document) {
        return sender.send(Topics.SPECS, "io.qonnect.spec.v1", application.key().toString(), Json.bytes(document))
                .offset();
    }

    /**
     * Removes the fixed carbon intensity from each cluster's registration. It would override the changing values that
     * {@link #publishReading} sends.
     */
    void removeDeclaredCarbon() {
        follower.readToEnd();
        view.clusters()
                .forEach((name, declared) -> sender.send(
                        Topics.CLUSTERS,
                        "io.qonnect.cluster.v1",
                        name,
                        Json.bytes(ClusterRegistrationEditor.apply(declared, Map.of(Metric.CARBON.id(), "")))));
    }

    void publishReading(Map<String, Object> reading) {
        sender.send(Topics.READINGS, Reading.TYPE, "demo", Json.bytes(reading));
    }

    /** Waits until the {@code history} topic has a move after the time {@code since}; returns false on timeout. */
    boolean awaitRecordedMove(Instant since, Duration atMost) {
        long end = System.nanoTime() + atMost.toNanos();
        SavingsAggregator aggregator = new SavingsAggregator(since, application.key()::equals);
        try (TopicFollower history = new TopicFollower(kafka, Topics.HISTORY::equals, aggregator::accept)) {
            history.readToEnd();
            while (aggregator.savings().moves().isEmpty() && System.nanoTime() - end < 0) {
                history.pollMore(Duration.ofMillis(200));
            }
        }
        return !aggregator.savings().moves().isEmpty();
    }

    /** Reads all topics to their end and returns their state. */
    FederationView now() {
        follower.readToEnd();
        return view;
    }

    /** Reads the topics until a condition is true; returns false on timeout. */
    boolean await(Duration atMost, Predicate<FederationView> condition) {
        long end = System.nanoTime() + atMost.toNanos();
        follower.readToEnd();
        while (!condition.test(view)) {
            if (System.nanoTime() - end > 0) {
                return false;
            }
            follower.pollMore(Duration.ofMillis(50));
        }
        return true;
    }

    /**
     * Waits until the newest placement decision shows all moves as finished; returns false on timeout. Each component
     * must be Serving in one cluster, and must not be Preparing or Draining in any other.
     */
    boolean awaitServing(Duration atMost) {
        return await(
                atMost,
                seen -> seen.decisionState()
                        .decision(application.key())
                        .filter(decision -> decision.copies().stream()
                                        .filter(copy -> copy.state() == CopyState.Serving)
                                        .count()
                                == application.spec().components().size())
                        .filter(decision -> decision.copies().stream()
                                .noneMatch(copy ->
                                        copy.state() == CopyState.Preparing || copy.state() == CopyState.Draining))
                        .isPresent());
    }

    /** Returns why each component was placed in its cluster, as stated in the application's current decision. */
    Map<String, List<String>> reasons() {
        Map<String, List<String>> why = new LinkedHashMap<>();
        now().decisionState()
                .decision(application.key())
                .ifPresent(d -> d.choices().forEach(c -> why.put(c.component(), c.why())));
        return why;
    }

    /** Returns the name of the lead (the process that decides placements) that was elected last; empty if none was. */
    Optional<String> lead() {
        var terms = now().terms();
        return terms.isEmpty()
                ? Optional.empty()
                : Optional.of(terms.get(terms.size() - 1).lead());
    }

    @Override
    public void close() {
        sender.close();
        follower.close();
    }
}
