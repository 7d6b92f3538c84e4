package io.qonnect.client.analysis.doctor;

import io.qonnect.client.analysis.doctor.Finding.Area;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.status.sources.SourceStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.text.Phrases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists every source with its last result and what it reaches. A source that fails or reaches nothing is a warning. */
final class SourceChecks {
    private static final int MAX_NAMED = 8;

    private SourceChecks() {}

    /**
     * Returns the findings about each source.
     *
     * @param reported the sources whose missing values another finding names already
     */
    static List<Finding> of(List<SourceStatus> sources, Set<String> reported, DiagnosisInput snapshot) {
        List<Finding> findings = new ArrayList<>();
        for (SourceStatus source : sources) {
            String name = "Source " + source.source();
            if (!source.unmatched().isEmpty()) {
                findings.add(Finding.warning(
                                Area.signals,
                                name + " reaches no cluster: nothing matches " + some(source.unmatched()) + ". "
                                        + regions(snapshot.view()),
                                "Correct the source's selector, cluster or component, or give a cluster that region or label with set cluster.",
                                RunbookEntry.SOURCE_UNMATCHED)
                        .withSubjects(Subject.source(source.source())));
            }
            String reach = source.reached().isEmpty() ? "" : " for " + some(source.reached());
            String age = Optional.ofNullable(source.lastAt())
                    .map(at -> " " + DisplayFormatter.span(Duration.between(at, snapshot.at())) + " ago")
                    .orElse("");
            if (source.state() == SourceStatus.State.Working) {
                findings.add(Finding.ok(
                        Area.signals,
                        name + reach + ": " + source.lastValue() + age + "."
                                + source.ignored().stream()
                                        .map(sentence -> " " + sentence)
                                        .collect(Collectors.joining())));
            } else if (source.problem() != null
                    && !(reported.contains(source.source())
                            && source.unmatched().isEmpty())) {
                findings.add(Finding.warning(
                                Area.signals,
                                name + reach
                                        + (source.state() == SourceStatus.State.Silent
                                                ? " has stopped sending readings"
                                                : " failed" + age)
                                        + ": " + Phrases.sentence(source.problem()),
                                "Repair the source. Its earlier values hold until their end.",
                                RunbookEntry.SOURCE_SILENT)
                        .withSubjects(Subject.source(source.source())));
            }
        }
        return findings;
    }

    private static String regions(FederationView view) {
        List<String> regions = view.profiles().values().stream()
                .filter(ClusterProfile::registered)
                .flatMap(profile -> Stream.ofNullable(profile.labels().getOrDefault("region", profile.region())))
                .distinct()
                .sorted()
                .toList();
        return regions.isEmpty()
                ? "No cluster has a region."
                : "The clusters have the regions " + String.join(", ", regions) + ".";
    }

    /** Joins the first few names, and counts the others. */
    static String some(List<String> names) {
        return Phrases.firstOf(names, MAX_NAMED);
    }
}
