package io.qonnect.client.status.sources;

import io.qonnect.client.status.risk.IgnoredInput;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.NodePriceKey;
import io.qonnect.kb.reading.ReadingSubject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the status of every source from its last readings and from the profiles of the clusters. */
public final class SourceLister {
    /** How long a problem that reaches nothing is shown. A source that still runs repeats its problem within five minutes. */
    private static final Duration UNREPEATED = Duration.ofHours(1);

    /** The metrics that Assess derives from a meter's readings, under the meter's name. */
    private static final Set<String> DERIVED = Set.of(Metric.SPARE_CPU.id(), Metric.CORE_POWER.id());

    private SourceLister() {}

    /**
     * Returns the sources by name.
     *
     * @param view needs the profiles and the applications
     * @param readings the last record of each series, oldest first
     */
    public static List<SourceStatus> list(FederationView view, List<ReceivedReading> readings, Instant now) {
        Map<String, List<SourceResult>> bySource = new TreeMap<>();
        List<SourceResult> recent = readings.stream()
                .filter(one -> one.reading() == null || !one.reading().isWithdrawal())
                .map(one -> SourceResult.of(one, view, now))
                .filter(result -> result.reachesAny() || !isAbandoned(result, now))
                .toList();
        Set<List<String>> heard = new HashSet<>();
        recent.forEach(result -> result.clusters()
                .forEach(cluster -> heard.add(Arrays.asList(result.source(), result.metric(), cluster))));
        Stream<SourceResult> earlier = ofProfiles(view)
                .filter(result -> !heard.contains(Arrays.asList(
                        result.source(), result.metric(), result.clusters().get(0))));
        Stream.concat(earlier, recent.stream())
                .forEach(result -> bySource.computeIfAbsent(result.source(), name -> new ArrayList<>())
                        .add(result));
        return bySource.values().stream().map(results -> status(results, view)).toList();
    }

    /** Returns a result for each value of a cluster that comes from a source, also if a declared value hides it. */
    private static Stream<SourceResult> ofProfiles(FederationView view) {
        return view.profiles().values().stream()
                .filter(ClusterProfile::registered)
                .flatMap(profile -> profile.facts().entrySet().stream()
                        .filter(entry -> !DERIVED.contains(entry.getKey()))
                        .flatMap(entry -> Stream.concat(
                                        Stream.of(entry.getValue()),
                                        Stream.ofNullable(entry.getValue().hidden()))
                                .filter(fact ->
                                        fact.isReading() && !fact.source().equals(NodePriceKey.SOURCE))
                                .map(fact -> SourceResult.of(profile.cluster(), entry.getKey(), fact))));
    }

    private static boolean isAbandoned(SourceResult result, Instant now) {
        return result.state() == SourceStatus.State.Silent
                || (result.state() == SourceStatus.State.Failing
                        && Objects.requireNonNull(result.at()).plus(UNREPEATED).isBefore(now));
    }

    /** Sums up the results of one source. A source may serve more regions than there are, so what reaches nothing counts only if all that reaches something has fallen silent. */
    private static SourceStatus status(List<SourceResult> all, FederationView view) {
        List<SourceResult> current = withoutReplaced(all);
        boolean reachesAny =
                current.stream().anyMatch(result -> result.reachesAny() && result.state() != SourceStatus.State.Silent);
        List<SourceResult> counted = current.stream()
                .filter(result -> !reachesAny || result.reachesAny() || result.subject() == null)
                .toList();
        Comparator<SourceResult> byTime =
                Comparator.comparing(SourceResult::at, Comparator.nullsFirst(Comparator.naturalOrder()));
        SourceResult worst = Collections.max(
                counted, Comparator.comparing(SourceResult::state).thenComparing(byTime));
        return new SourceStatus(
                worst.source(),
                !reachesAny && worst.state() == SourceStatus.State.Working
                        ? SourceStatus.State.Unmatched
                        : worst.state(),
                sorted(counted.stream().map(SourceResult::metric)),
                sorted(counted.stream().flatMap(result -> result.clusters().stream())),
                sorted(counted.stream().map(SourceResult::component)),
                reachesAny
                        ? List.of()
                        : sorted(counted.stream()
                                .filter(result -> !result.reachesAny())
                                .map(SourceResult::subject)
                                .filter(Objects::nonNull)
                                .map(SourceLister::text)),
                Collections.max(counted, byTime).at(),
                counted.stream()
                        .filter(result -> result.value() != null)
                        .max(byTime)
                        .map(SourceResult::value)
                        .orElse(null),
                worst.problem(),
                ignored(worst.source(), view));
    }

    /**
     * Leaves out the failures that a later value of the source has settled: a malformed record; a problem for all clusters, which a source reports before it knows its clusters;
     * and the series of a component in a cluster, while the component is measured in another.
     */
    private static List<SourceResult> withoutReplaced(List<SourceResult> oldestFirst) {
        Set<List<?>> working = new HashSet<>();
        oldestFirst.stream()
                .filter(result -> result.state() == SourceStatus.State.Working && result.component() != null)
                .forEach(result -> working.add(Arrays.asList(result.component(), result.metric())));
        Set<@Nullable String> laterValues = new HashSet<>();
        Deque<SourceResult> kept = new ArrayDeque<>();
        for (int i = oldestFirst.size() - 1; i >= 0; i--) {
            SourceResult result = oldestFirst.get(i);
            ReadingSubject subject = result.subject();
            boolean replaced = subject == null
                    ? !laterValues.isEmpty()
                    : (result.value() == null && Map.of().equals(subject.selector()))
                            ? laterValues.contains(result.metric())
                            : result.state() != SourceStatus.State.Working
                                    && working.contains(Arrays.asList(result.component(), result.metric()));
            if (!replaced) {
                kept.addFirst(result);
            }
            if (result.value() != null) {
                laterValues.add(result.metric());
            }
        }
        return List.copyOf(kept);
    }

    private static List<String> sorted(Stream<@Nullable String> texts) {
        return texts.flatMap(Stream::ofNullable).distinct().sorted().toList();
    }

    private static String text(ReadingSubject subject) {
        Map<String, String> selector = subject.selector();
        String about = subject.component() != null
                ? "component " + subject.component()
                : selector == null
                        ? "cluster " + subject.cluster()
                        : selector.isEmpty() ? "all clusters" : labels(selector);
        return about
                + Optional.ofNullable(subject.nodes())
                        .map(nodes -> " with nodes " + labels(nodes))
                        .orElse("");
    }

    private static String labels(Map<String, String> labels) {
        return labels.entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue())
                .collect(Collectors.joining(","));
    }

    private static List<String> ignored(String source, FederationView view) {
        Map<String, List<String>> clustersByMetric = new TreeMap<>();
        for (ClusterProfile profile : new TreeMap<>(view.profiles()).values()) {
            profile.facts()
                    .forEach((metric, fact) -> IgnoredInput.hiddenReading(fact)
                            .filter(reading ->
                                    profile.registered() && reading.source().equals(source))
                            .ifPresent(reading -> clustersByMetric
                                    .computeIfAbsent(metric, none -> new ArrayList<>())
                                    .add(profile.cluster())));
        }
        return clustersByMetric.entrySet().stream()
                .map(hidden -> IgnoredInput.hiddenReadings(source, hidden.getKey(), hidden.getValue())
                        .text())
                .toList();
    }
}
