package io.qonnect.streams.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.topic.Topics;
import io.qonnect.streams.process.kafka.StreamsProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.streams.KafkaClientSupplier;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.Topology;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailedThreadTest {
    @TempDir
    Path folder;

    /** A failed stream thread must be reported. Otherwise the process would stay ready and do nothing. */
    @Test
    void reportsFailedThread() throws InterruptedException {
        StreamsSettings settings = Objects.requireNonNull(StreamsSettings.of(
                        Map.of("QONNECT_BOOTSTRAP_SERVERS", "localhost:9092", "QONNECT_STATE_DIR", folder.toString()))
                .settings());
        Topology topology = new Topology().addSource("in", Topics.SPECS).addSink("out", Topics.EVENTS, "in");
        CountDownLatch told = new CountDownLatch(1);
        KafkaStreams streams = new KafkaStreams(
                topology,
                StreamsProperties.of(settings, "test", 1, Duration.ofSeconds(6), false),
                new FailingClients());
        try (streams) {
            StreamsProcess.withFailureHandlers("test", streams, new ReadyFileUpdater(null, told::countDown))
                    .start();
            assertThat(told.await(30, TimeUnit.SECONDS)).isTrue();
        }
    }

    private static final class FailingClients implements KafkaClientSupplier {
        @Override
        public Admin getAdmin(Map<String, Object> config) {
            return Admin.create(config);
        }

        @Override
        public Producer<byte[], byte[]> getProducer(Map<String, Object> config) {
            return new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer());
        }

        @Override
        public Consumer<byte[], byte[]> getConsumer(Map<String, Object> config) {
            MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest");
            consumer.setPollException(new KafkaException("no resolvable bootstrap urls"));
            return consumer;
        }

        @Override
        public Consumer<byte[], byte[]> getRestoreConsumer(Map<String, Object> config) {
            return new MockConsumer<>("earliest");
        }

        @Override
        public Consumer<byte[], byte[]> getGlobalConsumer(Map<String, Object> config) {
            return new MockConsumer<>("earliest");
        }
    }
}
