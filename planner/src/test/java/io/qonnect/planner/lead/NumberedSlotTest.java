package io.qonnect.planner.lead;

import static io.qonnect.planner.lead.SpreadLead.component;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.MoveCause;
import io.qonnect.kb.decision.ProviderBinding;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.CopyCondition;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a component with {@code spread: {clusters: N}}. The clusters a and b are in one zone. */
class NumberedSlotTest {
    private static final String SHEET = "web a=0.9 b=0.8 c=0.5 d=0.3";
    private static final String TWO = "spread: {clusters: 2}";
    private static final String TWO_ZONES = "spread: {clusters: 2, across: zone}";

    private final SpreadLead fleet = new SpreadLead();

    @BeforeEach
    void join() {
        fleet.join("a", "zone=1");
        fleet.join("b", "zone=1");
        fleet.join("c", "zone=2");
        fleet.join("d", "zone=3");
    }

    @Test
    void takesTheBestClusters() {
        serve(TWO);

        assertThat(lead().states()).containsExactly("web@a:Serving", "web@b:Serving");
        assertThat(lead().decision().choicesOf("web"))
                .extracting(ClusterChoice::slotId)
                .containsExactly(null, "2");
    }

    @Test
    void takesOneClusterOfEachLabelValue() {
        serve(TWO_ZONES);

        assertThat(lead().states()).containsExactly("web@a:Serving", "web@c:Serving");
    }

    @Test
    void runsWhatFitsAndTakesAClusterThatGetsTheLabel() {
        fleet.join("d");
        serve("spread: {clusters: 3, across: zone}");

        assertThat(lead().states()).containsExactly("web@a:Serving", "web@c:Serving");
        assertThat(lead().decision().pending()).singleElement().satisfies(pending -> {
            assertThat(pending.slotId()).isEqualTo("3");
            assertThat(pending.message()).contains("copy 3 of web", "4 clusters run it already");
        });

        fleet.join("d", "zone=3");

        assertThat(lead().states()).contains("web@d:Preparing");
        assertThat(lead().decision().pending()).isEmpty();
    }

    @Test
    void saysWhenTheOtherCopiesLeaveNoChoice() {
        publish(TWO, "web a=0.9 b=0.8");

        assertThat(lead().decision().choicesOf("web").get(1).why())
                .first()
                .asString()
                .contains("the other copies leave");
    }

    @Test
    void failsOverOneSlotWithoutAnOutage() {
        serve(TWO_ZONES);
        Stamp survivor = lead().the("web", "a").stamp();

        fleet.lose("c");
        assertThat(lead().states()).containsExactly("web@a:Serving", "web@c:Stranded", "web@d:Preparing");
        lead().settle();

        assertThat(lead().states()).containsExactly("web@a:Serving", "web@c:Retired", "web@d:Serving");
        assertThat(lead().the("web", "a").stamp()).isEqualTo(survivor);
        assertThat(lead().decision().outages()).isEmpty();
        assertThat(lead().decision().lastMove(Slot.numbered("web", 2)).cause()).isEqualTo(MoveCause.Failover);
    }

    @Test
    void movesOneSlotAtATimeTheWorstFirst() {
        serve(TWO);

        lead().sheet("web c=0.9 d=0.8 a=0.3 b=0.2");
        assertThat(lead().states()).containsExactly("web@a:Serving", "web@b:Serving", "web@c:Preparing");
        assertThat(lead().the("web", "c").slot())
                .isEqualTo(lead().the("web", "b").slot());
        lead().settle();

        assertThat(lead().states()).containsExactly("web@c:Serving", "web@d:Serving");
        assertThat(lead().log)
                .filteredOn(decision -> decision.copies().stream()
                                .filter(copy -> copy.state().runs())
                                .count()
                        > 3)
                .isEmpty();
    }

    @Test
    void drainsOneSlotAtATime() {
        serve(TWO);

        fleet.drain("a");
        fleet.drain("b");
        assertThat(lead().states()).containsExactly("web@a:Serving", "web@b:Serving", "web@c:Preparing");
        lead().settle();

        assertThat(lead().states()).containsExactly("web@c:Serving", "web@d:Serving");
    }

    @Test
    void partsTwoSlotsWhoseClustersGetOneLabelValue() {
        serve(TWO_ZONES);

        fleet.join("c", "zone=1");
        lead().settle();

        assertThat(lead().states()).containsExactly("web@a:Serving", "web@d:Serving");
    }

    @Test
    void growsWithoutMovingTheCopyThatRuns() {
        publish("", "web b=0.9 a=0.1");
        lead().settle();

        publish(TWO, SHEET);

        assertThat(lead().states()).containsExactly("web@a:Preparing", "web@b:Serving");
    }

    @Test
    void aFurtherCopyProvesItselfBeforeItServes() {
        serve("");
        publish(TWO, SHEET);
        lead().says("web", "a", CopyCondition.Available);

        lead().says("web", "b", CopyCondition.Available);
        assertThat(lead().state("web", "b")).isEqualTo(CopyState.Preparing);
        lead().pass(lead().steadyFor());

        assertThat(lead().state("web", "b")).isEqualTo(CopyState.Serving);
    }

    @Test
    void shrinksToTheBestClusterOnceNobodyCallsTheOther() {
        serve(TWO);
        lead().routes("b", "web", "a");

        publish("", "web b=0.9 a=0.8");
        lead().settle();
        assertThat(lead().states()).containsExactly("web@a:Serving", "web@b:Serving");
        lead().routes("b", "web", "b");
        lead().settle();

        assertThat(lead().states()).containsExactly("web@b:Serving");
        assertThat(lead().the("web", "b").slotId()).isNull();
        assertThat(lead().decision().kind()).isEqualTo(Decision.Kind.Change);
        assertThat(lead().decision().rollout()).isNull();
    }

    @Test
    void aRestoreAdoptsEveryCopy() {
        publish(TWO, "web c=0.9 d=0.8");
        lead().settle();

        fleet.restore();
        publish(TWO, "web a=0.51 c=0.5 d=0.5");

        assertThat(lead().log.stream()
                        .filter(decision -> decision.application() != null)
                        .findFirst()
                        .orElseThrow()
                        .copies())
                .extracting(Copy::cluster)
                .containsExactly("c", "d");
    }

    @Test
    void aCallerKeepsItsAddressUntilThatCopyIsLost() {
        List<String> components =
                List.of(component("web", TWO, "web:1"), component("front", "connectivity: [{target: web}]", "front:1"));
        fleet.publish("", components, SHEET, "front b=0.9 c=0.1");
        lead().settle();
        assertThat(lead().the("front", "b").bindings())
                .extracting(ProviderBinding::cluster)
                .containsExactly("b");

        lead().sheet(SHEET, "front c=0.9 b=0.1");
        lead().settle();
        String called = lead().the("front", "c").bindings().get(0).cluster();
        fleet.lose(called);

        assertThat(lead().the("front", "c").bindings())
                .extracting(ProviderBinding::cluster)
                .containsExactly(called.equals("a") ? "b" : "a");
    }

    @Test
    void aLimitOnLatencyCountsToTheNearestCopy() {
        List<String> components = List.of(
                component("web", TWO, "web:1"),
                component("front", "connectivity: [{target: web, maxLatency: 5ms}]", "front:1"));

        fleet.publish("", components, SHEET, "front c=0.9 b=0.5 a=0.1");

        assertThat(lead().states()).containsExactly("front@b:Preparing", "web@a:Preparing", "web@b:Preparing");
    }

    @Test
    void aSlotDoesNotLeaveACallerTooFarBehind() {
        List<String> components = List.of(
                component("web", TWO, "web:1"),
                component("front", "connectivity: [{target: web, maxLatency: 5ms}]", "front:1"));
        fleet.publish("", components, SHEET, "front b=0.9");
        lead().settle();

        lead().sheet("web c=0.9 d=0.8 a=0.3 b=0.2", "front b=0.9");
        lead().settle();

        assertThat(lead().states()).containsExactly("front@b:Serving", "web@b:Serving", "web@c:Serving");
    }

    private LeadFixture lead() {
        return fleet.lead();
    }

    private void serve(String fields) {
        publish(fields, SHEET);
        lead().settle();
    }

    private void publish(String fields, String sheet) {
        fleet.publish("", List.of(component("web", fields, "web:1")), sheet);
    }
}
