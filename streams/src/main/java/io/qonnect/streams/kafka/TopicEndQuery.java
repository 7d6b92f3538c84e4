package io.qonnect.streams.kafka;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** Queries the end offset of a topic with one partition, without blocking the task. */
public final class TopicEndQuery implements Supplier<CompletableFuture<Long>> {
    private final Admin admin;
    private final TopicPartition partition;

    public TopicEndQuery(Admin admin, String topic) {
        this.admin = admin;
        this.partition = new TopicPartition(topic, 0);
    }

    /** Returns the offset after the last record. */
    @Override
    public CompletableFuture<Long> get() {
        return admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                .partitionResult(partition)
                .toCompletionStage()
                .thenApply(ListOffsetsResultInfo::offset)
                .toCompletableFuture();
    }
}
