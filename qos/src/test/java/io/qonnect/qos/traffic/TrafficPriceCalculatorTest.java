package io.qonnect.qos.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.qonnect.kb.application.Dependency;
import io.qonnect.kb.application.StatedTraffic;
import io.qonnect.kb.decision.MeasuredTraffic;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.reading.TrafficDirection;
import io.qonnect.kb.score.EgressPrices;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TrafficPriceCalculatorTest {
    /** 1 GB/h of requests and 10 GB/h of responses. */
    private static final TrafficVolume CALLS = new TrafficVolume(1e9 / 3600, 1e10 / 3600);

    private static final EgressPrices EAST = cluster("east", Map.of("cost.egress", euros(0.02)));

    @Test
    void eachClusterPaysForWhatItSends() {
        EgressPrices west = cluster("west", Map.of("cost.egress", euros(0.09)));
        assertThat(TrafficPriceCalculator.perHour(CALLS, EAST, west).amountIn("EUR"))
                .isCloseTo(0.92, within(1e-9));
        assertThat(TrafficPriceCalculator.perHour(CALLS, west, EAST).amountIn("EUR"))
                .isCloseTo(0.29, within(1e-9));
    }

    @Test
    void trafficWithinAClusterIsFreeEvenWithoutAPrice() {
        EgressPrices west = cluster("west", Map.of());
        assertThat(TrafficPriceCalculator.perHour(CALLS, west, west)).isEqualTo(TrafficCharge.NONE);
    }

    @Test
    void aNameBeatsARegionAndARegionBeatsTheGeneralPrice() {
        EgressPrices west = cluster(
                "west",
                Map.of("cost.egress", euros(0.09), "cost.egress.eu-1", euros(0.05), "cost.egress.east", euros(0.01)));
        assertThat(west.to(EAST)).contains(euros(0.01));
        assertThat(west.to(cluster("north", Map.of()))).contains(euros(0.05));
        assertThat(west.to(new EgressPrices("south", null, Map.of()))).contains(euros(0.09));
    }

    @Test
    void aMissingPriceIsUnknownOnlyWhereDataIsSent() {
        EgressPrices west = cluster("west", Map.of());
        assertThat(TrafficPriceCalculator.perHour(CALLS, EAST, west).unpriced()).containsExactly("west");
        assertThat(TrafficPriceCalculator.perHour(new TrafficVolume(5, 0), EAST, west)
                        .isKnownIn("EUR"))
                .isTrue();
    }

    @Test
    void anUnknownPriceForADestinationDoesNotFallBackToTheGeneralOne() {
        EgressPrices west = cluster(
                "west", Map.of("cost.egress", euros(0), "cost.egress.east", new EgressPrices.Price(null, "EUR")));
        assertThat(TrafficPriceCalculator.perHour(CALLS, EAST, west).unpriced()).containsExactly("west");
    }

    @Test
    void anotherCurrencyIsUnknownUnlessThePriceIsZero() {
        EgressPrices dear = cluster("west", Map.of("cost.egress", new EgressPrices.Price(0.09, "USD")));
        EgressPrices free = cluster("west", Map.of("cost.egress", new EgressPrices.Price(0.0, "USD")));
        assertThat(TrafficPriceCalculator.perHour(CALLS, EAST, dear).isKnownIn("EUR"))
                .isFalse();
        assertThat(TrafficPriceCalculator.perHour(CALLS, EAST, free).isKnownIn("EUR"))
                .isTrue();
    }

    @Test
    void aMeasurementReplacesOnlyItsOwnDirectionOfItsOwnConnection() {
        Dependency call = TestRecords.dependency("db", "db", 80)
                .withTraffic(new StatedTraffic(new StatedTraffic.Rate(100, "100 B/s"), null, null));
        List<MeasuredTraffic> measured = List.of(
                new MeasuredTraffic("job", "db", TrafficDirection.requests, 1, 1, 60),
                new MeasuredTraffic("web", "cache", TrafficDirection.requests, 2, 2, 60),
                new MeasuredTraffic("web", "db", TrafficDirection.responses, 7, 9, 60));
        assertThat(TrafficVolume.of("web", call, measured)).isEqualTo(new TrafficVolume(50, 7));
        assertThat(TrafficVolume.peakOf("web", call, measured)).isEqualTo(new TrafficVolume(50, 9));
    }

    private static EgressPrices.Price euros(double perGigabyte) {
        return new EgressPrices.Price(perGigabyte, "EUR");
    }

    private static EgressPrices cluster(String name, Map<String, EgressPrices.Price> prices) {
        return new EgressPrices(name, "EU-1", prices);
    }
}
