package io.qonnect.testbed.bench;

import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.bench.observe.MeasurementFailedException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/**
 * A snapshot of the size of every partition on the broker, including the changelogs of Streams. Also holds the end
 * offsets of {@code score-sheets}.
 */
final class TopicSizeSnapshot {
    private final Map<TopicPartition, Long> bytes = new HashMap<>();
    private final long sheets;

    TopicSizeSnapshot(Admin admin) throws InterruptedException {
        try {
            List<Integer> brokers =
                    admin.describeCluster().nodes().get().stream().map(Node::id).toList();
            admin.describeLogDirs(brokers).allDescriptions().get().values().stream()
                    .flatMap(folders -> folders.values().stream())
                    .forEach(folder -> folder.replicaInfos()
                            .forEach((partition, replica) -> bytes.merge(partition, replica.size(), Math::max)));
            Map<TopicPartition, OffsetSpec> ends = bytes.keySet().stream()
                    .filter(partition -> partition.topic().equals(Topics.SCORE_SHEETS))
                    .collect(Collectors.toMap(partition -> partition, partition -> OffsetSpec.latest()));
            sheets = admin.listOffsets(ends).all().get().values().stream()
                    .mapToLong(ListOffsetsResult.ListOffsetsResultInfo::offset)
                    .sum();
        } catch (ExecutionException e) {
            throw new MeasurementFailedException("the broker does not tell the sizes of its topics", e);
        }
    }

    /** Returns the bytes appended since an earlier snapshot. A partition that shrank through compaction counts as 0. */
    long bytesSince(TopicSizeSnapshot before) {
        return bytes.entrySet().stream()
                .mapToLong(now -> Math.max(0, now.getValue() - before.bytes.getOrDefault(now.getKey(), 0L)))
                .sum();
    }

    long sheetsSince(TopicSizeSnapshot before) {
        return sheets - before.sheets;
    }
}
