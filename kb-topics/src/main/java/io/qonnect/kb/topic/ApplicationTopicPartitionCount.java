package io.qonnect.kb.topic;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Determines the partition count of the topics that are partitioned by application. A new installation uses the
 * configured count. An existing one keeps the count that its topics have, because a different count would move keys to
 * other partitions.
 */
public final class ApplicationTopicPartitionCount {
    public static final int DEFAULT = 12;

    /**
     * The topics that must have the same number of partitions, because a Kafka Streams task that scores clusters uses
     * one partition of each.
     */
    public static final Set<String> TOPICS = Set.of(
            Topics.APPLICATIONS, Topics.CLUSTER_PROFILES, Topics.SCORE_SHEETS, Topics.PLACEMENTS, Topics.RESCORE);

    private ApplicationTopicPartitionCount() {}

    /**
     * Returns the partition count that more than half of the {@link #TOPICS} have; empty = there is no majority, as in
     * a new installation. A majority is required because a broker may have auto-created a single topic with its default
     * count.
     *
     * @param existing the partition count of each existing topic
     */
    public static Optional<Integer> inUse(Map<String, Integer> existing) {
        List<Integer> counts =
                TOPICS.stream().map(existing::get).filter(Objects::nonNull).toList();
        return counts.stream()
                .filter(count -> 2 * Collections.frequency(counts, count) > TOPICS.size())
                .findFirst();
    }

    /** Returns the definitions, with the given number of partitions for those that are among the {@link #TOPICS}. */
    public static List<TopicSpec> applyTo(Collection<TopicSpec> specs, int count) {
        return specs.stream()
                .map(spec -> TOPICS.contains(spec.name())
                        ? new TopicSpec(spec.name(), spec.key(), spec.value(), spec.owner(), count, spec.config())
                        : spec)
                .toList();
    }
}
