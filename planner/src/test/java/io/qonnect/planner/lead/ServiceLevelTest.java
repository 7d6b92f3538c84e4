package io.qonnect.planner.lead;

import static io.qonnect.kb.reading.ServiceReading.ERRORS;
import static io.qonnect.kb.reading.ServiceReading.LATENCY;
import static io.qonnect.planner.lead.ServiceLevelStage.SHEET;
import static io.qonnect.planner.lead.ServiceLevelStage.WINDOW;
import static io.qonnect.planner.lead.ServiceLevelStage.front;
import static io.qonnect.planner.lead.ServiceLevelStage.wish;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The trial of a component that misses its service level. */
class ServiceLevelTest {
    private final ServiceLevelStage stage = new ServiceLevelStage();

    @BeforeEach
    void servesInA() {
        stage.publish(wish(front()), 1, SHEET);
    }

    @Test
    void leavesASlowClusterOnce() {
        stage.window(450);
        assertThat(stage.lead.states()).containsExactly("front@a:Serving", "front@b:Preparing");
        assertThat(stage.lead.decision().trigger()).hasFieldOrPropertyWithValue("type", "ServiceLevel");
        stage.lead.settle();

        stage.window(120);
        stage.window(120);

        assertThat(stage.route()).containsExactly("a", "b");
        assertThat(stage.steps())
                .containsExactly(
                        "front missed its service level in a for 10s, with a p95 latency of 450 ms (limit 200 ms). It is tried in b.",
                        "front is better in b, with a p95 latency of 120 ms (limit 200 ms), against 450 ms in a. It stays. Offers do not lead it back to a for a day.",
                        "front met its service level in b for 10s, with a p95 latency of 120 ms (limit 200 ms).");
        assertThat(stage.lead.eventCodes())
                .containsSubsequence("ServiceLevelMissed", "MoveStarted", "ServiceLevelImproved", "ServiceLevelMet");
    }

    @Test
    void slowProgramGoesThereAndBackAndThenNowhere() {
        thereAndBack();

        stage.window(450);
        stage.window(450);

        assertThat(stage.route()).containsExactly("a", "b", "a");
        assertThat(stage.lastStep())
                .startsWith(
                        "front is no better in b, with a p95 latency of 400 ms (limit 200 ms), against 450 ms in a. The place is not the cause. It returns to a,");
        assertThat(stage.lead.eventCodes()).containsOnlyOnce("ServiceLevelMissed", "PlaceNotTheCause");
        assertThat(stage.lead.log).allMatch(decision -> decision.pending().isEmpty());
    }

    @Test
    void trialOutlivesEveryLead() {
        stage.window(450);
        stage.changeLead();
        stage.lead.settle();
        stage.changeLead();
        stage.window(450);
        stage.changeLead();
        stage.lead.settle();
        stage.changeLead();
        stage.window(450);

        assertThat(stage.route()).containsExactly("a", "b", "a");
        assertThat(stage.steps()).hasSize(2);
    }

    @Test
    void newTermStartsTheWindowAnew() {
        stage.readings(WINDOW - 2, () -> stage.read(null, LATENCY, 450));
        stage.lead.endTerm();
        stage.lead.lead(9, "term-b");

        stage.readings(WINDOW - 2, () -> stage.read(null, LATENCY, 450));
        assertThat(stage.route()).containsExactly("a");
        stage.readings(2, () -> stage.read(null, LATENCY, 450));
        assertThat(stage.route()).containsExactly("a", "b");
    }

    @Test
    void oneGoodReadingOrAGapIsNoMiss() {
        stage.readings(WINDOW - 2, () -> stage.read(null, LATENCY, 450));
        stage.read(null, LATENCY, 200);
        stage.readings(WINDOW - 2, () -> stage.read(null, LATENCY, 450));
        stage.lead.pass(Duration.ofSeconds(9));
        stage.readings(WINDOW - 2, () -> stage.read(null, LATENCY, 450));

        assertThat(stage.route()).containsExactly("a");
    }

    @Test
    void readingsThatAreValidForLongSpanNoWindow() {
        stage.read(null, LATENCY, 4_500, 3_600);
        stage.lead.pass(Duration.ofSeconds(2 * WINDOW));
        stage.read(null, LATENCY, 4_500, 3_600);

        assertThat(stage.route()).containsExactly("a");
    }

    @Test
    void countsOnlyReadingsOfItsOwnCluster() {
        stage.readings(WINDOW, () -> stage.read("b", LATENCY, 450));
        assertThat(stage.route()).containsExactly("a");

        stage.readings(WINDOW, () -> {
            stage.read("b", ERRORS, 0);
            stage.read("a", ERRORS, 0.05);
        });

        assertThat(stage.lastStep()).endsWith("with an error rate of 5 % (limit 1 %). It is tried in b.");
    }

    @Test
    void ignoresReadingsWhileBothCopiesRun() {
        stage.window(450);

        stage.window(450);
        stage.lead.settle();
        stage.read(null, LATENCY, 450);

        assertThat(stage.steps()).hasSize(1);
    }

    @Test
    void staysWhereItIsClearlyBetterButStillTooSlow() {
        tryB();

        stage.window(300);
        stage.window(300);

        assertThat(stage.route()).containsExactly("a", "b");
        assertThat(stage.lastStep()).startsWith("front is better in b");
    }

    @Test
    void returnsFromAClusterThatIsFastButFails() {
        tryB();

        stage.readings(WINDOW, () -> {
            stage.read(null, LATENCY, 5);
            stage.read(null, ERRORS, 0.5);
        });

        assertThat(stage.route()).containsExactly("a", "b", "a");
    }

    @Test
    void offersAvoidTheSlowClusterForADayUnderEveryLeadAndWish() {
        tryB();
        stage.window(120);
        stage.changeLead();
        stage.publish(wish(front()), 2, SHEET);
        stage.lead.jump(Duration.ofHours(23));
        stage.changeLead();
        assertThat(stage.route()).containsExactly("a", "b");
        assertThat(stage.lead.decision().choices().get(0).why())
                .contains("Passed over: front missed its service level in a");

        stage.lead.jump(Duration.ofHours(1));
        stage.changeLead();

        assertThat(stage.route()).containsExactly("a", "b", "a");
        assertThat(stage.lead.decision().trials()).isEmpty();
    }

    @Test
    void takesNoOfferDuringTheTrialAndOtherOffersAfterIt() {
        tryB();
        stage.lead.sheet("front a=0.9 c=0.8 b=0.5");
        assertThat(stage.route()).containsExactly("a", "b");

        stage.window(120);

        assertThat(stage.route()).containsExactly("a", "b", "c");
    }

    @Test
    void usesTheSlowClusterOnlyAsLastResort() {
        tryB();
        stage.window(120);

        stage.lead.silence("b");
        stage.lead.settle();
        stage.lead.declare("c", ClusterRegistration::asDraining);

        assertThat(stage.route()).containsExactly("a", "b", "c", "a");
    }

    @Test
    void isArmedAgainByAWindowThatMeetsTheLevel() {
        thereAndBack();

        stage.window(120);
        stage.lead.pass(Duration.ofSeconds(1));
        stage.window(450);

        assertThat(stage.route()).containsExactly("a", "b", "a", "b");
    }

    @Test
    void isArmedAgainByANewWish() {
        thereAndBack();

        stage.publish(wish(front()), 2, SHEET);
        assertThat(stage.steps()).isEmpty();
        stage.window(450);

        assertThat(stage.route()).containsExactly("a", "b", "a", "b");
    }

    @Test
    void isArmedAgainByResume() {
        thereAndBack();
        stage.window(450);

        stage.lead.give(
                new Input.ResumeRequested(LeadFixture.APP, stage.lead.decision().stamp()));
        stage.lead.drain();

        assertThat(stage.route()).containsExactly("a", "b", "a", "b");
        assertThat(stage.steps()).hasSize(1);
    }

    @Test
    void saysSoWhenNoReadingsComeFromTheNewCluster() {
        tryB();

        stage.lead.pass(stage.lead.progressDeadline().plusSeconds(4 * WINDOW));

        assertThat(stage.route()).containsExactly("a", "b");
        assertThat(stage.lead.eventCodes()).containsOnlyOnce("ServiceLevelUnknown");
    }

    @Test
    void triesTheNextClusterWhenTheCopyFailsToStart() {
        stage.window(450);

        stage.lead.says("front", "b", CopyCondition.Failed);
        stage.window(450);

        assertThat(stage.route()).containsExactly("a", "b", "a", "c");
        assertThat(stage.steps()).singleElement().asString().endsWith("It is tried in c.");
    }

    @Test
    void staysWhenItCannotReturn() {
        tryB();
        stage.lead.declare("a", ClusterRegistration::asCordoned);

        stage.window(450);

        assertThat(stage.route()).containsExactly("a", "b");
        assertThat(stage.lastStep()).contains("The place is not the cause. It cannot return to a now");
        assertThat(stage.lead.decision().pending()).isEmpty();
    }

    @Test
    void forgetsTheTrialWithTheServiceLevel() {
        tryB();

        stage.publish(ShopWishes.one(), 2, SHEET);

        assertThat(stage.lead.decision().trials()).isEmpty();
        assertThat(stage.lead.states()).containsExactly("front@a:Serving");
    }

    private void tryB() {
        stage.window(450);
        stage.lead.settle();
        assertThat(stage.lead.states()).containsExactly("front@b:Serving");
    }

    private void thereAndBack() {
        tryB();
        stage.window(400);
        stage.lead.settle();
        assertThat(stage.lead.states()).containsExactly("front@a:Serving");
    }
}
