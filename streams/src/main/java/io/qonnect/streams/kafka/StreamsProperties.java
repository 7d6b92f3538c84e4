package io.qonnect.streams.kafka;

import io.qonnect.connections.kafka.topics.ProducerOrderingConfig;
import io.qonnect.kb.record.ProductVersion;
import io.qonnect.kb.topic.StreamsInstanceId;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.processor.WallclockTimestampExtractor;

/** Kafka Streams settings of an application. Comments explain where a value differs from the default. */
public final class StreamsProperties {
    /** Upper limit for a record and a changelog entry, in bytes. */
    static final int MAX_RECORD_BYTES = 4 * 1024 * 1024;

    /**
     * Linger time that batches the outputs and changelog entries of one record into one request. Sending separate
     * requests would cost far more than this delay.
     */
    private static final int LINGER_MILLIS = 1;

    /** Batch size in bytes, so that a burst of records needs few requests. */
    private static final int BATCH = 64 * 1024;

    /**
     * Connection timeout. Even a busy broker accepts a connection within this time, so a longer timeout would only
     * delay the detection of a dead host.
     */
    private static final int CONNECT_MILLIS = 2000;

    private StreamsProperties() {}

    /**
     * Returns the settings of one application.
     *
     * @param replication replication factor of internal topics
     * @param shortestSession shortest session timeout that the brokers allow
     * @param followsReports whether the application reads the report topics
     */
    public static Properties of(
            StreamsSettings settings,
            String applicationId,
            int replication,
            Duration shortestSession,
            boolean followsReports) {
        Properties p = new Properties();
        p.put(StreamsConfig.APPLICATION_ID_CONFIG, applicationId);
        // Kafka Streams passes these settings on to its clients
        p.putAll(settings.kafka().client(Map.of()));
        p.put(StreamsConfig.CLIENT_ID_CONFIG, settings.name() + "-" + applicationId);
        p.put(StreamsConfig.STATE_DIR_CONFIG, settings.stateDir().toString());
        p.put(CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG, CONNECT_MILLIS);
        p.put(CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG, CONNECT_MILLIS);
        // processing a record twice is harmless, while exactly-once would delay every output until the next commit
        p.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.AT_LEAST_ONCE);
        // the newer group protocol does not support pattern subscriptions
        p.put(StreamsConfig.GROUP_PROTOCOL_CONFIG, "classic");
        p.put(StreamsConfig.NUM_STREAM_THREADS_CONFIG, 1);
        // no standby tasks: changelogs are short, so a takeover is fast anyway, and standbys would make each instance
        // hold the state of the others in memory
        p.put(StreamsConfig.NUM_STANDBY_REPLICAS_CONFIG, 0);
        p.put(StreamsConfig.REPLICATION_FACTOR_CONFIG, replication);
        // do not wait for records of idle partitions: most of the report topics are idle at any moment
        p.put(StreamsConfig.MAX_TASK_IDLE_MS_CONFIG, followsReports ? -1L : 0L);
        p.put(
                StreamsConfig.COMMIT_INTERVAL_MS_CONFIG,
                settings.commitInterval(followsReports).toMillis());
        // timers run between polls. While work is pending, PollTimeoutPolicy shortens the polls further
        p.put(StreamsConfig.POLL_MS_CONFIG, settings.assessTick().toMillis());
        // no cache: the processors already keep their state in memory, and a cache would delay changelog writes until a
        // commit
        p.put(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, 0);
        p.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.ByteArraySerde.class);
        p.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.ByteArraySerde.class);
        // records of other producers may lack a timestamp, and the default extractor would throw
        p.put(StreamsConfig.DEFAULT_TIMESTAMP_EXTRACTOR_CLASS_CONFIG, WallclockTimestampExtractor.class);
        // a record that Kafka refuses must not fail the task again and again
        p.put(StreamsConfig.PRODUCTION_EXCEPTION_HANDLER_CLASS_CONFIG, WriteFailureHandler.class);
        p.put(WriteFailureHandler.SOURCE, settings.name());
        // There are no global stores, but without this setting Kafka Streams warns about them at every start. Its
        // partition assignor repeats the check on the consumer's settings.
        String handlerForGlobalStores = "processing.exception.handler.global.enabled";
        p.put(handlerForGlobalStores, true);
        p.put(StreamsConfig.mainConsumerPrefix(handlerForGlobalStores), true);
        // also read what was published before the first start
        p.put(StreamsConfig.consumerPrefix(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG), "earliest");
        // use static group membership, so that a restarted instance rejoins within a second, without a rebalance
        p.put(
                StreamsConfig.mainConsumerPrefix(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG),
                new StreamsInstanceId(settings.name(), ProductVersion.CURRENT).text());
        p.put(
                StreamsConfig.mainConsumerPrefix(ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG),
                Math.toIntExact(settings.sessionTimeout(shortestSession).toMillis()));
        p.put(
                StreamsConfig.mainConsumerPrefix(ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG),
                Math.toIntExact(settings.heartbeat().toMillis()));
        p.put(
                StreamsConfig.mainConsumerPrefix(ConsumerConfig.RETRY_BACKOFF_MS_CONFIG),
                settings.retryBackoff().toMillis());
        if (followsReports) {
            // new report topics are found by refreshing the metadata
            p.put(
                    StreamsConfig.mainConsumerPrefix(ConsumerConfig.METADATA_MAX_AGE_CONFIG),
                    settings.metadataAge().toMillis());
            // most reports are small heartbeats: fetch several at once, as a fetch costs the broker far more than a
            // heartbeat
            p.put(StreamsConfig.mainConsumerPrefix(ConsumerConfig.FETCH_MIN_BYTES_CONFIG), 16 * 1024);
            p.put(StreamsConfig.mainConsumerPrefix(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG), (int)
                    settings.reportBatchTime().toMillis());
        } else {
            p.put(StreamsConfig.mainConsumerPrefix(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG), (int)
                    settings.profile().fetchWait().toMillis());
        }
        p.put(StreamsConfig.producerPrefix(ProducerConfig.LINGER_MS_CONFIG), LINGER_MILLIS);
        p.put(StreamsConfig.producerPrefix(ProducerConfig.BATCH_SIZE_CONFIG), BATCH);
        p.put(StreamsConfig.producerPrefix(ProducerConfig.ACKS_CONFIG), "all");
        p.put(
                StreamsConfig.producerPrefix(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION),
                ProducerOrderingConfig.MAX_IN_FLIGHT_REQUESTS);
        // allow the topics' record size, or a large accepted wish could not be written
        p.put(StreamsConfig.producerPrefix(ProducerConfig.MAX_REQUEST_SIZE_CONFIG), MAX_RECORD_BYTES);
        return p;
    }
}
