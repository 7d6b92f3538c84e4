package io.qonnect.streams.assess;

import static io.qonnect.streams.assess.PooledCluster.PRICE;
import static io.qonnect.streams.assess.PooledCluster.eks;
import static io.qonnect.streams.assess.PooledCluster.node;
import static io.qonnect.streams.assess.PooledCluster.pod;
import static io.qonnect.streams.assess.PooledCluster.tainted;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.NodeLabels;
import io.qonnect.kb.cluster.NodePool;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.report.NodeReading;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.qos.charge.ChargeCalculator;
import io.qonnect.qos.charge.Demand;
import io.qonnect.qos.pool.LastResortFacts;
import io.qonnect.qos.profile.NodePoolLimiter;
import io.qonnect.qos.profile.NodePoolMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What pods are charged in a cluster of unlike nodes, from node reports and readings to the charge. */
class NodePoolPricesTest {
    private static final Demand PLAIN = pod("");
    private static final String GPU = "'containers': [{'resources': {'limits': {'nvidia.com/gpu': 1}}}]";
    private static final Demand ON_SPOT = pod("'nodeSelector': {'eks.amazonaws.com/capacityType': 'SPOT'}");

    private final PooledCluster cluster = new PooledCluster("");

    private static NodeReport priced(String name, String price) {
        return node(name, PRICE + "=" + price);
    }

    private PooledCluster spotAndOnDemand() {
        return cluster.with(eks("a", "m5", "ON_DEMAND"), eks("b", "m5", "SPOT"))
                .price("m5", "on-demand", "cost.node", "0.4 EUR/h")
                .price("m5", "spot", "cost.node", "0.12 EUR/h");
    }

    @Test
    void gpuNodeIsPaidOnlyByPodsThatAskForAGpu() {
        cluster.with(priced("a", "0.2"), priced("b", "0.2"), priced("g", "4.1").withGpus(2));
        assertThat(cluster.cost(PLAIN)).isEqualTo(0.05);
        assertThat(cluster.cost(pod(GPU))).as("one of two GPUs").isEqualTo(2.05);
    }

    @Test
    void bordaComparesTheMeanOfTheLabels() {
        cluster.with(priced("a", "0.2"), priced("b", "0.2"), priced("g", "4.1").withGpus(2));
        assertThat(cluster.cost(PLAIN.comparedBy(RankingAlgorithm.Borda))).isEqualTo(1.5);
    }

    @Test
    void likeNodesHaveNoPools() {
        cluster.with(priced("a", "0.2"), priced("b", "0.2").withOtherLabels(Map.of("team", "x")));
        assertThat(Json.text(cluster.profile())).doesNotContain("pools");
        assertThat(PLAIN.viewOf(cluster.profile())).isSameAs(cluster.profile());
    }

    @Test
    void fixedClusterWeighsEachNodeOnce() {
        cluster.with(priced("a", "0.2"), priced("b", "0.2"), priced("c", "0.8"));
        assertThat(cluster.cost(PLAIN)).isEqualTo(0.1);
    }

    @Test
    void taintedNodesArePricedForThePodsThatTolerateThem() {
        cluster.with(priced("a", "0.2"), tainted(priced("g", "4").withGpus(1), "ml"));
        assertThat(cluster.cost(pod(GPU + ", 'tolerations': [{'key': 'ml', 'value': 'yes'}]")))
                .isEqualTo(4);
        assertThat(cluster.cost(pod(GPU + ", 'tolerations': [{'key': 'ml', 'value': 'no'}]")))
                .isNaN();
        assertThat(cluster.cost(pod("'tolerations': [{'operator': 'Exists'}]"))).isEqualTo(0.05);
        assertThat(cluster.profile().capacity().nodes()).isEqualTo(1);
    }

    @Test
    void requestOfAGpuToleratesTheTaintOfItsName() {
        cluster.with(priced("a", "0.2"), tainted(priced("g", "4").withGpus(1), "nvidia.com/gpu"));
        assertThat(cluster.cost(pod(GPU))).isEqualTo(4);
    }

    @Test
    void nodeThatIsAboutToGoMakesNoPool() {
        cluster.with(
                priced("a", "0.2"),
                tainted(priced("b", "0.2"), "ToBeDeletedByClusterAutoscaler"),
                priced("c", "9").withReady(false));
        assertThat(cluster.poolNames()).isEmpty();
    }

    @Test
    void onlyPodsThatAreConfinedToSpotNodesGetTheirPrice() {
        spotAndOnDemand();
        assertThat(cluster.cost(PLAIN)).isEqualTo(0.1);
        assertThat(cluster.cost(ON_SPOT)).isEqualTo(0.03);
        assertThat(cluster.profile().fact(Metric.COST).value()).isEqualTo(0.4);
    }

    @Test
    void clusterOfSpotNodesHasTheirPriceForAll() {
        cluster.with(eks("b", "m5", "SPOT"))
                .price("m5", "on-demand", "cost.node", "0.4 EUR/h")
                .price("m5", "spot", "cost.node", "0.12 EUR/h");
        assertThat(cluster.cost(PLAIN)).isEqualTo(0.03);
    }

    @Test
    void pricesByCoreMemoryAndGpu() {
        cluster.with(eks("a", "m5", "ON_DEMAND"), eks("g", "g5", "ON_DEMAND").withGpus(4));
        cluster.price("m5", "on-demand", "cost.core", "0.03 EUR/h")
                .price("m5", "on-demand", "cost.memory", "0.004 EUR/h");
        cluster.price("g5", "on-demand", "cost.core", "0.05 EUR/h")
                .price("g5", "on-demand", "cost.memory", "0.006 EUR/h")
                .price("g5", "on-demand", "cost.gpu", "0.9 EUR/h");
        assertThat(cluster.cost(PLAIN)).isEqualTo(0.034);
        assertThat(cluster.cost(pod(GPU))).isEqualTo(0.956);
    }

    @Test
    void missingPriceOfAPoolThatCountsIsUnknown() {
        spotAndOnDemand().with(eks("c", "c6", "ON_DEMAND"));
        assertThat(cluster.cost(PLAIN)).isNaN();
        assertThat(cluster.formula(PLAIN).inputs().values())
                .extracting(Fact::problem)
                .containsExactly("pool c6 has no cost.node");
        assertThat(cluster.cost(ON_SPOT)).isEqualTo(0.03);
    }

    @Test
    void priceDoesNotFollowTheNodesThatAnAutoscalerAddsAndRemoves() {
        spotAndOnDemand().with(eks("c", "c6", "ON_DEMAND")).price("c6", "on-demand", "cost.node", "0.8 EUR/h");
        List<String> names = cluster.poolNames();
        assertThat(cluster.cost(PLAIN)).isEqualTo(0.15);
        assertThat(cluster.with(eks("d", "c6", "ON_DEMAND"), eks("e", "c6", "ON_DEMAND"))
                        .cost(PLAIN))
                .isEqualTo(0.15);
        assertThat(cluster.without("c").without("d").without("e").without("b").cost(PLAIN))
                .isEqualTo(0.15);
        assertThat(cluster.cost(ON_SPOT)).isEqualTo(0.03);
        assertThat(cluster.poolNames()).isEqualTo(names).containsExactly("c6", "m5", "m5/spot");
    }

    @Test
    void emptiedPoolIsForgottenAfterAWeek() {
        spotAndOnDemand().without("b").pass(NodePoolMemory.REMEMBERED_FOR.minusHours(1));
        assertThat(cluster.poolNames()).containsExactly("m5", "m5/spot");
        cluster.pass(Duration.ofHours(2));
        assertThat(cluster.poolNames()).containsExactly("m5");
    }

    @Test
    void newPriceLabelReplacesTheOldOneInAnAutoscaledCluster() {
        cluster.with(
                node("a", PRICE + "=0.2", NodeLabels.PROVIDER + "=aws"),
                priced("g", "4").withGpus(1));
        assertThat(cluster.with(node("a", PRICE + "=0.4", NodeLabels.PROVIDER + "=aws"))
                        .cost(PLAIN))
                .isEqualTo(0.1);
    }

    @Test
    void readingSplitsLikeNodesByALabelOfTheUser() {
        cluster.with(node("a").withOtherLabels(Map.of("disk", "ssd")), node("b"));
        cluster.read("metric: cost.node, value: 0.2 EUR/h")
                .read("nodes: {disk: ssd}, metric: cost.node, value: 0.6 EUR/h");
        assertThat(cluster.cost(pod("'nodeSelector': {'disk': 'ssd'}"))).isEqualTo(0.15);
        assertThat(
                        cluster.cost(
                                pod(
                                        "'affinity': {'nodeAffinity': {'requiredDuringSchedulingIgnoredDuringExecution': {'nodeSelectorTerms': [{'matchExpressions': [{'key': 'disk', 'operator': 'DoesNotExist'}]}]}}}")))
                .isEqualTo(0.05);
        assertThat(cluster.cost(PLAIN)).isEqualTo(0.1);
        cluster.read("nodes: {disk: ssd}, metric: cost.node, withdrawn: true");
        assertThat(cluster.poolNames()).isEmpty();
        assertThat(cluster.cost(PLAIN)).isEqualTo(0.05);
    }

    @Test
    void declaredPriceWinsOverPools() {
        spotAndOnDemand().register("facts: {cost.node: 2 EUR/h}");
        assertThat(cluster.cost(ON_SPOT)).isEqualTo(0.5);
    }

    @Test
    void powerOfTheMeanNodeKeepsItsWattsPerCore() {
        cluster.register("facts: {power.node: 200 W}");
        cluster.with(
                priced("a", "0.2"),
                priced("g", "4").withGpus(1).withAllocatable(new Resources(36_000, 144L << 30, 0, 110)));
        assertThat(new ChargeCalculator(List.of())
                        .watts(PLAIN, cluster.profile())
                        .total()
                        .now())
                .isEqualTo(10);
    }

    @Test
    void poolsAreConvertedByTheRateOfTheCluster() {
        spotAndOnDemand().with(eks("c", "c6", "ON_DEMAND")).price("c6", "on-demand", "cost.node", "1.6 USD/h");
        assertThat(cluster.cost(PLAIN)).isNaN();
        cluster.register("facts: {exchange.rate: 0.5 EUR/USD}");
        assertThat(cluster.cost(PLAIN)).isEqualTo(0.15);
    }

    @Test
    void calendarsOfPoolsAreBlendedStepByStep() {
        cluster.with(eks("a", "m5", "SPOT"), eks("b", "c6", "SPOT")).price("m5", "spot", "cost.node", "0.2 EUR/h");
        Instant later = cluster.time().plusSeconds(1800);
        cluster.read("nodes: {" + NodeLabels.INSTANCE_TYPE + ": c6}, metric: cost.node, unit: EUR/h, values: [{from: '"
                + cluster.time() + "', validFor: 30m, value: 0.2}, {from: '" + later + "', value: 0.8}]");
        assertThat(PLAIN.viewOf(cluster.profile()).fact(Metric.COST).at(later).value())
                .isEqualTo(0.5);
        assertThat(PLAIN.viewOf(cluster.profile().at(later)).fact(Metric.COST).value())
                .isEqualTo(0.5);
    }

    @Test
    void manyInstanceTypesAreMergedWithoutMixingSpotAndOnDemand() {
        for (int i = 0; i < 200; i++) {
            boolean spot = i % 2 == 0;
            cluster.with(node(
                    "n" + i,
                    NodeLabels.INSTANCE_TYPE + "=t" + i,
                    PRICE + (spot ? "=0.12" : "=0.4"),
                    "eks.amazonaws.com/capacityType=" + (spot ? "SPOT" : "ON_DEMAND")));
        }
        assertThat(cluster.poolNames()).hasSize(NodePoolLimiter.MAX_SINGLE + 2);
        assertThat(cluster.profile().pools().stream().mapToInt(NodePool::nodes).sum())
                .isEqualTo(200);
        assertThat(cluster.cost(PLAIN)).isEqualTo(0.1);
        assertThat(cluster.cost(ON_SPOT)).isEqualTo(0.03);
    }

    @Test
    void pricesAndEmptiedPoolsOutlastARestart() throws UnreadableRecordException {
        spotAndOnDemand().without("b").pass(Duration.ofMinutes(1));
        cluster.restart(key -> true);
        assertThat(cluster.cost(ON_SPOT)).isEqualTo(0.03);
    }

    /** Released versions restore the keys that have a slash or begin with {@code readings:}, and ignore the field {@code nodes}. */
    @Test
    void releasedAssessDoesNotRestoreTheSeriesOfSomeNodes() throws UnreadableRecordException {
        spotAndOnDemand().pass(Duration.ofMinutes(1));
        cluster.restart(key -> key.contains("/") || key.startsWith("readings:"));
        assertThat(cluster.core.silentSources()).isEmpty();
        assertThat(cluster.cost(PLAIN)).isNaN();
    }

    @Test
    void priceOfAPoolIsPublishedOnlyBeyondTheBand() {
        int before = spotAndOnDemand().profiles;
        cluster.pass(Duration.ofSeconds(5));
        assertThat(cluster.price("m5", "spot", "cost.node", "0.1201 EUR/h").profiles)
                .isEqualTo(before);
        cluster.pass(Duration.ofSeconds(5));
        assertThat(cluster.price("m5", "spot", "cost.node", "0.16 EUR/h").cost(ON_SPOT))
                .isEqualTo(0.04);
    }

    @Test
    void firstPriceOfSomeNodesClearsTheProblemOfItsSource() {
        cluster.read("metric: cost.node, problem: HTTP 503");
        spotAndOnDemand();
        assertThat(cluster.core.silentSources()).containsExactly(Map.entry(List.of("bill", "cost.node"), false));
    }

    @Test
    void priceOfNodesThatAreGoneIsNoOutageAndIsDroppedAfterAWeek() {
        spotAndOnDemand().without("b").pass(Duration.ofHours(2));
        cluster.price("m5", "on-demand", "cost.node", "0.4 EUR/h");
        assertThat(cluster.core.silentSources().values()).containsExactly(false);
        cluster.pass(Duration.ofDays(8));
        assertThat(cluster.core.silentSources().values()).containsExactly(true);
        assertThat(cluster.store.keySet())
                .filteredOn(key -> key.startsWith("node-readings:"))
                .hasSize(1);
        assertThat(cluster.cost(PLAIN)).as("the last price of existing nodes").isEqualTo(0.1);
    }

    @Test
    void partlyPricedClusterIsNotChargedItsElectricityAlone() {
        spotAndOnDemand().with(eks("c", "c6", "ON_DEMAND")).register("facts: {energy.price: 0.1 EUR/kWh}");
        assertThat(cluster.cost(PLAIN)).isNaN();
    }

    @Test
    void freshPriceOfTheWholeClusterDoesNotReplaceThatOfAnEmptiedPool() {
        spotAndOnDemand().without("b").pass(Duration.ofHours(2));
        assertThat(cluster.read("metric: cost.node, value: 0.4 EUR/h").cost(ON_SPOT))
                .isEqualTo(0.03);
    }

    @Test
    void priceOfTheWholeClusterDoesNotStandInForAMissingOneOrForGpuNodes() {
        spotAndOnDemand()
                .with(eks("c", "c6", "SPOT"), eks("g", "g5", "ON_DEMAND").withGpus(1));
        cluster.read("metric: cost.node, value: 0.4 EUR/h")
                .read("nodes: {" + NodeLabels.INSTANCE_TYPE + ": c6}, metric: cost.node, problem: no price");
        assertThat(cluster.cost(ON_SPOT)).isNaN();
        assertThat(cluster.cost(pod(GPU))).isNaN();
        assertThat(cluster.cost(PLAIN)).isEqualTo(0.1);
    }

    @Test
    void poolThatNewerNodesHaveReplacedIsNotRemembered() {
        cluster.with(priced("old", "16")).pass(Duration.ofMinutes(1));
        spotAndOnDemand().without("old");
        assertThat(cluster.poolNames()).containsExactly("m5", "m5/spot");
        assertThat(cluster.cost(PLAIN)).isEqualTo(0.1);
    }

    @Test
    void poolThatCameForABurstIsRemembered() {
        spotAndOnDemand().pass(Duration.ofMinutes(1));
        cluster.with(eks("c", "c6", "ON_DEMAND"))
                .price("c6", "on-demand", "cost.node", "0.8 EUR/h")
                .pass(Duration.ofMinutes(1));
        assertThat(cluster.with(eks("d", "c7", "SPOT")).without("c").cost(PLAIN))
                .isEqualTo(0.15);
    }

    @Test
    void nodeWhoseGpusAppearLateLeavesNoPoolBehind() {
        spotAndOnDemand().with(eks("g", "g5", "ON_DEMAND")).price("g5", "on-demand", "cost.node", "4 EUR/h");
        assertThat(cluster.with(eks("g", "g5", "ON_DEMAND").withGpus(1)).cost(PLAIN))
                .isEqualTo(0.1);
    }

    @Test
    void lastResortFillsEachPoolAndKeepsWhatIsStated() {
        cluster.with(priced("a", "0.2"), node("g").withGpus(1));
        ClusterProfile filled = LastResortFacts.fill(
                cluster.profile(),
                pool -> Map.of(
                        "cost.node",
                        estimate(9, "EUR/h"),
                        "power.idle",
                        estimate(pool.gpus() > 0 ? 90 : 10, "W"),
                        "power.pue",
                        estimate(1.2, "")));
        assertThat(PLAIN.viewOf(filled).fact(Metric.COST).value()).isEqualTo(0.2);
        assertThat(pod(GPU).viewOf(filled).fact(Metric.IDLE_POWER).value()).isEqualTo(90);
        assertThat(filled.fact(Metric.IDLE_POWER)).isEqualTo(estimate(10, "W"));
        assertThat(filled.fact(Metric.PUE).value()).isEqualTo(1.2);
    }

    private static Fact estimate(double value, String unit) {
        return Fact.builder(value, unit, FactState.Fresh, Fact.ESTIMATE).build();
    }

    @Test
    void meterAtZeroDoesNotHandOverToTheLabelOfAPool() {
        cluster.with(withPowerLabel(node("a"), "0.002"), tainted(withPowerLabel(node("b"), "0.009"), "ml"));
        assertThat(PLAIN.viewOf(cluster.profile()).fact(Metric.POWER).value()).isEqualTo(2);

        cluster.read("metric: power.node, value: 0 W");

        Fact power = PLAIN.viewOf(cluster.profile()).fact(Metric.POWER);
        assertThat(power.value()).isNull();
        assertThat(power.problem()).contains("0 W");
    }

    private static NodeReport withPowerLabel(NodeReport node, String kilowatts) {
        return node.withReadings(Map.of("power.node", new NodeReading(kilowatts, "kWh/h", Instant.EPOCH, "label")));
    }

    @Test
    void listedPricesNeverExpireAndGiveWayToASource() {
        PooledCluster listed = new PooledCluster("prices: {m5.xlarge: 0.2 USD/h, other/spot: 0.08 USD/h}")
                .with(PooledCluster.eks("a", "m5.xlarge", "ON_DEMAND"), PooledCluster.eks("b", "m5.xlarge", "SPOT"));
        listed.pass(Duration.ofDays(400));
        assertThat(listed.cost(PooledCluster.pod(""))).isEqualTo(0.05);
        assertThat(listed.cost(PooledCluster.pod("'nodeSelector': {'eks.amazonaws.com/capacityType': 'SPOT'}")))
                .isEqualTo(0.02);
        listed.read("nodes: {qonnect.io/capacity-type: on-demand}, metric: cost.node, value: 0.4 USD/h");
        assertThat(listed.cost(PooledCluster.pod(""))).isEqualTo(0.1);
    }
}
