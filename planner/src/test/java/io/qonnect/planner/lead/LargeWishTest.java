package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Dependency;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the size limits of decisions. */
class LargeWishTest {
    private final LeadFixture lead = new LeadFixture();

    @Test
    void skipsTooLargeDecisionWithoutEndingTerm() {
        String cluster = "a".repeat(63);
        lead.cluster(cluster);
        int components = 220;
        SpecBuilder spec = new SpecBuilder();
        IntStream.range(0, components).forEach(i -> spec.component(consumesAll(i, components)));
        lead.wish(ShopWishes.wish(spec, 1));
        String[] scores = IntStream.range(0, components)
                .mapToObj(i -> "c" + i + " " + cluster + "=0.9")
                .toArray(String[]::new);
        lead.sheet(scores);
        lead.sheet(scores);
        assertThat(lead.decided()).isFalse();
        assertThat(lead.ends).isEmpty();
        assertThat(lead.eventCodes()).containsOnlyOnce("DecisionTooLarge");

        lead.wish(ShopWishes.wish(ShopWishes.one(), 2));
        lead.sheet("front " + cluster + "=0.9");
        assertThat(lead.states()).containsExactly("front@" + cluster + ":Preparing");
    }

    private static ComponentSpec consumesAll(int i, int components) {
        List<Dependency> dependencies = IntStream.range(0, components)
                .filter(other -> other != i)
                .mapToObj(other -> TestRecords.dependency("c" + other, "c" + other, 80))
                .toList();
        return ComponentSpec.builder("c" + i, 1, Resources.ZERO)
                .tiers(List.of(Tier.edge))
                .connectivity(dependencies)
                .build();
    }

    @Test
    void limitsDecisionTo4KiBPerComponent() {
        String name = "a-cluster-with-a-name-as-long-as-names-may-be-in-all-the-world-";
        StringBuilder line = new StringBuilder("front");
        List<String> closed = new ArrayList<>();
        for (int i = 10; i < 41; i++) {
            closed.add(name.substring(0, 61) + i);
        }
        for (String cluster : closed) {
            lead.cluster(cluster);
            lead.register(cluster, null, true);
            line.append(' ').append(cluster).append("=0.9");
        }
        lead.cluster("last");
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet(line + " last=0.1");
        assertThat(lead.states()).containsExactly("front@last:Preparing");
        assertThat(lead.decision().choices().get(0).why())
                .contains("Passed over: " + closed.get(0) + " is cordoned", "Passed over: 27 more");
        assertThat(Json.bytes(lead.decision())).hasSizeLessThan(4 * 1024);
    }

    @Test
    void countsObjectsInSizeOfDecision() {
        List<String> ids = Collections.nCopies(20_000, "x".repeat(250));
        Decision large = Decision.change(new Stamp(5, 1), "term", "system", Instant.EPOCH, "lead")
                .application(LeadFixture.APP)
                .generation(1)
                .objects(List.of(new CopyObjects("front", "a", ids, List.of(), List.of(), false)))
                .build();

        assertThat(DecisionSizeCheck.sizeIfTooLarge(large)).isGreaterThan(DecisionSizeCheck.MAX_BYTES);
    }
}
