package io.qonnect.streams.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.MoveCause;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.history.SavingPart;
import io.qonnect.kb.record.UnreadableRecordException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests what is counted as used, and against the first cluster. */
class UsageEstimatorTest extends UsageEstimatorFixture {

    @Test
    void countsTheShareOfANodeInOneTotalEveryFiveMinutes() {
        place("coal");
        pass(60);
        assertThat(used().wattHours()).isCloseTo(1000, ROUNDING);
        assertThat(used().grams()).isCloseTo(600, ROUNDING);
        assertThat(used().money().get("EUR")).isCloseTo(0.30, ROUNDING);
        records.clear();
        pass(60);
        assertThat(totals()).hasSize(12).allMatch(total -> total.seconds() == 300 && total.baseline() == null);
    }

    @Test
    void countsBothCopiesOfAMoveAgainstTheFirstPlace() {
        place("coal");
        place("coal", "sun");
        pass(6);
        place("sun");
        assertThat(saved().grams()).as("written when the move ends").isCloseTo(-6, ROUNDING);
        pass(54);
        assertThat(used().grams()).isCloseTo(60 + 60, ROUNDING);
        assertThat(saved().grams()).isCloseTo(600 - 120, ROUNDING);
        assertThat(saved().wattHours()).isCloseTo(-100, ROUNDING);
        assertThat(moves())
                .containsExactly(new HistoryRecord.Move(APP.component("web"), "coal", "sun", 360, "test", null, null));
    }

    @Test
    void moveThatIsCalledOffEarnsNothingAtANegativePrice() {
        cluster("sun", -0.50, 60.0);
        place("coal");
        place("coal", "sun");
        pass(30);
        place("coal");
        pass(30);
        assertThat(saved().money().get("EUR")).isZero();
        assertThat(saved().grams()).isCloseTo(-30, ROUNDING);
        assertThat(moves()).isEmpty();
    }

    @Test
    void followsValuesAndReplicas() {
        place("coal");
        pass(20);
        cluster("coal", 0.30, 300.0);
        wish(APP, 3);
        pass(20);
        wish(APP, 0);
        pass(20);
        assertThat(used().grams()).isCloseTo(200 + 300, ROUNDING);
    }

    @Test
    void claimsNoSavingWhereEitherSideIsUnknown() {
        place("coal");
        cluster("sun", 0.10, null);
        place("sun");
        pass(30);
        assertThat(saved().grams()).isNull();
        cluster("sun", 0.10, 60.0);
        score.onProfileGone("coal", 9);
        pass(30);
        assertThat(used().grams()).isCloseTo(30, ROUNDING);
        assertThat(saved().grams()).isZero();
        assertThat(totals())
                .extracting(total -> total.unknown().get("carbon"))
                .containsOnly(Set.of("sun"), Set.of("coal"));
    }

    @Test
    void keepsTheBaselineAndLosesNoTimeInARestart() throws UnreadableRecordException {
        place("coal");
        place("sun");
        pass(7);
        restartAfter(1);
        pass(52);
        assertThat(saved().grams()).isCloseTo(540, ROUNDING);
        assertThat(moves()).hasSize(1);
    }

    @Test
    void leavesOutALongPause() throws UnreadableRecordException {
        place("coal");
        pass(10);
        restartAfter(600);
        pass(10);
        now = now.plus(Duration.ofDays(1));
        run(estimator.sample(now));
        pass(10);
        assertThat(used().grams()).isCloseTo(300, ROUNDING);
    }

    @Test
    void takesThePresentPlaceAsBaselineAfterAnUpgrade() throws UnreadableRecordException {
        place("coal");
        place("sun");
        store.clear();
        records.clear();
        restartAfter(0);
        pass(60);
        assertThat(used().grams()).isCloseTo(60, ROUNDING);
        assertThat(saved().grams()).isZero();
    }

    @Test
    void writesTheRestAndForgetsADeletedApplication() {
        place("coal");
        pass(2);
        give(SpecBuilder.deleted(APP, 99));
        assertThat(used().grams()).isCloseTo(20, ROUNDING);
        pass(10);
        assertThat(used().grams()).isCloseTo(20, ROUNDING);
        assertThat(store).isEmpty();
    }

    @Test
    void countsThePodsThatAnAutoscalerRuns() {
        place(APP.component("web"), null, List.of(), new Resources(15_000, 5, 0, 5), "coal");
        pass(30);
        place(APP.component("web"), null, List.of(), Resources.ZERO, "coal");
        pass(30);
        assertThat(used().wattHours()).isCloseTo(2500, within(0.01));
    }

    @Test
    void missingNodePriceIsUnknownAndSavesNothing() {
        set("coal", Metric.COST, 0.40);
        place("coal");
        place(MoveCause.Gain, "sun");
        pass(60);
        assertThat(saved().money()).isEmpty();
        assertThat(totals()).allMatch(total -> total.unknown().equals(Map.of("money", Set.of("sun"))));
    }

    @Test
    void rentIncludesElectricity() {
        set("coal", Metric.COST, 0.40);
        change("coal", profile -> profile.withLabels(Map.of("qonnect.io/billing", "rented")));
        place("coal");
        pass(60);
        assertThat(used().money().get("EUR")).isCloseTo(0.20, ROUNDING);
    }

    @Test
    void namesEstimatedAndStaleValuesOfTheClustersInUse() {
        cluster("unused", 0.2, 100.0);
        set(
                "unused",
                Metric.ENERGY_PRICE,
                Fact.builder(0.2, Metric.ENERGY_PRICE.unit(), FactState.Stale, "market")
                        .build());
        set(
                "coal",
                Metric.ENERGY_PRICE,
                Fact.builder(0.3, Metric.ENERGY_PRICE.unit(), FactState.Stale, "market")
                        .build());
        set(
                "sun",
                Metric.CARBON,
                Fact.builder(60.0, Metric.CARBON.unit(), FactState.Fresh, Fact.ESTIMATE)
                        .build());
        place("coal");
        place(MoveCause.Gain, "sun");
        pass(5);
        assertThat(notes().stale()).isEqualTo(Map.of("money", Set.of("coal")));
        assertThat(notes().estimated()).isEqualTo(Map.of("carbon", Set.of("sun")));
        assertThat(notes().fixedEstimated()).containsExactly("carbon");
    }

    @Test
    void keepsTheBaselineThatAnEarlierReleaseStored() throws UnreadableRecordException {
        place("sun");
        store.put("history/" + APP.component("web"), "{\"first\": \"coal\", \"home\": \"sun\"}".getBytes(UTF_8));
        restartAfter(0);
        pass(60);
        assertThat(saved().grams()).isCloseTo(540, ROUNDING);
        assertThat(savedBy(SavingPart.unclassified).grams()).isCloseTo(540, ROUNDING);
        assertThat(savedBy(SavingPart.gain).grams()).isZero();
    }
}
