package io.qonnect.it.lead;

import static java.util.Objects.requireNonNull;

import io.qonnect.connections.kafka.topics.ProducerOrderingConfig;
import io.qonnect.connections.kafka.topics.TopicAdmin;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.RecordHeaders;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.etcd.Etcd;
import io.qonnect.testbed.kafka.Broker;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * The environment of lead replicas: a broker and an etcd. The test itself writes the records of Intake, Score,
 * operators and agents.
 */
final class LeadEnvironment implements AutoCloseable {
    static final String SYSTEM = "it";
    private static final Resources NODE = new Resources(400_000, 8L << 40, 0, 11_000);

    final Broker broker;
    final Etcd etcd;
    private final KafkaProducer<byte[], byte[]> producer;
    private final ScheduledExecutorService beats = Executors.newSingleThreadScheduledExecutor();
    private final List<ScheduledFuture<?>> hearts = new ArrayList<>();
    private final Map<String, Long> sequences = new ConcurrentHashMap<>();

    LeadEnvironment(Path folder) {
        this(folder, Map.of());
    }

    /**
     * Starts the broker and etcd.
     *
     * @param detours additional listeners of the broker, see {@link Broker}
     */
    LeadEnvironment(Path folder, Map<Integer, Integer> detours) {
        broker = Broker.start("broker", folder.resolve("broker"), false, detours);
        etcd = Etcd.start(
                "etcd",
                ExternalToolProvider.ofUser().etcd(ProgressListener.SILENT),
                folder.resolve("etcd"),
                Etcd.Options.TEST);
        ensureTopics();
        producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        broker.bootstrapServers(),
                        "linger.ms",
                        0,
                        "max.in.flight.requests.per.connection",
                        ProducerOrderingConfig.MAX_IN_FLIGHT_REQUESTS,
                        "reconnect.backoff.max.ms",
                        200),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    private void ensureTopics() {
        try (var admin = broker.admin()) {
            new TopicAdmin(admin, Duration.ofSeconds(30)).ensure(Topics.shared());
        }
    }

    /** Deletes all records and clusters but keeps the servers. No lead may be running. */
    void renew() throws Exception {
        for (ScheduledFuture<?> heart : hearts) {
            heart.cancel(false);
        }
        hearts.clear();
        beats.submit(producer::flush).get(30, TimeUnit.SECONDS);
        try (var admin = broker.admin()) {
            Set<String> topics = admin.listTopics().names().get(30, TimeUnit.SECONDS);
            admin.deleteTopics(topics).all().get(30, TimeUnit.SECONDS);
        }
        ensureTopics();
    }

    /** Joins an edge cluster: creates its topics, registration and node, and starts its heartbeats. */
    void join(String cluster) {
        try (var admin = broker.admin()) {
            new TopicAdmin(admin, Duration.ofSeconds(30)).ensure(Topics.ofCluster(cluster));
        }
        send(
                Topics.CLUSTERS,
                cluster,
                Json.bytes(ClusterRegistration.open(cluster, Tier.edge, null, null, Map.of(), Map.of())));
        report(
                cluster,
                "node/node-1",
                Report.of(
                        "agent-1",
                        next(cluster),
                        NodeReport.builder("node-1")
                                .allocatable(NODE)
                                .requested(Resources.ZERO)
                                .build()));
        hearts.add(beats.scheduleAtFixedRate(() -> beat(cluster), 0, 250, TimeUnit.MILLISECONDS));
    }

    /** Deletes a topic and creates it again, empty. */
    void recreateTopic(String topic) throws Exception {
        try (var admin = broker.admin()) {
            admin.deleteTopics(Set.of(topic)).all().get(30, TimeUnit.SECONDS);
            admin.createTopics(Set.of(new NewTopic(topic, 1, (short) 1))).all().get(30, TimeUnit.SECONDS);
        }
    }

    private void beat(String cluster) {
        report(
                cluster,
                "heartbeat",
                Report.of("agent-1", next(cluster), Heartbeat.builder(250).build()));
    }

    /** Reports a copy as Available. */
    void available(AppKey app, Copy copy) {
        ComponentReport report = ComponentReport.builder(
                        app.component(copy.component()), copy.stamp(), copy.generation(), CopyCondition.Available)
                .podsScheduled(true)
                .readyReplicas(copy.replicas())
                .wantedReplicas(copy.replicas())
                .build();
        String key = "component/" + report.component();
        report(copy.cluster(), key, Report.of("agent-1", next(copy.cluster()), report));
    }

    private void report(String cluster, String key, Report report) {
        send(Topics.reports(cluster), key, Json.bytes(report));
    }

    private long next(String cluster) {
        return sequences.merge(cluster, 1L, Long::sum);
    }

    /** Returns a wish for an application with one component, {@code front}. */
    static Wish wish(String app, long generation) {
        return new SpecBuilder()
                .component(Bookinfo.component("front", Tier.edge))
                .only(Objective.energy)
                .wish(AppKey.parse(app), generation);
    }

    void publishWish(String app, long generation) {
        send(Topics.APPLICATIONS, AppKey.parse(app).toString(), Json.bytes(wish(app, generation)));
    }

    /** Publishes a score sheet with the given clusters, best first. */
    void publishSheet(String app, long generation, String... clusters) {
        List<CandidateCluster> candidates = new ArrayList<>();
        for (String cluster : clusters) {
            candidates.add(TestRecords.candidate(cluster, 1.0 - candidates.size() * 0.4, 0, List.of()));
        }
        ScoreSheet sheet = TestRecords.sheet(
                AppKey.parse(app),
                generation,
                generation,
                RankingAlgorithm.Borda,
                false,
                List.of(ComponentScores.withoutOffers("front", candidates, candidates.size(), Map.of(), List.of())));
        send(Topics.SCORE_SHEETS, AppKey.parse(app).toString(), Json.bytes(sheet));
    }

    /** Publishes an application and a score sheet with the given clusters. */
    void publish(String app, long generation, String... clusters) {
        publishWish(app, generation);
        publishSheet(app, generation, clusters);
    }

    void send(String topic, String key, byte @Nullable [] value) {
        ProducerRecord<byte[], byte[]> record =
                new ProducerRecord<>(topic, key.getBytes(StandardCharsets.UTF_8), value);
        RecordHeaders.addTo(record.headers(), RecordHeaders.of("test", "test", "1", Instant.now(), null));
        send(record);
    }

    void send(ProducerRecord<byte[], byte[]> record) {
        var _ = producer.send(record);
    }

    void flush() {
        producer.flush();
    }

    /** Returns all records of a topic up to its present end, partition by partition. */
    List<ConsumerRecord<byte[], byte[]>> records(String topic) {
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        // With "earliest", the consumer continues at the new start of the log if the log is trimmed while it is being
        // read.
        Map<String, Object> settings =
                Map.of("bootstrap.servers", broker.bootstrapServers(), "auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            List<TopicPartition> partitions = new ArrayList<>();
            for (PartitionInfo info : consumer.partitionsFor(topic)) {
                partitions.add(new TopicPartition(topic, info.partition()));
            }
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            while (partitions.stream().anyMatch(p -> consumer.position(p) < requireNonNull(ends.get(p)))) {
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
            }
        }
        return records;
    }

    /** Reads and folds the decision log. */
    Log log() {
        DecisionLogReducer fold = new DecisionLogReducer();
        List<Decision> effective = new ArrayList<>();
        int others = 0;
        for (ConsumerRecord<byte[], byte[]> record : records(Topics.DECISIONS)) {
            Decision decision = Json.tryRead(record.value(), Decision.class).orElseThrow();
            if (fold.accept(record.offset(), decision) == DecisionLogReducer.Verdict.Effective) {
                effective.add(decision);
            } else {
                others++;
            }
        }
        return new Log(fold, effective, others);
    }

    /**
     * The folded decision log.
     *
     * @param fold state of the fold
     * @param effective effective records in order
     * @param others number of other records
     */
    record Log(DecisionLogReducer fold, List<Decision> effective, int others) {
        /** Returns the cluster of the application's only copy; empty = no decision yet. */
        String place(String app) {
            return fold.decision(AppKey.parse(app))
                    .map(decision -> decision.copies().isEmpty()
                            ? "none"
                            : decision.copies().get(0).cluster())
                    .orElse("");
        }
    }

    @Override
    public void close() {
        beats.shutdownNow();
        producer.close(Duration.ZERO);
        etcd.close();
        broker.close();
    }
}
