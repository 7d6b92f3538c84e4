package io.qonnect.routes.kafka;

import io.qonnect.connections.TimeoutProfile;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.connections.kafka.topics.ProducerOrderingConfig;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Settings of this replica's Kafka clients.
 *
 * @param access addresses and credentials of Kafka
 * @param name name of this replica; used in client ids and as the source of records
 * @param silence time after which an unacknowledged append has failed
 * @param profile determines how often Kafka is polled while the replica is idle
 */
public record KafkaSettings(KafkaConnectionSettings access, String name, Duration silence, TimeoutProfile profile) {
    /** Maximum size of a record in bytes, as allowed by the topics. */
    public static final int MAX_RECORD_BYTES = 4 * 1024 * 1024;

    /** Room for key, headers and framing within {@link #MAX_RECORD_BYTES}. */
    static final int RECORD_OVERHEAD = 4 * 1024;

    /** Batch size in bytes, large enough to send a burst in few requests. */
    public static final int BATCH = 128 * 1024;

    /**
     * Request timeout. A broker whose host is lost neither answers nor closes its connections. Kafka moves the
     * partitions of such a broker to other brokers after 9 s, so requests must time out before then. A shorter timeout
     * would gain nothing and would abort requests to slow brokers.
     */
    public static final int REQUEST_TIMEOUT_MILLIS = 5_000;

    /**
     * Connect timeout. A running host accepts connections at once, even if its broker is busy. The timeout allows for a
     * lost packet, which TCP resends after one second.
     */
    public static final int CONNECT_TIMEOUT_MILLIS = 2_000;

    /**
     * The {@code fetch.max.wait.ms} of consumers that read a single partition. Other consumers use the shorter
     * {@link TimeoutProfile#fetchWait}, because a partition that moves to another broker must wait until the pending
     * fetch to that broker returns. With a single partition there is no such fetch.
     */
    public static final int LONG_FETCH_WAIT_MILLIS = 5_000;

    /**
     * The {@code request.timeout.ms} of consumers that use {@link #LONG_FETCH_WAIT_MILLIS}. It is longer than that
     * wait, but shorter than the 9 s after which Kafka moves the partitions of a dead broker.
     */
    public static final int LONG_FETCH_TIMEOUT_MILLIS = 8_000;

    static final int RECORDS_PER_POLL = 500;

    private static final int BACKOFF_MILLIS = 20;
    private static final int MAX_BACKOFF_MILLIS = 500;

    /**
     * Returns the interval at which the topics are listed, which is the longest time until a new topic is discovered.
     */
    Duration topicListInterval() {
        return profile.choose(Duration.ofSeconds(5), Duration.ofSeconds(2));
    }

    /**
     * Returns how long a standby replica waits between fetches. One fetch then brings the heartbeats of all clusters.
     */
    Duration standbyDelay() {
        return profile.choose(Duration.ofSeconds(1), Duration.ofMillis(250));
    }

    private Map<String, Object> common(String use) {
        Map<String, Object> config = new HashMap<>();
        config.put(AdminClientConfig.CLIENT_ID_CONFIG, name + "-" + use);
        config.put(AdminClientConfig.RECONNECT_BACKOFF_MS_CONFIG, BACKOFF_MILLIS);
        config.put(AdminClientConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG, MAX_BACKOFF_MILLIS);
        config.put(AdminClientConfig.RETRY_BACKOFF_MS_CONFIG, BACKOFF_MILLIS);
        config.put(AdminClientConfig.RETRY_BACKOFF_MAX_MS_CONFIG, MAX_BACKOFF_MILLIS);
        config.put(AdminClientConfig.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG, CONNECT_TIMEOUT_MILLIS);
        config.put(AdminClientConfig.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG, CONNECT_TIMEOUT_MILLIS);
        config.put(AdminClientConfig.ENABLE_METRICS_PUSH_CONFIG, false);
        return access.client(config);
    }

    /** Returns the settings of the admin client. A request that is unanswered for {@link #silence} has failed. */
    public Map<String, Object> admin() {
        Map<String, Object> config = common("admin");
        int millis = (int) silence.toMillis();
        config.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, Math.min(REQUEST_TIMEOUT_MILLIS, millis));
        config.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, millis);
        return config;
    }

    /**
     * Returns the settings of a consumer without a group that reads each topic from its start and receives records
     * immediately.
     */
    Map<String, Object> reader(String use) {
        Map<String, Object> config = common(use);
        config.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        config.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        config.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        config.put(ConsumerConfig.REQUEST_TIMEOUT_MS_CONFIG, REQUEST_TIMEOUT_MILLIS);
        config.put(ConsumerConfig.FETCH_MIN_BYTES_CONFIG, 1);
        config.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, (int)
                profile.fetchWait().toMillis());
        config.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, RECORDS_PER_POLL);
        return config;
    }

    /** Returns the settings of a consumer without a group that reads only the new records of one partition. */
    Map<String, Object> tail(String use) {
        Map<String, Object> config = reader(use);
        config.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "latest");
        config.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, LONG_FETCH_WAIT_MILLIS);
        config.put(ConsumerConfig.REQUEST_TIMEOUT_MS_CONFIG, LONG_FETCH_TIMEOUT_MILLIS);
        config.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 5_000);
        return config;
    }

    /** Returns the settings of a producer that keeps the order and writes no duplicates. */
    Map<String, Object> producer(String use) {
        Map<String, Object> config = common(use);
        int millis = (int) silence.toMillis();
        config.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
        config.put(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
        config.put(ProducerConfig.ACKS_CONFIG, "all");
        config.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
        config.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, ProducerOrderingConfig.MAX_IN_FLIGHT_REQUESTS);
        config.put(ProducerConfig.LINGER_MS_CONFIG, 0);
        config.put(ProducerConfig.BATCH_SIZE_CONFIG, BATCH);
        config.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, millis);
        config.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, millis);
        config.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, millis);
        config.put(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, MAX_RECORD_BYTES);
        return config;
    }
}
