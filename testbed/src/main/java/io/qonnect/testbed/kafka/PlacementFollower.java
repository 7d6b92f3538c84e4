package io.qonnect.testbed.kafka;

import io.qonnect.connections.kafka.topics.PartitionRewinder;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Passes each record of the {@code placements} topic, which says in which clusters a component runs, to a callback.
 * Reads from the beginning of the topic in a background thread, and skips tombstones.
 */
public final class PlacementFollower implements AutoCloseable {
    private static final Duration WAIT = Duration.ofSeconds(1);

    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Consumer<Placement> placed;
    private final Thread thread = new Thread(this::run, "placements");
    private volatile boolean closed;

    private PlacementFollower(KafkaConsumer<byte[], byte[]> consumer, Consumer<Placement> placed) {
        this.consumer = consumer;
        this.placed = placed;
        thread.setDaemon(true);
    }

    /**
     * Starts reading.
     *
     * @param placed receives each placement
     */
    public static PlacementFollower start(String bootstrapServers, Consumer<Placement> placed) {
        Map<String, Object> settings = Map.of("bootstrap.servers", bootstrapServers, "fetch.max.wait.ms", 500);
        PlacementFollower follower = new PlacementFollower(
                new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer()), placed);
        follower.thread.start();
        return follower;
    }

    private void run() {
        try (consumer) {
            List<TopicPartition> partitions = consumer.partitionsFor(Topics.PLACEMENTS).stream()
                    .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                    .toList();
            consumer.assign(partitions);
            PartitionRewinder.seek(consumer, partitions);
            while (!closed) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(WAIT)) {
                    if (record.value() != null) {
                        Json.tryRead(record.value(), Placement.class).ifPresent(placed);
                    }
                }
            }
        } catch (WakeupException end) {
            closed = true;
        }
    }

    @Override
    public void close() {
        closed = true;
        consumer.wakeup();
        try {
            thread.join(WAIT.toMillis());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
