package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.name.Stamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the first spread application of a federation that an earlier release has led. */
class SpreadAfterUpgradeTest {
    private static final String SHEET = "web a=0.9 b=0.8";

    private final SpreadLead fleet = new SpreadLead();

    @BeforeEach
    void join() {
        fleet.join("a");
        fleet.join("b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "All"})
    void startsFurtherCopiesOnlyOnceStandbysHaveReadTheNewKind(String clusters) {
        readRecordOfEarlierRelease();
        publish("spread: {clusters: " + clusters + "}");
        assertThat(lead().decision().kind()).isEqualTo(Decision.Kind.SpreadChange);

        lead().pass(lead().settings.siblingDelay().minusSeconds(1));
        assertThat(lead().decision().copies()).allMatch(copy -> copy.slotId() == null);
        assertThat(lead().decision().pending())
                .isNotEmpty()
                .allMatch(pending -> pending.has(PendingReason.SPREAD_AWAITED));

        lead().pass(Duration.ofSeconds(2));
        assertThat(lead().decision().copies()).extracting(Copy::cluster).containsExactly("a", "b");
        assertThat(lead().decision().pending()).isEmpty();
    }

    @Test
    void newLeadKeepsTheReasonOfASlotThatFitsNowhere() {
        readRecordOfEarlierRelease();
        publish("spread: {clusters: 2}");
        lead().sheet("web a=0.9");
        lead().pass(lead().settings.siblingDelay().plusSeconds(1));
        lead().settle();
        List<PendingComponent> before = lead().decision().pending();

        fleet.shop.lead = new LeadFixture(lead());
        readRecordOfEarlierRelease();
        lead().sheet("web a=0.8");
        lead().pass(lead().settings.siblingDelay().minusSeconds(1));

        assertThat(before).singleElement().matches(pending -> pending.has(PendingComponent.NOT_APART));
        assertThat(lead().decision().pending()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "All"})
    void keepsRunningCopyWhileItWaits(String clusters) {
        readRecordOfEarlierRelease();
        publish("");
        lead().settle();
        Stamp running = lead().the("web", "a").stamp();

        publish("spread: {clusters: " + clusters + "}");
        lead().pass(lead().settings.siblingDelay().plusSeconds(1));
        lead().settle();

        assertThat(lead().states()).containsExactly("web@a:Serving", "web@b:Serving");
        assertThat(lead().log)
                .filteredOn(decision -> !running.isAbove(decision.stamp()))
                .flatExtracting(Decision::copies)
                .allMatch(copy -> copy.state().runs());
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "All"})
    void adoptsRestoredCopiesWithoutWaiting(String clusters) {
        String spread = "spread: {clusters: " + clusters + "}";
        publish(spread);
        lead().settle();

        fleet.restore();
        readRecordOfEarlierRelease();
        publish(spread);

        assertThat(lead().decision().copies())
                .hasSize(2)
                .allMatch(copy -> copy.state().runs());
        assertThat(lead().decision().pending()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "All"})
    void leavesNoRecordOfTheNewKindsAfterSpreadIsRemoved(String clusters) {
        publish("spread: {clusters: " + clusters + "}");
        lead().settle();
        lead().give(new LeadInput.LogStart(0));

        publish("");
        lead().settle();
        lead().pass(lead().settings.leaseTtl().plusSeconds(1));

        assertThat(lead().trims).hasSize(1);
        assertThat(lead().log.subList(lead().trims.get(0).intValue(), lead().log.size()))
                .noneMatch(decision -> decision.kind().isSpread())
                .anyMatch(decision -> decision.copies().size() == 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "All"})
    void letsEarlierLeadsBackWhileClusterWithFurtherCopyIsOffline(String clusters) {
        publish("spread: {clusters: " + clusters + "}");
        lead().settle();
        fleet.lose("b");

        publish("");
        fleet.allAvailable();
        lead().pass(Duration.ofSeconds(5));

        assertThat(lead().states()).contains("web@a:Serving").doesNotContain("web@b:Serving");
        assertThat(lead().decision().kind())
                .as("%s", lead().decision().copies())
                .isEqualTo(Decision.Kind.Change);
    }

    private void readRecordOfEarlierRelease() {
        Decision late = Decision.barrier(new Stamp(1, 0), "earlier", "qonnect", Instant.EPOCH, "lead-0");
        lead().log.add(late);
        lead().give(new LeadInput.DecisionRead(lead().log.size() - 1, late, 0, true));
    }

    private void publish(String fields) {
        fleet.publish("", List.of(SpreadLead.component("web", fields, "web:1")), SHEET);
    }

    private LeadFixture lead() {
        return fleet.lead();
    }
}
