package io.qonnect.planner.lead;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.quantity.BuiltInMetricParser;
import io.qonnect.kb.report.NetworkReport;
import io.qonnect.planner.joint.RoundTripTime;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The round-trip times between clusters, and from clusters to the addresses that applications name. Operators declare
 * them and agents measure them; a declared value overrides a measured one. A value from one cluster applies to both
 * directions; if both clusters have a value, the longer one is used.
 */
public final class RoundTripTimeStore {
    /** Age at which a measurement is forgotten, in milliseconds. */
    private static final long MAX_AGE = 300_000;

    /**
     * How long a measurement is kept while connections fail, in milliseconds. The other agent may only be restarting.
     */
    private static final long GRACE = 90_000;

    /**
     * Fraction of a round-trip time that counts as jitter. A new measurement replaces the stored one only if it differs
     * by more than this fraction and by more than {@link #MIN_NOISE_MILLIS}.
     */
    private static final double NOISE_SHARE = 0.1;

    private static final double MIN_NOISE_MILLIS = 2;
    private static final long NANOS = 1_000_000;

    private final Map<String, Map<String, RoundTripTime>> declared = new HashMap<>();
    private final Map<String, Map<String, RoundTripMeasurement>> measured = new HashMap<>();
    private long nextExpiry = Long.MAX_VALUE;
    private boolean changed;

    /**
     * One cluster's measurement of the round-trip time to another cluster.
     *
     * @param distance null = connections fail
     * @param end monotonic time at which the measurement expires
     */
    private record RoundTripMeasurement(@Nullable RoundTripTime distance, long end) {}

    /** Stores the round-trip times that an operator declared in a cluster's registration; null removes them. */
    public void declare(String cluster, @Nullable ClusterRegistration registration) {
        Map<String, RoundTripTime> now = new HashMap<>();
        if (registration != null) {
            registration
                    .connectivityOrNone()
                    .distances()
                    .forEach((other, text) -> BuiltInMetricParser.parse(Metric.LATENCY, text)
                            .value()
                            .ifPresent(millis -> now.put(other, new RoundTripTime(millis, 0))));
        }
        changed |= !now.equals(declared.getOrDefault(cluster, Map.of()));
        declared.put(cluster, now);
    }

    /**
     * Applies the measurements of a report; null = the report has none. Earlier measurements that the report omits stay
     * until they expire.
     */
    public void measure(String cluster, @Nullable NetworkReport report, long nanos) {
        if (report == null) {
            return;
        }
        Map<String, RoundTripMeasurement> from = measured.computeIfAbsent(cluster, c -> new HashMap<>());
        for (NetworkReport.Connection connection : report.connections()) {
            if (connection.peer() != null && connection.ageMillis() < MAX_AGE) {
                RoundTripMeasurement before = from.get(connection.peer().cluster());
                RoundTripMeasurement now = next(before, connection, nanos);
                from.put(connection.peer().cluster(), now);
                changed |= before == null || !Objects.equals(before.distance(), now.distance());
                nextExpiry = Math.min(nextExpiry, now.end());
            }
        }
    }

    private static RoundTripMeasurement next(
            @Nullable RoundTripMeasurement before, NetworkReport.Connection connection, long nanos) {
        long end = nanos + (MAX_AGE - Math.max(0, connection.ageMillis())) * NANOS;
        RoundTripTime previous = before == null ? null : before.distance();
        Double millis = connection.millis();
        if (millis != null && connection.failure() == null && millis >= 0 && Double.isFinite(millis)) {
            boolean same = previous != null && Math.abs(millis - previous.millis()) <= previous.noise();
            double noise = Math.max(MIN_NOISE_MILLIS, NOISE_SHARE * millis);
            return new RoundTripMeasurement(same ? previous : new RoundTripTime(millis, noise), end);
        }
        if (before == null || previous == null) {
            return new RoundTripMeasurement(null, end);
        }
        return new RoundTripMeasurement(previous, Math.min(before.end(), nanos + GRACE * NANOS));
    }

    /** Removes expired measurements. Returns whether any round-trip time changed since the last call. */
    public boolean advance(long nanos) {
        if (nanos >= nextExpiry) {
            nextExpiry = Long.MAX_VALUE;
            for (Map<String, RoundTripMeasurement> from : measured.values()) {
                changed |= from.values().removeIf(m -> m.end() <= nanos);
                from.values().forEach(m -> nextExpiry = Math.min(nextExpiry, m.end()));
            }
        }
        boolean any = changed;
        changed = false;
        return any;
    }

    /** Whether a cluster has reported an attempt to connect to the cluster {@code other}, successful or not. */
    public boolean hasTried(String cluster, String other) {
        return get(measured, cluster, other) != null;
    }

    /** Returns the round-trip time between two different clusters; null = unknown. */
    public @Nullable RoundTripTime between(String one, String other) {
        RoundTripTime declaredRoundTrip = longer(get(declared, one, other), get(declared, other, one));
        if (declaredRoundTrip != null) {
            return declaredRoundTrip;
        }
        RoundTripMeasurement forward = get(measured, one, other);
        RoundTripMeasurement reverse = get(measured, other, one);
        if ((forward != null && forward.distance() == null) || (reverse != null && reverse.distance() == null)) {
            return null;
        }
        return longer(forward == null ? null : forward.distance(), reverse == null ? null : reverse.distance());
    }

    private static <T> @Nullable T get(Map<String, Map<String, T>> all, String from, String to) {
        return all.getOrDefault(from, Map.of()).get(to);
    }

    private static @Nullable RoundTripTime longer(@Nullable RoundTripTime one, @Nullable RoundTripTime other) {
        return one == null || (other != null && other.millis() > one.millis()) ? other : one;
    }
}
