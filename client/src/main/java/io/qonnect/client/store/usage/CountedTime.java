package io.qonnect.client.store.usage;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The times that totals cover. */
final class CountedTime {
    /** The end of each stretch of time by its start. Stretches neither overlap nor touch. */
    private final NavigableMap<Instant, Instant> stretches = new TreeMap<>();

    /** Returns the times that any of the parts covers. */
    static CountedTime union(Stream<CountedTime> parts) {
        CountedTime all = new CountedTime();
        parts.forEach(part -> part.stretches.forEach(all::add));
        return all;
    }

    void add(Instant from, Instant until) {
        Map.Entry<Instant, Instant> before = stretches.floorEntry(from);
        Instant start = before != null && !before.getValue().isBefore(from) ? before.getKey() : from;
        NavigableMap<Instant, Instant> joined = stretches.subMap(start, true, until, true);
        Instant end = joined.isEmpty() || joined.lastEntry().getValue().isBefore(until)
                ? until
                : joined.lastEntry().getValue();
        joined.clear();
        stretches.put(start, end);
    }

    Optional<Instant> from() {
        return Optional.ofNullable(stretches.firstEntry()).map(Map.Entry::getKey);
    }

    Optional<Instant> until() {
        return Optional.ofNullable(stretches.lastEntry()).map(Map.Entry::getValue);
    }

    Duration length() {
        return stretches.entrySet().stream()
                .map(stretch -> Duration.between(stretch.getKey(), stretch.getValue()))
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** Returns the length of the gaps between the first and the last counted time. */
    Duration gaps() {
        return stretches.isEmpty()
                ? Duration.ZERO
                : Duration.between(stretches.firstKey(), stretches.lastEntry().getValue())
                        .minus(length());
    }
}
