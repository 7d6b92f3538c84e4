package io.qonnect.streams.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.connections.kafka.topics.SizeLimitedConsumer;
import io.qonnect.kb.topic.Topics;
import io.qonnect.streams.assess.RegisteredClusters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/** Reads {@code clusters} to its end. {@link #get} reads in a thread of its own, so that no stream task blocks. */
public final class ClustersTopicReader implements Supplier<CompletableFuture<RegisteredClusters>> {
    private static final TopicPartition PARTITION = new TopicPartition(Topics.CLUSTERS, 0);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final KafkaConnectionSettings kafka;
    private final String client;

    /**
     * Creates a reader.
     *
     * @param process name of the process, used in the client id
     */
    public ClustersTopicReader(KafkaConnectionSettings kafka, String process) {
        this.kafka = kafka;
        this.client = process + "-clusters";
    }

    @Override
    public CompletableFuture<RegisteredClusters> get() {
        return CompletableFuture.supplyAsync(this::read, task -> {
            Thread thread = new Thread(task, client);
            thread.setDaemon(true);
            thread.start();
        });
    }

    /**
     * Reads the topic in the calling thread.
     *
     * @throws IllegalStateException when the end is not reached within {@link #TIMEOUT}
     */
    public RegisteredClusters read() {
        Map<String, Object> own =
                Map.of(ConsumerConfig.CLIENT_ID_CONFIG, client, ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        try (KafkaConsumer<byte[], byte[]> consumer = new SizeLimitedConsumer(kafka.client(own))) {
            consumer.assign(List.of(PARTITION));
            consumer.seekToBeginning(List.of(PARTITION));
            long end = consumer.endOffsets(List.of(PARTITION)).getOrDefault(PARTITION, 0L);
            Set<String> names = new TreeSet<>();
            long startNanos = System.nanoTime();
            while (consumer.position(PARTITION) < end) {
                if (System.nanoTime() - startNanos > TIMEOUT.toNanos()) {
                    throw new IllegalStateException(Topics.CLUSTERS + " was not read within " + TIMEOUT);
                }
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> take(record, names));
            }
            return new RegisteredClusters(names, end);
        }
    }

    private static void take(ConsumerRecord<byte[], byte[]> record, Set<String> names) {
        if (record.key() == null) {
            return;
        }
        String cluster = new String(record.key(), UTF_8);
        if (record.value() == null) {
            names.remove(cluster);
        } else {
            names.add(cluster);
        }
    }
}
