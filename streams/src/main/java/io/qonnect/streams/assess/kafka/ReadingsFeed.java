package io.qonnect.streams.assess.kafka;

import io.qonnect.streams.assess.ReadingValidator;
import java.util.List;

/**
 * Supplies the checked records of {@code readings}. That topic is not a source of the topology, for two reasons.
 * Instances of different versions cannot share a task if its sources differ between the versions. Also, a flood of
 * readings would delay heartbeats.
 */
public interface ReadingsFeed extends AutoCloseable {

    /** Opens a feed at an offset. */
    @FunctionalInterface
    interface Opener {
        ReadingsFeed from(long offset);
    }

    /** Returns the records that have arrived since the last call, without waiting. */
    List<ReadingValidator.CheckedReading> take();

    @Override
    default void close() {}
}
