package io.qonnect.client.analysis.doctor;

import io.qonnect.client.analysis.doctor.Finding.Area;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.status.sources.SourceLister;
import io.qonnect.client.status.sources.SourceStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.event.EventReasons;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that the sources, such as price feeds, publish valid values, and that these values can be compared. */
final class MetricReadingChecks {
    private static final Duration RECENT = Duration.ofMinutes(10);

    private MetricReadingChecks() {}

    /** Returns the findings about sources and values. The list is empty if there is no source and all values can be compared. */
    static List<Finding> of(DiagnosisInput snapshot) {
        Map<String, Finding> missing = new TreeMap<>();
        metricsBySource(snapshot.view())
                .forEach((source, metrics) ->
                        missingReadings(metrics).ifPresent(finding -> missing.put(source, finding)));
        List<SourceStatus> sources = SourceLister.list(snapshot.view(), snapshot.readings(), snapshot.at());
        List<Finding> findings = new ArrayList<>(missing.values());
        if (missing.isEmpty()
                && !sources.isEmpty()
                && sources.stream().allMatch(source -> source.state() == SourceStatus.State.Working)) {
            findings.add(Finding.ok(
                    Area.signals,
                    "Sources with valid readings: "
                            + sources.stream().map(SourceStatus::source).collect(Collectors.joining(", ")) + "."));
        }
        findings.addAll(SourceChecks.of(sources, missing.keySet(), snapshot));
        snapshot.view()
                .lastEvent(EventReasons.READING_REFUSED)
                .filter(event -> event.at().plus(RECENT).isAfter(snapshot.at()))
                .ifPresent(event -> findings.add(Finding.warning(
                                Area.signals,
                                "A value that a source sent was refused, and has no effect.",
                                "Correct what the source writes. The details name the source and the cause.",
                                RunbookEntry.READING_REFUSED)
                        .withSince(event.at())
                        .withDetail(event.message())));
        findings.addAll(ComparabilityChecks.of(snapshot.view()));
        return findings;
    }

    private static Map<String, List<ReportedMetric>> metricsBySource(FederationView view) {
        Map<String, List<ReportedMetric>> bySource = new TreeMap<>();
        view.profiles().values().stream()
                .filter(ClusterProfile::registered)
                .forEach(profile -> profile.facts()
                        .forEach((metric, fact) -> Stream.concat(Stream.of(fact), Stream.ofNullable(fact.hidden()))
                                .filter(Fact::isReading)
                                .forEach(
                                        reading -> bySource.computeIfAbsent(reading.source(), none -> new ArrayList<>())
                                                .add(new ReportedMetric(profile.cluster(), metric, reading)))));
        return bySource;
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
                                RunbookEntry.SOURCE_SILENT)
                        .withSubjects(Subject.source(first.fact.source()), Subject.cluster(first.cluster)));
    }
}
