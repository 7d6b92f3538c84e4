package io.qonnect.planner.lead;

import static io.qonnect.planner.lead.TrafficFixture.byCost;
import static io.qonnect.planner.lead.TrafficFixture.calling;
import static io.qonnect.planner.lead.TrafficFixture.component;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.decision.MeasuredTraffic;
import io.qonnect.kb.reading.TrafficDirection;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The component db must run in a. Its caller web is cheaper in b while they exchange less than 1 GB/h. */
class MeasuredTrafficTest {
    private static final String REQUESTS = "traffic.requests.db";
    private static final String RESPONSES = "traffic.responses.db";
    private static final String TOGETHER = "db@a web@a";
    private static final String APART = "db@a web@b";
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration DAY = Duration.ofDays(1);

    private final TrafficFixture shop = new TrafficFixture()
            .cluster("a", "cost.node=1 EUR/h", "cost.egress=0.10 EUR/GB")
            .cluster("b", "cost.node=0.6 EUR/h", "cost.egress=0.10 EUR/GB");

    private void publish(@Nullable String stated) {
        shop.publish(byCost(calling(component("web", 1000), "db", stated), component("db", 1000, "a")));
    }

    /** Lets time pass, in steps after which the agents answer before a start deadline. */
    private void pass(Duration time) {
        for (long left = time.toSeconds(); left > 0; left -= 30) {
            shop.lead.pass(Duration.ofSeconds(Math.min(30, left)));
            shop.settle();
        }
    }

    @Test
    void aReadingCountsWhileItIsValid() {
        publish(null);
        shop.measure(null, RESPONSES, "5 GB/h", MINUTE);
        assertThat(shop.places()).isEqualTo(TOGETHER);

        pass(MINUTE);

        assertThat(shop.history()).containsExactly(APART, TOGETHER, APART);
        assertThat(shop.lead.decision().traffic()).isEmpty();
    }

    @Test
    void readingsReplaceTheStatedTrafficUntilTheyAreWithdrawn() {
        publish("5 GB/h");
        shop.measure(null, REQUESTS, "0 B/s", DAY);
        assertThat(shop.places()).isEqualTo(TOGETHER);
        shop.measure(null, "traffic.responses.db-service", "1 kB/s", DAY);
        assertThat(shop.places()).isEqualTo(APART);

        shop.measure(null, RESPONSES, "0 B/s", Duration.ZERO);

        assertThat(shop.places()).isEqualTo(TOGETHER);
    }

    @Test
    void readingsOfOtherCallsAndOfOtherClustersAreIgnored() {
        publish(null);
        int decisions = shop.lead.log.size();
        shop.measure(null, "traffic.responses.cache", "5 GB/h", DAY);
        shop.measure("a", RESPONSES, "5 GB/h", DAY);
        assertThat(shop.lead.log).hasSize(decisions);

        shop.measure("b", RESPONSES, "5 GB/h", DAY);

        assertThat(shop.places()).isEqualTo(TOGETHER);
    }

    @Test
    void burstsDoNotPartComponentsUntilAnHourWasQuiet() {
        publish(null);
        for (int burst = 0; burst < 2; burst++) {
            shop.measure(null, RESPONSES, "5 GB/h", DAY);
            shop.measure(null, RESPONSES, "1 kB/s", DAY);
            passUntilMinute(burst == 0 ? 20 : 79);
        }
        assertThat(shop.history()).containsExactly(APART, TOGETHER);

        passUntilMinute(87);

        assertThat(shop.places()).isEqualTo(APART);
    }

    @Test
    void changingTrafficIsRecordedOnceInFiveMinutes() {
        publish(null);
        shop.measure(null, RESPONSES, "1000 B/s", DAY);
        int decisions = shop.lead.log.size();
        List.of("1500 B/s", "700 B/s", "1200 B/s").forEach(rate -> shop.measure(null, RESPONSES, rate, DAY));
        assertThat(shop.lead.log).hasSize(decisions);

        pass(Duration.ofMinutes(5));
        shop.measure(null, RESPONSES, "1230 B/s", DAY);
        pass(Duration.ofMinutes(5));

        assertThat(shop.lead.log).hasSize(decisions + 1);
        assertThat(shop.lead.decision().traffic())
                .containsExactly(
                        new MeasuredTraffic("web", "db", TrafficDirection.responses, 1200, 1500, DAY.toSeconds()));
    }

    @Test
    void aNewLeadCountsOnTheRecordedTrafficForItsValidity() {
        publish(null);
        shop.measure(null, RESPONSES, "5 GB/h", MINUTE);

        shop.lead = new LeadFixture(shop.lead);
        pass(Duration.ofSeconds(30));
        assertThat(shop.history()).containsExactly(APART, TOGETHER);

        pass(MINUTE);
        assertThat(shop.places()).isEqualTo(APART);
    }

    @Test
    void aNewWishKeepsTheMeasurementsOfItsConnectionsOnly() {
        publish(null);
        shop.measure(null, RESPONSES, "5 GB/h", DAY);
        publish("1 B/s");
        assertThat(shop.history()).containsExactly(APART, TOGETHER);

        shop.publish(byCost(component("web", 1000), component("db", 1000, "a")));

        assertThat(shop.lead.decision().traffic()).isEmpty();
    }

    private void passUntilMinute(int minute) {
        while (shop.lead.nanos() < Duration.ofMinutes(minute).toNanos()) {
            pass(MINUTE);
        }
    }
}
