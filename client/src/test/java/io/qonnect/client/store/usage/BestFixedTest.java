package io.qonnect.client.store.usage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.history.FixedClusterComparison;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.history.SavingPart;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.kb.record.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the command line and the gateway find the best fixed cluster from the comparisons of five minutes each. */
class BestFixedTest {
    private static final Instant START = Instant.parse("2026-05-04T00:00:00Z");
    private static final EstimatedConsumption USED = EstimatedConsumption.of("g", 100);

    private final List<HistoryRecord> records = new ArrayList<>();

    @Test
    void bestClusterDependsOnThePeriodThatIsAsked() {
        period(Map.of("a", -30.0, "b", 10.0), 9);
        period(Map.of("a", 20.0, "b", 4.0), 9);
        assertThat(report(START).total().bestFixed()).isEqualTo(exact(-10, "a"));
        assertThat(report(START.plusSeconds(450)).total().bestFixed()).isEqualTo(exact(2, "b"));
    }

    @Test
    void clusterThatIsMissingFromOnePeriodDoesNotWin() {
        period(Map.of("a", 1.0, "gap", -50.0), 9);
        period(Map.of("a", 1.0), 9);
        period(Map.of("a", 1.0, "gap", -50.0, "late", -50.0), 9);
        for (Savings savings : List.of(report(START), gateway())) {
            assertThat(savings.total().bestFixed()).isEqualTo(exact(3, "a"));
            assertThat(savings.notes().passedOver()).containsExactly("gap", "late");
        }
    }

    @Test
    void saysSoWhenNoClusterWasKnownAllTheTime() {
        period(Map.of("a", 1.0), 9);
        period(Map.of("b", 1.0), 9);
        assertThat(report(START).total().bestFixed()).isEqualTo(BestFixed.NONE);
        assertThat(report(START).notes().fixedIncomplete()).containsExactly("carbon");
    }

    @Test
    void totalsOfAnEarlierReleaseCountButAreNotCompared() {
        add(TestRecords.total(AppKey.parse("shop"), 300, USED, USED.times(3), Map.of()));
        period(Map.of("a", 5.0), 9);
        for (Savings savings : List.of(report(START), gateway())) {
            assertThat(savings.total().savedBy(SavingPart.unclassified).grams()).isEqualTo(200);
            assertThat(savings.total().bestFixed()).isEqualTo(exact(5, "a"));
            assertThat(savings.notes().fixedIncomplete()).containsExactly("carbon");
        }
    }

    @Test
    void shortListsStayExactWhileTheBestClusterIsOnThem() {
        period(Map.of("a", 1.0, "b", 0.0, "c", 9.0, "d", 8.0), 2);
        period(Map.of("a", 1.0, "b", 9.0, "c", 0.0, "d", 8.0), 2);
        assertThat(report(START).total().bestFixed()).isEqualTo(exact(2, "a"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 10, 20})
    void shortListsNeverOverstateTheSaving(int listed) {
        Random random = new Random(listed);
        Map<String, Double> sums = new HashMap<>();
        for (int i = 0; i < 100; i++) {
            Map<String, Double> extra = new HashMap<>();
            IntStream.range(0, 20).forEach(cluster -> extra.put("c" + cluster, random.nextDouble()));
            extra.forEach((cluster, amount) -> sums.merge(cluster, amount, Double::sum));
            period(extra, listed);
        }
        double truth = Collections.min(sums.values());
        for (Savings savings : List.of(report(START), gateway())) {
            BestFixed found = savings.total().bestFixed();
            if (listed == 20) {
                assertThat(found.saved().grams()).isCloseTo(truth, within(1e-9));
                assertThat(found.atLeast()).isEmpty();
            } else {
                assertThat(found.saved().grams()).isLessThan(truth).isPositive();
                assertThat(found.atLeast()).containsExactly("carbon");
                assertThat(found.clusters()).isEmpty();
            }
        }
    }

    private static BestFixed exact(double grams, String cluster) {
        return new BestFixed(EstimatedConsumption.of("g", grams), Map.of("carbon", Set.of(cluster)), Set.of());
    }

    private void period(Map<String, Double> extra, int listed) {
        FixedClusterComparison fixed = new FixedClusterComparison("all", "g", extra, null, Set.of()).limitedTo(listed);
        add(new HistoryRecord.Total(
                AppKey.parse("shop"), 300, USED, null, Map.of(), Map.of(), null, null, List.of(fixed), null));
    }

    private void add(HistoryRecord.Total total) {
        HistoryRecord record = new HistoryRecord(START.plusSeconds(300L * (records.size() + 1)), null, List.of(total));
        records.add(Json.tryRead(Json.bytes(record), HistoryRecord.class).orElseThrow());
    }

    private Savings report(Instant since) {
        SavingsAggregator aggregator = new SavingsAggregator(since, application -> true);
        records.forEach(aggregator::accept);
        return aggregator.savings();
    }

    private Savings gateway() {
        UsageHistoryAggregator aggregator = new UsageHistoryAggregator();
        records.forEach(record -> aggregator.accept(record, record.at()));
        return aggregator.savings(START, application -> true);
    }
}
