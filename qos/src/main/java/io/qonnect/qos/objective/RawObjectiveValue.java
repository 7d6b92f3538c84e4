package io.qonnect.qos.objective;

import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.kb.score.ValueNotes;
import io.qonnect.qos.charge.ChargeFormula;
import io.qonnect.qos.charge.Formula;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The value of one cluster for one objective before it is converted into a score, such as a cost in EUR/h.
 *
 * @param value value in {@link #unit}; null when nothing is known, the last known value when Stale
 * @param state whether the value is Fresh, Stale or Unknown; see {@link #comparable}
 * @param source origin of the value
 * @param observedAt when the oldest of the input metrics was observed; null when declared or unknown
 * @param parts the input metrics by id, if the value is computed from several; otherwise empty
 * @param negligible magnitude below which such values are practically zero
 * @param live how to recompute the value for another time; null = no input comes from the topic {@code readings}, or
 *     the value cannot be compared
 * @param notes why the value is unknown, or which of its inputs are estimates
 */
public record RawObjectiveValue(
        @Nullable Double value,
        String unit,
        FactState state,
        String source,
        @Nullable Instant observedAt,
        Map<String, Double> parts,
        double negligible,
        @Nullable LiveInputs live,
        ValueNotes notes) {

    static final RawObjectiveValue UNKNOWN =
            new RawObjectiveValue(null, "", FactState.Unknown, "none", null, Map.of(), 0, null, ValueNotes.NONE);

    /**
     * What is needed to recompute a value whose inputs vary over time, such as a cost based on hourly electricity
     * prices.
     *
     * @param formula computes the value from its input metrics
     * @param trends the trends of those inputs that have one
     * @param ownLoad the input that may contain the load of the component; null = none
     */
    public record LiveInputs(Formula formula, List<ValueTrend> trends, ChargeFormula.@Nullable OwnLoad ownLoad) {
        /** Returns the times within the look-ahead of moves at which an input is expected to change. */
        public List<Instant> changes() {
            return trends.stream()
                    .flatMap(trend -> trend.steps().stream())
                    .map(ValueTrend.Step::from)
                    .toList();
        }
    }

    public RawObjectiveValue {
        parts = Collections.unmodifiableMap(new TreeMap<>(parts));
    }

    /** Returns the value of an objective whose only input has no value. */
    static RawObjectiveValue missing(String metric, Fact fact) {
        return new RawObjectiveValue(
                null,
                fact.unit(),
                fact.state(),
                fact.source(),
                fact.observedAt(),
                Map.of(),
                0,
                null,
                ValueNotesFactory.of(Map.of(metric, fact), false));
    }

    /** Returns the value by which the cluster is ranked, or NaN if the value is unknown or stale. As an exception, a
     * stale value from the topic {@code readings} is still returned, so that an outage of its publisher does not change
     * the ranking.
     */
    public double comparable() {
        return value != null && (state == FactState.Fresh || live != null) ? value : Double.NaN;
    }

    /** Returns the value that calendars and forecasts expect at a time. */
    public double expectedAt(Instant time) {
        return live == null ? comparable() : live.formula().apply(fact -> fact.expectedAt(time));
    }

    /** Whether the value is known, but its unit or currency differs from that of the other clusters. */
    public boolean isInOtherUnit() {
        return value != null && state == FactState.Unknown;
    }

    /**
     * Marks values as Unknown if they are not in the most frequent unit. If several units are equally frequent, the
     * euro is preferred, and otherwise the alphabetically first unit.
     */
    static List<RawObjectiveValue> inOneUnit(List<RawObjectiveValue> values) {
        Map<String, Integer> counts = new TreeMap<>();
        values.stream()
                .filter(raw -> !Double.isNaN(raw.comparable()))
                .forEach(raw -> counts.merge(raw.unit, 1, Integer::sum));
        if (counts.size() < 2) {
            return values;
        }
        String usual = Collections.max(
                counts.keySet(),
                Comparator.comparing((String unit) -> counts.getOrDefault(unit, 0))
                        .thenComparing(unit -> unit.startsWith("EUR")));
        return values.stream()
                .map(raw -> raw.unit.equals(usual)
                        ? raw
                        : new RawObjectiveValue(
                                raw.value,
                                raw.unit,
                                FactState.Unknown,
                                raw.source,
                                raw.observedAt,
                                raw.parts,
                                0,
                                null,
                                raw.notes))
                .toList();
    }
}
