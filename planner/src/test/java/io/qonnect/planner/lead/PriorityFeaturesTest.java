package io.qonnect.planner.lead;

import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.job;
import static io.qonnect.admission.fixture.Documents.spec;
import static io.qonnect.admission.fixture.Documents.withMetadata;
import static io.qonnect.planner.capacity.FitFixture.CLASSES;
import static io.qonnect.planner.capacity.FitFixture.deployment;
import static io.qonnect.planner.capacity.FitFixture.node;
import static io.qonnect.planner.capacity.FitFixture.withPod;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.cluster.DataSupport;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.JobRun;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.seal.SealException;
import io.qonnect.planner.capacity.FitFixture;
import io.qonnect.planner.connectivity.MeshFixture;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests room and preemption together with other features. Each of the clusters a, b and c has one node with four cores. */
class PriorityFeaturesTest {
    private static final NodeReport NODE = node("node-1", "cpu: 4");
    private static final String CRITICAL = "priorityClassName: critical";
    private static final String WEB = deployment("web", 1, "cpu: 3", CRITICAL);
    private static final String SHEET = "web a=0.9 b=0.6 c=0.3";

    private final SpreadLead fleet = new SpreadLead();
    private final DocumentLead shop = fleet.shop;

    @BeforeEach
    void join() {
        List.of("a", "b", "c").forEach(fleet::join);
        equip(shop.lead);
    }

    private static void equip(LeadFixture lead) {
        for (String cluster : List.copyOf(lead.beating)) {
            lead.node(cluster, NODE);
            serve(lead, cluster, TestRecords.servedApi("v1.34.3", Map.of()));
        }
    }

    private static void serve(LeadFixture lead, String cluster, ServedApi api) {
        FeatureSteps.reportApi(
                lead, cluster, api.withClasses(CLASSES).withData(new DataSupport(List.of("usual"), true)));
    }

    /** Fills clusters with pods that give way to critical ones. */
    private void fill(String... clusters) {
        Stream.of(clusters).forEach(cluster -> shop.lead.node(cluster, withPod(NODE, 0, "cpu: 4")));
    }

    /** Lets pods that give way to none take the node of a copy. */
    private static void preempt(LeadFixture lead, String component, String cluster) {
        lead.node(cluster, withPod(NODE, 2_000_000, "cpu: 4"));
        lead.says(component, cluster, CopyCondition.Progressing, ComponentReport.UNSCHEDULABLE, "0/1 nodes");
        lead.pass(lead.blip().plusMillis(200));
    }

    private static ApplicationSpec web(String top, String fields, String... manifests) {
        return spec(top, component("web", fields, manifests));
    }

    private static String critical(String manifest) {
        return manifest.replace("volumes: [", CRITICAL + ", volumes: [");
    }

    private void start(ApplicationSpec spec, String... sheet) {
        shop.publish(spec, sheet);
        shop.lead.settle();
    }

    @Test
    void anEntryNeedsNoRoomAndFollowsPreemptedPods() {
        String balancer =
                "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80}]}}";
        fill("b", "c");
        start(web("", "entry: Follows", WEB, balancer), SHEET, "web-entry a=1 b=1 c=1");

        preempt(shop.lead, "web", "a");
        shop.obey("web");
        shop.lead.pass(shop.lead.steadyFor());

        assertThat(shop.lead.decision().choices())
                .hasSize(2)
                .allMatch(choice -> choice.cluster().equals("b"));
    }

    @ParameterizedTest
    @CsvSource({"1, c", "2, a c"})
    void copiesPreemptOnlyAfterTheFreeRoomIsTaken(int copies, String clusters) {
        fill("a", "b");

        start(web("", "spread: {clusters: " + copies + "}", WEB), SHEET);

        assertThat(fleet.clustersAt("web", 1)).containsExactly(clusters.split(" "));
    }

    @Test
    void aPreemptedCopyMovesToAClusterWithoutASibling() {
        start(web("", "spread: {clusters: 2}", deployment("web", 1, "cpu: 1", "")), SHEET);

        preempt(shop.lead, "web", "a");

        assertThat(shop.states()).containsExactly("web@a:Serving", "web@b:Serving", "web@c:Preparing");
    }

    @Test
    void aPreemptedCanaryFailsNoVersion() {
        String waves = "rollout: {waves: [1], soak: 20s}";
        start(web(waves, "spread: {clusters: All}", WEB), SHEET);
        shop.publish(web(waves, "spread: {clusters: All}", WEB.replace("image: web", "image: next")), SHEET);
        assertThat(fleet.clustersAt("web", 2)).containsExactly("a");

        preempt(shop.lead, "web", "a");

        assertThat(fleet.clustersAt("web", 2)).containsExactly("a", "b");
    }

    @ParameterizedTest
    @CsvSource({"true, b", "false,"})
    void dataLeavesADrainedClusterByPreemptingOnlyLowerPods(boolean isCritical, @Nullable String destination) {
        DataLead data = new DataLead();
        equip(data.shop.lead);
        data.shop.lead.node("b", withPod(NODE, 0, "cpu: 4"));
        String db = DataLead.withData("db", "");
        data.shop.publish(spec("", isCritical ? critical(db) : db), DataLead.SHEET);
        data.runs("db", "a", 1);

        data.drain("a");

        assertThat(data.status().openTransfer().map(Transfer::destination).orElse(null))
                .isEqualTo(destination);
    }

    @Test
    void aPreemptedComponentStaysWithItsData() {
        DataLead data = new DataLead();
        equip(data.shop.lead);
        data.serve();

        preempt(data.shop.lead, "db", "a");

        assertThat(data.shop.states()).containsExactly("db@a:Serving");
    }

    @Test
    void aSealedComponentPreemptsRatherThanTakeRoomAtAnAgentWithoutAKey() throws SealException {
        fill("b");
        FeatureSteps.Sealing sealing = new FeatureSteps.Sealing(shop.lead, "b");

        shop.publish(sealing.seal(web("", "", WEB, FeatureSteps.SECRET)), SHEET);

        assertThat(shop.states()).containsExactly("web@b:Preparing");
    }

    @Test
    void aPreemptedComponentMovesOnlyAfterThePause() {
        start(web("", "", WEB), SHEET);
        shop.setPaused(true);

        preempt(shop.lead, "web", "a");
        assertThat(shop.states()).containsExactly("web@a:Serving");

        shop.setPaused(false);
        preempt(shop.lead, "web", "a");
        assertThat(shop.states()).contains("web@b:Preparing");
    }

    @Test
    void aRollbackWaitsForTheRoomThatItsVersionHasLost() {
        ApplicationSpec large = web("", "", deployment("web", 3, "cpu: 1", ""));
        fill("b", "c");
        start(large, SHEET);
        start(web("", "", deployment("web", 1, "cpu: 1", "")), SHEET);
        fill("a");

        shop.publish(new Application(LeadFixture.APP, large).wish(3).withRollback(true));
        shop.lead.sheet(SHEET);
        assertThat(fleet.clustersAt("web", 2)).containsExactly("a");

        shop.lead.node("c", NODE);
        shop.lead.drain();
        assertThat(fleet.clustersAt("web", 3)).contains("c");
    }

    @Test
    void aRestoreAdoptsPodsThatFillTheirNode() {
        start(web("", "", WEB), SHEET);
        fleet.restore();
        equip(shop.lead);
        shop.lead.node("a", withPod(NODE, 1_000_000, "cpu: 3"));

        start(web("", "", WEB), SHEET);

        assertThat(shop.states()).containsExactly("web@a:Serving");
        assertThat(shop.lead.decision().pending()).isEmpty();
    }

    @Test
    void aComponentGoesWhereItsHookFindsANode() {
        shop.lead.node("c", FitFixture.gpuNode());
        String hook = withMetadata(job("migrate"), "annotations: {helm.sh/hook: pre-install}")
                .replace("volumes: [", "nodeSelector: {pool: gpu}, tolerations: [{key: ml}], volumes: [");

        shop.publish(web("hooks: Ordered", "", WEB, hook), SHEET);

        assertThat(shop.states()).containsExactly("web@c:Preparing");
    }

    private void publishCriticalRun() {
        ApplicationSpec spec = spec("", component("job", FeatureSteps.RUN, critical(job("job"))));
        shop.publish(new Application(LeadFixture.APP, spec).wish(1));
        FeatureSteps.forecast(shop.lead);
    }

    @Test
    void aRunPlansNoPreemptionForABetterHour() {
        fill("b");

        publishCriticalRun();

        assertThat(Objects.requireNonNull(FeatureSteps.run(shop.lead).plan()))
                .returns("a", JobRun.Plan::cluster)
                .returns(FeatureSteps.CLEAN_HOUR, JobRun.Plan::start);
    }

    @Test
    void aRunPreemptsAtOnceIfNoHourHasRoom() {
        fill("a", "b");

        publishCriticalRun();

        assertThat(shop.states()).containsExactly("job@a:Preparing");
    }

    @Test
    void aFailoverPreemptsRatherThanLoseTheProxy() {
        List.of("a", "c").forEach(cluster -> serve(shop.lead, cluster, MeshFixture.istio()));
        fill("c");
        start(web("namespaceLabels: {istio-injection: enabled}", "", WEB), SHEET);
        shop.reports("web", "a", report -> report.withProxies(Map.of("Deployment/web", true)));

        shop.loseCluster("a");

        assertThat(shop.states()).containsExactly("web@a:Stranded", "web@c:Preparing");
    }
}
