package io.qonnect.streams.assess;

import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactBuilder;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.qos.reading.LoadStepFit;
import io.qonnect.streams.core.StreamEffect;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Follows the measured power of each cluster together with its load, so that a component is not charged for the load that a cluster happens to carry. Beside a measured {@code power.node} it puts {@code cpu.spare}, and a fitted {@code power.core} unless the cluster states one.
 *
 * <p>The state keys contain no slash, so that earlier releases ignore them.
 */
final class MeterLoadTracker {
    static final String PREFIX = "power-fit:";

    private final Map<String, LoadStepFit> fits = new TreeMap<>();
    private final Map<String, LoadStepFit.Sums> stored = new HashMap<>();
    /** The clusters whose profile says that the meter may not show the present load yet. */
    private final Set<String> lagging = new TreeSet<>();

    void restore(String key, byte[] value) throws UnreadableRecordException {
        String cluster = key.substring(PREFIX.length());
        LoadStepFit.Sums sums = Json.read(value, LoadStepFit.Sums.class);
        fits.put(cluster, new LoadStepFit(sums));
        stored.put(cluster, sums);
    }

    /** Notes the load and the meter's value in a profile, and returns the profile with what follows from them. */
    ClusterProfile track(ClusterProfile profile, Instant now) {
        Fact meter = profile.fact(Metric.POWER);
        ValueTrend trend = meter.course();
        Capacity capacity = profile.capacity();
        lagging.remove(profile.cluster());
        if (trend == null
                || trend.outlook() == ValueTrend.Outlook.Calendar
                || capacity.allocatable().cpuMillis() <= 0) {
            return profile;
        }
        double nodeCores = capacity.allocatable().cpuMillis() / 1000.0 / capacity.nodes();
        LoadStepFit fit = fits.compute(
                profile.cluster(),
                (cluster, old) -> old != null && old.isFor(nodeCores)
                        ? old
                        : new LoadStepFit(new LoadStepFit.Sums(nodeCores, 0, 0)));
        fit.setLoad(Math.min(nodeCores, capacity.requested().cpuMillis() / 1000.0 / capacity.nodes()), now);
        if (trend.unconfirmed() == null) {
            fit.measure(Objects.requireNonNull(meter.value()), Objects.requireNonNullElse(meter.observedAt(), now));
        }

        Map<String, Fact> facts = new TreeMap<>(profile.facts());
        ValueTrend.Range loads = fit.possibleLoads(now);
        if (loads.low() < loads.high()) {
            lagging.add(profile.cluster());
        }
        facts.put(
                Metric.SPARE_CPU.id(),
                derived(
                        meter,
                        trend,
                        Metric.SPARE_CPU,
                        spare(nodeCores, fit.measuredLoad()),
                        new ValueTrend.Range(spare(nodeCores, loads.high()), spare(nodeCores, loads.low()))));
        Fact stated = profile.fact(Metric.CORE_POWER);
        if (stated.value() == null || stated.isEstimate()) {
            fit.wattsPerCore()
                    .ifPresent(watts -> facts.put(
                            Metric.CORE_POWER.id(),
                            derived(meter, trend, Metric.CORE_POWER, watts, fit.likelyWattsPerCore())));
        }
        return profile.withFacts(facts);
    }

    private static double spare(double nodeCores, double load) {
        return Math.rint(Math.max(0, nodeCores - load) * 1000);
    }

    /** Returns a value with the meter's source and age. The meter's own value tells its problem, so this one has none. */
    private static Fact derived(Fact meter, ValueTrend trend, Metric metric, double value, ValueTrend.Range range) {
        return new FactBuilder()
                .from(meter)
                .value(value)
                .unit(metric.unit())
                .problem(null)
                .hidden(null)
                .course(new ValueTrend(trend.until(), range, range, null, ValueTrend.Outlook.None, List.of(), null))
                .build();
    }

    /** Returns the clusters whose profile changes because their meter is no longer taken to lag. */
    List<String> settled(Instant now) {
        return lagging.stream()
                .filter(cluster -> {
                    ValueTrend.Range loads =
                            Objects.requireNonNull(fits.get(cluster)).possibleLoads(now);
                    return loads.low() == loads.high();
                })
                .toList();
    }

    void forget(String cluster) {
        fits.remove(cluster);
        lagging.remove(cluster);
    }

    /** Returns the effects that store what was learnt since the last call. */
    List<StreamEffect> store() {
        List<StreamEffect> effects = new ArrayList<>();
        fits.forEach((cluster, fit) -> {
            if (fit.wattsPerCore().isPresent() && !fit.sums().equals(stored.put(cluster, fit.sums()))) {
                effects.add(new StreamEffect.StoreValue(PREFIX + cluster, fit.sums()));
            }
        });
        for (String cluster : List.copyOf(stored.keySet())) {
            if (!fits.containsKey(cluster)) {
                stored.remove(cluster);
                effects.add(new StreamEffect.StoreValue(PREFIX + cluster, null));
            }
        }
        return effects;
    }
}
