package io.qonnect.planner.output;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyBuilder;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionBuilder;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.planner.lead.LeadFixture;
import io.qonnect.planner.lead.ShopWishes;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BaselineOutputTest {
    private static final AppKey APP = LeadFixture.APP;

    private final OutputReconciler reconciler = new OutputReconciler();
    private final Decision placed = placed();

    private static Decision placed() {
        LeadFixture lead = new LeadFixture();
        lead.cluster("a");
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=1");
        return lead.decision();
    }

    /** Returns a wish whose ConfigMap has the name of its generation. */
    private static Wish wish(long generation) {
        ApplicationSpec spec =
                ShopWishes.wish(ShopWishes.one(), generation).wanted().orElseThrow();
        ObjectNode config =
                Json.mapper().createObjectNode().put("apiVersion", "v1").put("kind", "ConfigMap");
        config.putObject("metadata").put("name", "v" + generation).put("namespace", APP.namespace());
        ComponentSpec front =
                spec.components().get(0).withSpread(Spread.all(List.of())).withManifests(List.of(config));
        return new Application(APP, spec.withComponents(List.of(front))).wish(generation);
    }

    private Copy site(String cluster, long generation, long seq) {
        return new CopyBuilder()
                .from(placed.copies().get(0))
                .cluster(cluster)
                .slotId("@" + cluster)
                .generation(generation)
                .stamp(new Stamp(5, seq))
                .build();
    }

    /** Decides on generation 2, whose baseline is 1. */
    private void decide(long seq, Copy... copies) {
        reconciler.onDecision(
                new DecisionBuilder()
                        .from(placed)
                        .seq(seq)
                        .generation(2)
                        .copies(List.of(copies))
                        .choices(List.of())
                        .rollout(new Rollout(
                                Rollout.State.Progressing, 1L, 2, 1, 2, List.of("front"), null, Map.of(), List.of()))
                        .build(),
                null);
    }

    private List<String> commands() {
        return reconciler.next(1000).stream()
                .filter(record -> record.cluster() != null)
                .map(record -> record.cluster() + " "
                        + Json.tryRead(Objects.requireNonNull(record.value()), Command.class)
                                .orElseThrow()
                                .objects()
                                .get(0)
                                .at("/metadata/name")
                                .asText())
                .toList();
    }

    @Test
    void rendersANewSiteOnceTheBaselineIsRead() {
        reconciler.onWish(wish(2));
        decide(3, site("a", 2, 2), site("b", 1, 3));
        assertThat(commands()).containsExactly("a v2");

        reconciler.onBaseline(APP, wish(1));
        assertThat(commands()).containsExactly("b v1");
    }

    @Test
    void sendsALowerGenerationUnderAHigherStamp() {
        reconciler.onBaseline(APP, wish(1));
        reconciler.onWish(wish(2));
        decide(2, site("a", 2, 2));
        assertThat(commands()).containsExactly("a v2");

        decide(3, site("a", 1, 3));
        assertThat(commands()).containsExactly("a v1");
    }

    @Test
    void rendersABaselineThatCouldNotBeStored() {
        reconciler.onWish(wish(1));
        reconciler.onWish(wish(2));
        decide(3, site("a", 1, 3));
        assertThat(commands()).containsExactly("a v1");
    }

    @Test
    void sendsOneCommandWhenOneOf500SitesChanges() {
        reconciler.onBaseline(APP, wish(1));
        reconciler.onWish(wish(2));
        Copy[] sites =
                IntStream.range(0, 500).mapToObj(i -> site("s" + i, 1, 1)).toArray(Copy[]::new);
        decide(1, sites);
        assertThat(commands()).hasSize(500);

        sites[7] = site("s7", 2, 2);
        decide(2, sites);
        assertThat(commands()).containsExactly("s7 v2");
    }
}
