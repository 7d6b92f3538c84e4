package io.qonnect.routes.kafka;

import io.qonnect.kb.topic.Topics;
import io.qonnect.planner.lead.LeadInput;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Determines which partitions the leader reads. Also determines the {@link LeadInput} that notifies the decision logic when
 * a partition has been read to its end.
 */
final class InputPartitionSelector {
    private InputPartitionSelector() {}

    /** The topics of which the leader reads every partition. */
    static final Set<String> PARTITIONED_TOPICS = Set.of(Topics.APPLICATIONS, Topics.SCORE_SHEETS, Topics.PLACEMENTS);

    /**
     * Returns the partitions of a topic that must be read; empty = the leader does not read the topic.
     *
     * @param partitionCount is asked only for the topics in {@link #PARTITIONED_TOPICS}
     */
    static Set<TopicPartition> of(String topic, ToIntFunction<String> partitionCount) {
        if (PARTITIONED_TOPICS.contains(topic)) {
            return IntStream.range(0, partitionCount.applyAsInt(topic))
                    .mapToObj(partition -> new TopicPartition(topic, partition))
                    .collect(Collectors.toSet());
        }
        return switch (topic) {
            // partition 0 is enough: every partition of the cluster profiles topic holds all profiles, and the other
            // topics have only one partition
            case Topics.CLUSTERS,
                    Topics.CLUSTER_PROFILES,
                    Topics.ORDERS,
                    Topics.TENANTS,
                    Topics.SENT_SECRETS,
                    Topics.BASELINES -> Set.of(new TopicPartition(topic, 0));
            default ->
                Topics.clusterOfReports(topic).isPresent()
                                || Topics.clusterOfCommands(topic).isPresent()
                        ? Set.of(new TopicPartition(topic, 0))
                        : Set.of();
        };
    }

    /**
     * Returns the partitions that a starting replica must read to their end, each mapped to {@code group} for a
     * {@link CatchUpTracker}. The topic {@code orders} is left out, because its records expire. Once all have expired,
     * its end offset is above 0 but no record arrives, so the wait would never end.
     */
    static <G> Map<TopicPartition, G> nonExpiring(Collection<TopicPartition> partitions, G group) {
        Map<TopicPartition, G> kept = new HashMap<>();
        partitions.stream()
                .filter(partition -> !partition.topic().equals(Topics.ORDERS))
                .forEach(partition -> kept.put(partition, group));
        return kept;
    }

    /**
     * Returns, for each partition, the {@link LeadInput} that notifies the decision logic when the partition has been read
     * to its end. Partitions of output topics are left out.
     */
    static Map<TopicPartition, LeadInput> inputs(Collection<TopicPartition> partitions) {
        Map<TopicPartition, LeadInput> inputs = new HashMap<>();
        for (TopicPartition partition : partitions) {
            LeadInput input = input(partition);
            if (input != null) {
                inputs.put(partition, input);
            }
        }
        return inputs;
    }

    private static @Nullable LeadInput input(TopicPartition partition) {
        return switch (partition.topic()) {
            case Topics.APPLICATIONS, Topics.SCORE_SHEETS -> new LeadInput.PartitionCaughtUp(partition.partition());
            case Topics.CLUSTERS, Topics.CLUSTER_PROFILES, Topics.SENT_SECRETS, Topics.BASELINES ->
                new LeadInput.SharedCaughtUp();
            default -> {
                Optional<String> cluster = Topics.clusterOfReports(partition.topic());
                yield cluster.isPresent() ? new LeadInput.ReportsCaughtUp(cluster.get()) : null;
            }
        };
    }
}
