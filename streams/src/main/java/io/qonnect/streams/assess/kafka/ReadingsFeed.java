package io.qonnect.streams.assess.kafka;

import io.qonnect.streams.assess.ReadingValidator;
import java.util.List;

/**
 * Supplies the validated records of the topic {@code readings}, such as electricity prices. The topic is read outside
 * the Kafka Streams topology for two reasons. First, adding a source topic would break rolling upgrades, because all
 * instances must agree on a task's sources. Second, a flood of these records would delay the heartbeats that the same
 * task processes.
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
