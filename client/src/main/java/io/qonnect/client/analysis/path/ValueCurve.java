package io.qonnect.client.analysis.path;

import io.qonnect.client.store.values.PastValues;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.qos.charge.ChargeCalculator;
import io.qonnect.qos.charge.ChargeFormula;
import io.qonnect.qos.charge.Formula;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The value of one cluster over time: recorded values up to now, and calendars or forecasts after that. The value is a metric, or a charge that follows from several. */
public final class ValueCurve {

    private static final MathContext PRECISION = new MathContext(4);

    /** How long after its first record a value is taken as typical of the time before. A cluster that joins often has other values at first, until they are declared. */
    private static final Duration SETTLING = Duration.ofHours(1);

    private final String unit;
    private final Formula formula;
    private final Collection<Fact> inputs;
    private final IdentityHashMap<Fact, Input> histories = new IdentityHashMap<>();
    private final long now;

    /**
     * The earlier values of one input.
     *
     * @param reachesBack whether a value is assumed for the time before the first record. That suits a declared price or a power, but would invent the past of a market or a grid
     */
    private record Input(NavigableMap<Long, Double> past, boolean reachesBack) {}

    private ValueCurve(
            String unit,
            Formula formula,
            Map<String, Fact> inputs,
            ClusterProfile cluster,
            PastValues past,
            Instant now) {
        this.unit = unit;
        this.formula = formula;
        this.inputs = inputs.values();
        this.now = now.getEpochSecond();
        inputs.forEach((metric, fact) -> {
            // a node pool may have a value of its own, of which no past is recorded
            Fact ofCluster = cluster.fact(metric);
            boolean recorded = Objects.equals(ofCluster.value(), fact.value())
                    && ofCluster.unit().equals(fact.unit());
            histories.put(
                    fact,
                    new Input(
                            recorded ? past.of(cluster, metric) : Collections.emptyNavigableMap(),
                            !fact.isReading() || ChargeCalculator.POWER_METRICS.contains(metric)));
        });
    }

    /** Returns the curve of a metric, such as {@code carbon.intensity}. */
    public static ValueCurve ofMetric(ClusterProfile cluster, String metric, PastValues past, Instant now) {
        Fact fact = cluster.fact(metric);
        return new ValueCurve(
                fact.unit(), valueOf -> valueOf.applyAsDouble(fact), Map.of(metric, fact), cluster, past, now);
    }

    /** Returns the curve of what a component is charged in a cluster. */
    static ValueCurve ofCharge(ClusterProfile cluster, ChargeFormula charge, PastValues past, Instant now) {
        return new ValueCurve(charge.unit(), charge.total(), charge.inputs(), cluster, past, now);
    }

    /** Returns the curves that have a value now, and whose unit is the most frequent one. Curves in two currencies cannot share an axis. */
    public static SortedMap<String, ValueCurve> comparable(Map<String, ValueCurve> curves) {
        SortedMap<String, ValueCurve> known = new TreeMap<>(curves);
        known.values().removeIf(curve -> curve.at(curve.now) == null);
        Map<String, Long> units = known.values().stream()
                .collect(Collectors.groupingBy(ValueCurve::unit, TreeMap::new, Collectors.counting()));
        units.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .ifPresent(usual -> known.values().removeIf(curve -> !curve.unit.equals(usual.getKey())));
        return known;
    }

    public String unit() {
        return unit;
    }

    /** Returns the value at a Unix time in seconds, to four digits; null = not known. */
    public @Nullable Double at(long time) {
        double value = formula.apply(fact -> valueOf(fact, time));
        return Double.isFinite(value) ? new BigDecimal(value, PRECISION).doubleValue() : null;
    }

    /** Returns the value at each time of a grid. */
    public List<@Nullable Double> at(TimeGrid grid) {
        List<@Nullable Double> values = new ArrayList<>();
        grid.times().forEach(time -> values.add(at(time)));
        return values;
    }

    /** Returns where the coming values of the inputs come from. */
    Stream<ValueTrend.Outlook> outlooks() {
        return inputs.stream()
                .flatMap(fact -> Stream.ofNullable(fact.course()))
                .filter(trend -> !trend.steps().isEmpty())
                .map(ValueTrend::outlook);
    }

    private double valueOf(Fact fact, long time) {
        Double present = fact.value();
        if (present == null) {
            return Double.NaN;
        }
        if (time >= now) {
            ValueTrend trend = fact.course();
            return trend == null || time == now ? present : trend.valueAt(Instant.ofEpochSecond(time), present);
        }
        Input input = histories.get(fact);
        if (input == null) {
            return present;
        }
        Map.Entry<Long, Double> recorded = input.past().floorEntry(time);
        if (recorded != null) {
            return recorded.getValue();
        }
        if (!input.reachesBack()) {
            return Double.NaN;
        }
        long settled = input.past().isEmpty() ? now : input.past().firstKey() + SETTLING.toSeconds();
        return settled >= now ? present : valueOf(fact, settled);
    }
}
