package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the return of an API server that was away within {@code apiPatience}. No kubelet could renew its lease meanwhile,
 * so Kubernetes may mark all nodes and their pods as not ready until the kubelets have reported again.
 */
class ControlPlaneRestartTest {
    private static final Duration ABSENCE = Duration.ofMinutes(3);
    private static final Duration UNTIL_KUBELETS_REPORT = Duration.ofSeconds(70);

    /** The default, since the fixture's own deadline would end while the pods are marked as not ready. */
    private static final Duration START_DEADLINE = Duration.ofNanos(
            LeadCoreSettings.defaults("qonnect", "lead-1").copies().startDeadline());

    private LeadFixture lead =
            new LeadFixture(LeadCoreSettings.fast("qonnect", "lead-1").withStartDeadline(START_DEADLINE));

    @BeforeEach
    void placeOnA() {
        lead.apiPatience = Duration.ofMinutes(15);
        List.of("a", "b", "c", "d").forEach(lead::cluster);
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9 b=0.5");
        lead.settle();
    }

    @Test
    void keepsCopiesUntilTheNodesReportAgain() {
        restartApiServers("a");
        lead.failNode("a");
        lead.says("front", "a", CopyCondition.Progressing);
        lead.sheet("front a=NotReady b=0.5");
        lead.pass(UNTIL_KUBELETS_REPORT);

        lead.node("a", LeadFixture.NODE, Resources.ZERO);
        lead.pass(Duration.ofSeconds(1));

        assertNothingFailedOver();
    }

    @Test
    void keepsCopiesWhenTheNodesAreMarkedSomeSecondsAfterTheReturn() {
        restartApiServers("a");
        lead.pass(Duration.ofSeconds(5));

        lead.failNode("a");
        lead.pass(UNTIL_KUBELETS_REPORT);

        assertNothingFailedOver();
    }

    @Test
    void keepsCopiesWhenTheApiServerReturnsAtTheEndOfThePatience() {
        lead.apiPatience = ABSENCE.plusSeconds(1);
        restartApiServers("a");

        lead.failNode("a");
        lead.pass(UNTIL_KUBELETS_REPORT);

        assertNothingFailedOver();
    }

    @Test
    void keepsCopiesUnderALeadThatDidNotSeeTheAbsence() {
        restartApiServers("a");
        lead.failNode("a");

        lead = new LeadFixture(lead);
        lead.pass(UNTIL_KUBELETS_REPORT);

        assertNothingFailedOver();
    }

    @Test
    void reportsNoMassFailureWhenMostClustersRestartTogether() {
        restartApiServers("a", "b", "c");

        List.of("a", "b", "c").forEach(lead::failNode);
        lead.pass(UNTIL_KUBELETS_REPORT);

        assertNothingFailedOver();
        assertThat(lead.eventCodes()).doesNotContain("MassFailure");
    }

    @Test
    void failsOverWhenTheNodesDoNotReturn() {
        restartApiServers("a");

        lead.failNode("a");
        lead.pass(Duration.ofSeconds(91));

        assertFailedOver("a has had no ready node for 90 s and counts as lost");
    }

    @Test
    void failsOverAtOnceWhenTheAgentFallsSilentToo() {
        restartApiServers("a");
        lead.failNode("a");
        lead.pass(Duration.ofSeconds(20));

        lead.silence("a");

        assertFailedOver("a has sent no heartbeats for 900 ms and counts as lost");
    }

    @Test
    void failsOverAtOnceWhenTheNodesFailLongAfterARestart() {
        restartApiServers("a");
        lead.pass(Duration.ofMinutes(2));

        lead.failNode("a");
        lead.pass(Duration.ofSeconds(1));

        assertFailedOver("a has had no ready node for 900 ms and counts as lost");
    }

    @Test
    void failsOverWhenTheApiServerKeepsRestartingWithoutAReadyNode() {
        lead.apiPatience = Duration.ofMinutes(4);
        lead.failNode("a");

        restartApiServers("a");
        lead.pass(Duration.ofSeconds(30));
        restartApiServers("a");

        assertThat(lead.states()).containsExactly("front@a:Stranded", "front@b:Preparing");
    }

    private void restartApiServers(String... clusters) {
        List.of(clusters).forEach(lead::failApiServer);
        lead.pass(ABSENCE);
        List.of(clusters).forEach(lead::healApiServer);
    }

    private void assertNothingFailedOver() {
        assertThat(lead.eventCodes()).doesNotContain("ClusterLost");
        assertThat(lead.states()).containsExactly("front@a:Serving");
    }

    private void assertFailedOver(String why) {
        assertThat(lead.states()).containsExactly("front@a:Stranded", "front@b:Preparing");
        assertThat(lead.events)
                .filteredOn(event -> event.reason().equals("ClusterLost"))
                .map(Event::message)
                .containsExactly(why);
    }
}
