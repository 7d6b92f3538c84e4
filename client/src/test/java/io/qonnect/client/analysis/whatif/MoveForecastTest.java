package io.qonnect.client.analysis.whatif;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.dryrun.simulation.DryRunInput;
import io.qonnect.client.store.ClusterRecords;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.kb.decision.Pause;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.name.AppKey;
import io.qonnect.qos.reading.ReadingSeries;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MoveForecastTest {
    private static final Instant NOW = SettledFederation.NOW;
    private static final AppKey SHOP = AppKey.parse("shop");
    private static final String CLAIM =
            "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}},";

    private final SettledFederation federation =
            new SettledFederation().cluster("north", 10, "price=1 EUR/h").cluster("south", 10, "price=2 EUR/h");

    @ParameterizedTest
    @EnumSource(names = {"Calendar", "PastWeek"})
    void foreseesTheMoveWhenTheOtherClusterBecomesCheaperAndTheMoveBack(ValueTrend.Outlook outlook) {
        federation.application("shop", 1, "").settle();

        MoveForecast forecast = forecast(outlook, 2, 2, 0.5, 0.5, 0.5, 3);

        assertThat(moves(forecast)).containsExactly("north>south after 3 h", "south>north after 6 h");
        assertThat(forecast.moves().get(0).cause()).isEqualTo("BetterOffer");
        assertThat(forecast.moves().get(0).why()).contains("north");
        assertThat(forecast.until()).isEqualTo(NOW.plus(ReadingSeries.HORIZON));
    }

    @Test
    void foreseesNoMoveForAGainBelowTheMinimum() {
        federation
                .application("shop", 1, "rescheduling: {minImprovementPercent: 30}")
                .settle();

        assertThat(moves(forecast(ValueTrend.Outlook.Calendar, 0.9, 0.8))).isEmpty();
        assertThat(moves(forecast(ValueTrend.Outlook.Calendar, 0.8, 1.5, 0.6)))
                .containsExactly("north>south after 3 h");
    }

    @Test
    void foreseesTheMoveOfTheWorstSlotOnly() {
        federation.cluster("west", 10, "price=1.5 EUR/h");
        SpreadFederation.publish(federation, "spread: {clusters: 2}", "").settle();

        MoveForecast forecast = forecast(ValueTrend.Outlook.Calendar, 2, 2, 0.5, 0.5, 0.5, 3);

        assertThat(moves(forecast)).containsExactly("west>south after 3 h", "south>west after 6 h");
        assertThat(forecast.of(Slot.numbered("web", 2))).hasSize(2);
        assertThat(forecast.of(Slot.first("web"))).isEmpty();
    }

    @Test
    void waitsForTheCooldown() {
        federation.application("shop", 1, "rescheduling: {cooldown: 5h}").settle();

        // the component was placed an hour ago
        assertThat(moves(forecast(ValueTrend.Outlook.Calendar, 0.5))).containsExactly("north>south after 4 h");
    }

    @Test
    void foreseesNoMoveIntoAFullOrCordonedCluster() {
        federation
                .cluster("south", 2, "price=2 EUR/h")
                .application("shop", 4, "")
                .settle();
        assertThat(moves(forecast(ValueTrend.Outlook.Calendar, 0.01))).isEmpty();

        federation.cluster("south", 10, "price=2 EUR/h");
        assertThat(moves(forecast(ValueTrend.Outlook.Calendar, 0.01))).hasSize(1);
        DryRunInput open = priced(ValueTrend.Outlook.Calendar, 0.01);
        ClusterRecords south = Objects.requireNonNull(open.clusters().get("south"));
        DryRunInput cordoned = open.with(
                south.with(Objects.requireNonNull(south.registration()).asCordoned(), south.facts()));
        assertThat(MoveForecast.of(new DryRunSnapshot(cordoned, Map.of(), true), SHOP, NOW)
                        .moves())
                .isEmpty();
    }

    @Test
    void foreseesNoMoveAwayFromData() {
        federation
                .application(
                        "shop",
                        "qos: {weights: {cost: 1}}",
                        List.of(SettledFederation.component("shop", "web", 1000, CLAIM)))
                .settle();

        assertThat(moves(forecast(ValueTrend.Outlook.Calendar, 0.1))).isEmpty();
    }

    @Test
    void foreseesNoMoveWhilePaused() {
        federation
                .application("shop", 1, "")
                .settle()
                .decided("shop", decision -> decision.pause(new Pause(NOW, null)));

        assertThat(moves(forecast(ValueTrend.Outlook.Calendar, 0.1))).isEmpty();
    }

    @Test
    void listsNoMoveOfAnotherApplication() {
        federation
                .application("shop", 1, "rescheduling: {minImprovementPercent: 90}")
                .application("other", 1, "")
                .settle();

        assertThat(moves(forecast(ValueTrend.Outlook.Calendar, 0.5))).isEmpty();
    }

    @Test
    void refusesDecisionsOfANewerVersion() {
        DryRunInput input =
                federation.application("shop", 1, "").settle().state().situation();

        assertThatThrownBy(() -> MoveForecast.of(new DryRunSnapshot(input, Map.of(), false), SHOP, NOW))
                .isInstanceOf(RequestFailed.class)
                .hasMessageContaining("newer version");
    }

    private MoveForecast forecast(ValueTrend.Outlook outlook, double... prices) {
        return MoveForecast.of(new DryRunSnapshot(priced(outlook, prices), Map.of(), true), SHOP, NOW);
    }

    /** Returns the federation in which south costs 2 EUR/h now, and the given prices in the coming hours. */
    private DryRunInput priced(ValueTrend.Outlook outlook, double... prices) {
        DryRunInput input = federation.state().situation();
        ClusterRecords south = Objects.requireNonNull(input.clusters().get("south"));
        List<ValueTrend.Step> steps = IntStream.range(0, prices.length)
                .mapToObj(i -> new ValueTrend.Step(NOW.plus(Duration.ofHours(i + 1)), prices[i]))
                .toList();
        ValueTrend trend = new ValueTrend(
                NOW.plus(Duration.ofDays(1)),
                ValueTrend.Range.of(2),
                ValueTrend.Range.of(2),
                null,
                outlook,
                steps,
                null);
        Fact price = Fact.builder(2.0, "EUR/h", FactState.Fresh, "market")
                .observedAt(NOW)
                .course(trend)
                .build();
        return input.with(south.withValues(
                Objects.requireNonNull(south.profile()).withEachFacts(facts -> facts.put(Metric.COST.id(), price))));
    }

    private static List<String> moves(MoveForecast forecast) {
        return forecast.moves().stream()
                .map(move -> "%s>%s after %d h"
                        .formatted(
                                move.from(),
                                move.to(),
                                Duration.between(NOW, move.at()).plusMinutes(1).toHours()))
                .toList();
    }
}
