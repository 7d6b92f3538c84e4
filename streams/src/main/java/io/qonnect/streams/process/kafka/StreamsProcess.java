package io.qonnect.streams.process.kafka;

import io.qonnect.connections.KeyringFile;
import io.qonnect.connections.LogThrottle;
import io.qonnect.connections.kafka.AuthFailureExplainer;
import io.qonnect.connections.kafka.topics.TopicAdmin;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.topic.TopicMisconfigurationLogger;
import io.qonnect.kb.topic.TopicSpec;
import io.qonnect.kb.topic.Topics;
import io.qonnect.streams.assess.RegisteredClusters;
import io.qonnect.streams.assess.kafka.AssessTopology;
import io.qonnect.streams.assess.kafka.ReadingsTopicReader;
import io.qonnect.streams.intake.IntakeCore;
import io.qonnect.streams.intake.SealingSetup;
import io.qonnect.streams.intake.kafka.IntakeTopology;
import io.qonnect.streams.intake.kafka.KeysTopicReader;
import io.qonnect.streams.intake.kafka.VersionsTopicReader;
import io.qonnect.streams.kafka.ClustersTopicReader;
import io.qonnect.streams.kafka.PollTimeoutPolicy;
import io.qonnect.streams.kafka.ReadyFileUpdater;
import io.qonnect.streams.kafka.StateStoreFactory;
import io.qonnect.streams.kafka.StreamsClientSupplier;
import io.qonnect.streams.kafka.StreamsProperties;
import io.qonnect.streams.kafka.StreamsSettings;
import io.qonnect.streams.kafka.TopicEndQuery;
import io.qonnect.streams.score.kafka.ScoreTopology;
import io.qonnect.telemetry.KeyFileGauges;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the two Kafka Streams applications of one process. {@code qonnect-assess} summarises the state of each cluster.
 * {@code qonnect-score} validates submitted applications and rates the clusters for their components.
 */
public final class StreamsProcess implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StreamsProcess.class);
    private static final TopicMisconfigurationLogger FINDINGS = new TopicMisconfigurationLogger(LOG::warn, LOG::info);
    private static final Duration TOPICS_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration RETRY_TIME = Duration.ofSeconds(30);
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

    private final Admin admin;
    private final KafkaStreams assess;
    private final KafkaStreams score;
    private final ReadyFileUpdater readiness;

    private StreamsProcess(Admin admin, KafkaStreams assess, KafkaStreams score, ReadyFileUpdater readiness) {
        this.admin = admin;
        this.assess = assess;
        this.score = score;
        this.readiness = readiness;
    }

    /**
     * Creates missing topics and starts both applications. Returns before they are running.
     *
     * @param onFailure called from any thread when an application has failed for good
     */
    public static StreamsProcess start(StreamsSettings settings, Runnable onFailure) {
        Admin admin = Admin.create(
                settings.kafka().client(Map.of(AdminClientConfig.CLIENT_ID_CONFIG, settings.name() + "-admin")));
        ClustersTopicReader clusters = new ClustersTopicReader(settings.kafka(), settings.name());
        TopicSetup topics = awaitTopics(admin, settings.partitions(), clusters);
        ReadyFileUpdater readiness = new ReadyFileUpdater(settings.readyFile(), onFailure);
        Topology assess = AssessTopology.of(
                settings.name(),
                settings.assess(),
                settings.assessTick(),
                System::nanoTime,
                clusters,
                offset -> new ReadingsTopicReader(settings.kafka(), settings.name(), offset),
                topics.leftOut());
        PollTimeoutPolicy pollTimeoutPolicy = new PollTimeoutPolicy(settings.scoreTick(), System::nanoTime);
        Topology score = new Topology();
        VersionsTopicReader versions = new VersionsTopicReader(settings.kafka(), settings.name());
        KeyringFile keys = settings.keysFile();
        if (keys != null) {
            KeyFileGauges.register(keys::keyCount, keys::isUsable);
        }
        SealingSetup sealing =
                new SealingSetup(settings.sealing(), new KeysTopicReader(settings.kafka(), settings.name()), versions);
        IntakeTopology.addTo(
                score,
                settings.name(),
                new TopicEndQuery(admin, Topics.SPECS),
                () -> new IntakeCore(versions, sealing),
                settings::readKeys,
                pollTimeoutPolicy);
        ScoreTopology.addTo(score, settings.name(), pollTimeoutPolicy);
        StreamsClientSupplier clients =
                new StreamsClientSupplier(settings.name(), topic -> ensureTopic(admin, topic), pollTimeoutPolicy);
        StreamsProcess process = new StreamsProcess(
                admin,
                withFailureHandlers(
                        Topics.ASSESS_GROUP,
                        new KafkaStreams(assess, properties(settings, Topics.ASSESS_GROUP, topics, true), clients),
                        readiness),
                withFailureHandlers(
                        Topics.SCORE_GROUP,
                        new KafkaStreams(score, properties(settings, Topics.SCORE_GROUP, topics, false), clients),
                        readiness),
                readiness);
        process.assess.start();
        process.score.start();
        return process;
    }

    /** Creates a topic of this project unless it exists. */
    private static void ensureTopic(Admin admin, String topic) {
        new TopicAdmin(admin, TOPICS_TIMEOUT).ensure(Topics.spec(topic).stream().toList());
    }

    /**
     * Adds handlers that end the process when the application fails, so that the process is restarted. Replacing only
     * the failed thread is not enough. A new thread needs new clients, and clients cannot be created while no broker
     * name resolves. The application would then have no threads and still report RUNNING.
     */
    public static KafkaStreams withFailureHandlers(String id, KafkaStreams streams, ReadyFileUpdater readiness) {
        streams.setUncaughtExceptionHandler(e -> {
            if (isCommitOfDeletedTopic(e)) {
                LOG.info("A stream thread is replaced, because the topic of a cluster was deleted application={}", id);
                return StreamThreadExceptionResponse.REPLACE_THREAD;
            }
            AuthFailureExplainer.of(e)
                    .ifPresentOrElse(
                            why -> LOG.error("A Kafka Streams application failed application={} reason={}", id, why),
                            () -> LOG.error("A stream thread failed and its application stops application={}", id, e));
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        streams.setStateListener((now, before) -> {
            LOG.info("Application changed state application={} from={} to={}", id, before, now);
            readiness.set(id, now == KafkaStreams.State.RUNNING);
            if (now == KafkaStreams.State.ERROR) {
                readiness.failed();
            }
        });
        return streams;
    }

    /** Whether a task has failed to commit the offset that Kafka Streams still keeps for a deleted topic of reports. A new task has no such offset. */
    private static boolean isCommitOfDeletedTopic(Throwable failure) {
        return failure.getCause() instanceof IllegalStateException cause
                && String.valueOf(cause.getMessage()).startsWith("Partition " + Topics.REPORTS_PREFIX);
    }

    /**
     * Broker and topic properties that the applications depend on.
     *
     * @param replication replication factor of internal topics, the same as that of the other topics
     * @param shortestSession shortest session timeout that the brokers allow
     * @param leftOut report topics that are ignored because they have more than one partition
     * @param changelogs settings for internal topics
     */
    private record TopicSetup(
            int replication, Duration shortestSession, Set<String> leftOut, Map<String, String> changelogs) {}

    private static Properties properties(
            StreamsSettings settings, String id, TopicSetup topics, boolean followsReports) {
        Properties all =
                StreamsProperties.of(settings, id, topics.replication(), topics.shortestSession(), followsReports);
        all.putAll(topics.changelogs());
        return all;
    }

    /**
     * Prepares the topics, and tries again for a limited time after the first failure. In a new installation the Kafka
     * user and its permissions appear after the broker has started.
     */
    private static TopicSetup awaitTopics(Admin admin, int partitions, ClustersTopicReader clusters) {
        Long firstFailure = null;
        LogThrottle throttle = new LogThrottle();
        while (true) {
            try {
                return prepareTopics(admin, partitions, clusters);
            } catch (IllegalStateException | KafkaException e) {
                long now = System.nanoTime();
                if (firstFailure == null) {
                    firstFailure = now;
                }
                if (now - firstFailure >= RETRY_TIME.toNanos()
                        || Thread.currentThread().isInterrupted()) {
                    admin.close(Duration.ZERO);
                    throw e;
                }
                String why = AuthFailureExplainer.of(e).orElse(String.valueOf(e.getMessage()));
                if (throttle.isDue(why, now)) {
                    LOG.warn("The Kafka topics cannot be checked yet; retrying why={}", why);
                }
                LockSupport.parkNanos(RETRY_PAUSE.toNanos());
            }
        }
    }

    private static TopicSetup prepareTopics(Admin admin, int partitions, ClustersTopicReader clusters) {
        TopicAdmin topics = new TopicAdmin(admin, TOPICS_TIMEOUT);
        topics.ensure(Topics.shared(partitions));
        topics.ensure(missing(topics.names(), clusters.read()));
        FINDINGS.log(topics.check(Topics.shared()));
        return new TopicSetup(
                topics.replication(Topics.SPECS),
                topics.shortestSession(),
                leftOut(topics),
                StateStoreFactory.changelogs(topics.configOverrides(Topics.APPLICATIONS)));
    }

    /**
     * Returns the topics that registered clusters need but that do not exist. Such topics were deleted, and nothing
     * else creates them again after the cluster has joined.
     */
    private static List<TopicSpec> missing(Set<String> existingTopics, RegisteredClusters members) {
        return members.names().stream()
                .filter(DnsLabel::is)
                .flatMap(cluster -> Topics.ofCluster(cluster).stream())
                .filter(topic -> !existingTopics.contains(topic.name()))
                .toList();
    }

    private static Set<String> leftOut(TopicAdmin topics) {
        Set<String> reports = topics.names().stream()
                .filter(name -> Topics.clusterOfReports(name).isPresent())
                .collect(Collectors.toSet());
        Set<String> leftOut = new TreeSet<>();
        topics.partitions(reports).forEach((topic, partitions) -> {
            if (partitions != 1) {
                leftOut.add(topic);
                LOG.warn(
                        "A report topic is left out: it must have one partition, and no cluster joined with it"
                                + " topic={} partitions={}",
                        topic,
                        partitions);
            }
        });
        return leftOut;
    }

    public boolean isReady() {
        return readiness.isReady();
    }

    @Override
    public void close() {
        readiness.clear();
        score.close(CLOSE_TIMEOUT);
        assess.close(CLOSE_TIMEOUT);
        admin.close(Duration.ZERO);
    }
}
