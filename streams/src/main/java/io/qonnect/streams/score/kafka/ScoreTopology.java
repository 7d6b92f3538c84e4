package io.qonnect.streams.score.kafka;

import io.qonnect.kb.topic.Topics;
import io.qonnect.streams.kafka.PollTimeoutPolicy;
import io.qonnect.streams.kafka.StateStoreFactory;
import io.qonnect.streams.kafka.TopologyNodeNames;
import org.apache.kafka.streams.Topology;

/**
 * Adds the Score stage to a topology: four co-partitioned sources, one store, and {@code score-sheets} and
 * {@code history} as outputs.
 */
public final class ScoreTopology {
    private static final TopologyNodeNames OUTPUTS = new TopologyNodeNames(
            "score-state", "score-sheets", "io.qonnect.score-sheet.v1", "score-events", "score-dead-letters");

    static final TopologyNodeNames HISTORY = new TopologyNodeNames(
            OUTPUTS.store(), "score-history", "io.qonnect.history.v1", OUTPUTS.events(), OUTPUTS.deadLetters());

    private ScoreTopology() {}

    public static void addTo(Topology topology, String source, PollTimeoutPolicy pollTimeoutPolicy) {
        topology.addSource("score-applications", Topics.APPLICATIONS)
                .addSource("score-profiles", Topics.CLUSTER_PROFILES)
                .addSource("score-placements", Topics.PLACEMENTS)
                .addSource("score-rescore", Topics.RESCORE)
                .addProcessor(
                        "score",
                        () -> new ScoreProcessor(OUTPUTS, source, pollTimeoutPolicy),
                        "score-applications",
                        "score-profiles",
                        "score-placements",
                        "score-rescore")
                .addStateStore(StateStoreFactory.store(OUTPUTS.store()), "score")
                .addSink(OUTPUTS.publish(), Topics.SCORE_SHEETS, "score")
                .addSink(HISTORY.publish(), Topics.HISTORY, "score")
                .addSink(OUTPUTS.events(), Topics.EVENTS, "score");
    }
}
