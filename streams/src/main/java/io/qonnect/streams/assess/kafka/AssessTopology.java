package io.qonnect.streams.assess.kafka;

import io.qonnect.kb.topic.Topics;
import io.qonnect.qos.profile.AssessSettings;
import io.qonnect.streams.assess.RegisteredClusters;
import io.qonnect.streams.kafka.DeadLetterTopicExtractor;
import io.qonnect.streams.kafka.StateStoreFactory;
import io.qonnect.streams.kafka.TopologyNodeNames;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.streams.Topology;

/**
 * Builds the topology of the Assess stage: reads {@code clusters} and all report topics, writes
 * {@code cluster-profiles}.
 */
public final class AssessTopology {
    private static final TopologyNodeNames OUTPUTS = new TopologyNodeNames(
            "assess-state", "assess-profiles", "io.qonnect.cluster-profile.v1", "assess-events", "assess-dead-letters");

    static final TopologyNodeNames SERVICE_LEVELS = new TopologyNodeNames(
            OUTPUTS.store(),
            "assess-service-levels",
            "io.qonnect.service-reading.v1",
            OUTPUTS.events(),
            OUTPUTS.deadLetters());

    /**
     * Returns the pattern that matches all input topics. Registrations and reports must share one source node. A source
     * for reports alone might match no topic yet, and Kafka Streams would leave that source out of the task. The first
     * report topic to appear would then crash the stream thread.
     */
    static Pattern inputs(Set<String> leftOut) {
        String excludedPattern = leftOut.stream().map(Pattern::quote).collect(Collectors.joining("|", "(?!(?:", ")$)"));
        String inputs = "(?:" + Pattern.quote(Topics.CLUSTERS) + "|" + Topics.REPORTS.pattern() + ")";
        return Pattern.compile(leftOut.isEmpty() ? inputs : excludedPattern + inputs);
    }

    private AssessTopology() {}

    /**
     * Builds the topology.
     *
     * @param clusters reads the topic {@code clusters} to its end
     * @param leftOut report topics to ignore, because they do not have exactly one partition. The state store has one
     *     partition, and Kafka Streams would reject the whole topology
     */
    public static Topology of(
            String source,
            AssessSettings settings,
            Duration tick,
            LongSupplier nanoClock,
            Supplier<CompletableFuture<RegisteredClusters>> clusters,
            ReadingsFeed.Opener readings,
            Set<String> leftOut) {
        return new Topology()
                .addSource("assess-inputs", inputs(leftOut))
                .addProcessor(
                        "assess",
                        () -> new AssessProcessor(OUTPUTS, source, settings, tick, nanoClock, clusters, readings),
                        "assess-inputs")
                .addStateStore(StateStoreFactory.store(OUTPUTS.store()), "assess")
                .addSink(OUTPUTS.publish(), Topics.CLUSTER_PROFILES, new BroadcastPartitioner(), "assess")
                .addSink(SERVICE_LEVELS.publish(), Topics.SERVICE_LEVELS, "assess")
                .addSink(OUTPUTS.events(), Topics.EVENTS, "assess")
                .addSink(OUTPUTS.deadLetters(), new DeadLetterTopicExtractor(), "assess");
    }
}
