package io.qonnect.testbed.simulation.federation;

import io.qonnect.testbed.simulation.central.SimLead;
import io.qonnect.testbed.simulation.cluster.SimMemberCluster;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimKafkaTopics;

/** Compacts the topics at random times, and keeps the tombstones that a reader still needs. */
final class TopicCompactor {
    private final SimulatedFederation federation;
    private final SimEnvironment world;

    TopicCompactor(SimulatedFederation federation) {
        this.federation = federation;
        this.world = federation.world;
    }

    /** Compacts a random topic and schedules the next compaction. */
    void compact() {
        String topic = world.inputs()
                .get(world.engine.random("compaction").nextInt(world.inputs().size()));
        if (!topic.equals(SimKafkaTopics.DECISIONS)) {
            int dropped = world.log.compact(topic, readByAll(topic));
            if (dropped > 0) {
                world.count("record compacted", dropped);
            }
        }
        world.engine.after(world.engine.span("compaction", 50, 1_000), "compaction", this::compact);
    }

    private int readByAll(String topic) {
        int read = Math.min(federation.assess.position(topic), federation.score.position(topic));
        for (SimLead lead : federation.leads) {
            read = Math.min(read, lead.position(topic));
        }
        // Keep tombstones until the agent has applied them, because an agent that missed the tombstone of its
        // cross-cluster routes would keep them. The simulation thus assumes that no cluster is offline for longer than
        // tombstones are retained.
        for (SimMemberCluster cluster : federation.clusters.all()) {
            read = topic.equals(SimKafkaTopics.commands(cluster.name)) ? Math.min(read, cluster.appliedUpTo()) : read;
        }
        return read;
    }
}
