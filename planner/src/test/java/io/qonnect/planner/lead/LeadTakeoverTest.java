package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecord;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import io.qonnect.planner.leadership.Leadership.Phase;
import io.qonnect.planner.leadership.TermEnd;
import io.qonnect.planner.liveness.Liveness;
import io.qonnect.planner.liveness.LivenessTimes;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeadTakeoverTest {
    private final LeadFixture stage = new LeadFixture();

    @BeforeEach
    void clusters() {
        stage.cluster("a");
        stage.cluster("b");
        stage.cluster("c");
    }

    @Test
    void awaitsPartitionsAndReportsBeforeDeciding() {
        stage.endTerm();
        stage.give(new Input.TermGranted(6, "term-b"));
        stage.give(new Input.SharedCaughtUp());
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        assertThat(stage.log).hasSize(2);

        stage.give(new Input.ReportsCaughtUp("b"));
        stage.give(new Input.PartitionCaughtUp(0));
        stage.drain();
        stage.give(new Input.ReportsCaughtUp("c"));
        stage.give(new Input.ReportsCaughtUp("a"));
        stage.drain();

        assertThat(stage.states()).containsExactly("front@a:Preparing");
        assertThat(stage.decision().stamp()).isEqualTo(new Stamp(6, 1));
    }

    @Test
    void passesOverAClusterWhoseReportsAreNotReadInTime() {
        stage.endTerm();
        stage.give(new Input.TermGranted(6, "term-b"));
        stage.give(new Input.LeaseRenewed(Long.MAX_VALUE));
        stage.give(new Input.SharedCaughtUp());
        stage.give(new Input.PartitionCaughtUp(0));
        stage.give(new Input.ReportsCaughtUp("b"));
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");

        stage.pass(stage.lostAfter());

        assertThat(stage.states()).containsExactly("front@b:Preparing");
    }

    /** Otherwise the first newer leader would roll out every consumer. */
    @Test
    void keepsAddressesWrittenByEarlierVersions() throws UnreadableRecord {
        stage.wish(ShopWishes.wish(ShopWishes.two(), 1));
        stage.sheet("front a=0.9", "back a=0.9");
        stage.settle();
        for (int i = 0; i < stage.log.size(); i++) {
            String text = new String(Json.bytes(stage.log.get(i)), StandardCharsets.UTF_8);
            String earlier = text.replace("back.shop.svc\"", "back.shop.svc.cluster.local\"");
            stage.log.set(i, Json.read(earlier.getBytes(StandardCharsets.UTF_8), Decision.class));
        }

        LeadFixture next = new LeadFixture(stage);
        next.pass(Duration.ofSeconds(2));
        assertThat(next.the("front", "a").bindings().get(0).host()).isEqualTo("back.shop.svc.cluster.local");

        next.wish(ShopWishes.wish(ShopWishes.two(), 2));
        next.sheet("front a=0.9", "back a=0.9");
        assertThat(next.the("front", "a").bindings().get(0).host()).isEqualTo("back.shop.svc");
    }

    @Test
    void continuesFromDecisionLog() {
        stage.wish(ShopWishes.wish(ShopWishes.two(), 1));
        stage.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");
        stage.says("back", "a", CopyCondition.Available);
        stage.endTerm();
        assertThat(stage.core.phase()).isEqualTo(Phase.Follower);
        stage.says("front", "a", CopyCondition.Available);
        int decisions = stage.log.size();

        stage.lead(6, "term-b");
        stage.drain();

        assertThat(stage.states()).containsExactly("back@a:Serving", "front@a:Serving");
        assertThat(stage.log).hasSize(decisions + 2);
        assertThat(stage.eventCodes()).contains("LeaderChanged", "TermEnded");
    }

    @Test
    void keepsReportsWhenDecisionIsDropped() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.settle();
        stage.wish(SpecBuilder.deleted(LeadFixture.APP, 2));
        stage.drain();
        assertThat(stage.states()).containsExactly("front@a:Retired");
        stage.loseAppends();
        stage.says("front", "a", CopyCondition.Gone);
        stage.endTerm();

        stage.keepAppends();
        stage.lead(6, "term-b");
        stage.drain();
        assertThat(stage.states()).isEmpty();
        assertThat(stage.core.fold().decisions()).isEmpty();
    }

    @Test
    void dropsUnconfirmedDecisionsAtEndOfTerm() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.loseAppends();
        stage.sheet("front a=0.9 b=0.5");
        assertThat(stage.core.fold().decisions()).isEmpty();
        stage.give(new Input.AppendFailed(new Stamp(5, 1), "the broker is away"));
        assertThat(stage.ends.get(0))
                .isEqualTo(new Effect.EndTerm(
                        TermEnd.Reason.AppendFailed,
                        "the broker is away",
                        stage.settings.leaseTtl().toNanos()));

        stage.keepAppends();
        stage.lead(6, "term-b");
        stage.drain();
        assertThat(stage.decision().stamp()).isEqualTo(new Stamp(6, 1));
        assertThat(stage.states()).containsExactly("front@a:Preparing");
    }

    @Test
    void pausesUntilLeaseIsRenewed() {
        stage.give(new Input.LeaseRenewed(0));
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        assertThat(stage.log).hasSize(1);
        assertThat(stage.core.mayCarry(1)).isFalse();

        stage.give(new Input.LeaseRenewed(Long.MAX_VALUE));
        stage.drain();
        assertThat(stage.decision().stamp()).isEqualTo(new Stamp(5, 1));
    }

    /** Answers of the log that arrived during a burst or a pause are handled only after all other waiting inputs. */
    @Test
    void keepsTermAfterPauseOfLeader() {
        stage.jump(Duration.ofSeconds(3));
        stage.drain();
        assertThat(stage.core.phase()).isEqualTo(Phase.Leading);

        stage.jump(Duration.ofMillis(300));
        stage.drain();
        assertThat(stage.core.phase()).isEqualTo(Phase.Leading);
    }

    @Test
    void reportsEpochFloorAndDoesNotCampaign() {
        stage.endTerm();
        stage.give(new Input.TermGranted(5, "term-z"));
        assertThat(stage.ends.get(1).reason()).isEqualTo(TermEnd.Reason.EpochFloor);
        assertThat(stage.ends.get(1).backOffNanos())
                .isEqualTo(stage.settings.leaseTtl().toNanos());
        assertThat(stage.eventCodes()).contains("epoch-floor");
        assertThat(stage.core.phase()).isEqualTo(Phase.Follower);
    }

    @Test
    void restartsCopyDeadlinesWithTerm() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.says("front", "a", CopyCondition.Progressing);
        stage.pass(Duration.ofSeconds(14));
        stage.endTerm();
        stage.lead(6, "term-b");
        stage.pass(Duration.ofSeconds(14));
        assertThat(stage.states()).containsExactly("front@a:Preparing");
        stage.pass(Duration.ofSeconds(2));
        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }

    @Test
    void countsHeartbeatReadBeforeRegistration() {
        LeadFixture stage = new LeadFixture();
        stage.give(new Input.ReportRead("a", Report.of("inc-a", 1, new Heartbeat(250, true, false))));
        stage.give(new Input.ReportRead(
                "a",
                Report.of(
                        "inc-a",
                        2,
                        new NodeReport("n", true, true, true, LeadFixture.NODE, Resources.ZERO, Map.of(), Map.of()))));
        stage.register("a", null, false);
        stage.give(new Input.ReportsCaughtUp("a"));
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9");

        assertThat(stage.states()).containsExactly("front@a:Preparing");
    }

    /** The two topics are read in any order: simulation, seed 320. */
    @Test
    void returnsClusterKnownBeforeRegistration() {
        stage.give(new Input.ReportRead("d", Report.of("inc-d", 1, new Heartbeat(250, true, false)), true));
        stage.give(new Input.ReportRead("d", node(2, false)));
        stage.give(new Input.ReportRead("d", Report.of("inc-d", 3, new Heartbeat(250, true, false))));
        stage.register("d", null, false);
        stage.pass(Duration.ofSeconds(1));
        assertThat(stage.eventCodes()).contains("ClusterLost");

        stage.give(new Input.ReportRead("d", node(4, true)));
        stage.give(new Input.ReportRead("d", Report.of("inc-d", 5, new Heartbeat(250, true, false))));
        stage.drain();

        assertThat(stage.eventCodes()).contains("ClusterReturning");
    }

    /** The reports are read before the decision that names the cluster's copies: simulation, seed 3113. */
    @Test
    void replacesCopiesOnUnregisteredLostCluster() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.settle();
        stage.remove("a");

        LeadFixture next = new LeadFixture(stage);
        next.silence("a");

        assertThat(next.eventCodes()).contains("ClusterLost");
        assertThat(next.states()).containsExactly("front@a:Stranded", "front@b:Preparing");
    }

    /** The registrations are the last of three topics to be read: simulation, seed 1506. */
    @Test
    void remembersHeartbeatsWithoutCopies() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9");
        stage.settle();
        stage.wish(SpecBuilder.deleted(LeadFixture.APP, 2));
        stage.drain();
        stage.says("front", "a", CopyCondition.Gone);
        assertThat(stage.decision().copies()).isEmpty();

        LeadFixture next = new LeadFixture(stage, record -> !(record instanceof Input.RegistrationRead));
        next.silence("a");
        next.heal("a");

        assertThat(next.eventCodes()).contains("ClusterLost", "ClusterReturning");
    }

    /**
     * The pods may have failed during the loss, although this replica did not see a long silence: simulation, seed
     * 9836.
     */
    @Test
    void awaitsReportsAfterLossSeenByOtherLeader() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9");
        stage.settle();
        stage.endTerm();
        strand(stage.decision());

        stage.lead(7, "term-c");
        stage.drain();
        assertThat(stage.states()).containsExactly("front@a:Stranded");

        stage.pass(Duration.ofMillis(300));
        assertThat(stage.states()).containsExactly("front@a:Serving");
    }

    /** Another leader declares every cluster of an application Lost. */
    private void strand(Decision decision) {
        Decision barrier = Decision.barrier(new Stamp(6, 0), "term-b", "qonnect", decision.at(), "lead-2");
        List<Copy> copies = decision.copies().stream()
                .map(c -> Copy.builder(c.component(), c.cluster(), CopyState.Stranded, c.stamp())
                        .generation(c.generation())
                        .size(c.replicas(), c.request())
                        .bindings(c.bindings())
                        .wasAvailable(c.wasAvailable())
                        .reason(c.cluster() + " is Lost")
                        .build())
                .toList();
        Decision stranded = Decision.change(
                        new Stamp(6, 1), barrier.term(), decision.systemId(), decision.at(), barrier.lead())
                .application(decision.application(), decision.generation())
                .copies(copies)
                .trigger(decision.trigger())
                .cited(decision.cited())
                .build();
        for (Decision one : List.of(barrier, stranded)) {
            stage.log.add(one);
            stage.give(new Input.DecisionRead(stage.log.size() - 1, one));
        }
        stage.drain();
    }

    private static Report node(long sequence, boolean ready) {
        return Report.of(
                "inc-d",
                sequence,
                new NodeReport("n", true, ready, true, LeadFixture.NODE, Resources.ZERO, Map.of(), Map.of()));
    }

    /** According to the log, cluster a was alive and its copy Available, but both date from before the loss. */
    @Test
    void doesNotTreatLostClusterAsAliveAfterStart() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.settle();
        stage.silence("a");
        assertThat(stage.states()).containsExactly("front@a:Stranded", "front@b:Preparing");

        LeadFixture next = new LeadFixture(stage);
        next.pass(Duration.ofSeconds(3));
        assertThat(next.states()).containsExactly("front@a:Stranded", "front@b:Preparing");
        assertThat(next.eventCodes()).doesNotContain("CopyReturned", "FailoverStarted");

        next.says("front", "b", CopyCondition.Available);
        assertThat(next.states()).containsExactly("front@a:Retired", "front@b:Serving");
    }

    @Test
    void awaitsHeartbeatsBeforeFirstDecision() {
        stage.loseAppends();
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        assertThat(stage.decided()).isFalse();

        LeadFixture next = new LeadFixture(stage);
        assertThat(next.decided()).isFalse();
        next.pass(Duration.ofMillis(100));

        assertThat(next.states()).containsExactly("front@a:Preparing");
        assertThat(next.eventCodes()).doesNotContain("Unschedulable");
    }

    @Test
    void doesNotAwaitSilentClustersForLong() {
        stage.loseAppends();
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.hush("a");

        LeadFixture next = new LeadFixture(stage);
        next.pass(stage.suspectedAfter().plusMillis(100));

        assertThat(next.states()).containsExactly("front@b:Preparing");
    }

    /** The fault is more likely on the leader's side than on that of all clusters. */
    @Test
    void replacesNothingWithoutAnyHeartbeat() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.settle();
        stage.hush("a");
        stage.hush("b");

        LeadFixture next = new LeadFixture(stage);
        next.pass(Duration.ofSeconds(5));

        assertThat(next.states()).containsExactly("front@a:Serving");
        assertThat(next.eventCodes()).contains("MassFailure").doesNotContain("ClusterLost");
    }

    /** Planning all applications may take so long that it counts as the next pause. */
    @Test
    void plansNothingJustBecauseOfPause() {
        Applications applications = new Applications();
        applications.state(LeadFixture.APP, 0);
        ClusterStore clusters = new ClusterStore(new Liveness(new LivenessTimes(1, 2, 3, 0.5)), 5);
        Decider decider = new Decider(stage.settings, clusters, applications, new DecisionEvents("lead-1"));

        decider.restart(7);

        assertThat(applications.dirty()).isZero();
    }

    @Test
    void restartsCopyDeadlinesAfterPause() {
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front a=0.9 b=0.5");
        stage.says("front", "a", CopyCondition.Progressing);
        stage.pass(Duration.ofSeconds(14));
        stage.jump(Duration.ofMinutes(1));
        stage.drain();
        stage.pass(Duration.ofSeconds(14));
        assertThat(stage.states()).containsExactly("front@a:Preparing");
        stage.pass(Duration.ofSeconds(2));
        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Preparing");
    }
}
