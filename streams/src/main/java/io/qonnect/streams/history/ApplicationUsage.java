package io.qonnect.streams.history;

import io.qonnect.kb.decision.MeasuredTraffic;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.name.AppKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Accumulates the estimated cost, energy and carbon of one application's components until the total is written to the
 * topic {@code history}.
 */
final class ApplicationUsage {
    /**
     * For this time after a component was added to or removed from a cluster, the application's consumption total is
     * written at every sample. A savings report thus shows the effect of a move promptly.
     */
    private static final Duration FREQUENT_WRITE_PERIOD = Duration.ofSeconds(30);

    private static final double MILLIS_PER_HOUR = Duration.ofHours(1).toMillis();

    private final Map<Slot, ComponentLocations> locations = new TreeMap<>();
    private List<RunningComponent> running = List.of();
    private List<RunningCall> calls = List.of();
    private int groups;
    private UsageTotals totals;
    private Instant counted;
    private Instant watchedUntil = Instant.MIN;

    ApplicationUsage(Instant from) {
        this.totals = new UsageTotals(from);
        this.counted = from;
    }

    /** Returns the stored location of each numbered slot, as a map that the caller may modify. */
    Map<Slot, ComponentLocations> locations() {
        return locations;
    }

    /** Sets the components that run from now on. A change of the number of sites is {@link #watch watched}. */
    void setRunning(List<RunningComponent> components, Instant now) {
        if (sites(components) != sites(running)) {
            watch(now);
        }
        running = components;
        calls = RunningCall.among(components);
        groups = (int) components.stream()
                .filter(component -> !component.isSpread())
                .map(RunningComponent::group)
                .distinct()
                .count();
    }

    private static long sites(List<RunningComponent> components) {
        return components.stream()
                .filter(component -> component.kind() == RunningComponent.Kind.Site)
                .count();
    }

    /** Returns the number of groups that are compared with fixed clusters. */
    int groups() {
        return groups;
    }

    void watch(Instant now) {
        watchedUntil = now.plus(FREQUENT_WRITE_PERIOD);
    }

    boolean isWatched(Instant now) {
        return !now.isAfter(watchedUntil);
    }

    /**
     * Adds the usage since the last call. If the clock was set back, nothing is added until the clock has caught up.
     */
    void count(Instant now, HourlyRates rates) {
        if (now.isAfter(counted)) {
            double hours = Duration.between(counted, now).toMillis() / MILLIS_PER_HOUR;
            running.forEach(component -> totals.add(component, rates, hours));
            calls.forEach(call -> totals.add(call, rates, hours));
            counted = now;
        }
    }

    /**
     * Returns the usage accumulated up to the last call of {@link #count}, and starts a new total; empty = no time has
     * been counted.
     *
     * @param listed how many clusters a comparison with fixed clusters may list
     */
    Optional<HistoryRecord.Total> takeTotal(AppKey application, int listed) {
        if (!counted.isAfter(totals.from())) {
            return Optional.empty();
        }
        HistoryRecord.Total total = totals.total(application, counted, listed);
        totals = new UsageTotals(counted);
        return Optional.of(total);
    }

    /** Skips ahead to a later time without counting the skipped interval. */
    void skipTo(Instant now) {
        totals = new UsageTotals(now);
        counted = now;
    }

    /** Returns the measured traffic of a running component. After a restart, sites have none until their next placement. */
    List<MeasuredTraffic> trafficOf(String component) {
        return running.stream()
                .filter(one -> one.spec().name().equals(component))
                .findFirst()
                .map(one -> one.where().traffic())
                .orElse(List.of());
    }
}
