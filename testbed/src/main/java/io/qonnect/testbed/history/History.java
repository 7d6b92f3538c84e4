package io.qonnect.testbed.history;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The recorded history of a federation, as observed from outside.
 *
 * @param operations operations of the publishers, in any order
 * @param records records of the topics from the first offset, in order within each partition; missing topics are not
 * checked
 * @param writes write requests of the agents, in order within each member cluster
 * @param faults injected faults, ordered by time
 * @param objects objects that the member clusters have at the end
 * @param end end of the history; null = the federation had no time to converge, so its final state is not checked
 */
public record History(
        List<PublisherOperation> operations,
        List<TopicRecord> records,
        List<ApiWrite> writes,
        List<ProcessFault> faults,
        List<RemainingManagedObject> objects,
        @Nullable End end) {
    /**
     * The end of a history.
     *
     * @param quietFrom when the federation had converged
     * @param until when recording ended
     */
    public record End(Instant quietFrom, Instant until) {}

    public History {
        operations = List.copyOf(operations);
        records = List.copyOf(records);
        writes = List.copyOf(writes);
        faults = List.copyOf(faults);
        objects = List.copyOf(objects);
    }

    /** Returns this history with {@code end} set to null, so that the final state is not checked. */
    public History withoutEnd() {
        return new History(operations, records, writes, faults, objects, null);
    }
}
