package io.qonnect.routes.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.RolloutSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.lead.LeadFixture;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StateGaugesTest {
    private static final RolloutSpec WAVES = new RolloutSpec(
            List.of(new RolloutSpec.Wave(1, false, Map.of())), 600, RolloutSpec.OnFailure.Rollback, null);

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final StateGauges gauges = new StateGauges();
    private final LeadFixture lead = new LeadFixture();

    @BeforeEach
    void register() {
        Metrics.addRegistry(registry);
    }

    @AfterEach
    void unregister() {
        Metrics.removeRegistry(registry);
    }

    private void publish(int generation) {
        ApplicationSpec spec = new SpecBuilder()
                .component(Bookinfo.component("till", Tier.edge)
                        .withSpread(Spread.all(List.of()))
                        .withReplicas(generation))
                .build()
                .withRollout(WAVES);
        lead.wish(Wish.builder(LeadFixture.APP, generation, ApplicationSpecHasher.of(spec))
                .spec(spec)
                .build());
        lead.sheet("till shop-1=0.9");
    }

    private double value(String name, String... tags) {
        gauges.update(lead.core(), cluster -> 0);
        return registry.get("qonnect." + name).tags(tags).gauge().value();
    }

    @Test
    void showSitesAndTheStateOfARollout() {
        List.of("shop-1", "shop-2", "shop-3", "shop-4").forEach(lead::cluster);
        publish(1);
        lead.settle();
        lead.silence("shop-4");
        lead.pass(Duration.ofSeconds(20));

        assertThat(value("component.copies", "component", "till", "state", "Serving"))
                .isEqualTo(3);
        assertThat(value("component.sites.offline.ratio", "component", "till")).isEqualTo(0.25);
        assertThat(value("cluster.site", "cluster", "shop-4")).isOne();
        assertThat(registry.find("qonnect.rollout.wave").gauges()).isEmpty();

        publish(2);
        assertThat(value("rollout.wave", "state", "Progressing")).isOne();
        lead.says("till", "shop-1", CopyCondition.Failed);
        assertThat(value("rollout.wave", "state", "RolledBack")).isOne();
        assertThat(registry.find("qonnect.rollout.wave").gauges()).hasSize(1);
    }
}
