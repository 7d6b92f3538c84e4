package io.qonnect.streams.intake.kafka;

import io.qonnect.connections.KeyringFile;
import io.qonnect.kb.topic.Topics;
import io.qonnect.streams.intake.IntakeCore;
import io.qonnect.streams.kafka.DeadLetterTopicExtractor;
import io.qonnect.streams.kafka.PollTimeoutPolicy;
import io.qonnect.streams.kafka.StateStoreFactory;
import io.qonnect.streams.kafka.TopologyNodeNames;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.streams.Topology;

/**
 * Adds the Intake stage to a topology: reads {@code specs}, writes {@code applications}, {@code versions},
 * {@code tenants}, {@code keys} and dead letters.
 */
public final class IntakeTopology {
    private static final TopologyNodeNames OUTPUTS = new TopologyNodeNames(
            "intake-state", "intake-applications", "io.qonnect.wish.v1", "intake-events", "intake-dead-letters");

    private IntakeTopology() {}

    /**
     * Adds source, processor, store and sinks.
     *
     * @param source name of the process, used as source of its events
     * @param inboxEnd queries the end offset of {@code specs}
     * @param cores creates a core each time that the task starts
     * @param keys reads the key file
     */
    public static void addTo(
            Topology topology,
            String source,
            Supplier<CompletableFuture<Long>> inboxEnd,
            Supplier<IntakeCore> cores,
            Supplier<KeyringFile.Content> keys,
            PollTimeoutPolicy pollTimeoutPolicy) {
        topology.addSource(IntakeTopology::appendedAt, "intake-specs", Topics.SPECS)
                .addProcessor(
                        "intake",
                        () -> new IntakeProcessor(OUTPUTS, source, inboxEnd, cores, keys, pollTimeoutPolicy),
                        "intake-specs")
                .addStateStore(StateStoreFactory.store(OUTPUTS.store()), "intake")
                .addSink(OUTPUTS.publish(), Topics.APPLICATIONS, "intake")
                .addSink(TopologyNodeNames.VERSIONS, Topics.VERSIONS, "intake")
                .addSink(TopologyNodeNames.TENANTS, Topics.TENANTS, "intake")
                .addSink(TopologyNodeNames.KEYS, Topics.KEYS, "intake")
                .addSink(OUTPUTS.events(), Topics.EVENTS, "intake")
                .addSink(OUTPUTS.deadLetters(), new DeadLetterTopicExtractor(), "intake");
    }

    /** Returns when Kafka appended a record, so that an application version has the same time whenever it is read. */
    private static long appendedAt(ConsumerRecord<Object, Object> record, long partitionTime) {
        return record.timestamp() >= 0 ? record.timestamp() : System.currentTimeMillis();
    }
}
