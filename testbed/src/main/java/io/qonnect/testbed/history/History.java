package io.qonnect.testbed.history;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Everything that was recorded during a test run, as input for {@link HistoryChecker}.
 *
 * @param operations the test's attempts to publish or delete applications, in any order
 * @param records records of the topics from the first offset, in order within each partition; missing topics are not
 *     checked
 * @param writes write requests of the agents, in order within each member cluster
 * @param faults injected faults, ordered by time
 * @param objects objects that the member clusters have at the end
 * @param end end of the history; null = the federation had no time to converge, so its final state is not checked
 */
public record History(
        List<PublisherOperation> operations,
        List<RecordedKafkaRecord> records,
        List<ApiWrite> writes,
        List<ProcessFault> faults,
        List<RemainingManagedObject> objects,
        @Nullable End end) {
    /**
     * The last period of a test run, in which QONNECT is expected to make no more changes.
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
