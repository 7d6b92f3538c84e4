package io.qonnect.planner.lead;

import static io.qonnect.kb.reading.ServiceReading.ERRORS;
import static io.qonnect.kb.reading.ServiceReading.LATENCY;
import static io.qonnect.planner.lead.ServiceLevelFixture.SHEET;
import static io.qonnect.planner.lead.ServiceLevelFixture.WINDOW;
import static io.qonnect.planner.lead.ServiceLevelFixture.front;
import static io.qonnect.planner.lead.ServiceLevelFixture.wish;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the trial of a component that misses its service level. */
class ServiceLevelTest {
    private final ServiceLevelFixture fixture = new ServiceLevelFixture();

    @BeforeEach
    void servesInA() {
        fixture.publish(wish(front()), 1, SHEET);
    }

    @Test
    void leavesASlowClusterOnce() {
        fixture.window(450);
        assertThat(fixture.lead.states()).containsExactly("front@a:Serving", "front@b:Preparing");
        assertThat(fixture.lead.decision().trigger()).hasFieldOrPropertyWithValue("type", "ServiceLevel");
        fixture.lead.settle();

        fixture.window(120);
        fixture.window(120);

        assertThat(fixture.route()).containsExactly("a", "b");
        assertThat(fixture.steps())
                .containsExactly(
                        "front missed its service level in a for 10s, with a p95 latency of 450 ms (limit 200 ms). It is tried in b.",
                        "front is better in b, with a p95 latency of 120 ms (limit 200 ms), against 450 ms in a. It stays. Offers do not lead it back to a for a day.",
                        "front met its service level in b for 10s, with a p95 latency of 120 ms (limit 200 ms).");
        assertThat(fixture.lead.eventCodes())
                .containsSubsequence("ServiceLevelMissed", "MoveStarted", "ServiceLevelImproved", "ServiceLevelMet");
    }

    @Test
    void slowProgramGoesThereAndBackAndThenNowhere() {
        thereAndBack();

        fixture.window(450);
        fixture.window(450);

        assertThat(fixture.route()).containsExactly("a", "b", "a");
        assertThat(fixture.lastStep())
                .startsWith(
                        "front is no better in b, with a p95 latency of 400 ms (limit 200 ms), against 450 ms in a. The place is not the cause. It returns to a,");
        assertThat(fixture.lead.eventCodes()).containsOnlyOnce("ServiceLevelMissed", "PlaceNotTheCause");
        assertThat(fixture.lead.log).allMatch(decision -> decision.pending().isEmpty());
    }

    @Test
    void trialOutlivesEveryLead() {
        fixture.window(450);
        fixture.changeLead();
        fixture.lead.settle();
        fixture.changeLead();
        fixture.window(450);
        fixture.changeLead();
        fixture.lead.settle();
        fixture.changeLead();
        fixture.window(450);

        assertThat(fixture.route()).containsExactly("a", "b", "a");
        assertThat(fixture.steps()).hasSize(2);
    }

    @Test
    void newTermStartsTheWindowAnew() {
        fixture.readings(WINDOW - 2, () -> fixture.read(null, LATENCY, 450));
        fixture.lead.endTerm();
        fixture.lead.lead(9, "term-b");

        fixture.readings(WINDOW - 2, () -> fixture.read(null, LATENCY, 450));
        assertThat(fixture.route()).containsExactly("a");
        fixture.readings(2, () -> fixture.read(null, LATENCY, 450));
        assertThat(fixture.route()).containsExactly("a", "b");
    }

    @Test
    void oneGoodReadingOrAGapIsNoMiss() {
        fixture.readings(WINDOW - 2, () -> fixture.read(null, LATENCY, 450));
        fixture.read(null, LATENCY, 200);
        fixture.readings(WINDOW - 2, () -> fixture.read(null, LATENCY, 450));
        fixture.lead.pass(Duration.ofSeconds(9));
        fixture.readings(WINDOW - 2, () -> fixture.read(null, LATENCY, 450));

        assertThat(fixture.route()).containsExactly("a");
    }

    @Test
    void readingsThatAreValidForLongSpanNoWindow() {
        fixture.read(null, LATENCY, 4_500, 3_600);
        fixture.lead.pass(Duration.ofSeconds(2 * WINDOW));
        fixture.read(null, LATENCY, 4_500, 3_600);

        assertThat(fixture.route()).containsExactly("a");
    }

    @Test
    void countsOnlyReadingsOfItsOwnCluster() {
        fixture.readings(WINDOW, () -> fixture.read("b", LATENCY, 450));
        assertThat(fixture.route()).containsExactly("a");

        fixture.readings(WINDOW, () -> {
            fixture.read("b", ERRORS, 0);
            fixture.read("a", ERRORS, 0.05);
        });

        assertThat(fixture.lastStep()).endsWith("with an error rate of 5 % (limit 1 %). It is tried in b.");
    }

    @Test
    void ignoresReadingsWhileBothCopiesRun() {
        fixture.window(450);

        fixture.window(450);
        fixture.lead.settle();
        fixture.read(null, LATENCY, 450);

        assertThat(fixture.steps()).hasSize(1);
    }

    @Test
    void staysWhereItIsClearlyBetterButStillTooSlow() {
        tryB();

        fixture.window(300);
        fixture.window(300);

        assertThat(fixture.route()).containsExactly("a", "b");
        assertThat(fixture.lastStep()).startsWith("front is better in b");
    }

    @Test
    void returnsFromAClusterThatIsFastButFails() {
        tryB();

        fixture.readings(WINDOW, () -> {
            fixture.read(null, LATENCY, 5);
            fixture.read(null, ERRORS, 0.5);
        });

        assertThat(fixture.route()).containsExactly("a", "b", "a");
    }

    @Test
    void offersAvoidTheSlowClusterForADayUnderEveryLeadAndWish() {
        tryB();
        fixture.window(120);
        fixture.changeLead();
        fixture.publish(wish(front()), 2, SHEET);
        fixture.lead.jump(Duration.ofHours(23));
        fixture.changeLead();
        assertThat(fixture.route()).containsExactly("a", "b");
        assertThat(fixture.lead.decision().choices().get(0).why())
                .contains("Passed over: front missed its service level in a");

        fixture.lead.jump(Duration.ofHours(1));
        fixture.changeLead();

        assertThat(fixture.route()).containsExactly("a", "b", "a");
        assertThat(fixture.lead.decision().trials()).isEmpty();
    }

    @Test
    void takesNoOfferDuringTheTrialAndOtherOffersAfterIt() {
        tryB();
        fixture.lead.sheet("front a=0.9 c=0.8 b=0.5");
        assertThat(fixture.route()).containsExactly("a", "b");

        fixture.window(120);

        assertThat(fixture.route()).containsExactly("a", "b", "c");
    }

    @Test
    void usesTheSlowClusterOnlyAsLastResort() {
        tryB();
        fixture.window(120);

        fixture.lead.silence("b");
        fixture.lead.settle();
        fixture.lead.declare("c", ClusterRegistration::asDraining);

        assertThat(fixture.route()).containsExactly("a", "b", "c", "a");
    }

    @Test
    void isArmedAgainByAWindowThatMeetsTheLevel() {
        thereAndBack();

        fixture.window(120);
        fixture.lead.pass(Duration.ofSeconds(1));
        fixture.window(450);

        assertThat(fixture.route()).containsExactly("a", "b", "a", "b");
    }

    @Test
    void isArmedAgainByANewWish() {
        thereAndBack();

        fixture.publish(wish(front()), 2, SHEET);
        assertThat(fixture.steps()).isEmpty();
        fixture.window(450);

        assertThat(fixture.route()).containsExactly("a", "b", "a", "b");
    }

    @Test
    void isArmedAgainByResume() {
        thereAndBack();
        fixture.window(450);

        fixture.lead.give(new LeadInput.ResumeRequested(
                LeadFixture.APP, fixture.lead.decision().stamp(), null));
        fixture.lead.drain();

        assertThat(fixture.route()).containsExactly("a", "b", "a", "b");
        assertThat(fixture.steps()).hasSize(1);
    }

    @Test
    void saysSoWhenNoReadingsComeFromTheNewCluster() {
        tryB();

        fixture.lead.pass(fixture.lead.progressDeadline().plusSeconds(4 * WINDOW));

        assertThat(fixture.route()).containsExactly("a", "b");
        assertThat(fixture.lead.eventCodes()).containsOnlyOnce("ServiceLevelUnknown");
    }

    @Test
    void triesTheNextClusterWhenTheCopyFailsToStart() {
        fixture.window(450);

        fixture.lead.says("front", "b", CopyCondition.Failed);
        fixture.window(450);

        assertThat(fixture.route()).containsExactly("a", "b", "a", "c");
        assertThat(fixture.steps()).singleElement().asString().endsWith("It is tried in c.");
    }

    @Test
    void staysWhenItCannotReturn() {
        tryB();
        fixture.lead.declare("a", ClusterRegistration::asCordoned);

        fixture.window(450);

        assertThat(fixture.route()).containsExactly("a", "b");
        assertThat(fixture.lastStep()).contains("The place is not the cause. It cannot return to a now");
        assertThat(fixture.lead.decision().pending()).isEmpty();
    }

    @Test
    void forgetsTheTrialWithTheServiceLevel() {
        tryB();

        fixture.publish(ShopWishes.one(), 2, SHEET);

        assertThat(fixture.lead.decision().trials()).isEmpty();
        assertThat(fixture.lead.states()).containsExactly("front@a:Serving");
    }

    private void tryB() {
        fixture.window(450);
        fixture.lead.settle();
        assertThat(fixture.lead.states()).containsExactly("front@b:Serving");
    }

    private void thereAndBack() {
        tryB();
        fixture.window(400);
        fixture.lead.settle();
        assertThat(fixture.lead.states()).containsExactly("front@a:Serving");
    }
}
