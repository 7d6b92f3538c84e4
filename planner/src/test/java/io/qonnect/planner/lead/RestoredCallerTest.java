package io.qonnect.planner.lead;

import static io.qonnect.planner.lead.SpreadLead.component;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.decision.ProviderBinding;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests whose address a caller gets after a restore. The caller runs in b, and has called web in a since before web ran in b too. */
class RestoredCallerTest {
    private static final String CALLS = "connectivity: [{target: web}]";
    private static final String[] SHEET = {"web a=0.9 b=0.8 c=0.1", "front b=0.9"};

    private final SpreadLead fleet = new SpreadLead();

    @BeforeEach
    void join() {
        fleet.join("a");
        fleet.join("b", "kind=shop");
        fleet.join("c");
    }

    private void publish(int clusters, String front) {
        fleet.publish(
                "",
                List.of(
                        component("web", "spread: {clusters: " + clusters + "}", "web:1"),
                        component("front", front + CALLS, "front:1")),
                SHEET);
    }

    private void restore(String front) {
        publish(1, front);
        fleet.lead().pass(Duration.ofSeconds(31));
        fleet.lead().settle();
        publish(2, front);
        fleet.lead().settle();
        assertThat(called()).containsExactly("a");
        fleet.restore();
    }

    /** Returns each cluster whose address any decision has given to the caller. */
    private List<String> called() {
        return fleet.lead().log.stream()
                .flatMap(decision -> decision.copies().stream())
                .flatMap(copy -> copy.bindings().stream())
                .map(ProviderBinding::cluster)
                .filter(cluster -> !cluster.isEmpty())
                .distinct()
                .toList();
    }

    private void reports(String component, String cluster, CopyCondition condition, Map<String, String> providers) {
        fleet.lead()
                .report(
                        cluster,
                        ComponentReport.builder(LeadFixture.APP.component(component), new Stamp(1, 2), 2, condition)
                                .podsScheduled(true)
                                .readyReplicas(1)
                                .wantedReplicas(1)
                                .providers(providers)
                                .build());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "spread: {clusters: All}, placement: {clusterAffinity: {labelSelector: {matchLabels: {kind: shop}}}}, "
            })
    void callerKeepsTheCopyThatItsAgentReports(String front) {
        restore(front);

        publish(2, front);
        fleet.lead().says("web", "b", CopyCondition.Available);
        fleet.lead().settle();

        assertThat(called()).containsExactly("a");
    }

    @Test
    void callerGetsTheNearestCopyIfItsOwnIsGone() {
        restore("");
        reports("web", "a", CopyCondition.Gone, Map.of());
        reports("web", "c", CopyCondition.Available, Map.of());

        publish(2, "");

        assertThat(called()).containsExactly("b");
    }

    @Test
    void callerGetsTheNearestCopyIfItsAgentIsTooOldToSay() {
        restore("");
        reports("front", "b", CopyCondition.Available, Map.of());

        publish(2, "");

        assertThat(called()).containsExactly("b");
    }

    @Test
    void commandsOfAnApplicationWithoutSpreadNameNoProviders() {
        fleet.publish("", List.of(component("web", "", "web:1"), component("front", CALLS, "front:1")), SHEET);

        assertThat(called()).containsExactly("a");
        assertThat(fleet.shop.command("front", "b").providers()).isEmpty();
    }
}
