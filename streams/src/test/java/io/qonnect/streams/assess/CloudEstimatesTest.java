package io.qonnect.streams.assess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.cluster.Billing;
import io.qonnect.kb.cluster.CarbonKind;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.NodeLabels;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.qos.charge.ChargeCalculator;
import io.qonnect.qos.charge.Demand;
import io.qonnect.qos.cloud.CloudEstimator;
import io.qonnect.qos.explain.PlacementExplainer;
import io.qonnect.qos.profile.AssessSettings;
import io.qonnect.qos.sheet.ScoreRequest;
import io.qonnect.qos.sheet.Scorer;
import io.qonnect.qos.sheet.ScoringTimeContext;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Follows the estimates from the reports of nodes, which have only the labels that every agent sends, to the explanation. */
class CloudEstimatesTest {
    private static final Demand POD = PooledCluster.pod("");

    @Test
    void threeManagedClustersWithoutASourceChooseTheCleanestRegion() {
        List<ClusterProfile> clusters = List.of(
                ready("eks", cluster(node("a", "m5.xlarge", "eu-central-1", 3920, 14.4))),
                ready("gke", cluster(node("a", "e2-standard-4", "europe-north1", 3920, 13))),
                ready("aks", cluster(node("a", "Standard_D4s_v3", "swedencentral", 3860, 12.3))));

        ComponentScores scores = score(Objective.carbon, RankingAlgorithm.Borda, clusters);

        assertThat(scores.candidates()).extracting(CandidateCluster::cluster).containsExactly("aks", "gke", "eks");
        assertThat(PlacementExplainer.of(scores, "aks").get(0))
                .contains("carbon decides", "gCO2eq/h (estimate) against");
        assertThat(PlacementExplainer.remarks(scores, "aks", RankingAlgorithm.Borda))
                .hasSize(3)
                .first()
                .asString()
                .startsWith(
                        "carbon of aks rests on estimates for azure swedencentral, Standard_D4s_v3: carbon.intensity 8.80 gCO2eq/kWh (direct), power.core 1.71 W")
                .contains("power.idle 4.07 W", "power.pue 1.1");
        assertThat(clusters).extracting(Billing::of).containsOnly(Billing.Rented);
    }

    @ParameterizedTest
    @EnumSource(value = RankingAlgorithm.class, names = "UNKNOWN", mode = EnumSource.Mode.EXCLUDE)
    void smallNodesDoNotWinForBeingSmall(RankingAlgorithm algorithm) {
        List<ClusterProfile> clusters = List.of(
                ready("frankfurt", cluster(node("a", "m5.large", "eu-central-1", 1930, 6.9))),
                ready("paris", cluster(node("a", "m6g.8xlarge", "eu-west-3", 31850, 120))));

        for (Objective objective : List.of(Objective.carbon, Objective.energy)) {
            assertThat(score(objective, algorithm, clusters).candidates().get(0).cluster())
                    .isEqualTo("paris");
        }
    }

    /**
     * The expected watts and grams per hour are those of a whole instance, computed by Cloud Carbon Footprint's npm
     * packages: aws 0.15.0, azure 1.8.0, and for Google the estimators of core with the figures of cloud-carbon-coefficients.
     * For swedencentral, europe-west4 and us-east1, the grams are those watts times the one intensity of their grid.
     */
    @ParameterizedTest
    @CsvSource({
        "m5.xlarge, eu-central-1, 3920, 14.4, 0, 16.76, 5.211",
        "t3.medium, us-east-1, 1930, 3.2, 0, 2.09, 0.793",
        "c6g.2xlarge, eu-north-1, 7910, 14.3, 0, 9.81, 0.086",
        "r5.large, eu-west-1, 1930, 14.8, 0, 11.69, 3.257",
        "g4dn.xlarge, us-east-2, 3920, 14.7, 1, 60.60, 24.882",
        "m6i.large, eu-west-3, 1930, 6.9, 0, 6.03, 0.308",
        "Standard_D4s_v3, westeurope, 3860, 12.3, 0, 17.07, 5.606",
        "Standard_D8ds_v5, eastus, 7820, 27.1, 0, 32.04, 12.144",
        "Standard_E4as_v5, swedencentral, 3860, 27.1, 0, 17.89, 0.157",
        "n2-standard-8, europe-west4, 7910, 27.7, 0, 31.75, 10.43",
        "n2d-highmem-4, europe-north1, 3920, 27.7, 0, 18.14, 2.304",
        "t2d-standard-2, us-east1, 1930, 5.9, 0, 6.00, 2.275"
    })
    void podsThatFillANodeAreChargedWhatThePublishedMethodGives(
            String type, String region, long millicores, double gibibytes, int gpus, double watts, double grams) {
        ClusterProfile cluster = cluster(
                        node("a", type, region, millicores, gibibytes).withGpus(gpus))
                .profile();
        Demand all = gpus == 0
                ? Demand.of(new Resources(millicores, bytes(gibibytes), 0, 1))
                : gpuPod(new Resources(millicores, bytes(gibibytes), 0, 1));
        ChargeCalculator charges = new ChargeCalculator(List.of(cluster));
        assertThat(charges.watts(all, cluster).total().now()).isCloseTo(watts, withinPercentage(10));
        assertThat(charges.grams(all, cluster).total().now()).isCloseTo(grams, withinPercentage(10));
    }

    @ParameterizedTest
    @CsvSource({
        "m7g.large, eu-west-1, 1.38, true",
        "Standard_E8-4s_v3, westeurope, 1.65, false",
        "standard_ds2_v2, WestEurope, 1.71, false",
        "n2-custom-4-8192, us-west1, 1.665, false",
        "custom-4-8192, us-west1, 1.87, false",
        "c4a-standard-4, us-west1, 1.715, true"
    })
    void familyIsFoundOrTheAverageIsNamed(String type, String region, double wattsPerCore, boolean average) {
        Fact core = cluster(node("a", type, region, 3920, 7)).profile().fact(Metric.CORE_POWER);

        assertThat(core.value()).isEqualTo(wattsPerCore);
        assertThat(Objects.requireNonNull(core.basis()).contains("average processor"))
                .isEqualTo(average);
    }

    /** OpenStack has instance types like those of AWS, and Alibaba and Outscale have its regions. */
    @ParameterizedTest
    @CsvSource({
        "m1.large, RegionOne",
        "ecs.g6.large, eu-central-1",
        "tinav5.c2r4p1, eu-west-2",
        "k3s, eu-central-1",
        "s-2vcpu-4gb, fra1",
        "g6-standard-2, us-east",
        "cx22, fsn1"
    })
    void nodesOfOtherCloudsGetNothing(String type, String region) {
        ClusterProfile cluster = cluster(node("a", type, region, 4000, 16)).profile();

        assertThat(cluster.facts().values()).noneMatch(Fact::isEstimate);
        assertThat(Billing.of(cluster)).isEqualTo(Billing.Unstated);
    }

    @Test
    void unknownRegionStaysUnknownAndSaysWhy() {
        PooledCluster cluster = cluster(node("a", "m5.xlarge", "mx-central-1", 3920, 14));
        Fact ofOnePool = cluster.profile().fact(Metric.CARBON);
        Fact ofTwoPools = cluster.with(node("b", "c5.large", "mx-central-1", 1930, 3))
                .profile()
                .fact(Metric.CARBON);

        assertThat(List.of(ofOnePool, ofTwoPools)).allSatisfy(carbon -> {
            assertThat(carbon.value()).isNull();
            assertThat(carbon.problem()).contains("no estimate for aws mx-central-1");
        });
        assertThat(cluster.profile().fact(Metric.CORE_POWER).value()).isNotNull();
    }

    @Test
    void declarationsAndReadingsRankAboveEstimates() {
        PooledCluster cluster = cluster(m5());
        cluster.register("region: de, labels: {qonnect.io/billing: owned}, facts: {power.pue: '1.5'}");
        assertThat(cluster.profile().fact(Metric.CARBON).value())
                .as("the nodes' region counts")
                .isEqualTo(311);

        cluster.read("metric: carbon.intensity, value: 400 g/kWh, validFor: 1m")
                .read("metric: power.node, value: 98 W");
        cluster.pass(Duration.ofMinutes(5));

        assertThat(Billing.of(cluster.profile())).isEqualTo(Billing.Owned);
        assertThat(cluster.profile().fact(Metric.CARBON).value())
                .as("even when stale")
                .isEqualTo(400);
        assertThat(watts(cluster, POD)).isCloseTo(98 / 3.92 * 1.5, withinPercentage(0.1));
    }

    @Test
    void sourceWithoutAValueStaysVisibleBehindTheEstimate() {
        Fact carbon = cluster(m5())
                .read("metric: carbon.intensity, problem: HTTP 401")
                .profile()
                .fact(Metric.CARBON);

        assertThat(carbon.isEstimate()).isTrue();
        assertThat(Objects.requireNonNull(carbon.hidden()).problem()).contains("HTTP 401");
    }

    @Test
    void eachPoolHasItsOwnPower() {
        PooledCluster cluster = cluster(m5());
        double alone = watts(cluster, POD);
        cluster.with(node("b", "g4dn.xlarge", "eu-central-1", 3920, 14).withGpus(1));

        assertThat(watts(cluster, POD)).isEqualTo(alone);
        assertThat(watts(cluster, gpuPod(new Resources(1000, 1L << 30, 0, 1)))).isGreaterThan(40);
        assertThat(cluster.profile().fact(Metric.CARBON).kind()).isEqualTo(CarbonKind.Direct);
    }

    @Test
    void oneNodeOutsideTheCloudEndsRentAndCarbon() {
        ClusterProfile hybrid = cluster(PooledCluster.node("cellar"), m5()).profile();

        assertThat(Billing.of(hybrid)).isEqualTo(Billing.Unstated);
        assertThat(hybrid.fact(Metric.CARBON).value()).isNull();
    }

    @Test
    void clusterThatScaledToZeroKeepsItsEstimates() {
        PooledCluster cluster = cluster(m5());
        double before = watts(cluster, POD);
        cluster.without("a").pass(Duration.ofHours(1));

        assertThat(watts(cluster, POD)).isEqualTo(before);
        assertThat(cluster.profile().fact(Metric.CARBON).value()).isEqualTo(311);
    }

    @Test
    void turningTheSettingOffRemovesAllEstimatesAtOnce() throws UnreadableRecordException {
        PooledCluster cluster = cluster(m5());
        cluster.restart(key -> true);

        assertThat(cluster.profile().facts().values()).noneMatch(Fact::isEstimate);
        assertThat(Billing.of(cluster.profile())).isEqualTo(Billing.Unstated);
    }

    /** {@code whatif} estimates from the published profile, and must arrive at what Assess would publish. */
    @Test
    void estimatesFromThePublishedProfileEqualThoseOfAssess() {
        NodeReport[] nodes = {
            m5(),
            node("b", "c6g.2xlarge", "eu-central-1", 7910, 14),
            node("c", "g5.xlarge", "eu-central-1", 3920, 14).withGpus(1)
        };
        ClusterProfile without = new PooledCluster("").with(nodes).profile();
        ClusterProfile with = cluster(nodes).profile();

        assertThat(without.facts().values()).noneMatch(Fact::isEstimate);
        assertThat(CloudEstimator.addTo(without).withSequence(with.sequence()))
                .isEqualTo(with)
                .isEqualTo(CloudEstimator.addTo(with));
    }

    private static ComponentScores score(
            Objective objective, RankingAlgorithm algorithm, List<ClusterProfile> clusters) {
        ApplicationSpec spec = new SpecBuilder()
                .component(ComponentSpec.builder("web", 1, new Resources(1000, 1L << 30, 0, 1))
                        .build())
                .only(objective)
                .algorithm(algorithm)
                .build();
        return Scorer.score(new ScoreRequest(
                        AppKey.parse("shop"),
                        1,
                        spec,
                        clusters,
                        0,
                        Map.of(),
                        Map.of(),
                        ScoringTimeContext.at(Instant.EPOCH),
                        Map.of(),
                        Map.of()))
                .component("web")
                .orElseThrow();
    }

    private static PooledCluster cluster(NodeReport... nodes) {
        PooledCluster cluster = new PooledCluster("");
        cluster.core = new AssessCore(AssessSettings.defaults().withCloudEstimates(true));
        cluster.register("");
        cluster.pass(Duration.ZERO);
        return cluster.with(nodes);
    }

    private static ClusterProfile ready(String name, PooledCluster cluster) {
        return cluster.profile().withCluster(name).withReady(true).withNotReadyReason(null);
    }

    private static NodeReport m5() {
        return node("a", "m5.xlarge", "eu-central-1", 3920, 14.4);
    }

    private static NodeReport node(String name, String type, String region, long millicores, double gibibytes) {
        return NodeReport.builder(name)
                .allocatable(new Resources(millicores, bytes(gibibytes), 0, 110))
                .requested(Resources.ZERO)
                .labels(Map.of(NodeLabels.INSTANCE_TYPE, type, NodeLabels.REGION, region))
                .build();
    }

    private static Demand gpuPod(Resources request) {
        return PooledCluster.pod("'containers': [{'resources': {'limits': {'nvidia.com/gpu': 1}}}]")
                .running(request);
    }

    private static long bytes(double gibibytes) {
        return Math.round(gibibytes * (1 << 30));
    }

    private static double watts(PooledCluster cluster, Demand demand) {
        return new ChargeCalculator(List.of(cluster.profile()))
                .watts(demand, cluster.profile())
                .total()
                .now();
    }

    @Test
    void meterAtZeroLeavesTheMarkedEstimate() {
        PooledCluster cluster = cluster(m5());
        double estimated = watts(cluster, POD);

        cluster.read("metric: power.node, value: 0 W");

        assertThat(watts(cluster, POD)).isEqualTo(estimated);
        assertThat(new ChargeCalculator(List.of(cluster.profile()))
                        .watts(POD, cluster.profile())
                        .isEstimated())
                .isTrue();
        assertThat(cluster.profile().fact(Metric.POWER).problem()).contains("0 W");
    }

    @ParameterizedTest
    @CsvSource({
        "Standard_D4s_v5, Standard_D4s_v6, westeurope",
        "Standard_E4s_v5, Standard_E4s_v6, eastus",
        "m6i.xlarge, m7i.xlarge, eu-west-1",
        "m6a.xlarge, m8a.xlarge, us-east-1"
    })
    void anUnknownFamilyDoesNotWinByItsMemory(String known, String unknown, String region) {
        for (double gibibytes : List.of(0.1, 4.0)) {
            Demand pod = Demand.of(new Resources(1000, bytes(gibibytes), 0, 1));
            double memory = known.contains("_E") ? 27 : 12.3;
            assertThat(watts(cluster(node("a", unknown, region, 3860, memory)), pod))
                    .isGreaterThanOrEqualTo(watts(cluster(node("a", known, region, 3860, memory)), pod));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "m5.xlarge, us-west-2, us-west1",
        "m5.xlarge, ca-central-1, northamerica-northeast1",
        "Standard_D4s_v3, switzerlandnorth, europe-west6",
        "Standard_D4s_v3, germanywestcentral, europe-west3"
    })
    void onePlaceHasOneIntensity(String type, String region, String atGoogle) {
        assertThat(cluster(node("a", type, region, 3920, 14))
                        .profile()
                        .fact(Metric.CARBON)
                        .value())
                .isNotNull()
                .isEqualTo(cluster(node("a", "e2-standard-4", atGoogle, 3920, 14))
                        .profile()
                        .fact(Metric.CARBON)
                        .value());
    }

    @ParameterizedTest
    @CsvSource({"k3s", "rke2"})
    void aDeclaredTypeBeatsTheNameOfADistribution(String distribution) {
        PooledCluster cluster = cluster(node("a", distribution, "eu-central-1", 3920, 14.4));
        cluster.register("'labels': {'node.kubernetes.io/instance-type': 'm5.xlarge'}");
        assertThat(watts(cluster, POD)).isEqualTo(watts(cluster(m5()), POD));
    }
}
