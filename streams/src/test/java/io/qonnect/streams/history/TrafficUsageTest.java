package io.qonnect.streams.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.StatedTraffic;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.MeasuredTraffic;
import io.qonnect.kb.decision.MoveCause;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.history.SavingPart;
import io.qonnect.kb.history.TrafficUse;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.reading.TrafficDirection;
import io.qonnect.kb.record.UnreadableRecordException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the traffic from web to db: 1 GB of requests and 10 GB of responses in an hour. Both clusters have the same price of electricity. */
class TrafficUsageTest extends UsageEstimatorFixture {
    private static final double GB_PER_HOUR = 1e9 / 3600;
    private static final ComponentKey DB = APP.component("db");

    @BeforeEach
    void bothInCoal() {
        cluster("sun", 0.30, 60.0);
        set("coal", Metric.EGRESS, 0.02);
        set("sun", Metric.EGRESS, 0.05);
        publishWith(component("db"));
        place("coal");
        place(DB, null, List.of(), null, "coal");
    }

    @Test
    void moveThatSeparatesComponentsLosesThePriceOfTheirTraffic() {
        place(MoveCause.Gain, "sun");
        pass(60);
        assertThat(traffic().gigabytes()).isCloseTo(11, ROUNDING);
        assertThat(used().money().get("EUR")).isCloseTo(0.60 + 0.05 + 0.20, ROUNDING);
        assertThat(saved().money().get("EUR")).isCloseTo(-0.25, ROUNDING);
        assertThat(savedBy(SavingPart.gain).money().get("EUR")).isCloseTo(-0.25, ROUNDING);
        assertThat(extraIn("sun", "EUR")).isCloseTo(-0.25, ROUNDING);
    }

    @Test
    void failoverOfOneEndBearsTheTraffic() {
        place(DB, MoveCause.Failover, List.of(), null, "sun");
        pass(60);
        assertThat(savedBy(SavingPart.forced).money().get("EUR")).isCloseTo(-0.02 - 0.50, ROUNDING);
        assertThat(savedBy(SavingPart.gain).money().get("EUR")).isZero();
    }

    @Test
    void fixedClusterAwayFromAPinnedComponentPaysForTraffic() {
        publishWith(component("db").withAffinity(ClusterAffinity.of(List.of("coal"), Map.of(), List.of())));
        pass(60);
        assertThat(traffic()).isEqualTo(TrafficUse.NONE);
        assertThat(fixed("EUR").stream()
                        .mapToDouble(fixed -> fixed.extra().getOrDefault("sun", 0.0))
                        .sum())
                .isCloseTo(0.25, ROUNDING);
    }

    @Test
    void measurementReplacesTheStatedRateAndOutlastsARestart() throws UnreadableRecordException {
        MeasuredTraffic responses =
                new MeasuredTraffic("web", "db", TrafficDirection.responses, 2 * GB_PER_HOUR, 2 * GB_PER_HOUR, 60);
        place(APP.component("web"), MoveCause.Gain, List.of(responses), null, "sun");
        place(DB, null, List.of(), null, "coal");
        restartAfter(0);
        pass(60);
        assertThat(traffic().gigabytes()).isCloseTo(3, ROUNDING);
    }

    @Test
    void trafficWithoutAPriceIsNamedAndSavesNothing() {
        set("sun", Metric.EGRESS, Fact.unknown(Metric.EGRESS.unit(), "none", "never reported"));
        place(MoveCause.Gain, "sun");
        pass(60);
        assertThat(traffic().gigabytes()).isCloseTo(11, ROUNDING);
        assertThat(saved().money().get("EUR")).isZero();
        assertThat(totals()).allMatch(total -> total.unknown().equals(Map.of("traffic", Set.of("sun"))));
    }

    @Test
    void sleepingComponentHasNoTraffic() {
        place(APP.component("web"), MoveCause.Gain, List.of(), Resources.ZERO, "sun");
        pass(5);
        assertThat(traffic()).isEqualTo(TrafficUse.NONE);
    }

    private void publishWith(ComponentSpec db) {
        StatedTraffic stated = new StatedTraffic(
                null,
                new StatedTraffic.Rate(GB_PER_HOUR, "1 GB/h"),
                new StatedTraffic.Rate(10 * GB_PER_HOUR, "10 GB/h"));
        wish(
                APP,
                new SpecBuilder()
                        .component(component("web")
                                .withConnectivity(List.of(
                                        TestRecords.dependency("db", "db", 80).withTraffic(stated))))
                        .component(db));
    }

    private TrafficUse traffic() {
        return totals().stream()
                .flatMap(total -> Stream.ofNullable(total.traffic()))
                .reduce(TrafficUse.NONE, TrafficUse::plus);
    }
}
