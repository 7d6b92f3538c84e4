package io.qonnect.planner.lead;

import static io.qonnect.planner.lead.SpreadLead.component;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.report.NodeReport;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SiteFaultTest {
    private static final String CORDONED = "0/1 nodes are available: 1 node(s) were unschedulable.";
    private static final String FULL = "0/1 nodes are available: 1 Insufficient memory.";

    private final SixShops shops = new SixShops();

    @ParameterizedTest
    @CsvSource({
        "1, Unschedulable, " + CORDONED,
        "0, Unschedulable, " + CORDONED,
        "1, Unschedulable, " + FULL,
        "0, FailedCreatePodSandBox, no IP addresses available",
        "1, ImagePullBackOff, dial tcp: i/o timeout",
        "1, ErrImagePull, no space left on device",
        "1, FailedCreate, exceeded quota"
    })
    void aCanaryInTroubleIsReplacedAndNamed(int ready, String reason, String message) {
        shops.publish(SixShops.WAVES);
        shops.waits("s1", ready, reason, message);
        shops.lead().pass(shops.lead().blip());
        assertThat(shops.updated()).containsExactly("s1", "s2");

        shops.soakWithout("s1");
        shops.fleet.shop.replaceLead();
        shops.soakWithout("s1");
        shops.soakWithout("s1");

        assertThat(shops.lead().events)
                .filteredOn(event -> event.reason().equals(EventReasons.ROLLOUT_COMPLETED))
                .singleElement()
                .extracting(Event::message)
                .asString()
                .contains("5 of 6", "s1 (" + reason + ")");
        assertThat(shops.updated()).hasSize(6);
    }

    @ParameterizedTest
    @CsvSource({
        "1, CrashLoopBackOff, exit code 1",
        "1, ImagePullBackOff, till:2: not found",
        "1, Unhealthy, connection refused",
        "0, Unschedulable, " + FULL,
        "0, CreateContainerConfigError, secret not found"
    })
    void aBadVersionReachesOnlyItsCanary(int ready, String reason, String message) {
        shops.publish(SixShops.WAVES);
        shops.waits("s1", ready, reason, message);
        shops.lead().pass(shops.lead().startDeadline().minusSeconds(1));
        assertThat(shops.updated()).containsExactly("s1");

        shops.lead().pass(Duration.ofSeconds(2));

        assertThat(shops.rollout().state()).isEqualTo(Rollout.State.RolledBack);
    }

    @Test
    void aVersionThatFitsNowhereGoesBackAfterThreeSites() {
        shops.publish(SixShops.WAVES);
        for (String site : List.of("s1", "s2", "s3")) {
            assertThat(shops.updated()).endsWith(site);
            shops.waits(site, 1, "Unschedulable", FULL);
            shops.lead().pass(shops.lead().blip());
        }
        assertThat(shops.updated()).doesNotContain("s4");

        shops.lead().pass(shops.lead().startDeadline());

        assertThat(shops.rollout().state()).isEqualTo(Rollout.State.RolledBack);
        assertThat(shops.rollout().message()).contains(FULL);
    }

    @Test
    void aWaveWithoutSubstitutesSaysWhyItWaits() {
        shops.publish(SixShops.WAVES);
        shops.waits("s1", 1, "Unschedulable", CORDONED);
        shops.lead().pass(shops.lead().blip());
        shops.fleet.lose("s2");
        shops.fleet.lose("s3");

        assertThat(shops.rollout().message()).contains("qonnect resume");
    }

    @Test
    void maintenanceOfTheCanaryAndItsEndFailNothing() {
        shops.publish(SixShops.WAVES);
        shops.soakWithout();
        shops.waits("s1", 0, "Unschedulable", CORDONED);
        shops.lead().pass(shops.lead().blip());
        shops.soakWithout("s1");

        shops.waits("s1", 0, "Unhealthy", "connection refused");
        shops.lead().pass(shops.lead().blip().plusSeconds(1));
        shops.soakWithout();

        assertThat(shops.rollout().state()).isEqualTo(Rollout.State.Complete);
    }

    @Test
    void aSiteThatRebootsHasItsStartDeadline() {
        shops.publish(SixShops.WAVES);
        shops.soakWithout();
        shops.fleet.allAvailable();
        shops.fleet.lose("s1");
        shops.lead().heal("s1");
        shops.fleet.allAvailable();
        shops.waits("s1", 0, "Unhealthy", "connection refused");
        shops.lead().pass(shops.lead().blip().plusSeconds(1));
        assertThat(shops.rollout().state()).isEqualTo(Rollout.State.Progressing);

        shops.lead().pass(shops.lead().startDeadline());

        assertThat(shops.rollout().state()).isEqualTo(Rollout.State.RolledBack);
    }

    @Test
    void anImageThatOneMirrorLacksFailsNothing() {
        shops.publish(SixShops.WAVES);
        shops.soakWithout();
        shops.soakWithout();
        shops.waits("s6", 1, "ImagePullBackOff", "till:2: not found");
        shops.soakWithout("s6");

        assertThat(shops.rollout().state()).isEqualTo(Rollout.State.Complete);
    }

    @Test
    void theCanaryIsASiteThatTheVersionChanges() {
        shops.fleet.join("s4", "kind=shop", "size=large");
        shops.publish(
                SixShops.WAVES,
                component(
                        "till",
                        SixShops.ALL.replace("All", "All, overrides: [{matchLabels: {size: large}, replicas: 3}]"),
                        "till:1"));

        assertThat(shops.updated()).containsExactly("s4");
    }

    @Test
    void theCanaryIsASiteWithAPod() {
        shops.fleet.join("s1", "kind=shop", "open=never");
        shops.publish(
                SixShops.WAVES,
                component(
                        "till",
                        SixShops.ALL.replace("All", "All, overrides: [{matchLabels: {open: never}, replicas: 0}]"),
                        "till:2"));

        assertThat(shops.updated()).containsExactly("s2");
    }

    @Test
    void theCanaryIsASiteWithRoom() {
        shops.lead()
                .node(
                        "s1",
                        NodeReport.builder("node-1")
                                .schedulable(false)
                                .allocatable(LeadFixture.NODE)
                                .requested(Resources.ZERO)
                                .build());
        shops.publish(SixShops.WAVES);

        assertThat(shops.updated()).containsExactly("s2");
    }
}
