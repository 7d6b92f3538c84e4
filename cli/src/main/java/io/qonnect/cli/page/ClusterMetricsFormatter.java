package io.qonnect.cli.page;

import io.qonnect.cli.render.Table;
import io.qonnect.client.status.ClusterStatus;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.qos.objective.AmountFormatter;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The section of {@code describe cluster} that shows each value with its source, its age and its upcoming changes. */
final class ClusterMetricsFormatter {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss'Z'").withZone(ZoneOffset.UTC);
    private static final int STEPS_SHOWN = 3;

    private ClusterMetricsFormatter() {}

    /**
     * Returns the lines of the metrics table. The columns for source, age and upcoming changes are shown only if a
     * feed, such as a price feed, publishes values for the cluster.
     */
    static List<String> lines(ClusterStatus cluster, Instant now) {
        Map<String, Fact> facts = new TreeMap<>(cluster.facts());
        if (facts.values().stream().noneMatch(fact -> fact.isReading() || fact.hidden() != null)) {
            Table table = new Table(List.of("", ""));
            facts.keySet()
                    .forEach(metric -> table.row(
                            List.of(DisplayFormatter.plain(metric), DisplayFormatter.plain(cluster.fact(metric)))));
            return Stream.concat(table.rowsOnly().lines(), origins(facts)).toList();
        }
        Table table = new Table(List.of("METRIC", "VALUE", "SOURCE", "AGE", "NEXT"));
        List<String> footnotes = new ArrayList<>();
        facts.forEach((metric, fact) -> {
            Instant observed = fact.observedAt();
            String age = observed == null || !fact.isReading()
                    ? "-"
                    : DisplayFormatter.span(Duration.between(observed, now));
            table.row(Stream.of(metric, cluster.fact(metric), fact.isEstimate() ? "-" : fact.source(), age, next(fact))
                    .map(DisplayFormatter::plain)
                    .toList());
            footnote(fact).ifPresent(footnote -> footnotes.add(DisplayFormatter.plain(metric + ": " + footnote + ".")));
        });
        return Stream.of(
                        table.text().lines(),
                        footnotes.stream(),
                        cluster.ignored().stream().map(DisplayFormatter::plain),
                        origins(facts))
                .flatMap(lines -> lines)
                .toList();
    }

    /** Returns the lines that say what the estimates were derived from, and what the carbon intensity counts. */
    private static Stream<String> origins(Map<String, Fact> facts) {
        Map<String, List<String>> metricsByBasis = new LinkedHashMap<>();
        facts.forEach((metric, fact) -> Optional.ofNullable(fact.basis())
                .ifPresent(basis -> metricsByBasis
                        .computeIfAbsent(basis, key -> new ArrayList<>())
                        .add(metric)));
        List<String> lines = new ArrayList<>();
        metricsByBasis.forEach(
                (basis, metrics) -> lines.add(String.join(", ", metrics) + ": estimated for " + basis + "."));
        Optional.ofNullable(facts.get(Metric.CARBON.id()))
                .map(Fact::kind)
                .ifPresent(kind -> lines.add(Metric.CARBON.id() + ": its kind is " + kind.id() + "."));
        return lines.stream().map(DisplayFormatter::plain);
    }

    private static String next(Fact fact) {
        ValueTrend trend = fact.course();
        if (trend == null || fact.state() != FactState.Fresh) {
            return "-";
        }
        if (trend.steps().isEmpty()) {
            return "the same";
        }
        return trend.steps().stream()
                .limit(STEPS_SHOWN)
                .map(step -> AmountFormatter.number(step.value()) + " at " + TIME.format(step.from()))
                .collect(Collectors.joining(
                        ", ", "", trend.outlook() == ValueTrend.Outlook.PastWeek ? " (by the past week)" : ""));
    }

    private static Optional<String> footnote(Fact fact) {
        Fact hidden = fact.hidden();
        if (hidden != null) {
            Double value = hidden.value();
            return Optional.ofNullable(
                    value == null
                            ? hidden.problem()
                            : "the declared value hides the reading " + AmountFormatter.text(value, hidden.unit())
                                    + " of source " + hidden.source());
        }
        return Optional.ofNullable(fact.course())
                .map(ValueTrend::unconfirmed)
                .map(value -> "the measurement " + AmountFormatter.text(value, fact.unit())
                        + " differs so much that it waits for a second one")
                .or(() -> Optional.ofNullable(fact.problem()));
    }
}
