package io.qonnect.streams.score;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Spread;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.score.MoveProposals;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the sheets of components that run in several clusters. A cluster's label {@code grid} is its first letter. */
class SpreadScoringTest {
    private static final String CARBON = "carbon.intensity";

    private final SignalFixture signals = new SignalFixture();

    private void begin(Spread spread, String... clusters) {
        Arrays.stream(clusters).forEach(cluster -> signals.cluster(cluster, ""));
        signals.spread = spread;
        signals.wish("weights: {carbon: 1}");
    }

    private void measure(Map<String, Integer> values, int times) {
        for (int i = 0; i < times; i++) {
            values.forEach((cluster, value) -> signals.measure(cluster, CARBON, value + " g/kWh"));
            signals.pass(Duration.ofSeconds(15));
        }
    }

    private List<String> offeredFrom(String cluster) {
        return Objects.requireNonNull(signals.scores().offersFrom(cluster)).of(cluster).stream()
                .map(MoveProposals.Offer::cluster)
                .toList();
    }

    private void declare(String prefix, int count, int carbon) {
        IntStream.range(0, count).forEach(i -> signals.cluster(prefix + i, CARBON + ": " + (carbon + i) + " g/kWh"));
    }

    @Test
    void offersEachSlotALastingGainAndNoSiblingsCluster() {
        begin(Spread.over(2, null), "a", "b", "c");
        measure(Map.of("a", 50, "b", 100, "c", 150), 4);
        signals.placeSlots(Map.of("a", 1, "b", 2));

        measure(Map.of("a", 50, "b", 300, "c", 150), 3);
        assertThat(offeredFrom("b")).isEmpty();

        measure(Map.of("a", 50, "b", 300, "c", 150), 2);
        assertThat(offeredFrom("b")).containsExactly("c");
        assertThat(offeredFrom("a")).isEmpty();
        assertThat(signals.scores().offers()).isEqualTo(MoveProposals.NONE);
    }

    @Test
    void spendsNoOfferOnTheLabelValueOfASibling() throws UnreadableRecordException {
        declare("a", 40, 10);
        signals.cluster("b-old", CARBON + ": 400 g/kWh");
        signals.cluster("b-new", CARBON + ": 200 g/kWh");
        begin(Spread.over(2, "grid"));
        signals.placeSlots(Map.of("a0", 1, "b-old", 2));
        signals.restart();

        assertThat(offeredFrom("b-old")).containsExactly("b-new");
        assertThat(signals.ranking()).contains("b-new", "b-old");
        assertThat(signals.term("b-new").raw()).isNotNull();
    }

    @Test
    void offersAClusterOnlyWhileItHasAFreeLabelValue() {
        signals.zonedCluster("a", "north", CARBON + ": 10 g/kWh");
        signals.zonedCluster("b", "south", CARBON + ": 400 g/kWh");
        signals.cluster("c", CARBON + ": 100 g/kWh");
        begin(Spread.over(2, "zone"));
        signals.placeSlots(Map.of("a", 1, "b", 2));
        assertThat(offeredFrom("b")).isEmpty();

        signals.zonedCluster("c", "west", CARBON + ": 100 g/kWh");
        assertThat(offeredFrom("b")).containsExactly("c");

        signals.zonedCluster("c", "north", CARBON + ": 100 g/kWh");
        assertThat(offeredFrom("b")).isEmpty();
    }

    @Test
    void scoresTheSlotsOfAWishThatAnEarlierReleaseStoredWithoutSpread() {
        declare("a", 3, 100);
        signals.cluster("b", CARBON + ": 10 g/kWh");
        signals.wish("weights: {carbon: 1}");
        signals.placeSlots(Map.of("a0", 1, "a2", 2));

        assertThat(offeredFrom("a2")).containsExactly("b");
    }

    @Test
    void offersNothingToASlotThatIsMoving() {
        begin(Spread.over(2, null), "a", "b", "c", "d");
        measure(Map.of("a", 300, "b", 300, "c", 200, "d", 50), 5);
        signals.placeSlots(Map.of("a", 1, "b", 2, "c", 2));

        assertThat(offeredFrom("a")).containsExactly("d");
        assertThat(offeredFrom("b")).isEmpty();
        assertThat(offeredFrom("c")).isEmpty();
    }

    @Test
    void listsTheBestClusterOfEachLabelValue() {
        declare("a", 40, 10);
        "bcdefgh".chars().forEach(zone -> declare(Character.toString(zone), 3, 10 * zone));
        begin(Spread.over(8, "grid"));

        assertThat(signals.ranking())
                .contains("a0", "b0", "c0", "d0", "e0", "f0", "g0", "h0")
                .hasSizeLessThan(40);
    }

    @Test
    void keepsTheTermsOfAllSlotsAndIgnoresTheirCapacity() {
        declare("a", 48, 10);
        begin(Spread.over(8, null));
        Map<String, Integer> slots =
                IntStream.rangeClosed(1, 8).boxed().collect(Collectors.toMap(i -> "a" + (39 + i), i -> i));
        signals.placeSlots(slots);
        slots.keySet().forEach(cluster -> signals.load(cluster, 4));

        assertThat(slots.keySet())
                .allSatisfy(cluster -> assertThat(signals.term(cluster).raw()).isNotNull());
    }

    @Test
    void writesOneSheetForAllSites() {
        declare("a", 5, 10);
        begin(Spread.all(List.of()));
        signals.cluster("b", "");
        measure(Map.of("a0", 300, "b", 20), 5);
        signals.placeSlots(Map.of("a0", 0, "b", 0));
        signals.load("a1", 4);

        assertThat(signals.sheets).hasSize(1);
        assertThat(signals.ranking()).isEmpty();
    }
}
