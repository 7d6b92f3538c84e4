package io.qonnect.client.doctor;

import io.qonnect.client.doctor.Finding.Area;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.quantity.PriceUnitParser;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that metric sources, such as price feeds, still publish valid values, and that all prices are in one currency.
 */
final class MetricReadingChecks {

    private static final Duration RECENT = Duration.ofMinutes(10);

    private MetricReadingChecks() {}

    /**
     * Returns the findings about metric sources and currencies. The list is empty if no source publishes values and all
     * prices are in one currency.
     */
    static List<Finding> of(DiagnosisInput snapshot) {
        Map<String, List<ReportedMetric>> bySource = new TreeMap<>();
        Map<String, String> currencies = new TreeMap<>();
        snapshot.view().profiles().values().stream()
                .filter(ClusterProfile::registered)
                .forEach(profile -> profile.facts().forEach((metric, fact) -> {
                    Stream.concat(Stream.of(fact), Stream.ofNullable(fact.hidden()))
                            .filter(Fact::isReading)
                            .forEach(reading -> bySource.computeIfAbsent(reading.source(), none -> new ArrayList<>())
                                    .add(new ReportedMetric(profile.cluster(), metric, reading)));
                    if (fact.value() != null
                            && (metric.equals(Metric.COST.id()) || metric.equals(Metric.ENERGY_PRICE.id()))) {
                        currencies.putIfAbsent(PriceUnitParser.currency(fact.unit()), profile.cluster());
                    }
                }));
        List<Finding> findings = new ArrayList<>();
        bySource.values()
                .forEach(reportedMetrics -> missingReadings(reportedMetrics).ifPresent(findings::add));
        if (findings.isEmpty() && !bySource.isEmpty()) {
            findings.add(Finding.ok(
                    Area.signals, "Sources with valid readings: " + String.join(", ", bySource.keySet()) + "."));
        }
        snapshot.view()
                .lastEvent(EventReasons.READING_REFUSED)
                .filter(event -> event.at().plus(RECENT).isAfter(snapshot.at()))
                .ifPresent(event -> findings.add(Finding.warning(
                        Area.signals,
                        event.message(),
                        "Correct what the source writes.",
                        RunbookEntry.READING_REFUSED)));
        if (currencies.size() > 1) {
            String all = currencies.entrySet().stream()
                    .map(one -> one.getKey() + " (" + one.getValue() + ")")
                    .collect(Collectors.joining(" and "));
            findings.add(Finding.warning(
                    Area.signals,
                    "Prices are in " + all + ", and are not compared with each other.",
                    "Declare a rate for the clusters with the other currency, such as rate=\"0.92 EUR/USD\" in set cluster.",
                    null));
        }
        return findings;
    }

    private record ReportedMetric(String cluster, String metric, Fact fact) {}

    private static Optional<Finding> missingReadings(List<ReportedMetric> reportedMetrics) {
        List<ReportedMetric> missing = reportedMetrics.stream()
                .filter(one -> one.fact.state() != FactState.Fresh)
                .toList();
        return missing.stream()
                .findFirst()
                .map(first -> Finding.warning(
                        Area.signals,
                        first.metric + " of " + first.cluster
                                + (missing.size() > 1
                                        ? " and " + DisplayFormatter.count(missing.size() - 1L, "more value")
                                        : "")
                                + ": " + first.fact.problem() + ".",
                        "Repair the source. Until then its last values are compared, and no component moves to their clusters for them.",
                        RunbookEntry.SOURCE_SILENT));
    }
}
