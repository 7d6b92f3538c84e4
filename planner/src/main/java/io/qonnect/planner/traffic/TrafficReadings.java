package io.qonnect.planner.traffic;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Dependency;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.MeasuredTraffic;
import io.qonnect.kb.reading.ServiceReading;
import io.qonnect.kb.reading.TrafficDirection;
import io.qonnect.kb.reading.TrafficMetric;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Collects the readings of the traffic between one application's components, and says when the decision is to record them. The decision carries them to the next lead, to Score's history and to dry runs.
 *
 * <p>Traffic changes all the time, and every decision is a record. So only a first value, an expiry and a doubled peak are recorded at once. Other changes must exceed 5 %, and wait until five minutes after the last record.
 */
public final class TrafficReadings {
    private static final double DEAD_BAND = 0.05;
    private static final double SURGE = 2;
    private static final long INTERVAL = Duration.ofMinutes(5).toNanos();

    private record Key(String component, String target, TrafficDirection direction) {
        static final Comparator<Key> ORDER =
                Comparator.comparing(Key::component).thenComparing(Key::target).thenComparing(Key::direction);

        static Key of(MeasuredTraffic traffic) {
            return new Key(traffic.component(), traffic.target(), traffic.direction());
        }
    }

    private final Map<Key, TrafficSeries> series = new TreeMap<>(Key.ORDER);
    private final Map<Key, MeasuredTraffic> counted = new TreeMap<>(Key.ORDER);
    private boolean inherited;
    private long countedAt;
    private long dueAt = Long.MAX_VALUE;

    /**
     * Adds a reading if it is about a connection of the application. A reading that names a cluster counts only while the caller serves there. Returns whether the application must be planned again.
     */
    public boolean add(ServiceReading reading, Wish wish, Decision decision, long nanos) {
        String caller = reading.component().component();
        TrafficMetric metric = TrafficMetric.of(reading.metric()).orElse(null);
        Dependency call =
                metric == null ? null : callOf(wish, caller, metric.target()).orElse(null);
        if (metric == null || call == null || !isFromServingCopy(reading, decision)) {
            return false;
        }
        inherit(decision, nanos);
        MeasuredTraffic next = new MeasuredTraffic(
                caller, call.target(), metric.direction(), reading.value(), reading.value(), reading.validSeconds());
        Key key = Key.of(next);
        TrafficSeries own = series.get(key);
        if (own == null || own.isExpired(nanos)) {
            own = new TrafficSeries(next, nanos);
            series.put(key, own);
        } else {
            own.add(next, nanos);
        }
        MeasuredTraffic now = own.advance(nanos);
        return Math.min(own.changesAt(), recordAt(counted.get(key), now, nanos)) < dueAt;
    }

    private static Optional<Dependency> callOf(Wish wish, String caller, String target) {
        List<Dependency> calls = callsOf(wish, caller);
        return calls.stream()
                .filter(call -> call.target().equals(target))
                .findFirst()
                .or(() -> calls.stream()
                        .filter(call -> call.service().equals(target))
                        .findFirst());
    }

    private static boolean isFromServingCopy(ServiceReading reading, Decision decision) {
        if (reading.cluster() == null) {
            return true;
        }
        Copy copy = decision.copy(reading.component().component(), reading.cluster());
        return copy != null && copy.state() == CopyState.Serving;
    }

    /** Returns what the next decision is to state. Drops the readings that have expired, or whose connection is gone. */
    public CountedTraffic advance(Wish wish, @Nullable Decision decision, long nanos) {
        if (decision != null) {
            inherit(decision, nanos);
        }
        series.entrySet().removeIf(one -> one.getValue().isExpired(nanos) || !isConnected(wish, one.getKey()));
        counted.keySet().retainAll(series.keySet());
        Map<Key, MeasuredTraffic> now = new HashMap<>();
        series.forEach((key, own) -> now.put(key, own.advance(nanos)));
        dueAt = now.entrySet().stream()
                .mapToLong(one -> recordAt(counted.get(one.getKey()), one.getValue(), nanos))
                .min()
                .orElse(Long.MAX_VALUE);
        if (dueAt <= nanos) {
            counted.putAll(now);
            countedAt = nanos;
            dueAt = Long.MAX_VALUE;
        }
        dueAt = series.values().stream().mapToLong(TrafficSeries::changesAt).reduce(dueAt, Math::min);
        return new CountedTraffic(List.copyOf(counted.values()), dueAt);
    }

    private static boolean isConnected(Wish wish, Key key) {
        return callsOf(wish, key.component()).stream()
                .anyMatch(call -> call.target().equals(key.target()));
    }

    private static List<Dependency> callsOf(Wish wish, String caller) {
        return wish.wanted()
                .flatMap(spec -> spec.component(caller))
                .map(ComponentSpec::connectivity)
                .orElse(List.of());
    }

    /** Returns the time at which a value is to replace the recorded one; Long.MAX_VALUE = the difference is too small. */
    private long recordAt(@Nullable MeasuredTraffic recorded, MeasuredTraffic now, long nanos) {
        if (recorded == null || now.peak() > SURGE * recorded.peak()) {
            return nanos;
        }
        return differs(recorded.bytesPerSecond(), now.bytesPerSecond()) || differs(recorded.peak(), now.peak())
                ? countedAt + INTERVAL
                : Long.MAX_VALUE;
    }

    private static boolean differs(double recorded, double now) {
        return Math.abs(now - recorded) > DEAD_BAND * recorded;
    }

    /** Takes over what an earlier term has recorded, so that a change of lead moves nothing. */
    private void inherit(Decision decision, long nanos) {
        if (inherited) {
            return;
        }
        inherited = true;
        countedAt = nanos - INTERVAL;
        for (MeasuredTraffic recorded : decision.traffic()) {
            series.put(Key.of(recorded), new TrafficSeries(recorded, nanos));
            counted.put(Key.of(recorded), recorded);
        }
    }

    /** Forgets all readings. The next call starts again from the application's decision. */
    public void clear() {
        series.clear();
        counted.clear();
        inherited = false;
        dueAt = Long.MAX_VALUE;
    }
}
