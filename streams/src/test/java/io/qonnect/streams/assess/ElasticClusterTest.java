package io.qonnect.streams.assess;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ElasticCapacity;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.NodePool;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.NodeReading;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import io.qonnect.qos.profile.AssessSettings;
import io.qonnect.streams.core.IncomingRecord;
import io.qonnect.streams.core.StreamEffect;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests a cluster whose autoscaler adds nodes when pods are pending, and removes unused nodes. */
class ElasticClusterTest {
    private static final Resources NODE = new Resources(4_000, 8L << 30, 1L << 30, 110);
    private static final String ELASTIC = "{name: gke, tier: cloud, facts: {cost.node: 0.5 EUR/h},"
            + " elastic: {maxCpu: 16, maxMemory: 64Gi, nodeCpu: 4, nodeMemory: 8Gi}}";

    private final AssessSettings settings = AssessSettings.defaults();
    private final AssessCore core = new AssessCore(settings);
    private @Nullable ClusterProfile profile;
    private long now;
    private long sequence;
    private int profiles;

    private ClusterProfile profile() {
        return Objects.requireNonNull(profile);
    }

    private void take(List<StreamEffect> effects) {
        effects.stream().filter(StreamEffect.Publish.class::isInstance).forEach(e -> {
            profile = (ClusterProfile) ((StreamEffect.Publish) e).value();
            profiles++;
        });
    }

    private void register(String json) {
        take(core.registration(
                IncomingRecord.withoutHeaders(Topics.CLUSTERS, 0, 1, "gke".getBytes(UTF_8), json.getBytes(UTF_8)),
                now));
    }

    private void report(String key, Report report) {
        byte[] value = Json.bytes(report);
        take(core.report(
                "gke", IncomingRecord.withoutHeaders(Topics.reports("gke"), 0, 5, key.getBytes(UTF_8), value), now));
    }

    private void node(boolean present, boolean ready) {
        Map<String, NodeReading> power = Map.of("power.node", new NodeReading("90", "W", Instant.EPOCH, "measured"));
        NodeReport node = NodeReport.builder("n1")
                .present(present)
                .ready(ready)
                .schedulable(ready)
                .allocatable(NODE)
                .requested(Resources.ZERO)
                .labels(Map.of("zone", "b"))
                .readings(power)
                .build();
        report("node/n1", Report.of("i", ++sequence, node));
    }

    private void live(Duration time) {
        for (long end = now + time.toNanos(); now < end; ) {
            now += Duration.ofSeconds(1).toNanos();
            report(
                    "heartbeat",
                    Report.of("i", ++sequence, Heartbeat.builder(1000).build()));
            take(core.tick(now));
        }
    }

    @Test
    void elasticClusterIsReadyWithoutNodes() {
        register(ELASTIC);
        assertThat(profile().notReadyReason()).isEqualTo("no heartbeat was ever received.");
        live(Duration.ofSeconds(1));
        assertThat(profile().ready()).isTrue();
        assertThat(profile().capacity().growth()).isEqualTo(new ElasticCapacity(16_000, 64L << 30, 4_000, 8L << 30));
        assertThat(profile().fact(Metric.COST).value()).isEqualTo(0.5);
        assertThat(profile().fact(Metric.POWER).state()).isEqualTo(FactState.Unknown);
    }

    @Test
    void fixedClusterIsNotReadyWithoutNodes() {
        register("{name: gke, tier: cloud}");
        live(Duration.ofSeconds(1));
        assertThat(profile().notReadyReason())
                .isEqualTo(
                        "it has no node. Where an autoscaler adds some, declare how far: set cluster NAME max-cpu=..."
                                + " max-memory=...");
        register(ELASTIC);
        assertThat(profile().ready()).isTrue();
    }

    @Test
    void growthIsLimitMinusExistingNodes() {
        register(ELASTIC);
        live(Duration.ofSeconds(1));
        node(true, true);
        assertThat(profile().capacity().nodes()).isEqualTo(1);
        assertThat(profile().capacity().growth()).isEqualTo(new ElasticCapacity(12_000, 56L << 30, 4_000, 8L << 30));
        register(ELASTIC.replace("maxCpu: 16", "maxCpu: 4"));
        assertThat(profile().capacity().growth()).isEqualTo(ElasticCapacity.NONE);
        assertThat(profile().ready()).isTrue();
    }

    /**
     * After the last node is removed, its measured power must expire, while its size and labels must stay. New nodes
     * will have the same size and labels, but their power has not been measured.
     */
    @Test
    void valuesOfRemovedNodesExpire() {
        register(ELASTIC);
        live(Duration.ofSeconds(1));
        node(true, true);
        node(false, false);
        assertThat(profile().ready()).isTrue();
        assertThat(profile().fact(Metric.POWER).value()).isEqualTo(90.0);

        live(settings.staleAfter().plusSeconds(2));
        assertThat(profile().fact(Metric.POWER).state()).isEqualTo(FactState.Unknown);
        assertThat(profile().fact(Metric.CPU).value()).isEqualTo(4_000.0);
        assertThat(profile().labels()).containsEntry("zone", "b");

        node(true, true);
        assertThat(profile().fact(Metric.POWER).value()).isEqualTo(90.0);
    }

    /**
     * The reports of many new nodes must be combined into few profiles, because an agent reports all its nodes at once
     * when it starts.
     */
    @Test
    void batchesProfilesOfManyNewNodes() {
        register(ELASTIC);
        live(Duration.ofSeconds(1));
        int nodes = 3 * AssessCore.MANY_NODES;
        int before = profiles;
        for (int i = 0; i < nodes; i++) {
            NodeReport node = NodeReport.builder("n" + i)
                    .allocatable(NODE)
                    .requested(Resources.ZERO)
                    .build();
            report("node/n" + i, Report.of("i", ++sequence, node));
        }
        assertThat(profiles - before).isLessThanOrEqualTo(AssessCore.MANY_NODES);
        live(Duration.ofSeconds(1));
        assertThat(profile().capacity().nodes()).isEqualTo(nodes);
        assertThat(profiles - before).isLessThanOrEqualTo(AssessCore.MANY_NODES + 1);
    }

    @Test
    void listsADeclaredPoolOnlyWhileItIsDeclared() {
        register(
                "{name: gke, tier: cloud, pools: {gpu: {maxNodes: 2, size: {cpu: 8, memory: 60Gi, nvidia.com/gpu: 1}}}}");
        live(Duration.ofSeconds(1));
        assertThat(profile().ready()).isTrue();
        assertThat(profile().pools())
                .singleElement()
                .returns(0, NodePool::nodes)
                .returns(1, NodePool::gpus);

        register(ELASTIC);

        assertThat(profile().pools()).isEmpty();
    }
}
