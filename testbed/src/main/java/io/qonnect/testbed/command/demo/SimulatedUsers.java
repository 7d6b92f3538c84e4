package io.qonnect.testbed.command.demo;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Users who request the application's page during the demonstration. */
interface SimulatedUsers extends AutoCloseable {
    /** No users, for clusters without real pods. */
    SimulatedUsers NONE = new SimulatedUsers() {};

    /**
     * The requests of users during a step.
     *
     * @param requests number of requests
     * @param failed number of requests without a good answer
     * @param longestSilenceMillis longest time without a good answer
     * @param slowestMillis duration of the slowest good answer
     * @param failures the first failures, each with its time and reason
     */
    record Observations(
            int requests, int failed, long longestSilenceMillis, long slowestMillis, List<String> failures) {}

    /** Returns the results of the requests sent since the last call; empty if no requests are being sent. */
    default Optional<Observations> observations() {
        return Optional.empty();
    }

    /** Waits until requests have succeeded for a while. Does not reset what {@link #observations} reports. */
    default void awaitStableTraffic(Duration atMost) {}

    /** Starts sending requests. The application must be available. */
    default void begin() {}

    @Override
    default void close() {}
}
