package io.qonnect.testbed.simulation.invariants;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.Report;
import io.qonnect.planner.lead.LeadCoreSettings;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.Shops;
import io.qonnect.testbed.simulation.cluster.SimNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests the rules for silent clusters. Set-up: a lead receives heartbeats from five clusters every 100 ms. A cluster
 * counts as lost after 750 ms of silence, and as returning for 1 s after its heartbeats resume.
 */
class SilentClusterRulesTest {
    private static final List<String> ALL = List.of("a", "b", "c", "d", "e");

    private final SilentClusterRules rules =
            new SilentClusterRules("lead-1", LeadCoreSettings.fast("qonnect", "lead-1"), ALL);
    private long now;
    private long sequence;

    /** Runs the lead for the given time, with heartbeats from all clusters except the silent ones. */
    private void hears(int millis, String... silent) {
        for (int i = 0; i < millis; i += 100) {
            now += 100 * DiscreteEventEngine.MS;
            rules.onTick(now, true);
            ALL.stream().filter(c -> !List.of(silent).contains(c)).forEach(this::beats);
        }
    }

    private void beats(String cluster) {
        beats(cluster, false);
    }

    private void beats(String cluster, boolean last) {
        rules.onReport(
                cluster,
                Report.of(
                        "agent",
                        ++sequence,
                        Heartbeat.builder(100).stopping(last).fenceMillis(0L).build()),
                false,
                now);
    }

    private void says(String reason, String cluster) {
        rules.onEvent(
                Event.of(Instant.EPOCH, Event.Severity.Normal, reason, "lead-1", null, null, cluster, "a test"), now);
    }

    @Test
    void rejectsLossBeforeLimit() {
        hears(1_000);
        hears(500, "a");
        assertThatThrownBy(() -> says("ClusterLost", "a"))
                .hasMessageContaining("counts a as lost, which it has missed for 500 ms");
        hears(300, "a");
        assertThatCode(() -> says("ClusterLost", "a")).doesNotThrowAnyException();
    }

    @Test
    void waitsLongerAfterOrderlyShutdown() {
        hears(1_000);
        beats("a", true);
        hears(4_000, "a");
        assertThatThrownBy(() -> says("ClusterLost", "a"))
                .hasMessageContaining("counts a as lost, which it has missed for 4000 ms");
        hears(500, "a");
        assertThatCode(() -> says("ClusterLost", "a")).doesNotThrowAnyException();
    }

    @Test
    void ignoresSilenceDuringOwnPause() {
        hears(1_000);
        now += 5_000 * DiscreteEventEngine.MS;
        rules.onTick(now, true);
        assertThatThrownBy(() -> says("ClusterLost", "a")).hasMessageContaining("missed for 0 ms");
    }

    @Test
    void allowsLossWithoutReadyNode() {
        hears(1_000);
        SimNode node = new SimNode(PaperTestbed.profile(Tier.edge, PaperTestbed.Kind.cost), Resources.ZERO);
        node.ready(false);
        rules.onReport("a", Report.of("agent", ++sequence, node.report(Resources.ZERO, Instant.EPOCH)), false, now);
        hears(800);
        assertThatCode(() -> says("ClusterLost", "a")).doesNotThrowAnyException();
    }

    @Test
    void rejectsLossWhileMostAreSilent() {
        hears(1_000);
        hears(800, "a", "b", "c");
        assertThatThrownBy(() -> says("ClusterLost", "a")).hasMessageContaining("3 of 5 are silent at once");
    }

    @Test
    void excludesReturningClustersFromMassFailure() {
        hears(1_000);
        hears(800, "a", "b", "c");
        hears(100);
        hears(800, "a", "b", "c");
        assertThatCode(() -> says("ClusterLost", "a")).doesNotThrowAnyException();
    }

    @Test
    void requiresLossOfSingleSilentCluster() {
        hears(1_000);
        assertThatThrownBy(() -> hears(6_000, "a")).hasMessageContaining("has not heard a alone for 4500 ms");
    }

    @Test
    void acceptsLongSilenceAfterLoss() {
        hears(1_000);
        hears(1_000, "a");
        says("ClusterLost", "a");
        assertThatCode(() -> hears(10_000, "a")).doesNotThrowAnyException();
    }

    @Test
    void rejectsStartOnSilentOrReturningCluster() {
        hears(1_000);
        hears(1_000, "a");
        assertThatThrownBy(() -> starts("a")).hasMessageContaining("starts front in a, which it has missed for");
        says("ClusterLost", "a");
        hears(500);
        assertThatThrownBy(() -> starts("a")).hasMessageContaining("which was lost until 400 ms ago");
        assertThatCode(() -> starts("b")).doesNotThrowAnyException();
        hears(700);
        assertThatCode(() -> starts("a")).doesNotThrowAnyException();
    }

    @Test
    void acceptsCopyThatAlreadyExists() {
        hears(1_000);
        hears(1_000, "a");
        Decision before = decision("a", CopyState.Stranded);
        assertThatCode(() -> rules.checkDecision(Optional.of(before), decision("a", CopyState.Preparing), now))
                .doesNotThrowAnyException();
    }

    private void starts(String cluster) {
        rules.checkDecision(Optional.empty(), decision(cluster, CopyState.Preparing), now);
    }

    private static Decision decision(String cluster, CopyState state) {
        return Shops.decision(Map.of(), Shops.copy("front", cluster, state));
    }
}
