package io.qonnect.streams.assess.kafka;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.streams.processor.StreamPartitioner;

/**
 * Sends a record to every partition of {@code cluster-profiles}. Each scoring task reads only one partition, but needs
 * the data of all clusters.
 */
final class BroadcastPartitioner implements StreamPartitioner<byte[], byte[]> {
    @Override
    @SuppressWarnings("removal") // Kafka 4.4 deprecates this method, but an implementation must still have it
    public Optional<Set<Integer>> partitions(String topic, byte[] key, byte[] value, int count) {
        return Optional.of(IntStream.range(0, count).boxed().collect(Collectors.toSet()));
    }
}
