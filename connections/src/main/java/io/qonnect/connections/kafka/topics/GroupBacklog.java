package io.qonnect.connections.kafka.topics;

import io.qonnect.kb.topic.Topics;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/**
 * The lag of a Kafka Streams application's consumer group in one partition.
 *
 * @param next offset of the next record that the group reads
 * @param waiting number of records from there to the end
 */
public record GroupBacklog(TopicPartition partition, long next, long waiting) {

    /**
     * Returns the backlog in each existing partition that the group has read. For the group that validates and scores
     * applications, {@code specs} is included even if the group has never read it.
     */
    public static List<GroupBacklog> read(Admin admin, String group) throws ExecutionException, InterruptedException {
        Map<TopicPartition, Long> committed = new HashMap<>();
        if (group.equals(Topics.SCORE_GROUP)) {
            committed.put(new TopicPartition(Topics.SPECS, 0), 0L);
        }
        admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get()
                .forEach((partition, offset) -> {
                    if (offset != null) {
                        committed.put(partition, offset.offset());
                    }
                });
        Set<String> topics = admin.listTopics().names().get();
        committed.keySet().removeIf(partition -> !topics.contains(partition.topic()));
        Map<TopicPartition, Long> begins = offsets(admin, committed.keySet(), OffsetSpec.earliest());
        Map<TopicPartition, Long> ends = offsets(admin, committed.keySet(), OffsetSpec.latest());
        List<GroupBacklog> all = new ArrayList<>();
        committed.forEach((partition, offset) -> {
            long next = Math.max(offset, begins.getOrDefault(partition, 0L));
            all.add(new GroupBacklog(partition, next, Math.max(0, ends.getOrDefault(partition, 0L) - next)));
        });
        return all;
    }

    private static Map<TopicPartition, Long> offsets(Admin admin, Set<TopicPartition> partitions, OffsetSpec offsetSpec)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        admin.listOffsets(
                        partitions.stream().collect(Collectors.toMap(partition -> partition, partition -> offsetSpec)))
                .all()
                .get()
                .forEach((partition, found) -> offsets.put(partition, found.offset()));
        return offsets;
    }

    /**
     * Returns whether the partition belongs to {@code specs}, so that the waiting records are submitted applications
     * that are neither accepted nor refused yet.
     */
    public boolean isSpecsTopic() {
        return partition.topic().equals(Topics.SPECS);
    }
}
