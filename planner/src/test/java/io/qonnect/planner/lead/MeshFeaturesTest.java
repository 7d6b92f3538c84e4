package io.qonnect.planner.lead;

import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.deployment;
import static io.qonnect.admission.fixture.Documents.job;
import static io.qonnect.admission.fixture.Documents.spec;
import static io.qonnect.admission.fixture.Documents.withMetadata;
import static io.qonnect.planner.connectivity.MeshFixture.STRICT;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.application.manifest.HookStage;
import io.qonnect.kb.cluster.ClusterClasses;
import io.qonnect.kb.cluster.DataSupport;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.JobRun;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.seal.SealException;
import io.qonnect.planner.connectivity.MeshFixture;
import io.qonnect.planner.needs.ComponentRequirementCheck;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests an application with Istio's proxies together with other features. The clusters a and b have Istio, unless a test takes it away. */
class MeshFeaturesTest {
    private static final String LABELS = "namespaceLabels: {istio-injection: enabled}";
    private static final Map<String, String> ENABLED = Map.of("istio-injection", "enabled");
    private static final String POLICY = "PeerAuthentication.security.istio.io/x";
    private static final ServedApi PLAIN = TestRecords.servedApi("v1.34.3", Map.of());
    private static final String[] SHEET = {"web a=0.9 b=0.5", "base a=0.9"};

    private final DataLead data = new DataLead();
    private final DocumentLead shop = data.shop;

    @BeforeEach
    void installIstio() {
        List.of("a", "b").forEach(cluster -> serve(cluster, MeshFixture.istio()));
    }

    private void serve(String cluster, ServedApi api) {
        FeatureSteps.reportApi(
                shop.lead,
                cluster,
                api.withData(new DataSupport(List.of("usual"), true)).withClasses(ClusterClasses.UNKNOWN));
    }

    /** Returns an application whose component base lists a policy for the pods of web. */
    private static ApplicationSpec guarded(String top, String fields, String policy) {
        return spec(top, component("web", fields, deployment("web")), component("base", "", policy));
    }

    private String modeIn(String cluster) {
        return shop.command("web", cluster)
                .shared()
                .get(0)
                .at("/spec/mtls/mode")
                .asText();
    }

    private static List<String> shared(Command command) {
        return command.shared().stream().map(ObjectIds::of).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "All"})
    void eachCopyGetsThePolicyAndAClusterWithoutIstioGetsNoCopy(String clusters) {
        serve("b", PLAIN);
        shop.publish(guarded(LABELS, "spread: {clusters: " + clusters + "}", STRICT), SHEET);
        shop.lead.settle();
        assertThat(shop.states()).containsExactly("base@a:Serving", "web@a:Serving");
        assertThat(shop.lead.decision().pending()).anyMatch(left -> left.has(ComponentRequirementCheck.NO_KIND));

        serve("b", MeshFixture.istio());
        shop.lead.settle();

        assertThat(List.of("a", "b")).allMatch(cluster -> modeIn(cluster).equals("STRICT"));
    }

    @Test
    void aSiteWhoseAgentWouldIgnoreTheLabelsGetsNoCopy() {
        shop.lead.earlierAgents.add("b");
        shop.lead.pass(Duration.ofSeconds(1));
        shop.publish(spec(LABELS, component("web", "spread: {clusters: All}", deployment("web"))), SHEET[0]);
        shop.lead.settle();
        assertThat(shop.states()).containsExactly("web@a:Serving");

        shop.lead.earlierAgents.clear();
        shop.lead.settle();

        assertThat(shop.states()).containsExactly("web@a:Serving", "web@b:Serving");
    }

    @Test
    void aSiteWithoutIstioRunsPodsThatNeedOnlyATrafficRule() {
        serve("b", PLAIN);

        shop.publish(
                guarded(LABELS, "spread: {clusters: All}", MeshFixture.object("ServiceEntry", "hosts: [x.org]")),
                SHEET);
        shop.lead.settle();

        assertThat(shop.states()).contains("web@b:Serving");
    }

    @Test
    void aChangedPolicyComesInWavesAndGoesBackWithThem() {
        String top = LABELS + ", rollout: {waves: [1], soak: 20s}";
        String sites = "spread: {clusters: All}";
        shop.publish(
                spec(top, component("web", sites, deployment("web"), STRICT.replace("STRICT", "PERMISSIVE"))),
                SHEET[0]);
        shop.lead.settle();

        shop.publish(spec(top, component("web", sites, deployment("web"), STRICT)), SHEET[0]);
        assertThat(shop.command("web", "a").objects().toString()).contains("STRICT");
        assertThat(shop.command("web", "b").objects().toString()).contains("PERMISSIVE");

        shop.lead.says("web", "a", CopyCondition.Failed);
        assertThat(shop.command("web", "a").objects().toString()).contains("PERMISSIVE");
    }

    @Test
    void dataMovesOnlyToAClusterWhereItsPodsKeepTheProxy() {
        serve("b", PLAIN);
        shop.publish(spec(LABELS, DataLead.withData("db", "")), DataLead.SHEET);
        data.runs("db", "a", 1);
        shop.reports(
                "db",
                "a",
                report -> report.withData(DataLead.current(1, DataLead.BYTES, null))
                        .withProxies(Map.of("Deployment/db", true)));

        data.drain("a");
        assertThat(data.status().transfer()).isNull();
        assertThat(shop.pending("db")).contains(PendingReason.DATA_KEPT.code(), "Istio");

        serve("b", MeshFixture.istio());
        data.arrive();
        assertThat(shop.states()).containsExactly("db@b:Serving");
        assertThat(shop.command("db", "b").namespaceLabels()).isEqualTo(ENABLED);
    }

    @Test
    void aSealedCommandHasThePolicyAndTheLabels() throws SealException {
        FeatureSteps.Sealing sealing = new FeatureSteps.Sealing(shop.lead, "b");
        ApplicationSpec clear = spec(
                LABELS, component("web", "", deployment("web"), FeatureSteps.SECRET), component("base", "", STRICT));
        Wish wish = new Application(LeadFixture.APP, sealing.seal(clear)).wish(1);

        shop.publish(wish);
        shop.lead.sheet(SHEET);

        assertThat(shared(sealing.opened(wish, "web"))).containsExactly(POLICY);
        assertThat(sealing.opened(wish, "web").namespaceLabels()).isEqualTo(ENABLED);
    }

    @Test
    void aPausedApplicationFailsOverWithItsPolicy() {
        shop.publish(guarded(LABELS, "", STRICT), SHEET);
        shop.lead.settle();
        shop.setPaused(true);

        shop.loseCluster("a");

        assertThat(shop.command("web", "b"))
                .returns(true, Command::paused)
                .returns(ENABLED, Command::namespaceLabels)
                .returns(List.of(POLICY), MeshFeaturesTest::shared);
    }

    @Test
    void aHookGetsThePolicyAndTheLabelsBeforeTheInstallation() {
        String hook = withMetadata(job("migrate"), "annotations: {helm.sh/hook: pre-install}");

        shop.publish(
                spec(
                        LABELS + ", hooks: Ordered",
                        component("web", "", deployment("web"), hook),
                        component("base", "", STRICT)),
                "web b=0.9",
                "base a=0.9");

        assertThat(shop.command("web", "b"))
                .returns(HookStage.PreInstall, Command::hooks)
                .returns(ENABLED, Command::namespaceLabels)
                .returns(List.of(POLICY), MeshFeaturesTest::shared);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRunIsPlannedOnlyWhereItsPolicyIsServed(boolean hasIstio) {
        serve("b", hasIstio ? MeshFixture.istio() : PLAIN);
        ApplicationSpec spec =
                spec(LABELS, component("job", FeatureSteps.RUN, job("job")), component("base", "", STRICT));
        shop.publish(new Application(LeadFixture.APP, spec).wish(1));

        FeatureSteps.forecast(shop.lead, "base");

        assertThat(Objects.requireNonNull(FeatureSteps.run(shop.lead).plan()))
                .returns(hasIstio ? "b" : "a", JobRun.Plan::cluster)
                .returns(FeatureSteps.CLEAN_HOUR, JobRun.Plan::start);
    }

    @Test
    void aRunIsNotPlannedWhereItsCallsWouldLackMutualTls() {
        shop.connect("a", "b");
        ApplicationSpec spec = spec(
                LABELS,
                component("job", FeatureSteps.RUN + ", connectivity: [{target: api}]", job("job")),
                MeshFixture.component("api", "", "", STRICT));
        shop.publish(new Application(LeadFixture.APP, spec).wish(1));

        FeatureSteps.forecast(shop.lead, "api");
        shop.lead.settle();
        shop.lead.pass(Duration.ofSeconds(61));

        assertThat(Objects.requireNonNull(FeatureSteps.run(shop.lead).plan()).cluster())
                .isEqualTo("a");
    }
}
