package io.qonnect.cli.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.status.ClusterStatus;
import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.NodePool;
import io.qonnect.kb.cluster.NodeTaint;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodePoolsFormatterTest {
    private static final Resources SIZE = new Resources(4_000, 16L << 30, 0, 110);

    @Test
    void showsValuesTaintsAndWhatHidesThem() {
        NodePool plain = new NodePool(
                "m5", 3, Map.of(), List.of(), List.of(), SIZE, 0, Map.of("cost.node", price(0.2, "bill")), null);
        NodePool gpu = new NodePool(
                "g5/1gpu/tainted",
                0,
                Map.of(),
                List.of(),
                List.of(new NodeTaint("ml", "", "NoSchedule")),
                SIZE,
                1,
                Map.of(),
                Instant.EPOCH);
        ClusterStatus cluster = new ClusterStatus(
                "a",
                Tier.cloud,
                ClusterStatus.State.Ready,
                null,
                null,
                null,
                0,
                Capacity.NONE,
                Map.of("cost.node", price(1, "declared")),
                Map.of(),
                null,
                List.of(gpu, plain),
                "Ready",
                null);

        assertThat(NodePoolsFormatter.lines(cluster))
                .containsExactly(
                        "POOL              NODES   CPU       MEMORY   GPUS   cost.node",
                        "g5/1gpu/tainted   0       4 cores   16 GiB   1      -",
                        "m5                3       4 cores   16 GiB   0      0.2 EUR/h",
                        "g5/1gpu/tainted: only for pods that tolerate ml:NoSchedule.",
                        "g5/1gpu/tainted: has no node now, and counts because one may be added again.",
                        "The declared cost.node of the cluster wins over that of its pools.");
    }

    private static Fact price(double value, String source) {
        return Fact.builder(value, "EUR/h", FactState.Fresh, source).build();
    }
}
