package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.tenant.ClusterLimit;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the versions that waves, rollbacks and tenants bring to an application that is paused or spread. */
class OperatedVersionTest {
    private static final String SITES = "spread: {clusters: All}";
    private static final String WAVES = "rollout: {waves: [1], soak: 20s}";
    private static final String SHEET = "web a=0.9 b=0.5";

    private final SpreadLead fleet = new SpreadLead();
    private final DocumentLead shop = fleet.shop;

    private static ApplicationSpec web(String top, String fields, String image) {
        return SpreadLead.spec(top, List.of(SpreadLead.component("web", fields, image)));
    }

    private void serve(ApplicationSpec spec) {
        shop.publish(spec, SHEET);
        shop.lead.settle();
    }

    @Test
    void aPauseHoldsTheNextWave() {
        serve(web(WAVES, SITES, "web:1"));
        serve(web(WAVES, SITES, "web:2"));

        shop.setPaused(true);
        fleet.allAvailable();
        shop.lead.pass(SpreadLead.SOAK.multipliedBy(2));
        assertThat(fleet.clustersAt("web", 2)).containsExactly("a");
        assertThat(List.of("a", "b")).allMatch(site -> shop.command("web", site).paused());

        shop.setPaused(false);
        fleet.allAvailable();
        shop.lead.pass(SpreadLead.SOAK);
        assertThat(fleet.clustersAt("web", 2)).containsExactly("a", "b");
    }

    @Test
    void aWaveThatFailsGoesBackInSpiteOfAPause() {
        serve(web(WAVES, SITES, "web:1"));
        shop.publish(web(WAVES, SITES, "web:2"), SHEET);
        shop.setPaused(true);

        shop.lead.says("web", "a", CopyCondition.Failed);

        assertThat(fleet.clustersAt("web", 1)).containsExactly("a", "b");
        assertThat(shop.command("web", "a").paused()).isTrue();
    }

    @Test
    void aRollbackOfAHeldRolloutNeedsNoEndOfThePause() {
        serve(web(WAVES, SITES, "web:1"));
        serve(web(WAVES, SITES, "web:2"));
        shop.setPaused(true);

        shop.publish(web(WAVES, SITES, "web:1"), SHEET);

        assertThat(fleet.clustersAt("web", 3)).containsExactly("a", "b");
    }

    @Test
    void aRollbackTakesEffectInPlaceAndKeepsThePause() {
        serve(web("", "", "web:1"));
        serve(web("", "", "web:2"));
        shop.setPaused(true);

        shop.publish(web("", "", "web:1"), "web b=0.9 a=0.1");

        assertThat(shop.states()).containsExactly("web@a:Serving");
        assertThat(shop.command("web", "a").objects().toString()).contains("web:1");
        assertThat(shop.command("web", "a").paused()).isTrue();
    }

    @Test
    void aPausedSiteOutlastsADrainUnlessThatIsForced() {
        serve(web("", SITES, "web:1"));
        shop.setPaused(true);

        shop.lead.declare("a", ClusterRegistration::asDraining);
        shop.lead.settle();
        assertThat(shop.states()).containsExactly("web@a:Serving", "web@b:Serving");

        shop.lead.declare("a", ClusterRegistration::asForced);
        shop.lead.settle();
        assertThat(shop.states()).containsExactly("web@b:Serving");
    }

    @Test
    void aPauseKeepsAComponentInAClusterThatItsTenantHasLost() {
        serve(new ClusterLimit(List.of("a", "b")).applyTo(web("", "", "web:1")));
        shop.setPaused(true);

        shop.publish(new ClusterLimit(List.of("b")).applyTo(web("", "", "web:1")), "web b=0.5 a=NotInAffinity");
        assertThat(shop.states()).containsExactly("web@a:Serving");
        assertThat(shop.pending("web")).contains(PendingReason.PAUSED.code());

        shop.setPaused(false);
        shop.lead.settle();
        assertThat(shop.states()).containsExactly("web@b:Serving");
    }

    @Test
    void aFailedWaveBringsNoClusterBackThatTheTenantHasLost() {
        fleet.join("c");
        shop.publish(new ClusterLimit(List.of("a", "b", "c")).applyTo(web(WAVES, SITES, "web:1")), SHEET + " c=0.1");
        shop.lead.settle();

        shop.publish(
                new ClusterLimit(List.of("a", "b")).applyTo(web(WAVES, SITES, "web:2")), SHEET + " c=NotInAffinity");
        shop.lead.says("web", "a", CopyCondition.Failed);
        shop.lead.settle();

        assertThat(shop.states()).containsExactly("web@a:Serving", "web@b:Serving");
        assertThat(fleet.clustersAt("web", 1)).containsExactly("a", "b");
    }

    @Test
    void aRollbackToOneClusterKeepsTheBestCopy() {
        serve(web("", "", "web:1"));
        serve(web("", "spread: {clusters: 2}", "web:2"));
        assertThat(fleet.clustersAt("web", 2)).containsExactly("a", "b");

        serve(web("", "", "web:1"));

        assertThat(shop.states()).containsExactly("web@a:Serving");
        assertThat(shop.command("web", "a").objects().toString()).contains("web:1");
    }
}
