package io.qonnect.testbed.bench;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.bench.load.BenchmarkProducerFactory;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Measures this machine's minimum latencies, as a baseline for other figures: a Kafka append, a hop from producer to
 * consumer, an API server write and an fsync.
 */
final class BaselineLatencyBenchmark {
    private static final int SAMPLES = 200;
    private static final byte[] PAYLOAD = new byte[512];

    private BaselineLatencyBenchmark() {}

    static Map<String, Object> measure(BenchmarkTarget target) throws InterruptedException {
        Map<String, Object> baselines = new LinkedHashMap<>();
        kafka(target.bootstrapServers(), baselines);
        baselines.put("apiWrite", apiWrite(target).summary());
        baselines.put("fsync", fsync().summary());
        return baselines;
    }

    /** Measures the acknowledgement of a record and its arrival at a waiting consumer. */
    private static void kafka(String bootstrap, Map<String, Object> baselines) throws InterruptedException {
        String topic = "bench-floor-" + Long.toString(System.nanoTime(), 36);
        List<Long> acks = new ArrayList<>();
        List<Long> hops = new ArrayList<>();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
            try (KafkaProducer<byte[], byte[]> producer = BenchmarkProducerFactory.bytes(bootstrap);
                    TopicReader tail = new TopicReader(bootstrap, topic, 1, false)) {
                for (int i = -20; i < SAMPLES; i++) {
                    long startNanos = System.nanoTime();
                    producer.send(new ProducerRecord<>(topic, PAYLOAD)).get();
                    long acknowledged = System.nanoTime();
                    awaitOne(tail);
                    if (i >= 0) {
                        acks.add(acknowledged - startNanos);
                        hops.add(System.nanoTime() - startNanos);
                    }
                }
            }
            admin.deleteTopics(List.of(topic)).all().get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("Kafka refuses the probe: " + e.getMessage(), e);
        }
        baselines.put("produceAck", new Percentiles(acks).summary());
        baselines.put("hop", new Percentiles(hops).summary());
    }

    private static void awaitOne(TopicReader tail) {
        AtomicInteger arrived = new AtomicInteger();
        while (arrived.get() == 0) {
            tail.poll(Duration.ofSeconds(1), record -> arrived.incrementAndGet());
        }
    }

    private static Percentiles apiWrite(BenchmarkTarget target) {
        ClusterApiClient view =
                ClusterApiClient.of(target.kubeconfigs().values().iterator().next());
        List<Long> nanos = new ArrayList<>();
        List<String> names = new ArrayList<>();
        for (int i = 0; i < SAMPLES; i++) {
            String name = "bench-floor-" + i;
            ObjectNode object = Json.mapper().createObjectNode();
            object.put("apiVersion", "v1").put("kind", "ConfigMap");
            object.putObject("metadata").put("name", name).put("namespace", "default");
            object.putObject("data").put("text", "x".repeat(512));
            long startNanos = System.nanoTime();
            view.create(ApiResource.CONFIG_MAPS, "default", object);
            nanos.add(System.nanoTime() - startNanos);
            names.add(name);
        }
        names.forEach(name -> view.delete(ApiResource.CONFIG_MAPS, "default", name));
        return new Percentiles(nanos);
    }

    private static Percentiles fsync() {
        List<Long> nanos = new ArrayList<>();
        try {
            Path file = Files.createTempFile("qonnect-bench", ".fsync");
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                for (int i = 0; i < SAMPLES; i++) {
                    long startNanos = System.nanoTime();
                    channel.write(ByteBuffer.wrap(PAYLOAD));
                    channel.force(false);
                    nanos.add(System.nanoTime() - startNanos);
                }
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new IllegalStateException("the probe cannot write: " + e.getMessage(), e);
        }
        return new Percentiles(nanos);
    }
}
