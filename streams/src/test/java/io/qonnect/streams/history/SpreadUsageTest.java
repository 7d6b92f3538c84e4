package io.qonnect.streams.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.application.StatedTraffic;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.MoveCause;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.history.SavingPart;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the history of spread components. A copy uses 1 kWh per hour, which costs 0.30 in coal, 0.20 in gas and 0.10 in sun. */
class SpreadUsageTest extends UsageEstimatorFixture {
    @BeforeEach
    void addCluster() {
        cluster("gas", 0.20, 300.0);
    }

    private void spread(Spread spread) {
        wish(APP, new SpecBuilder().component(component("web").withSpread(spread)));
    }

    /** Places copies that are written as {@code cluster} or {@code cluster#slot}. */
    private void slots(@Nullable MoveCause cause, String... copies) {
        put(
                "web",
                cause,
                Stream.of(copies)
                        .map(text -> text.split("#", -1))
                        .map(parts -> copy(parts[0], parts.length == 1 ? null : parts[1], CopyState.Serving, 1))
                        .toList());
    }

    private static Placement.PlacedCopy copy(String cluster, @Nullable String slot, CopyState state, int replicas) {
        return new Placement.PlacedCopy(cluster, state, new Stamp(1, 1), 1, replicas, "test", slot, null);
    }

    private void put(String component, @Nullable MoveCause cause, List<Placement.PlacedCopy> copies) {
        Placement placement = new Placement(
                APP.component(component),
                new Stamp(1, 1),
                1,
                false,
                copies,
                null,
                now,
                null,
                cause,
                List.of(),
                null,
                null,
                null);
        score.onPlacement(placement);
        run(estimator.changed(APP, placement, now));
    }

    private static double euros(EstimatedConsumption amounts) {
        return amounts.money().getOrDefault("EUR", 0.0);
    }

    @Test
    void twoClustersAreNoMoveAndNoLoss() {
        spread(Spread.over(2, null));
        slots(null, "gas#2", "sun");
        pass(60);

        assertThat(moves()).isEmpty();
        assertThat(euros(used())).isCloseTo(0.30, ROUNDING);
        assertThat(euros(saved())).isZero();
        assertThat(fixed("EUR")).isEmpty();
        assertThat(notes().spread()).isTrue();
    }

    @Test
    void eachSlotSavesAgainstItsOwnFirstClusterAcrossARestart() throws UnreadableRecordException {
        spread(Spread.over(2, null));
        slots(null, "coal#2", "sun");
        slots(MoveCause.Gain, "coal#2", "gas#2", "sun");
        slots(MoveCause.Gain, "gas#2", "sun");
        restartAfter(0);
        pass(60);

        assertThat(moves())
                .containsExactly(
                        new HistoryRecord.Move(APP.component("web"), "coal", "gas", 0, "test", MoveCause.Gain, "2"));
        assertThat(euros(savedBy(SavingPart.gain))).isCloseTo(0.10, ROUNDING);
        assertThat(store.keySet())
                .filteredOn(key -> key.startsWith("history/"))
                .containsExactly("history/" + APP.component("web"));
    }

    @Test
    void aSiblingsFailoverDoesNotChangeTheCauseOfAMove() {
        cluster("wind", 0.05, 10.0);
        spread(Spread.over(2, null));
        slots(null, "coal", "sun#2");
        slots(MoveCause.Gain, "coal", "gas", "sun#2");
        slots(MoveCause.Failover, "coal", "gas", "sun#2", "wind#2");
        slots(MoveCause.Failover, "gas", "wind#2");

        assertThat(moves()).extracting(HistoryRecord.Move::cause).containsExactly(MoveCause.Gain, MoveCause.Failover);
    }

    @ParameterizedTest
    @CsvSource({"sun, 0.20", "gas, 0"})
    void shrinkingIsNoMoveAndKeepsTheBaselineOfTheCopyThatStays(String stays, double saving) {
        spread(Spread.over(2, null));
        slots(null, "coal#2", "gas");
        slots(MoveCause.Gain, "gas", "sun#2");
        spread(Spread.over(1, null));
        slots(MoveCause.Gain, "gas", "sun");
        slots(MoveCause.Gain, stays);
        pass(60);

        assertThat(moves()).hasSize(1);
        assertThat(euros(saved())).isCloseTo(saving, ROUNDING);
        assertThat(store.keySet()).noneMatch(key -> key.startsWith("history-slot/"));
    }

    @Test
    void aSlotKeepsItsBaselineWhileItWaits() {
        spread(Spread.over(2, null));
        slots(null, "gas#2", "sun");
        slots(null, "sun");
        slots(MoveCause.Failover, "coal#2", "sun");
        pass(60);

        assertThat(euros(savedBy(SavingPart.forced))).isCloseTo(-0.10, ROUNDING);
    }

    @Test
    void sitesCostByTheirReplicasAndSaveNothing() {
        spread(Spread.all(List.of()));
        put(
                "web",
                null,
                List.of(
                        copy("coal", "@coal", CopyState.Preparing, 1),
                        copy("gas", "@gas", CopyState.Serving, 1),
                        copy("sun", "@sun", CopyState.Serving, 2)));
        pass(60);

        assertThat(euros(used())).isCloseTo(0.20 + 2 * 0.10, ROUNDING);
        assertThat(euros(saved())).isZero();
    }

    @Test
    void sitesShareTheTrafficToAProviderAndCallItsLocalCopyForFree() {
        set("coal", Metric.EGRESS, 0.02);
        ComponentSpec till = component("till")
                .withSpread(Spread.all(List.of()))
                .withConnectivity(List.of(TestRecords.dependency("web", "web", 80)
                        .withTraffic(new StatedTraffic(null, new StatedTraffic.Rate(10e9 / 3600, "10 GB/h"), null))));
        wish(APP, new SpecBuilder().component(till).component(component("web").withSpread(Spread.over(2, null))));
        slots(null, "gas", "sun#2");
        put(
                "till",
                null,
                List.of(copy("coal", "@coal", CopyState.Serving, 1), copy("sun", "@sun", CopyState.Serving, 1)));
        pass(60);

        assertThat(euros(used())).isCloseTo(0.30 + 0.40 + 5 * 0.02, ROUNDING);
        assertThat(euros(saved())).isZero();
    }

    @Test
    void manySitesWriteNoMovesAndSmallTotals() {
        List<String> sites = IntStream.range(0, 500).mapToObj(i -> "shop-" + i).toList();
        sites.forEach(site -> cluster(site, 0.10, null));
        spread(Spread.all(List.of()));
        put(
                "web",
                null,
                sites.stream()
                        .map(site -> copy(site, "@" + site, CopyState.Serving, 1))
                        .toList());
        pass(5);
        put(
                "web",
                null,
                sites.stream()
                        .skip(100)
                        .map(site -> copy(site, "@" + site, CopyState.Serving, 1))
                        .toList());

        assertThat(moves()).isEmpty();
        assertThat(records)
                .hasSizeLessThan(10)
                .allSatisfy(record -> assertThat(Json.bytes(record)).hasSizeLessThan(500));
        assertThat(totals().get(0).unknown()).containsEntry("carbon", Set.of("sites of web"));
        assertThat(store).hasSizeLessThan(2);
    }
}
