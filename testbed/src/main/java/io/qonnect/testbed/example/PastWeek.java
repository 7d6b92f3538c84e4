package io.qonnect.testbed.example;

import io.qonnect.client.store.TopicRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * What the last seven days of an {@link ExampleWorld} have left behind.
 *
 * @param end the time of the last record
 * @param records the records of the topics, oldest first and with their simulated times. A compacted topic has only the last record of each key
 * @param intakeState the state store of Intake, as JSON by key
 * @param assessState the state store of Assess, with the nodes and prices of each cluster
 * @param scoreState the state store of Score, which knows each component's first cluster
 */
public record PastWeek(
        Instant end,
        List<TopicRecord> records,
        Map<String, byte[]> intakeState,
        Map<String, byte[]> assessState,
        Map<String, byte[]> scoreState) {
    static final Duration LENGTH = Duration.ofDays(7);

    /** The period of the history's totals. A live Score goes on counting from the end of the last one. */
    private static final long PERIOD_SECONDS = 300;

    /** The time in which a move that is decided at the last moment ends. */
    private static final Duration LAST_MOVE = Duration.ofMinutes(1);

    /** Computes the week that ends a few minutes before {@code now}. The same arguments give the same week. */
    public static PastWeek before(ExampleWorld world, Instant now) {
        Instant end = Instant.ofEpochSecond(now.minus(LAST_MOVE).getEpochSecond() / PERIOD_SECONDS * PERIOD_SECONDS);
        return new PastWeekSimulator(world, end.minus(LENGTH), end).run();
    }
}
