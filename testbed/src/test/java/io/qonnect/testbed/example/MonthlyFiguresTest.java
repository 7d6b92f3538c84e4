package io.qonnect.testbed.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.client.analysis.advice.Advice;
import io.qonnect.client.analysis.advice.Advisor;
import io.qonnect.client.analysis.advice.Saving;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.client.store.usage.Savings;
import io.qonnect.client.store.usage.UsageHistoryAggregator;
import io.qonnect.client.store.values.ClusterMetricHistory;
import io.qonnect.client.store.values.ValueHistory;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.time.Instant;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Asks for the monthly figures of the example at each of 24 hours. */
@Tag("slow")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class MonthlyFiguresTest {
    private static final ExampleWorld WORLD = ExampleWorld.named("regions");
    private static final Instant START = Instant.parse("2026-05-06T09:20:00Z");
    private static final int HOURS = 24;

    /** The share of a team's use below which its saving is noise. The hour of the example's power cut decides such amounts. */
    private static final double NOISE = 0.003;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stayNearTheirMeans(boolean startedAnew) {
        Map<String, DoubleSummaryStatistics> figures = new TreeMap<>();
        for (int hour = 0; hour < HOURS; hour++) {
            Instant shifted = START.plus(Duration.ofHours(hour));
            new Reader(WORLD, startedAnew ? shifted : START, shifted.plus(PastWeek.LENGTH))
                    .figures()
                    .forEach((name, amounts) -> amounts.byUnit()
                            .forEach((unit, amount) -> figures.computeIfAbsent(
                                            name + " " + unit, none -> new DoubleSummaryStatistics())
                                    .accept(amount)));
        }

        figures.forEach((name, range) ->
                System.out.println("[monthly] started anew " + startedAnew + ", " + name + ": " + range));
        assertThat(figures.keySet()).anyMatch(name -> name.startsWith("Uncordon"));
        assertThat(figures).allSatisfy((name, range) -> {
            double noise = startedAnew
                    ? NOISE
                            * Objects.requireNonNull(figures.get(name.replace(" saved ", " used ")))
                                    .getAverage()
                    : 0;
            assertThat(range.getCount()).as(name).isEqualTo(HOURS);
            assertThat(Math.max(range.getMax() - range.getAverage(), range.getAverage() - range.getMin()))
                    .as(name)
                    .isLessThanOrEqualTo(Math.max(noise, 0.15 * Math.abs(range.getAverage())));
        });
    }

    @ParameterizedTest
    @CsvSource({"Tier, media/transcoder", "Uncordon, research/training"})
    void adviceComesTrueInTheSameWeek(Advice.Kind kind, String name) {
        List<AppKey> application = List.of(AppKey.parse(name));
        ObjectNode changed = Json.mapper().valueToTree(WORLD);
        if (kind == Advice.Kind.Uncordon) {
            changed.path("clusters").forEach(cluster -> ((ObjectNode) cluster).remove("cordoned"));
        } else {
            changed.findParents("tier").stream()
                    .filter(component -> component.path("name").asText().equals("encoder"))
                    .forEach(component -> ((ObjectNode) component).remove("tier"));
        }
        Reader before = new Reader(WORLD, START, START.plus(PastWeek.LENGTH));
        Reader after =
                new Reader(Json.mapper().convertValue(changed, ExampleWorld.class), START, START.plus(PastWeek.LENGTH));

        double promised = grams(Objects.requireNonNull(before.figures().get(kind + " " + application)));
        double saved = grams(before.used(application)) - grams(after.used(application));
        System.out.println("[monthly] " + kind + " promised " + promised + " g, and saved " + saved + " g");
        assertThat(saved).isCloseTo(promised, withinPercentage(15));
    }

    private static double grams(EstimatedConsumption amounts) {
        return Objects.requireNonNull(amounts.grams());
    }

    /** A client that has read the topics of a simulated period. */
    private static final class Reader {
        private final Instant now;
        private final FederationView view = new FederationView();
        private final UsageHistoryAggregator usage = new UsageHistoryAggregator();
        private final ClusterMetricHistory values = new ClusterMetricHistory();

        Reader(ExampleWorld world, Instant start, Instant end) {
            PastWeek week = new PastWeekSimulator(world, start, end).run();
            now = week.end();
            for (TopicRecord record : week.records()) {
                switch (record.topic()) {
                    case Topics.HISTORY ->
                        usage.accept(
                                Json.tryRead(Objects.requireNonNull(record.value()), HistoryRecord.class)
                                        .orElseThrow(),
                                now);
                    case Topics.READINGS -> values.accept(record, now);
                    default -> view.accept(record);
                }
            }
        }

        EstimatedConsumption used(List<AppKey> applications) {
            return usage.lastMonth(now, applications::contains)
                    .total()
                    .soundRate()
                    .orElseThrow()
                    .used();
        }

        /** Returns all monthly figures by name, and checks that no advice saves more than is used. */
        Map<String, EstimatedConsumption> figures() {
            Map<String, EstimatedConsumption> figures = new TreeMap<>();
            Savings month = usage.lastMonth(now, any -> true);
            Stream.concat(Stream.of(month.total()), month.namespaces().stream()).forEach(line -> {
                figures.put(
                        line.name() + " used", line.soundRate().orElseThrow().used());
                figures.put(
                        line.name() + " saved", line.soundRate().orElseThrow().savedByChoice());
            });
            for (Advice advice : advice()) {
                Optional.ofNullable(advice.saving()).map(Saving::perMonth).ifPresent(saving -> {
                    figures.put(advice.kind() + " " + advice.applications(), saving);
                    Map<String, Double> used = used(advice.applications()).byUnit();
                    saving.byUnit()
                            .forEach((unit, saved) ->
                                    assertThat(saved).as(advice.title()).isLessThan(used.get(unit)));
                });
            }
            return figures;
        }

        private List<Advice> advice() {
            Advisor advisor = new Advisor();
            advisor.plan(
                    DryRunSnapshot.of(view),
                    new ValueHistory(
                            (cluster, metric) -> values.past(cluster, metric, cluster.fact(metric), now),
                            usage.begin(any -> true).orElseThrow()),
                    any -> true,
                    now);
            while (advisor.hasWork()) {
                advisor.examineNext();
            }
            return advisor.report(any -> true).items();
        }
    }
}
