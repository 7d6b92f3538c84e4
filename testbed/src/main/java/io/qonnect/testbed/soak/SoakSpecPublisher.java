package io.qonnect.testbed.soak;

import io.qonnect.connections.kafka.topics.ProducerOrderingConfig;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.RecordHeaders;
import io.qonnect.kb.record.Sha256;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.bench.load.SmallAppWorkload;
import io.qonnect.testbed.history.PublisherOperation;
import io.qonnect.testbed.history.PublisherOperation.Outcome;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * Publishes, changes and deletes small applications at a fixed rate, independent of response times, and records the
 * result of each operation. The seed determines the applications and operations.
 */
final class SoakSpecPublisher implements AutoCloseable {
    private static final int NAMESPACES = 4;
    private static final int APPS_PER_NAMESPACE = 6;

    private final String bootstrap;
    private final List<SmallAppWorkload> apps = new ArrayList<>();
    private final SplittableRandom random;
    private final Map<String, PublisherOperation> operations = new ConcurrentHashMap<>();
    private final Map<AppKey, Integer> revisions = new HashMap<>();
    private volatile KafkaProducer<byte[], byte[]> producer;

    /**
     * Creates a publisher with its own Kafka producer.
     *
     * @param affinity cluster affinity of all applications
     */
    SoakSpecPublisher(String bootstrap, long seed, ClusterAffinity affinity) {
        this.bootstrap = bootstrap;
        this.random = new SplittableRandom(~seed);
        for (int i = 0; i < NAMESPACES; i++) {
            apps.add(new SmallAppWorkload("soak-" + i, 1 + i % 2, affinity, false));
        }
        this.producer = producer();
    }

    private KafkaProducer<byte[], byte[]> producer() {
        return new KafkaProducer<>(
                Map.of(
                        ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrap,
                        ProducerConfig.ACKS_CONFIG, "all",
                        ProducerConfig.LINGER_MS_CONFIG, 0,
                        ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION,
                                ProducerOrderingConfig.MAX_IN_FLIGHT_REQUESTS,
                        ProducerConfig.MAX_BLOCK_MS_CONFIG, 1_000,
                        ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, 5_000,
                        ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, 20_000),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    /**
     * Publishes at a rate for the given time.
     *
     * @param rate operations per second
     * @param startNanos start time, by {@link System#nanoTime}
     */
    void run(double rate, long startNanos, Duration length) throws InterruptedException {
        long period = (long) (1e9 / rate);
        for (long i = 0; i * period < length.toNanos(); i++) {
            long wait = startNanos + i * period - System.nanoTime();
            TimeUnit.NANOSECONDS.sleep(wait);
            operate(Instant.now().plusNanos(Math.min(0, wait)));
        }
    }

    private void operate(Instant intended) {
        SmallAppWorkload workload = apps.get(random.nextInt(apps.size()));
        int i = random.nextInt(APPS_PER_NAMESPACE);
        AppKey key = workload.key(i);
        boolean delete = revisions.containsKey(key) && random.nextInt(3) == 0;
        int revision = revisions.merge(key, 1, Integer::sum);
        if (delete) {
            revisions.remove(key);
        }
        send(key, delete ? null : workload.spec(i, revision + random.nextInt(1_000)), intended);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the callback handles the result
    private void send(AppKey key, byte @Nullable [] value, Instant intended) {
        String id = UUID.randomUUID().toString();
        Instant sent = Instant.now();
        String hash = value == null ? "" : Sha256.hex(value);
        PublisherOperation operation = new PublisherOperation(
                id, key.toString(), value == null, hash, intended, sent, null, Outcome.Unknown, -1);
        operations.put(id, operation);
        ProducerRecord<byte[], byte[]> record =
                new ProducerRecord<>(Topics.SPECS, key.toString().getBytes(StandardCharsets.UTF_8), value);
        RecordHeaders.addTo(record.headers(), RecordHeaders.of("io.qonnect.spec.v1", "soak", id, sent, null));
        try {
            producer.send(record, (metadata, problem) -> recordResult(operation, metadata, problem));
        } catch (KafkaException | IllegalStateException closed) {
            recordResult(operation, null, closed);
        }
    }

    /**
     * Records the result of an operation. After a failure the outcome is unknown, because the broker may have the
     * record.
     */
    private void recordResult(
            PublisherOperation operation, @Nullable RecordMetadata metadata, @Nullable Exception problem) {
        boolean acknowledged = problem == null && metadata != null && metadata.hasOffset();
        operations.put(
                operation.id(),
                new PublisherOperation(
                        operation.id(),
                        operation.application(),
                        operation.delete(),
                        operation.hash(),
                        operation.intended(),
                        operation.sent(),
                        Instant.now(),
                        acknowledged ? Outcome.Acknowledged : Outcome.Unknown,
                        acknowledged && metadata != null ? metadata.offset() : -1));
    }

    /** Closes the producer without waiting for records in flight and continues with a new one. */
    void kill() {
        KafkaProducer<byte[], byte[]> old = producer;
        producer = producer();
        old.close(Duration.ZERO);
    }

    /** Waits until every operation has its result. */
    void flush() {
        producer.flush();
    }

    List<PublisherOperation> operations() {
        return List.copyOf(operations.values());
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
