package io.qonnect.streams.score;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.qos.explain.PlacementExplainer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests when changing readings lead to a move. In the set-up, the component runs in cluster {@code a}, whose carbon
 * intensity is 100. The intensity of cluster {@code b} is 150. Both intensities are measured every 15 s.
 */
class SteadinessTest {

    private static final String CARBON = "carbon.intensity";
    private static final String LIMIT =
            "weights: {performance: 1}, constraints: [{metric: carbon.intensity, op: lte, value: 105 g/kWh}]";

    private final SignalFixture signals = new SignalFixture();

    private void begin(String qos) {
        signals.cluster("a", "");
        signals.cluster("b", "");
        measure(100, 150, 4);
        signals.wish(qos);
        signals.place("a", 30);
    }

    private void measure(double a, double b, int times) {
        for (int i = 0; i < times; i++) {
            signals.measure("a", CARBON, a + " g/kWh");
            measureOnly("b", b, 1);
        }
    }

    private void measureOnly(String cluster, double value, int times) {
        for (int i = 0; i < times; i++) {
            signals.measure(cluster, CARBON, value + " g/kWh");
            signals.pass(Duration.ofSeconds(15));
        }
    }

    private boolean wasEverRejected(String cluster) {
        return signals.sheets.stream()
                .flatMap(sheet -> sheet.components().get(0).rejections().stream())
                .anyMatch(rejection -> rejection.cluster().equals(cluster));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Proportional", "Borda", "WeightedSum", "TOPSIS"})
    void followsAChangeThatLastsAMinute(String algorithm) {
        begin("weights: {carbon: 1}, algorithm: " + algorithm);
        measure(300, 150, 3);
        assertThat(signals.everOffered()).isEmpty();

        measure(300, 150, 2);
        assertThat(signals.offered()).containsExactly("b");
    }

    @Test
    void followsATenfoldChangeThatIsConfirmed() {
        begin("weights: {carbon: 1}");
        measure(1000, 150, 5);
        assertThat(signals.offered()).containsExactly("b");
    }

    @Test
    void followsASingleTenfoldChangeThatNothingContradicts() {
        begin("weights: {carbon: 1}");
        signals.write("{cluster: a, metric: carbon, source: meter, value: 1000 g/kWh}");
        signals.write("{cluster: b, metric: carbon, source: meter, value: 150 g/kWh}");
        signals.pass(Duration.ofSeconds(55));
        assertThat(signals.everOffered()).isEmpty();

        signals.pass(Duration.ofSeconds(15));
        assertThat(signals.offered()).containsExactly("b");
    }

    @ParameterizedTest
    @ValueSource(doubles = {200, 1000})
    void ignoresOneOutlier(double outlier) {
        begin("weights: {carbon: 1}, constraints: [{metric: carbon.intensity, op: lte, value: 160 g/kWh}]");
        measure(outlier, 150, 1);
        measure(100, 150, 8);
        measure(100, 15, 1);
        measure(100, 150, 8);

        assertThat(signals.everOffered()).isEmpty();
        assertThat(wasEverRejected("a")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(doubles = {200, 1000})
    void ignoresAnOutlierAfterWhichTheSourceIsLost(double outlier) {
        begin("weights: {carbon: 1}");
        measure(outlier, 150, 1);
        measureOnly("b", 150, 40);
        assertThat(signals.everOffered()).isEmpty();
    }

    @Test
    void ignoresAnOutlierOfASourceThatMeasuresAboutOnceAMinute() {
        begin("weights: {carbon: 1}");
        for (int value : List.of(100, 100, 250, 100)) {
            signals.write("{cluster: a, metric: carbon, source: meter, value: %d g/kWh}".formatted(value));
            measureOnly("b", 150, 5);
        }
        assertThat(signals.everOffered()).isEmpty();
    }

    @Test
    void ignoresAValueThatSwings() {
        begin("weights: {carbon: 1}");
        for (int i = 0; i < 10; i++) {
            measure(250, 150, 2);
            measure(100, 150, 2);
        }
        measure(250, 150, 12);

        assertThat(signals.everOffered()).isEmpty();
    }

    @Test
    void keepsACopyWhileTheValueSwingsAroundItsLimit() {
        begin(LIMIT);
        for (int i = 0; i < 10; i++) {
            measure(110, 110, 12);
            measure(100, 100, 1);
        }
        assertThat(wasEverRejected("a")).isFalse();
        assertThat(signals.ranking()).containsExactly("a");

        measure(110, 100, 22);
        assertThat(signals.ranking()).containsExactly("b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"weights: {carbon: 1}", "weights: {carbon: 1}, algorithm: Proportional", LIMIT})
    void movesNothingWhenTheSourceOfThePresentClusterIsLost(String qos) {
        begin(qos);
        measureOnly("b", 150, 40);

        assertThat(signals.fact("a", CARBON).state()).isEqualTo(FactState.Stale);
        assertThat(signals.everOffered()).isEmpty();
        assertThat(signals.ranking()).startsWith("a");
        assertThat(signals.assess.silentSources()).containsEntry(List.of("meter", CARBON), true);
        assertThat(signals.events)
                .singleElement()
                .asString()
                .startsWith(
                        "SourceSilent: carbon.intensity of a keeps its last value: source meter has no value since");
    }

    @Test
    void offersNoClusterWhoseSourceIsLost() {
        begin("weights: {carbon: 1}");
        measureOnly("a", 300, 20);
        assertThat(signals.everOffered()).isEmpty();
    }

    @Test
    void excludesAClusterWhoseSourceIsLostIfThatIsWished() {
        begin("weights: {carbon: 1}, whenUnknown: Exclude");
        signals.pass(Duration.ofMinutes(1));
        assertThat(signals.ranking()).isEmpty();
    }

    @Test
    void waitsForTheFirstReadingOfThePresentCluster() {
        signals.cluster("a", "");
        signals.cluster("b", "");
        signals.wish("weights: {carbon: 1}");
        signals.place("a", 30);
        measureOnly("b", 900, 2);

        assertThat(signals.ranking()).containsExactly("b", "a");
        assertThat(signals.everOffered()).isEmpty();
    }

    @Test
    void writesNoSheetWhileNoChoiceCanChange() {
        begin("weights: {carbon: 1}, algorithm: Proportional");
        int written = signals.sheets.size();
        for (int i = 0; i < 20; i++) {
            measure(100 + 8 * (i % 3), 150 - 9 * (i % 4), 1);
        }
        assertThat(signals.sheets).hasSize(written);
    }

    private void beginWithPrices(long moveSeconds, double... ofB) {
        signals.cluster("a", "");
        signals.cluster("b", "");
        signals.prices("a", Duration.ofHours(12), 50);
        signals.prices("b", Duration.ofMinutes(15), ofB);
        signals.tick();
        signals.wish("weights: {cost: 1}, algorithm: Proportional");
        signals.place("a", moveSeconds);
    }

    @Test
    void believesASteepCalendarWhenItsTimeComes() {
        beginWithPrices(30, 600, -20, -20, 600);
        signals.pass(Duration.ofMinutes(14));
        assertThat(signals.everOffered()).isEmpty();

        signals.pass(Duration.ofSeconds(65));
        assertThat(signals.offered()).containsExactly("b");
    }

    @Test
    void movesOnlyIfThatPaysBeforeTheCurveTurns() {
        beginWithPrices(600, 30, 80, 80);
        assertThat(signals.offered()).isEmpty();
        assertThat(PlacementExplainer.remarks(signals.scores(), "a", RankingAlgorithm.Proportional))
                .containsExactly("b scores better, but a move of 600 s would not pay before the values turn.");

        signals.place("a", 30);
        assertThat(signals.offered()).containsExactly("b");
    }
}
