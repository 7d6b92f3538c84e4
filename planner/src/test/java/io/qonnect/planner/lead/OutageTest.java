package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.Outage;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.Report;
import io.qonnect.planner.status.HealthCause;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the outages that the lead records, and the health that follows from its decisions. */
class OutageTest {
    private static final Instant LAST_HEARD = Instant.EPOCH.plusMillis(123);

    private LeadFixture lead = new LeadFixture();

    @BeforeEach
    void fourClusters() {
        List.of("a", "b", "c", "d").forEach(lead::cluster);
    }

    private void serve(SpecBuilder spec, String scores) {
        lead.wish(ShopWishes.wish(spec, 1));
        lead.sheet(scores);
        lead.settle();
    }

    private @Nullable HealthCause health() {
        return lead.core.view().health(LeadFixture.APP).get("front");
    }

    /** Ends the heartbeats of a cluster with one that the broker appended at {@link #LAST_HEARD}. */
    private void hushAtKnownTime(String cluster) {
        lead.hush(cluster);
        lead.give(new LeadInput.ReportRead(
                cluster, Report.of("last", 1, Heartbeat.builder(250).build()), false, LAST_HEARD));
    }

    @Test
    void countsFromTheLastHeartbeatUntilTheReplacementServes() {
        serve(ShopWishes.one(), "front a=0.9 b=0.5");
        assertThat(health()).isEqualTo(HealthCause.Serves);

        hushAtKnownTime("a");
        lead.pass(lead.suspectedAfter().plusMillis(300));
        assertThat(health()).isEqualTo(HealthCause.ClusterSilent);

        lead.pass(lead.lostAfter());
        assertThat(health()).isEqualTo(HealthCause.ClusterLost);
        assertThat(lead.decision().outages()).containsExactly(new Outage("front", "a", true, LAST_HEARD, null, null));

        lead.says("front", "b", CopyCondition.Available);
        assertThat(health()).isEqualTo(HealthCause.Serves);
        assertThat(lead.decision().outages())
                .containsExactly(new Outage(
                        "front", "a", true, LAST_HEARD, lead.decision().at(), "b"));
    }

    @Test
    void endsWithTheFirstReadyPodOfTheReplacement() {
        serve(ShopWishes.one(), "front a=0.9 b=0.5");
        lead.silence("a");
        Instant decided = lead.decision().at();
        lead.hasReady("front", "b", 1);
        lead.pass(Duration.ofSeconds(3));
        lead.says("front", "b", CopyCondition.Available);

        assertThat(lead.decision().outages().get(0).until())
                .isBetween(decided, lead.decision().at().minusSeconds(3));
    }

    @Test
    void keepsTheTimeWhenAnotherLeadDeclaresTheLoss() {
        serve(ShopWishes.one(), "front a=0.9 b=0.5");
        hushAtKnownTime("a");

        lead = new LeadFixture(lead);
        lead.pass(lead.lostAfter().multipliedBy(2));

        assertThat(lead.decision().outages()).extracting(Outage::since).containsExactly(LAST_HEARD);
    }

    @Test
    void recordsNoOutageForAnOrdinaryMove() {
        serve(ShopWishes.one(), "front a=0.9");
        lead.wish(ShopWishes.wish(ShopWishes.one(), 2));
        lead.sheet("front b=0.9");
        assertThat(health()).isEqualTo(HealthCause.Serves);
        lead.settle();

        assertThat(lead.states()).containsExactly("front@b:Serving");
        assertThat(lead.log).allMatch(decision -> decision.outages().isEmpty());
    }

    @Test
    void recordsTheGapInTheMoveOfAnExclusiveComponent() {
        lead.watch(40_000, "a", "b");
        serve(ShopWishes.one().exclusive(), "front a=0.9");
        lead.wish(ShopWishes.wish(ShopWishes.one().exclusive(), 2));
        lead.sheet("front b=0.9");
        assertThat(health()).isEqualTo(HealthCause.Stopped);

        lead.says("front", "a", CopyCondition.Gone);
        assertThat(health()).isEqualTo(HealthCause.Stopped);

        lead.settle();
        assertThat(lead.decision().outages())
                .extracting(Outage::lost, Outage::servedIn)
                .containsExactly(tuple(false, "b"));
    }

    @Test
    void keepsBothOutagesWhenTheNextClusterIsLostToo() {
        serve(ShopWishes.one(), "front a=0.9 b=0.5 c=0.1");
        lead.silence("a");
        lead.settle();
        lead.silence("b");

        assertThat(lead.decision().outages())
                .extracting(Outage::cluster, Outage::servedIn)
                .containsExactly(tuple("a", "b"), tuple("b", null));
    }

    @Test
    void dropsAnOutageAnHourAfterItsEnd() {
        serve(ShopWishes.one(), "front a=0.9 b=0.5");
        lead.silence("a");
        lead.settle();
        lead.pass(Outage.LISTED_FOR);

        lead.wish(ShopWishes.wish(ShopWishes.one(), 2));
        lead.sheet("front b=0.5");

        assertThat(lead.decision().outages()).isEmpty();
    }

    @Test
    void tellsNeverRanFromDownAndFromHeld() {
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        assertThat(health()).isEqualTo(HealthCause.NotUpYet);
        lead.sheet("front");
        assertThat(health()).isEqualTo(HealthCause.NeverRan);

        lead.sheet("front a=0.9");
        assertThat(health()).isEqualTo(HealthCause.NotUpYet);
        lead.settle();
        lead.declare("a", ClusterRegistration::asDraining);
        lead.drain();
        assertThat(lead.decision().pending("front")).isNotNull();
        assertThat(health()).isEqualTo(HealthCause.Serves);

        lead.silence("a");
        assertThat(health()).isEqualTo(HealthCause.ClusterLost);
    }

    @Test
    void recordsNoOutageForCompletedJobs() {
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9 b=0.5");
        lead.completes("front", "a");
        lead.silence("a");

        assertThat(health()).isEqualTo(HealthCause.Completed);
        assertThat(lead.decision().outages()).isEmpty();
    }
}
