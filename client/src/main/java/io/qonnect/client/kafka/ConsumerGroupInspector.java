package io.qonnect.client.kafka;

import io.qonnect.client.analysis.doctor.DiagnosisInput;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.connections.kafka.topics.GroupBacklog;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/** Inspects the consumer groups of the Streams applications: their members and their lag. Changes nothing. */
final class ConsumerGroupInspector {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Admin admin;
    private final KafkaConnectionSettings kafka;

    ConsumerGroupInspector(Admin admin, KafkaConnectionSettings kafka) {
        this.admin = admin;
        this.kafka = kafka;
    }

    /** Inspects the groups of both Streams applications. */
    List<DiagnosisInput.Group> all() {
        return List.of(of(Topics.SCORE_GROUP), of(Topics.ASSESS_GROUP));
    }

    private DiagnosisInput.Group of(String id) {
        try {
            List<String> members = members(id);
            List<GroupBacklog> behind = laggingPartitions(id);
            long wishes = behind.stream()
                    .filter(GroupBacklog::isSpecsTopic)
                    .mapToLong(GroupBacklog::waiting)
                    .sum();
            long records = behind.stream().mapToLong(GroupBacklog::waiting).sum();
            Map<TopicPartition, Long> next =
                    behind.stream().collect(Collectors.toMap(GroupBacklog::partition, GroupBacklog::next));
            return new DiagnosisInput.Group(id, null, members, wishes, records, oldest(next));
        } catch (IllegalStateException unknown) {
            return new DiagnosisInput.Group(id, unknown.getMessage(), List.of(), 0, 0, null);
        }
    }

    /** Returns the partitions in which a group has unconsumed records. */
    private List<GroupBacklog> laggingPartitions(String id) {
        try {
            return GroupBacklog.read(admin, id).stream()
                    .filter(backlog -> backlog.waiting() > 0)
                    .toList();
        } catch (ExecutionException e) {
            throw KafkaInspector.fault(e);
        } catch (InterruptedException e) {
            throw KafkaInspector.interrupted(e);
        }
    }

    private List<String> members(String id) {
        try {
            Map<String, ConsumerGroupDescription> groups =
                    admin.describeConsumerGroups(List.of(id)).all().get();
            return groups.values().stream()
                    .flatMap(group -> group.members().stream())
                    .map(member -> member.groupInstanceId().orElse(""))
                    .toList();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof GroupIdNotFoundException) {
                return List.of(); // the group never existed, or has expired
            }
            throw KafkaInspector.fault(e);
        } catch (InterruptedException e) {
            throw KafkaInspector.interrupted(e);
        }
    }

    /** Returns when the oldest record at these offsets was written, by the broker's clock; null = there is none. */
    private @Nullable Instant oldest(Map<TopicPartition, Long> next) {
        if (next.isEmpty()) {
            return null;
        }
        Map<String, Object> config = Map.of(
                ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
                false,
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                "earliest",
                ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG,
                false);
        long oldest = Long.MAX_VALUE;
        long startNanos = System.nanoTime();
        Set<TopicPartition> open = new HashSet<>(next.keySet());
        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(kafka.client(config), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(open);
            next.forEach(consumer::seek);
            while (!open.isEmpty() && System.nanoTime() - startNanos < TIMEOUT.toNanos()) {
                for (ConsumerRecord<byte[], byte[]> r : consumer.poll(Duration.ofMillis(100))) {
                    TopicPartition partition = new TopicPartition(r.topic(), r.partition());
                    if (open.remove(partition)) {
                        oldest = Math.min(oldest, r.timestamp());
                    }
                }
                consumer.pause(consumer.assignment().stream()
                        .filter(p -> !open.contains(p))
                        .toList());
            }
        }
        return oldest == Long.MAX_VALUE ? null : Instant.ofEpochMilli(oldest);
    }
}
