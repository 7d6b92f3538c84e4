package io.qonnect.streams.assess;

import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.reading.Reading;
import io.qonnect.kb.reading.ReadingSubject;
import io.qonnect.kb.reading.ServiceReading;
import io.qonnect.kb.reading.TrafficMetric;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reduces the service-level measurements of a component, such as its response time, to one per {@link #INTERVAL} before
 * they are sent to the leader. Only the lowest (best) value is sent, because the leader only needs to know whether the
 * target was met at any time. A value that expires before it can be sent is dropped.
 */
final class ServiceReadingSampler {

    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** After this long without sending, a skipped value is dropped. Its own validity is an hour by default. */
    private static final Duration MAX_WAIT = Duration.ofMinutes(1);

    private static final int MAX_SERIES = 50_000;

    private record Key(ReadingSubject subject, String metric) {}

    /**
     * The sampling state of one metric of one component.
     *
     * @param at when a value was last sent to the leader
     * @param best the lowest value that has arrived since then; null if there is none
     */
    private record SeriesState(Instant at, Reading.@Nullable Interval best) {}

    private final Map<Key, SeriesState> sent = new HashMap<>();
    private final TrafficReadingSampler traffic = new TrafficReadingSampler();
    private final List<ServiceReading> due = new ArrayList<>();

    void add(Reading reading, Instant now) {
        if (TrafficMetric.of(reading.metric()).isPresent()) {
            traffic.add(reading, now);
            return;
        }
        ComponentKey component = Objects.requireNonNull(reading.subject().component());
        if (sent.size() > MAX_SERIES) {
            sent.clear();
        }
        Key key = new Key(reading.subject(), reading.metric());
        for (Reading.Interval interval : reading.intervals()) {
            if (!reading.measured() || !now.isBefore(interval.until())) {
                continue;
            }
            SeriesState last = sent.getOrDefault(key, new SeriesState(Instant.EPOCH, null));
            Reading.Interval best = now.isBefore(last.at().plus(MAX_WAIT)) ? last.best() : null;
            if (best == null || !now.isBefore(best.until()) || interval.value() <= best.value()) {
                best = interval;
            }
            if (now.isBefore(last.at().plus(INTERVAL))) {
                sent.put(key, new SeriesState(last.at(), best));
            } else {
                sent.put(key, new SeriesState(now, null));
                long valid =
                        Duration.between(now, interval.until()).plus(INTERVAL).toSeconds();
                due.add(new ServiceReading(
                        component,
                        reading.subject().cluster(),
                        reading.metric(),
                        best.value(),
                        valid,
                        reading.source()));
            }
        }
    }

    List<ServiceReading> take(Instant now) {
        List<ServiceReading> taken = new ArrayList<>(due);
        taken.addAll(traffic.take(now));
        due.clear();
        return taken;
    }
}
