package io.qonnect.kb.cluster;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps cluster records readable by earlier QONNECT releases, by writing negative values and node prices in currencies
 * other than euros to the separate JSON field {@value #FIELD}.
 *
 * <p>Earlier releases refuse a whole record that has a negative value, and take every price for euros. They ignore the
 * separate field, and preserve it when they rewrite a registration.
 */
public final class FactCompatibilitySplitter {

    public static final String FIELD = "moreFacts";

    /** The metrics that earlier releases refuse in a registration as misspellings of {@code power.node} or {@code cost.node}. */
    private static final Set<String> TAKEN_FOR_MISSPELLINGS =
            Set.of(Metric.IDLE_POWER.id(), Metric.CORE_POWER.id(), Metric.CORE_COST.id());

    private FactCompatibilitySplitter() {}

    static boolean has(String metric, @Nullable Fact fact) {
        Double value = fact == null ? null : fact.value();
        return fact != null
                && value != null
                && (value < 0
                        || (metric.equals(Metric.COST.id()) && !fact.unit().equals(Metric.COST.unit())));
    }

    /**
     * Whether a declared value belongs in {@value #FIELD}, which older versions ignore, because they would refuse the metric, or because the value is a node price that is negative or not in euros.
     */
    static boolean hasDeclared(String metric, @Nullable String text) {
        return TAKEN_FOR_MISSPELLINGS.contains(metric)
                || (metric.equals(Metric.COST.id()) && text != null && text.matches("-.*/h|.* (?!EUR)[A-Z]{3}/h"));
    }

    static <T> Map<String, T> select(Map<String, T> facts, BiPredicate<String, T> wanted) {
        Map<String, T> selected = new TreeMap<>(facts);
        selected.entrySet().removeIf(fact -> !wanted.test(fact.getKey(), fact.getValue()));
        return selected;
    }

    /**
     * Merges the metric values of a record's JSON fields {@code facts} and {@value #FIELD}. If a metric is in both,
     * {@code facts} wins: this release writes each metric once, so an earlier release must have set that value
     * afterwards.
     */
    static <T> Map<String, T> merged(@Nullable Map<String, T> facts, @Nullable Map<String, T> more) {
        Map<String, T> all = new TreeMap<>(more == null ? Map.of() : more);
        all.putAll(facts == null ? Map.of() : facts);
        return all;
    }
}
