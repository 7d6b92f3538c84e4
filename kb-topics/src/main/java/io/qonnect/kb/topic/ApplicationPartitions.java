package io.qonnect.kb.topic;

import io.qonnect.kb.access.EnvironmentReader;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The number of partitions of the topics that are partitioned by application. A setting gives the number for a new
 * federation. Afterwards the topics themselves give it, because another number would move keys to other partitions.
 */
public final class ApplicationPartitions {
    private static final String VARIABLE = "QONNECT_PARTITIONS";
    public static final int DEFAULT = 12;

    /** Every partition gets its own copy of every cluster profile, so the cost of a profile grows with this number. */
    private static final int MAX = 256;

    /** The topics that must have the same number of partitions, because a task of Score uses one partition of each. */
    public static final Set<String> TOPICS = Set.of(
            Topics.APPLICATIONS, Topics.CLUSTER_PROFILES, Topics.SCORE_SHEETS, Topics.PLACEMENTS, Topics.RESCORE);

    private ApplicationPartitions() {}

    /** Returns the number that the environment sets for a new federation. */
    public static int configured(EnvironmentReader environment) {
        return (int) environment.number(VARIABLE, 1, MAX, DEFAULT);
    }

    /**
     * Returns the number that most of the {@link #TOPICS} have; empty = there is no majority, as in a new federation.
     * A single topic does not decide, because a broker may have created that topic with its own defaults.
     *
     * @param existing the number of partitions of each topic that exists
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
