package io.qonnect.streams.score;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ClusterRejection;
import io.qonnect.qos.explain.PlacementExplainer;
import io.qonnect.qos.gain.RelativeGainCalculator;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Tests how Score compares clusters, in particular that cost is compared by what a user pays for the component. */
class ComparisonTest {

    private final SignalFixture signals = new SignalFixture();

    private void cheapOrClean(int carbonOfClean) {
        signals.cluster("cheap", "cost.node: 0.100 EUR/h, carbon.intensity: 500 gCO2eq/kWh");
        signals.cluster("clean", "cost.node: 0.101 EUR/h, carbon.intensity: " + carbonOfClean + " gCO2eq/kWh");
    }

    private double raw(String cluster) {
        CandidateCluster candidate = signals.scores().candidates().stream()
                .filter(c -> c.cluster().equals(cluster))
                .findFirst()
                .orElseThrow();
        return Objects.requireNonNull(candidate.terms().get(0).raw());
    }

    private double gainOfTheBest() {
        return RelativeGainCalculator.percent(
                signals.scores().candidates().get(0),
                signals.scores().candidates().get(1));
    }

    @Test
    void prefersALittleDearerAndMuchCleanerCluster() {
        cheapOrClean(50);
        signals.wish("weights: {cost: 2, carbon: 1}, algorithm: Proportional");
        assertThat(signals.ranking()).containsExactly("clean", "cheap");
    }

    @Test
    void saysWhenRanksHideALargeDifference() {
        cheapOrClean(50);
        signals.wish("weights: {cost: 2, carbon: 1}");
        assertThat(signals.ranking()).containsExactly("cheap", "clean");
        assertThat(PlacementExplainer.remarks(signals.scores(), "cheap", RankingAlgorithm.Borda))
                .singleElement()
                .asString()
                .startsWith(
                        "Ranks hide a large difference: clean scores no better by Borda, but its values are better, for a gain of 29.3 %.");
    }

    @Test
    void givesATieToTheLargerGainOnceAValueChanges() throws UnreadableRecordException {
        cheapOrClean(60);
        signals.wish("weights: {cost: 1, carbon: 1}");
        signals.place("cheap", 30);
        signals.restart();
        assertThat(PlacementExplainer.of(signals.scores(), "clean"))
                .first()
                .isEqualTo(
                        "web -> clean: it scores the same as cheap, and its values are better, for a gain of 43.5 %.");
        assertThat(signals.everOffered()).isEmpty();

        cheapOrClean(50);
        signals.restart();
        assertThat(signals.offered()).containsExactly("clean");
    }

    /**
     * When Streams starts without state, it replays all values that clusters have ever had. These replayed values must
     * not count as changes, and so must not cause an offer.
     */
    @Test
    void takesReplayedValuesForNoChange() throws UnreadableRecordException {
        cheapOrClean(600);
        cheapOrClean(60);
        signals.wish("weights: {cost: 1, carbon: 1}");
        signals.place("cheap", 30, SignalFixture.START.minus(Duration.ofDays(1)));
        cheapOrClean(55);
        signals.restart();
        assertThat(signals.everOffered()).isEmpty();

        cheapOrClean(50);
        assertThat(signals.offered()).containsExactly("clean");
    }

    @Test
    void prefersALargeNodeThatIsCheaperPerCore() {
        signals.cluster("large", 64, "cost.node: 2 EUR/h");
        signals.cluster("small", 2, "cost.node: 0.1 EUR/h");
        signals.wish("weights: {cost: 1}, algorithm: Proportional");
        assertThat(signals.ranking()).containsExactly("large", "small");
        assertThat(raw("large")).isEqualTo(2.0 / 64);

        signals.wish("weights: {cost: 1}");
        assertThat(signals.ranking()).containsExactly("small", "large");
    }

    @Test
    void countsElectricityInCostAndOrdersNegativePrices() {
        signals.billedCluster("a", "owned", "power.node: 200 W, energy.price: -10 EUR/MWh");
        signals.billedCluster("b", "owned", "power.node: 200 W, energy.price: -80 EUR/MWh");
        signals.cluster("c", "power.node: 200 W, energy.price: 12 ct/kWh, cost.node: 0.1 EUR/h");
        signals.cluster("d", "cost.node: 0.11 EUR/h");
        signals.wish("weights: {cost: 1}, algorithm: Proportional");

        assertThat(signals.ranking()).containsExactly("b", "a", "d", "c");
        assertThat(raw("c")).isCloseTo((0.1 + 0.2 * 0.12) / 4, within(1e-12));
        assertThat(gainOfTheBest()).isCloseTo(87.5, within(1e-9));
    }

    @Test
    void seesNoGainBetweenPricesThatAreNextToNothing() {
        signals.cluster("a", "cost.node: 0 EUR/h");
        signals.cluster("b", "cost.node: 0.00001 EUR/h");
        signals.wish("weights: {cost: 1}");
        assertThat(gainOfTheBest()).isCloseTo(1, within(1e-9));
    }

    @Test
    void comparesCurrenciesOnlyByADeclaredRate() {
        signals.cluster("eu", "cost.node: 0.10 EUR/h");
        signals.cluster("us", "cost.node: $0.105/h");
        signals.wish("weights: {cost: 1}");
        signals.place("us", 30);
        assertThat(signals.everOffered()).isEmpty();
        assertThat(PlacementExplainer.remarks(signals.scores(), "us", RankingAlgorithm.Borda))
                .anyMatch(sentence -> sentence.startsWith("cost of us is not compared, because it is in USD/h"));

        signals.write("{selector: {}, metric: exchange.rate, value: 0.9, unit: EUR/USD, source: bank}");
        signals.pass(Duration.ofSeconds(5));
        assertThat(signals.ranking()).containsExactly("us", "eu");
        assertThat(raw("us")).isCloseTo(0.0945, within(1e-12));
    }

    @Test
    void estimatesThePowerOfAClusterWithoutAMeter() {
        signals.cluster("a", "power.node: 100 W, carbon.intensity: 400 g/kWh");
        signals.cluster("b", 8, "carbon.intensity: 40 g/kWh");
        signals.wish("weights: {carbon: 1}, algorithm: Proportional");

        assertThat(signals.ranking()).containsExactly("b", "a");
        assertThat(raw("b")).isCloseTo(raw("a") / 10, within(1e-12));
    }

    @Test
    void weighsAndLimitsMetricsOfOnesOwn() {
        signals.cluster("a", "solar.share: 80 %");
        signals.cluster("b", "solar.share: 20 %");
        signals.cluster("c", "solar.share: 90 %");
        Map.of("a", "1.8", "b", "0.4", "c", "5")
                .forEach((cluster, value) -> signals.measure(cluster, "water.usage", value + " l/kWh"));
        signals.tick();

        signals.wish("weights: {water.usage: 1}");
        assertThat(PlacementExplainer.of(signals.scores(), "b"))
                .first()
                .isEqualTo("web -> b: water.usage decides: 0.4 l/kWh against 1.8 l/kWh in a, 77.8 % less.");

        signals.wish(
                "weights: {solar.share: 1}, moreIsBetter: [solar.share], constraints: [{metric: water.usage, op: lt, value: 2 l/kWh}]");
        assertThat(signals.ranking()).containsExactly("a", "b");
        assertThat(gainOfTheBest()).isEqualTo(75);
    }

    @Test
    void doesNotCompareALimitInAnotherUnit() {
        signals.cluster("a", "water.usage: 1 gal/kWh");
        signals.wish("constraints: [{metric: water.usage, op: lt, value: 2 l/kWh}]");
        assertThat(signals.scores().rejections())
                .extracting(ClusterRejection::text)
                .containsExactly(
                        "water.usage of a is 1.00 gal/kWh, in another unit; Required is water.usage lt 2 l/kWh.");
    }
}
