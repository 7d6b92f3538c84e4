package io.qonnect.routes.process;

import io.qonnect.kb.name.ComponentKey;
import io.qonnect.planner.lead.InputArrival;
import io.qonnect.planner.lead.LeadInput;
import io.qonnect.planner.output.OutputRecord;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A message that a Kafka, etcd or Camel adapter delivers to the main loop. */
public sealed interface LeadLoopMessage {
    /** An input for the decision logic. */
    record CoreInput(InputArrival arrival, LeadInput input) implements LeadLoopMessage {}

    /**
     * An input for the decision logic that is valid only during the leadership term of the given epoch. The main loop
     * drops the input if that term has ended.
     */
    record CaughtUp(long epoch, LeadInput input) implements LeadLoopMessage {}

    /** The newest record of a key of {@code commands.<cluster>}; null = tombstone. */
    @SuppressWarnings("ArrayRecordComponent") // equals() is never called on this record
    record CommandTail(String cluster, ComponentKey key, byte @Nullable [] value) implements LeadLoopMessage {}

    /**
     * An application's newest cross-cluster links, or the newest peers to probe, in {@code commands.<cluster>}; null =
     * tombstone.
     */
    @SuppressWarnings("ArrayRecordComponent") // equals() is never called on this record
    record LinkTail(String cluster, String key, byte @Nullable [] value) implements LeadLoopMessage {}

    /** The newest record of a key of {@code placements}; null = tombstone. */
    @SuppressWarnings("ArrayRecordComponent") // equals() is never called on this record
    record PlacementTail(ComponentKey key, byte @Nullable [] value) implements LeadLoopMessage {}

    /** The result of sending a list of records. {@code failure} is null if Kafka acknowledged all of them. */
    record SendResult(List<OutputRecord> list, @Nullable String failure) implements LeadLoopMessage {}

    /**
     * The existing command topics. Delivered before any record of a new topic.
     *
     * @param clusters clusters that have a command topic
     * @param anew the clusters among them whose topic is new, or was deleted and created again
     */
    record CommandTopics(Set<String> clusters, Set<String> anew) implements LeadLoopMessage {}
}
