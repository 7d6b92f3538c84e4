package io.qonnect.qos.sheet;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.application.RunSpec;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.RunForecast;
import io.qonnect.qos.charge.ChargeCalculator;
import io.qonnect.qos.sheet.ScoredCluster.ObjectiveScore;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the {@link RunForecast} of a component with a deadline. A value that is not known never makes a cluster or an hour win. */
final class RunForecastBuilder {
    private static final int MAX_PERIODS = 400;

    /** The number of values in all forecasts of a sheet, which keeps the sheet far below the size that Kafka accepts. */
    private static final int MAX_VALUES = 30_000;

    private static final MathContext DIGITS = new MathContext(5);

    private final ScoreRequest request;
    private final ComponentSpec component;
    private final Duration takes;
    private final List<Instant> starts;

    private RunForecastBuilder(ScoreRequest request, ComponentSpec component, Duration takes, List<Instant> starts) {
        this.request = request;
        this.component = component;
        this.takes = takes;
        this.starts = starts;
    }

    /** Returns the forecast for the listed clusters of the best tier that break the fewest preferred limits; null = there is nothing to wait for. */
    static @Nullable RunForecast build(
            ScoreRequest request, ComponentSpec component, List<ScoredCluster> ranked, ComponentScores listed) {
        RunSpec run = component.run();
        if (run == null) {
            return null;
        }
        Set<String> names = listed.candidates().stream()
                .filter(one ->
                        CandidateCluster.RANK.compare(one, listed.candidates().get(0)) == 0)
                .map(CandidateCluster::cluster)
                .collect(Collectors.toSet());
        List<ScoredCluster> clusters =
                ranked.stream().filter(one -> names.contains(one.cluster())).toList();
        Instant now = request.timing().now();
        List<Instant> starts = periods(clusters, now, run.deadline(now));
        if (starts.size() == 1) {
            return null;
        }
        int room = MAX_VALUES
                / request.spec().runs().size()
                / starts.size()
                / clusters.get(0).parts().size();
        return new RunForecastBuilder(request, component, run.takes(), starts)
                .build(clusters.stream().limit(Math.max(1, room)).toList());
    }

    private RunForecast build(List<ScoredCluster> clusters) {
        List<RunForecast.Measure> measures = new ArrayList<>();
        List<List<List<Double>>> tables = new ArrayList<>();
        for (int i = 0; i < clusters.get(0).parts().size(); i++) {
            int objective = i;
            List<ObjectiveScore> parts =
                    clusters.stream().map(one -> one.parts().get(objective)).toList();
            parts.stream().filter(RunForecastBuilder::isKnown).findFirst().ifPresent(best -> {
                measures.add(measure(best));
                tables.add(table(parts));
            });
        }
        ChargeCalculator charges = ChargeCalculator.forCandidates(component, request.profiles());
        return new RunForecast(
                starts,
                measures,
                IntStream.range(0, clusters.size())
                        .mapToObj(i -> new RunForecast.Cluster(
                                clusters.get(i).cluster(),
                                tables.stream().map(table -> table.get(i)).toList(),
                                perHour(charges, clusters.get(i).cluster())))
                        .toList());
    }

    /** Returns now and the times at which values change. Of too many, evenly spread ones are kept. */
    private static List<Instant> periods(List<ScoredCluster> clusters, Instant now, Instant deadline) {
        Stream<Instant> changes = clusters.stream()
                .flatMap(one -> one.parts().stream())
                .flatMap(RunForecastBuilder::changingInputs)
                .flatMap(trend -> Stream.concat(trend.changes(), Stream.of(end(trend))));
        List<Instant> all = Stream.concat(
                        Stream.of(now), changes.filter(time -> time.isAfter(now) && time.isBefore(deadline)))
                .distinct()
                .sorted()
                .toList();
        int kept = Math.min(all.size(), MAX_PERIODS);
        return IntStream.range(0, kept)
                .mapToObj(i -> all.get(i * all.size() / kept))
                .toList();
    }

    private static Stream<ValueTrend> changingInputs(ObjectiveScore part) {
        return Stream.ofNullable(part.raw().live())
                .flatMap(live -> live.trends().stream())
                .filter(trend -> !trend.steps().isEmpty() || trend.later() != null);
    }

    /** Returns the time from which a changing value is not known. */
    private static Instant end(ValueTrend trend) {
        return trend.outlook() == ValueTrend.Outlook.Calendar
                ? trend.until()
                : trend.changes().max(Comparator.naturalOrder()).orElseThrow().plus(Duration.ofHours(1));
    }

    private static boolean isKnown(ObjectiveScore part) {
        return !Double.isNaN(part.raw().comparable());
    }

    private RunForecast.Measure measure(ObjectiveScore best) {
        double size = Math.max(
                best.raw().negligible(),
                values(best).stream().mapToDouble(Math::abs).average().orElseThrow());
        return new RunForecast.Measure(
                best.objective(),
                best.raw().unit(),
                best.model().higherIsBetter() ? -best.weight() : best.weight(),
                size > 0 ? rounded(size) : 1,
                best.raw().negligible());
    }

    /** Returns each cluster's values of one objective. A cluster without a value gets the worst of all. */
    private List<List<Double>> table(List<ObjectiveScore> parts) {
        List<List<Double>> rows = parts.stream()
                .map(part -> isKnown(part) ? values(part) : List.<Double>of())
                .toList();
        List<Double> unknown = Collections.nCopies(
                starts.size(), worst(parts.get(0), rows.stream().flatMap(List::stream)));
        return rows.stream().map(row -> row.isEmpty() ? unknown : row).toList();
    }

    /** Returns a cluster's values. After the end of its forecast, the worst of them counts. */
    private List<Double> values(ObjectiveScore part) {
        List<Double> values = starts.stream()
                .map(time -> rounded(part.raw().expectedAt(time)))
                .toList();
        Instant end = changingInputs(part)
                .map(RunForecastBuilder::end)
                .max(Comparator.naturalOrder())
                .orElse(Instant.MAX);
        Double worst = worst(part, values.stream());
        return IntStream.range(0, starts.size())
                .mapToObj(i -> starts.get(i).isBefore(end) ? values.get(i) : worst)
                .toList();
    }

    private static Double worst(ObjectiveScore part, Stream<Double> values) {
        return values.reduce(part.model().higherIsBetter() ? Math::min : Math::max)
                .orElseThrow();
    }

    private EstimatedConsumption perHour(ChargeCalculator charges, String cluster) {
        ClusterProfile profile = request.profiles().stream()
                .filter(one -> one.cluster().equals(cluster))
                .findFirst()
                .orElseThrow();
        ClusterProfile atOnce = profile.withEachFacts(facts ->
                facts.replaceAll((metric, fact) -> fact.course() == null || fact.value() == null
                        ? fact
                        : fact.constant(RunForecast.mean(
                                starts, starts.stream().map(fact::expectedAt).toList(), starts.get(0), takes))));
        return charges.perHour(request.demandOf(component).comparedBy(RankingAlgorithm.Proportional), atOnce)
                .total()
                .map(RunForecastBuilder::rounded);
    }

    private static double rounded(double value) {
        return new BigDecimal(value, DIGITS).doubleValue();
    }
}
