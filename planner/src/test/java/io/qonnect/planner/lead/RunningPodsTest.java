package io.qonnect.planner.lead;

import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.deployment;
import static io.qonnect.admission.fixture.Documents.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.name.Stamp;
import io.qonnect.planner.render.PlacementRenderer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests that decisions and placements say how many pods an autoscaler runs. */
class RunningPodsTest {
    private static final Resources POD = new Resources(100, 1 << 20, 0, 1);
    private final DocumentLead shop = new DocumentLead();

    RunningPodsTest() {
        shop.publish(spec("", component("web", "", deployment("web"))), "web a=0.9 b=0.5");
        shop.lead.settle();
    }

    private void runs(int pods) {
        shop.reports("web", "a", report -> report.withRequests(POD.times(pods)));
    }

    private @Nullable Resources placed() {
        return Objects.requireNonNull(PlacementRenderer.of(LeadFixture.APP.component("web"), shop.lead.decision()))
                .scaled();
    }

    @Test
    void recordsOtherPodsWithoutANewCommand() {
        Stamp command = shop.lead.the("web", "a").stamp();
        runs(5);
        assertThat(placed()).isEqualTo(POD.times(5));
        runs(0);
        assertThat(placed()).isEqualTo(Resources.ZERO);
        runs(1);
        assertThat(placed()).isNull();
        assertThat(shop.lead.the("web", "a").stamp()).isEqualTo(command);
    }

    @Test
    void decidesNothingForThePodsOfTheManifests() {
        int decisions = shop.lead.log.size();
        runs(1);
        assertThat(shop.lead.log).hasSize(decisions);
    }

    @Test
    void keepsTheLastNumberWhileTheAgentReportsNone() {
        runs(5);
        shop.reports("web", "a", report -> report);
        shop.replaceLead();
        assertThat(placed()).isEqualTo(POD.times(5));
    }
}
