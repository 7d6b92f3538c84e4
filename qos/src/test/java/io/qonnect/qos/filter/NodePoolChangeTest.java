package io.qonnect.qos.filter;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.demand.nodes.NodeNeeds;
import io.qonnect.demand.nodes.PodNodeNeeds;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.NodeLabels;
import io.qonnect.kb.cluster.NodePool;
import io.qonnect.kb.cluster.NodeTaint;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.qos.charge.Demand;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class NodePoolChangeTest {
    private static final ApplicationSpec COST =
            Bookinfo.spec().only(Objective.cost).build();
    private static final NodeNeeds GPU =
            new NodeNeeds(List.of(new PodNodeNeeds(List.of(List.of()), List.of(), true)), Resources.ZERO, false);
    private static final NodePool PLAIN = pool("plain", 0, 0.2);
    private static final NodePool GPUS = pool("gpus", 1, 4);

    private static NodePool pool(String name, int gpus, double price) {
        ValueTrend.Range range = ValueTrend.Range.of(price);
        Fact fact = Fact.builder(price, "EUR/h", FactState.Fresh, "bill")
                .course(new ValueTrend(Instant.MAX, range, range, null, ValueTrend.Outlook.None, List.of(), null))
                .build();
        return new NodePool(
                name,
                1,
                Map.of(NodeLabels.PROVIDER, "aws"),
                List.of(),
                List.of(),
                new Resources(8_000, 32L << 30, 0, 110),
                gpus,
                Map.of("cost.node", fact),
                null);
    }

    private static ProfileChange changeTo(NodePool... pools) {
        ClusterProfile cluster = PaperTestbed.profile(Tier.fog, PaperTestbed.Kind.energy)
                .withEachFacts(
                        facts -> facts.values().removeIf(fact -> fact.source().equals("declared")));
        return new ProfileChange(cluster.withPools(List.of(GPUS, PLAIN)), cluster.withPools(List.of(pools)));
    }

    private static boolean affects(ProfileChange change, ApplicationSpec spec, NodeNeeds needs) {
        Map<String, Demand> demands = spec.components().stream()
                .collect(Collectors.toMap(ComponentSpec::name, one -> new Demand(one.request(), 0, false, needs)));
        return change.affects(spec, MaxResourceRequest.of(spec), Map.of(), Map.of())
                || change.affectsThroughPools(spec, demands, Map.of());
    }

    @Test
    void priceOfAPoolConcernsOnlyThePodsThatPayIt() {
        ProfileChange change = changeTo(pool("gpus", 1, 5), PLAIN);
        assertThat(change.isUnchanged()).isFalse();
        assertThat(change.newValues()).containsExactly("cost.node");
        assertThat(affects(change, COST, GPU)).isTrue();
        assertThat(affects(change, COST, NodeNeeds.NONE)).isFalse();
        assertThat(affects(change, Bookinfo.spec().only(Objective.energy).build(), GPU))
                .isFalse();
    }

    @Test
    void newReadingOfAPoolIsThrottledLikeAnyOther() {
        assertThat(changeTo(pool("gpus", 1, 5), PLAIN).withoutReadings().isUnchanged())
                .isTrue();
    }

    @Test
    void furtherNodesInACloudConcernNobody() {
        ProfileChange change = changeTo(GPUS, PLAIN.withNodes(9));
        assertThat(affects(change, COST, NodeNeeds.NONE)).isFalse();
    }

    @Test
    void newPoolTaintOrNumberOfGpusConcernsThePodsThatCanRunThere() {
        assertThat(affects(changeTo(GPUS, PLAIN, pool("dear", 0, 1)), COST, NodeNeeds.NONE))
                .isTrue();
        assertThat(affects(changeTo(GPUS, PLAIN, pool("dear", 0, 1)), COST, GPU))
                .isFalse();
        assertThat(affects(changeTo(GPUS.withTaints(List.of(new NodeTaint("ml", "", "NoSchedule"))), PLAIN), COST, GPU))
                .isTrue();
        assertThat(affects(changeTo(GPUS.withGpus(4), PLAIN), COST, GPU)).isTrue();
    }
}
