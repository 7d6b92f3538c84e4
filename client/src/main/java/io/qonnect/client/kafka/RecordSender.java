package io.qonnect.client.kafka;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.connections.kafka.topics.ProducerOrderingConfig;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.RecordHeaders;
import io.qonnect.telemetry.Traces;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/** Sends records and waits until the broker has confirmed them. */
public final class RecordSender implements AutoCloseable {
    /** The CloudEvents type of a record of {@code specs}. */
    public static final String SPEC = "io.qonnect.spec.v1";

    /** The CloudEvents type of a record of {@code clusters}. */
    public static final String CLUSTER = "io.qonnect.cluster.v1";

    /** The CloudEvents type of a record of {@code baselines}. */
    public static final String BASELINE = "io.qonnect.baseline.v1";

    /** The CloudEvents type of a record of {@code orders}. */
    public static final String ORDER = "io.qonnect.order.v1";

    /** The CloudEvents type of a record of {@code events}. */
    public static final String EVENT = "io.qonnect.event.v1";

    private static final int MAX_REQUEST_BYTES = 4 * 1024 * 1024;

    /**
     * The longest wait for a confirmation. Kafka's delivery timeout is not enough, because an idempotent producer
     * expires no record until a broker has given the producer its id.
     */
    private static final int CONFIRMATION_SECONDS = 20;

    private final KafkaProducer<String, byte[]> producer;
    private final String bootstrap;

    private final String source;
    private final ChangeHeaders defaultHeaders;

    /** Creates a sender of the command line that names no author. */
    public RecordSender(KafkaConnectionSettings kafka) {
        this(kafka, "cli", null);
    }

    /**
     * Creates a sender.
     *
     * @param source the process that sends, for the CloudEvents source
     * @param author the author of records that are sent without {@link ChangeHeaders}; null = none
     */
    public RecordSender(KafkaConnectionSettings kafka, String source, @Nullable String author) {
        this.source = source;
        this.defaultHeaders = ChangeHeaders.by(author);
        this.bootstrap = kafka.bootstrapServers();
        Map<String, Object> config = new HashMap<>();
        config.put(ProducerConfig.ACKS_CONFIG, "all");
        config.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
        config.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, ProducerOrderingConfig.MAX_IN_FLIGHT_REQUESTS);
        config.put(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, MAX_REQUEST_BYTES);
        config.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, 10_000);
        config.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, 10_000);
        config.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, CONFIRMATION_SECONDS * 1000);
        try {
            this.producer =
                    new KafkaProducer<>(kafka.client(config), new StringSerializer(), new ByteArraySerializer());
        } catch (org.apache.kafka.common.KafkaException e) {
            throw ConnectionErrors.invalidBootstrap(bootstrap, e);
        }
    }

    /**
     * Sends one record and waits for its confirmation.
     *
     * @param type CloudEvents type
     * @param value null = a tombstone
     * @return position of the record
     */
    public RecordMetadata send(String topic, String type, String key, byte @Nullable [] value) {
        return send(topic, type, key, value, defaultHeaders);
    }

    /**
     * Sends one record with the given change headers, and waits for the broker's acknowledgement. The acknowledgement
     * does not mean that the change is accepted: the Streams process checks the headers later, and writes a dead letter
     * if the application is not at the expected generation.
     */
    public RecordMetadata send(String topic, String type, String key, byte @Nullable [] value, ChangeHeaders change) {
        ProducerRecord<String, byte[]> record = new ProducerRecord<>(topic, key, value);
        String trace = Traces.span("publish", null, Instant.now(), Map.of("topic", topic, "key", key));
        RecordHeaders.addTo(
                record.headers(),
                RecordHeaders.of(type, source, UUID.randomUUID().toString(), Instant.now(), trace));
        RecordHeaders.addTo(record.headers(), change.byName());
        record.headers().add("ce_subject", key.getBytes(StandardCharsets.UTF_8));
        try {
            return producer.send(record).get(CONFIRMATION_SECONDS, TimeUnit.SECONDS);
        } catch (java.util.concurrent.TimeoutException e) {
            throw unconfirmed(topic, "no answer in " + CONFIRMATION_SECONDS + " s");
        } catch (ExecutionException e) {
            throw failed(topic, e.getCause());
        } catch (org.apache.kafka.common.KafkaException e) {
            throw failed(topic, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw RequestFailed.unknown("Interrupted while the broker was asked; whether " + topic
                    + " holds the record is not known. Sending the same again is safe.");
        }
    }

    private RequestFailed failed(String topic, @Nullable Throwable cause) {
        if (cause instanceof AuthenticationException || cause instanceof AuthorizationException) {
            return ConnectionErrors.refused(bootstrap, cause);
        }
        String text = cause == null || cause.getMessage() == null ? "no reason given" : cause.getMessage();
        if (cause instanceof UnknownTopicOrPartitionException || text.contains("not present in metadata")) {
            return RequestFailed.notAccepted("The broker at " + bootstrap + " has no topic " + topic
                    + " or does not answer; nothing was published. Start a federation with " + "`"
                    + SuggestedCommandFormatter.PROGRAM + " up`, or check --bootstrap-servers.");
        }
        if (cause instanceof TimeoutException) {
            return unconfirmed(topic, text);
        }
        return RequestFailed.notAccepted("The broker at " + bootstrap + " refused the record: " + text);
    }

    private RequestFailed unconfirmed(String topic, String reason) {
        return RequestFailed.unknown("The broker at " + bootstrap + " did not confirm in time (" + reason
                + "); whether the record is in " + topic + " is not known. Sending the same again is safe.");
    }

    @Override
    public void close() {
        producer.close(Duration.ofSeconds(1));
    }
}
