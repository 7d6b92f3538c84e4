package io.qonnect.testbed.command.federation;

import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.store.FederationView;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;

/**
 * Waits for clusters to become ready. If a spec were published earlier, it would be placed on the best of the clusters
 * that are ready so far, which may not be the best of all.
 */
public final class ClusterReadinessWaiter {
    private static final Duration STEP = Duration.ofMillis(50);

    private ClusterReadinessWaiter() {}

    /**
     * Waits until the given number of clusters is ready; returns the number of ready clusters, which is lower if none
     * has become ready for {@code atMost}.
     */
    public static long await(String bootstrapServers, int wanted, Duration atMost) {
        FederationView view = new FederationView();
        long end = System.nanoTime() + atMost.toNanos();
        try (TopicFollower follower = new TopicFollower(
                KafkaConnectionSettings.open(bootstrapServers), Topics.CLUSTER_PROFILES::equals, view::accept)) {
            follower.readToEnd();
            while (count(view) < wanted && System.nanoTime() - end < 0) {
                long before = count(view);
                follower.pollMore(STEP);
                if (count(view) > before) {
                    end = System.nanoTime() + atMost.toNanos();
                }
            }
            return count(view);
        }
    }

    private static long count(FederationView view) {
        return view.profiles().values().stream().filter(ClusterProfile::ready).count();
    }
}
