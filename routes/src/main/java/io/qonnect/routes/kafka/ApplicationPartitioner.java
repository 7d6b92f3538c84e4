package io.qonnect.routes.kafka;

import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.topic.Topics;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.kafka.clients.producer.Partitioner;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.utils.Utils;

/**
 * Partitions the topic {@code placements} by application, although its keys are {@code namespace/name/component}. A
 * record goes to the partition that Kafka's default partitioner chooses for {@code namespace/name}. The topic is thus
 * co-partitioned with {@code applications}, as scoring requires. Records for the single-partition command topics go to
 * partition 0.
 */
public final class ApplicationPartitioner implements Partitioner {
    @Override
    public int partition(String topic, Object key, byte[] keyBytes, Object value, byte[] valueBytes, Cluster cluster) {
        if (!topic.equals(Topics.PLACEMENTS)) {
            return 0;
        }
        AppKey application =
                ComponentKey.parse(new String(keyBytes, StandardCharsets.UTF_8)).application();
        return Utils.toPositive(Utils.murmur2(application.toString().getBytes(StandardCharsets.UTF_8)))
                % cluster.partitionsForTopic(topic).size();
    }

    @Override
    public void configure(Map<String, ?> settings) {}

    @Override
    public void close() {}
}
