package io.qonnect.streams.assess.kafka;

import io.qonnect.streams.assess.ReadingGate;
import java.util.List;

/**
 * The checked records of {@code readings}. They are no source of the topology: instances of different versions could not
 * share a task with different sources, and a flood would delay heartbeats.
 */
public interface ReadingsFeed extends AutoCloseable {

    /** Opens a feed at an offset. */
    @FunctionalInterface
    interface Opener {
        ReadingsFeed from(long offset);
    }

    /** Returns the records that have arrived since the last call, without waiting. */
    List<ReadingGate.Checked> take();

    @Override
    default void close() {}
}
