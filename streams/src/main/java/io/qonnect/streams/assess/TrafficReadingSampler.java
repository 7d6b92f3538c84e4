package io.qonnect.streams.assess;

import io.qonnect.kb.reading.Reading;
import io.qonnect.kb.reading.ReadingSubject;
import io.qonnect.kb.reading.ServiceReading;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Reduces the readings of a connection's traffic to one per {@link #INTERVAL} before they are sent to the leader. The newest one is sent. */
final class TrafficReadingSampler {
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final int MAX_SERIES = 50_000;

    private record Key(ReadingSubject subject, String metric) {}

    private final Map<Key, Reading> waiting = new LinkedHashMap<>();

    /** When each series was last sent, while that is less than an interval ago. */
    private final Map<Key, Instant> sent = new HashMap<>();

    /** Adds a measurement or a withdrawal. Other readings, such as a source's problem, leave the last value to expire. */
    void add(Reading reading, Instant now) {
        Key key = new Key(reading.subject(), reading.metric());
        boolean valid =
                reading.measured() && reading.intervals().stream().anyMatch(interval -> now.isBefore(interval.until()));
        if ((valid || reading.isWithdrawal()) && (waiting.size() < MAX_SERIES || waiting.containsKey(key))) {
            waiting.put(key, reading);
        }
    }

    /** Removes and returns the readings that are due. A withdrawal is a reading that is valid for no time. */
    List<ServiceReading> take(Instant now) {
        sent.values().removeIf(at -> Duration.between(at, now).abs().compareTo(INTERVAL) >= 0);
        List<ServiceReading> due = new ArrayList<>();
        for (Key key :
                waiting.keySet().stream().filter(one -> !sent.containsKey(one)).toList()) {
            sent.put(key, now);
            due.add(forLeader(Objects.requireNonNull(waiting.remove(key)), now));
        }
        return due;
    }

    private static ServiceReading forLeader(Reading reading, Instant now) {
        Optional<Reading.Interval> value = reading.intervals().stream().findFirst();
        // the next reading may be held back for an interval, so this one must last that much longer
        long validSeconds = value.map(interval ->
                        Duration.between(now, interval.until()).plus(INTERVAL).toSeconds())
                .orElse(0L);
        return new ServiceReading(
                Objects.requireNonNull(reading.subject().component()),
                reading.subject().cluster(),
                reading.metric(),
                value.map(Reading.Interval::value).orElse(0.0),
                Math.max(0, validSeconds),
                reading.source());
    }
}
