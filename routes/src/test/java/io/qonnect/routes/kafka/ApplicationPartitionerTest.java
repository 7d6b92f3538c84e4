package io.qonnect.routes.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.topic.Topics;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApplicationPartitionerTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 5, 12})
    void sendsAPlacementWhereKafkaSendsItsApplication(int partitions) {
        Node broker = new Node(1, "broker", 9092);
        Cluster kafka = new Cluster(
                "kafka",
                List.of(broker),
                IntStream.range(0, partitions)
                        .mapToObj(i -> new PartitionInfo(Topics.PLACEMENTS, i, broker, new Node[0], new Node[0]))
                        .toList(),
                Set.of(),
                Set.of());
        byte[] key = "team/shop/web".getBytes(StandardCharsets.UTF_8);

        int partition = new ApplicationPartitioner().partition(Topics.PLACEMENTS, key, key, key, key, kafka);

        assertThat(partition)
                .isEqualTo(
                        BuiltInPartitioner.partitionForKey("team/shop".getBytes(StandardCharsets.UTF_8), partitions));
    }
}
