package io.qonnect.it.operations;

import static io.qonnect.it.operations.Operator.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.kafka.Broker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Makes a broker compact topics at once, which it would otherwise do after half an hour. */
final class TopicCompactor {
    private static final Map<String, String> AT_ONCE = Map.of(
            "delete.retention.ms",
            "0",
            "segment.ms",
            "1",
            "min.compaction.lag.ms",
            "0",
            "max.compaction.lag.ms",
            "1",
            "min.cleanable.dirty.ratio",
            "0");

    private TopicCompactor() {}

    /** Returns when each topic has only the last wish of a key left. Each topic must have an earlier one. */
    static void compact(Broker broker, String key, List<String> topics)
            throws InterruptedException, ExecutionException {
        try (Admin admin = broker.admin();
                var producer = new KafkaProducer<>(
                        broker.access().client(Map.of()), new StringSerializer(), new ByteArraySerializer())) {
            for (String topic : topics) {
                assertThat(generations(broker, topic, key)).as(topic).hasSizeGreaterThan(1);
                hasten(admin, topic);
            }
            eventually(() -> {
                // only an append closes the active segment, which is never compacted
                for (String topic : topics) {
                    List<TopicRecord> all = records(broker, topic, key);
                    TopicRecord last = all.getLast();
                    producer.send(new ProducerRecord<>(topic, last.partition(), key, last.value()))
                            .get();
                }
                assertThat(topics)
                        .allSatisfy(topic ->
                                assertThat(generations(broker, topic, key)).hasSize(1));
            });
        }
    }

    /** Returns the generations of the wishes that a topic has for a key. */
    static List<Long> generations(Broker broker, String topic, String key) {
        return records(broker, topic, key).stream()
                .map(record -> Json.tryRead(Objects.requireNonNull(record.value()), Wish.class)
                        .orElseThrow()
                        .generation())
                .distinct()
                .toList();
    }

    private static List<TopicRecord> records(Broker broker, String topic, String key) {
        List<TopicRecord> records = new ArrayList<>();
        try (TopicFollower follower = new TopicFollower(broker.access(), topic::equals, records::add)) {
            follower.readToEnd();
        }
        return records.stream().filter(record -> key.equals(record.key())).toList();
    }

    private static void hasten(Admin admin, String topic) throws InterruptedException, ExecutionException {
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.TOPIC, topic),
                        AT_ONCE.entrySet().stream()
                                .map(setting -> new AlterConfigOp(
                                        new ConfigEntry(setting.getKey(), setting.getValue()),
                                        AlterConfigOp.OpType.SET))
                                .toList()))
                .all()
                .get();
    }

    /** Returns when each of some topics with one partition has only the last record of a key left. */
    static void compactCommands(Broker broker, String key, List<String> topics)
            throws InterruptedException, ExecutionException {
        try (Admin admin = broker.admin();
                var producer = new KafkaProducer<>(
                        broker.access().client(Map.of()), new StringSerializer(), new ByteArraySerializer())) {
            for (String topic : topics) {
                assertThat(records(broker, topic, key)).hasSizeGreaterThan(1);
                hasten(admin, topic);
            }
            eventually(() -> {
                for (String topic : topics) {
                    producer.send(new ProducerRecord<>(topic, "none/none/none", null))
                            .get();
                }
                assertThat(topics)
                        .allSatisfy(
                                topic -> assertThat(records(broker, topic, key)).hasSizeLessThan(2));
            });
        }
    }
}
