package io.qonnect.it.real;

import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.testbed.bench.load.BenchmarkProducerFactory;
import io.qonnect.testbed.federation.Federation;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/** Sends numbered events to the topic {@code NAME.in}, and counts what a relay writes to {@code NAME.out}. */
final class NumberedEvents implements AutoCloseable {
    private final String name;
    private final KafkaProducer<byte[], byte[]> producer;
    private final TopicFollower answers;
    private final ScheduledExecutorService sender = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger sent = new AtomicInteger();
    private final Map<String, Integer> received = new HashMap<>();
    private @Nullable ScheduledFuture<?> schedule;

    NumberedEvents(Federation federation, String name) throws ExecutionException, InterruptedException {
        this.name = name;
        createTopics(federation, name);
        producer = BenchmarkProducerFactory.bytes(federation.bootstrapServers());
        answers = new TopicFollower(
                federation.broker().access(),
                (name + ".out")::equals,
                record -> received.merge(
                        new String(Objects.requireNonNull(record.value()), StandardCharsets.UTF_8), 1, Integer::sum));
    }

    static void createTopics(Federation federation, String name) throws ExecutionException, InterruptedException {
        try (Admin admin = federation.broker().admin()) {
            admin.createTopics(List.of(
                            new NewTopic(name + ".in", 2, (short) 1), new NewTopic(name + ".out", 1, (short) 1)))
                    .all()
                    .get();
        }
    }

    void sendOne() {
        byte[] number = Integer.toString(sent.getAndIncrement()).getBytes(StandardCharsets.UTF_8);
        var _ = producer.send(
                new ProducerRecord<>(name + ".in", number, number)); // an event that fails to be sent counts as missing
    }

    void start(int perSecond) {
        schedule = sender.scheduleAtFixedRate(this::sendOne, 0, 1000 / perSecond, TimeUnit.MILLISECONDS);
    }

    void stop() {
        Objects.requireNonNull(schedule).cancel(false);
    }

    int sent() {
        return sent.get();
    }

    /** Returns the number of events that have not come back yet. */
    int missing() {
        answers.readToEnd();
        return sent.get() - received.size();
    }

    int doubled() {
        return received.values().stream().mapToInt(times -> times - 1).sum();
    }

    @Override
    public void close() {
        sender.shutdownNow();
        producer.close();
        answers.close();
    }
}
