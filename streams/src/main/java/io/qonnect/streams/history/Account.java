package io.qonnect.streams.history;

import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.name.AppKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The components of one application as they were last seen, and what they have used since its last total. */
final class Account {
    /** For this long after a copy came or went, totals are written with every sample, so that a report shows the effect. */
    private static final Duration WATCHED = Duration.ofSeconds(30);

    private static final double MILLIS_PER_HOUR = Duration.ofHours(1).toMillis();

    /** A component that has pods, with the clusters of its copies. */
    record Running(Resources request, Whereabouts where, Set<String> clusters) {}

    private final Map<String, Whereabouts> whereabouts = new TreeMap<>();
    private List<Running> running = List.of();
    private Tally tally;
    private Instant counted;
    private Instant watchedUntil = Instant.MIN;

    Account(Instant from) {
        this.tally = new Tally(from);
        this.counted = from;
    }

    /** Returns what is stored of each component, for the caller to change. */
    Map<String, Whereabouts> whereabouts() {
        return whereabouts;
    }

    /** Sets what runs from now on. */
    void setRunning(List<Running> components) {
        running = components;
    }

    void watch(Instant now) {
        watchedUntil = now.plus(WATCHED);
    }

    boolean isWatched(Instant now) {
        return !now.isAfter(watchedUntil);
    }

    /** Counts the time since the last call. A clock that was set back counts nothing until it has caught up. */
    void count(Instant now, HourlyUse use) {
        if (now.isAfter(counted)) {
            double hours = Duration.between(counted, now).toMillis() / MILLIS_PER_HOUR;
            running.forEach(
                    component -> tally.add(component.request(), component.where(), component.clusters(), use, hours));
            counted = now;
        }
    }

    /** Returns the total up to the last count and begins the next; empty = no time has been counted. */
    Optional<HistoryRecord.Total> takeTotal(AppKey application) {
        if (!counted.isAfter(tally.from())) {
            return Optional.empty();
        }
        HistoryRecord.Total total = tally.total(application, counted);
        tally = new Tally(counted);
        return Optional.of(total);
    }

    /** Goes on at a later time without counting the time before it. */
    void skipTo(Instant now) {
        tally = new Tally(now);
        counted = now;
    }
}
