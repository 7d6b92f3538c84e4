package io.qonnect.routes.process;

import io.qonnect.kb.name.ComponentKey;
import io.qonnect.planner.lead.Input;
import io.qonnect.planner.lead.InputArrival;
import io.qonnect.planner.output.OutputRecord;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An item that an adapter delivers to the loop. */
public sealed interface LoopInput {
    /** An input for the core. */
    record Given(InputArrival arrival, Input input) implements LoopInput {}

    /**
     * An input for the core that is valid only during the term of the given epoch. The loop drops the input if that
     * term has ended.
     */
    record CaughtUp(long epoch, Input input) implements LoopInput {}

    /** The newest record of a key of {@code commands.<cluster>}; null = tombstone. */
    @SuppressWarnings("ArrayRecordComponent") // equals() is never called on this record
    record CommandTail(String cluster, ComponentKey key, byte @Nullable [] value) implements LoopInput {}

    /** The newest links of an application, or the newest peers, in {@code commands.<cluster>}; null = tombstone. */
    @SuppressWarnings("ArrayRecordComponent") // equals() is never called on this record
    record LinkTail(String cluster, String key, byte @Nullable [] value) implements LoopInput {}

    /** The newest record of a key of {@code placements}; null = tombstone. */
    @SuppressWarnings("ArrayRecordComponent") // equals() is never called on this record
    record PlacementTail(ComponentKey key, byte @Nullable [] value) implements LoopInput {}

    /** The result of sending a list of records. {@code failure} is null if Kafka acknowledged all of them. */
    record Carried(List<OutputRecord> list, @Nullable String failure) implements LoopInput {}

    /**
     * The existing command topics. Delivered before any record of a new topic.
     *
     * @param clusters clusters that have a command topic
     * @param anew the clusters among them whose topic is new, or was deleted and created again
     */
    record CommandTopics(Set<String> clusters, Set<String> anew) implements LoopInput {}
}
