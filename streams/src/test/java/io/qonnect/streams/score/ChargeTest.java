package io.qonnect.streams.score;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.record.UnreadableRecordException;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a component of one core and 1 GiB is charged on nodes of 4 cores and 16 GiB, from registrations and readings to the score sheet. */
class ChargeTest {
    private static final String COST = "algorithm: Proportional, weights: {cost: 1}";
    private static final String TARIFF = "{selector: {}, metric: energy.price, value: 100 EUR/MWh, source: market}";

    private final SignalFixture world = new SignalFixture();

    private void run(String qos, String... readings) {
        world.wish(qos);
        world.place("a", 10);
        Arrays.stream(readings).forEach(world::write);
        world.pass(Duration.ofMinutes(2));
        world.wish(qos);
    }

    private static String rate(String value) {
        return "{selector: {}, metric: exchange.rate, value: " + value + ", source: bank}";
    }

    private void assertCharged(String cluster, double value) {
        assertThat(world.term(cluster).raw()).isCloseTo(value, within(1e-9));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "power.node: 10 W",
                "cost.core: 0.001 EUR/h",
                "cost.core: 0.001 EUR/h, cost.memory: 0.001 USD/h"
            })
    void missingOrPartialNodePriceIsUnknown(String facts) {
        world.cluster("a", "cost.node: 0.30 EUR/h");
        world.cluster("b", facts);
        run(COST, TARIFF);
        assertThat(world.ranking()).containsExactly("a", "b");
        assertThat(world.term("b").state()).isEqualTo(FactState.Unknown);
        assertThat(world.everOffered()).isEmpty();
        assertThat(world.charge("b").total().money()).isEmpty();
    }

    @Test
    void electricityAloneDecidesWhereNoClusterHasANodePrice() {
        world.cluster("a", "power.node: 200 W");
        world.cluster("b", "power.node: 100 W");
        run(COST, TARIFF);
        assertCharged("b", 0.0025);
        assertThat(world.offered()).containsExactly("b");
    }

    @Test
    void rentIncludesElectricityAndOwnedNodesNeedNoPrice() {
        world.billedCluster("a", "rented", "cost.node: 0.4 EUR/h, power.node: 200 W");
        world.billedCluster("b", "owned", "power.node: 200 W");
        world.cluster("c", "cost.node: 0.4 EUR/h, power.node: 200 W");
        world.billedCluster("d", "rented", "power.node: 200 W");
        run(COST, TARIFF);
        assertCharged("a", 0.1);
        assertCharged("b", 0.005);
        assertCharged("c", 0.105);
        assertThat(world.charge("d").total().money()).isEmpty();
    }

    @Test
    void ownedNodesWhosePriceSourceFailsAreUnknown() {
        world.cluster("a", "cost.node: 0.4 EUR/h");
        world.billedCluster("b", "owned", "");
        run(COST, TARIFF, "{cluster: b, metric: cost.node, problem: no answer, source: bill}");
        assertThat(world.term("b").state()).isEqualTo(FactState.Unknown);
    }

    @Test
    void declaringRentScoresAgain() {
        world.cluster("a", "cost.node: 0.4 EUR/h, power.node: 200 W");
        run(COST, TARIFF);
        world.billedCluster("a", "rented", "cost.node: 0.4 EUR/h, power.node: 200 W");
        assertCharged("a", 0.1);
    }

    @Test
    void pricesByCoreAndMemoryReplaceTheShareOfANode() {
        world.cluster("a", "cost.node: 9 EUR/h, cost.core: 0.03 EUR/h, cost.memory: 0.004 EUR/h");
        run(COST);
        assertCharged("a", 0.034);
    }

    @Test
    void declaredNodePriceHidesPricesByPartFromASource() {
        world.cluster("a", "cost.node: 0.4 EUR/h");
        run(
                COST,
                "{cluster: a, metric: cost.core, value: 1 EUR/h, source: bill}",
                "{cluster: a, metric: cost.memory, value: 1 EUR/h, source: bill}");
        assertCharged("a", 0.1);
    }

    @Test
    void powerIsAShareOfIdlePlusWorkTimesCooling() {
        world.cluster("a", "power.idle: 80 W, power.core: 10 W, power.pue: '1.5'");
        world.cluster("b", "power.core: 1 W");
        run("algorithm: Proportional, weights: {energy: 1}");
        assertCharged("a", 45);
        assertThat(world.charge("a").idle().wattHours()).isCloseTo(30, within(1e-9));
        assertThat(world.term("b").state()).isEqualTo(FactState.Unknown);
    }

    @Test
    void coolingCountsWithoutAnyPower() {
        world.cluster("a", "carbon.intensity: 100 g/kWh, power.pue: '2'");
        world.cluster("b", "carbon.intensity: 150 g/kWh, power.pue: '1.1'");
        run("algorithm: Proportional, weights: {carbon: 1}");
        assertThat(world.ranking()).containsExactly("b", "a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"carbon", "energy"})
    void zeroWattsAreUnknown(String objective) {
        world.cluster("a", "carbon.intensity: 40 g/kWh");
        world.cluster("b", "carbon.intensity: 900 g/kWh");
        world.cluster("c", "carbon.intensity: 900 g/kWh, power.node: 0 W");
        run(
                "algorithm: Proportional, weights: {" + objective + ": 1}",
                "{cluster: a, metric: power.node, value: 100 W, source: plug}",
                "{cluster: b, metric: power.node, value: 0 W, source: plug}");
        assertThat(world.ranking()).startsWith("a");
        assertThat(world.everOffered()).isEmpty();
        assertThat(world.fact("b", "power.node").problem()).contains("source plug says 0 W");
    }

    @Test
    void meterAtZeroDoesNotHandOverToALabel() {
        world.cluster("a", "carbon.intensity: 40 g/kWh");
        world.labelledCluster("b", "carbon.intensity: 900 g/kWh", "0.002");
        run(
                "algorithm: Proportional, weights: {carbon: 1}",
                "{cluster: a, metric: power.node, value: 100 W, source: plug}",
                "{cluster: b, metric: power.node, value: 0 W, source: plug}");
        assertThat(world.ranking()).containsExactly("a", "b");
        assertThat(world.fact("b", "power.node").state()).isEqualTo(FactState.Unknown);
    }

    @Test
    void anyNumberOfCurrenciesMeet() {
        world.cluster("a", "cost.node: 0.4 USD/h, power.node: 400 W, energy.price: 0.2 GBP/kWh");
        world.cluster("b", "cost.node: 4 SEK/h");
        world.cluster("c", "cost.node: 0.4 CHF/h");
        run(COST, rate("0.9 EUR/USD"), rate("1.2 EUR/GBP"), rate("0.1 USD/SEK"), rate("1.25 USD/CHF"));
        assertCharged("a", 0.09 + 0.024);
        assertCharged("b", 0.09);
        assertCharged("c", 0.1125);
    }

    @Test
    void declaredRateLeavesTheRatesOfOtherCurrenciesInForce() {
        world.cluster(
                "a", "cost.node: 0.4 USD/h, power.node: 400 W, energy.price: 0.2 GBP/kWh, exchange.rate: 0.5 EUR/USD");
        run(COST, rate("0.9 EUR/USD"), rate("1.2 EUR/GBP"));
        assertCharged("a", 0.05 + 0.024);
    }

    @Test
    void withdrawalTakesAllRatesOfASource() {
        world.cluster("a", "cost.node: 0.4 GBP/h");
        run(
                COST,
                rate("0.9 EUR/USD"),
                rate("1.2 EUR/GBP"),
                "{selector: {}, metric: exchange.rate, withdrawn: true, source: bank}");
        assertThat(world.term("a").unit()).isEqualTo("GBP/h");
    }

    @Test
    void autoscaledPodsCountAndSleepingOnesCostNothing() throws UnreadableRecordException {
        world.cluster("a", "cost.node: 0.4 EUR/h");
        run(COST);
        world.scale("a", 5);
        world.restart();
        assertCharged("a", 0.5);
        world.scale("a", 0);
        assertThat(world.charge("a").total().money()).containsEntry("EUR", 0.0);
        assertCharged("a", 0.1);
    }
}
