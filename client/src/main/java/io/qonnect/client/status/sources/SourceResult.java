package io.qonnect.client.status.sources;

import io.qonnect.client.store.FederationView;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.reading.FactConverter;
import io.qonnect.kb.reading.Reading;
import io.qonnect.kb.reading.ReadingSubject;
import io.qonnect.qos.objective.AmountFormatter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The last result of one series of a source.
 *
 * @param metric null = the record is malformed
 * @param subject null = the record is malformed
 * @param clusters the clusters that the series reaches
 * @param component the component that the series is about; null = none, or no application has it
 * @param at null = not known
 */
record SourceResult(
        String source,
        @Nullable String metric,
        @Nullable ReadingSubject subject,
        List<String> clusters,
        @Nullable String component,
        @Nullable Instant at,
        SourceStatus.State state,
        @Nullable String value,
        @Nullable String problem) {
    SourceResult {
        clusters = List.copyOf(clusters);
    }

    boolean reachesAny() {
        return !clusters.isEmpty() || component != null;
    }

    static SourceResult of(ReceivedReading received, FederationView view, Instant now) {
        Reading reading = received.reading();
        if (reading == null) {
            return new SourceResult(
                    received.source(),
                    null,
                    null,
                    List.of(),
                    null,
                    received.at(),
                    SourceStatus.State.Failing,
                    null,
                    "Its reading is refused: " + received.refusal());
        }
        Optional<Reading.Interval> present = reading.intervals().stream()
                .filter(interval -> interval.until().isAfter(now))
                .findFirst();
        Optional<Reading.Interval> shown =
                present.or(() -> reading.intervals().stream().reduce((earlier, later) -> later));
        String problem =
                shown.map(interval -> whyImpossible(reading, interval.value())).orElse(reading.problem());
        SourceStatus.State state = problem != null
                ? SourceStatus.State.Failing
                : present.isPresent() ? SourceStatus.State.Working : SourceStatus.State.Silent;
        return new SourceResult(
                reading.source(),
                reading.metric(),
                reading.subject(),
                view.profiles().values().stream()
                        .filter(profile ->
                                profile.registered() && reading.subject().reaches(profile))
                        .map(ClusterProfile::cluster)
                        .toList(),
                Optional.ofNullable(reading.subject().component())
                        .filter(component -> exists(component, view))
                        .map(ComponentKey::toString)
                        .orElse(null),
                received.at(),
                state,
                shown.map(interval -> text(reading.metric(), interval.value(), reading.unit()))
                        .orElse(null),
                state == SourceStatus.State.Silent
                        ? "No value since " + shown.orElseThrow().until().truncatedTo(ChronoUnit.SECONDS)
                        : problem);
    }

    /** Returns the result that a cluster's profile shows, which remembers a source for longer than its records are read. */
    static SourceResult of(String cluster, String metric, Fact fact) {
        SourceStatus.State state = switch (fact.state()) {
            case Fresh -> SourceStatus.State.Working;
            case Stale -> SourceStatus.State.Silent;
            default -> SourceStatus.State.Failing;
        };
        Double value = fact.value();
        return new SourceResult(
                fact.source(),
                metric,
                ReadingSubject.cluster(cluster),
                List.of(cluster),
                null,
                fact.observedAt(),
                state,
                value == null ? null : text(metric, value, fact.unit()),
                fact.problem());
    }

    private static @Nullable String whyImpossible(Reading reading, double value) {
        return FactConverter.ifPossible(
                        reading.metric(),
                        Fact.builder(value, reading.unit(), FactState.Fresh, reading.source())
                                .build())
                .problem();
    }

    private static boolean exists(ComponentKey component, FederationView view) {
        return Optional.ofNullable(view.wishes().get(component.application()))
                .flatMap(Wish::wanted)
                .filter(spec ->
                        spec.components().stream().anyMatch(one -> one.name().equals(component.component())))
                .isPresent();
    }

    private static String text(String metric, double value, String unit) {
        return metric + " " + AmountFormatter.text(value, unit);
    }
}
