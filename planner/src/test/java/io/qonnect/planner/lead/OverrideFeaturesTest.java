package io.qonnect.planner.lead;

import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.deployment;
import static io.qonnect.admission.fixture.Documents.job;
import static io.qonnect.admission.fixture.Documents.read;
import static io.qonnect.admission.fixture.Documents.spec;
import static io.qonnect.admission.fixture.Documents.withMetadata;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.application.manifest.HookStage;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.JobRun;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.seal.SealException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests overrides together with other features. Only the cluster b declares {@code cloud=aws}. */
class OverrideFeaturesTest {
    private static final String SHEET = "web a=0.9 b=0.5";
    private static final String FIXED_RUN = "run: {finishBy: '1970-01-01T12:00:00Z', takes: 1h}, ";

    private final SpreadLead fleet = new SpreadLead();
    private final DocumentLead shop = fleet.shop;

    @BeforeEach
    void declare() {
        fleet.join("a");
        fleet.join("b", "cloud=aws");
    }

    private static String overrides(String... patches) {
        return "overrides: [{matchLabels: {cloud: aws}, patches: " + List.of(patches) + "}]";
    }

    private static String template(String kind, String name, String fields) {
        return "{kind: %s, metadata: {name: %s}, spec: {template: {%s}}}".formatted(kind, name, fields);
    }

    private static String image(String kind, String name, String image) {
        return template(kind, name, "spec: {containers: [{name: main, image: " + image + "}]}");
    }

    private static String annotation(String kind, String name) {
        return "{kind: %s, metadata: {name: %s, annotations: {only: on-aws}}}".formatted(kind, name);
    }

    private static ApplicationSpec web(String top, String fields, String image, String... others) {
        return spec(
                top,
                component(
                        "web",
                        fields + overrides(image("Deployment", "web", image)),
                        deployment("web"),
                        String.join(", ", others)));
    }

    private static ApplicationSpec batch(String fields, String image) {
        return spec("", component("job", fields + overrides(image("Job", "job", image)), job("job")));
    }

    private List<String> images(String component, String cluster) {
        return shop.command(component, cluster).objects().stream()
                .flatMap(object -> object.findValuesAsText("image").stream())
                .toList();
    }

    private static List<String> codes(ReadResult<Application> result) {
        return result.problems().stream().map(Problem::code).toList();
    }

    @Test
    void anEntryGetsThePatchOfItsOwnCluster() {
        String balancer =
                "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80}]}}";
        String fields = "entry: Stays, " + overrides(annotation("Service", "web"), image("Deployment", "web", "aws"));
        fleet.declare("a", DocumentLead::connected);
        fleet.declare("b", DocumentLead::connected);
        shop.publish(spec("", component("web", fields, deployment("web"), balancer)), "web b=0.9", "web-entry a=1 b=1");
        shop.lead.settle();

        shop.lead.sheet("web a=0.9 b=0.1", "web-entry a=1 b=1");

        assertThat(images("web", "a")).containsExactly("main");
        assertThat(Json.text(shop.command("web-entry", "b"))).contains("on-aws");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "All"})
    void eachCopyGetsThePatchOfItsCluster(String clusters) {
        shop.publish(web("", "spread: {clusters: " + clusters + "}, ", "aws"), SHEET);
        shop.lead.settle();

        assertThat(images("web", "a")).containsExactly("main");
        assertThat(images("web", "b")).containsExactly("aws");
    }

    @Test
    void aChangedPatchIsTriedWhereItAppliesAndGoesBack() {
        String waves = "rollout: {waves: [1], soak: 20s}";
        shop.publish(web(waves, "spread: {clusters: All}, ", "first"), SHEET);
        shop.lead.settle();

        shop.publish(web(waves, "spread: {clusters: All}, ", "second"), SHEET);
        assertThat(fleet.clustersAt("web", 2)).containsExactly("b");
        assertThat(images("web", "b")).containsExactly("second");

        shop.lead.says("web", "b", CopyCondition.Failed);
        assertThat(images("web", "b")).containsExactly("first");
    }

    @Test
    void aComponentWithDataGetsThePatchOfItsDestinationWhenItStartsThere() {
        DataLead data = new DataLead();
        data.shop.lead.declare("b", open -> open.withLabels(Map.of("cloud", "aws")));
        data.shop.publish(DataLead.database(overrides(annotation("PersistentVolumeClaim", "db-data"))), DataLead.SHEET);
        data.runs("db", "a", 1);
        data.drain("a");

        data.advanceTo(Transfer.Step.Prefill);
        assertThat(data.shop.command("db", "b").dataObjects().toString())
                .contains("db-data")
                .doesNotContain("on-aws");
        assertThat(Json.text(data.shop.command("db", "a"))).doesNotContain("on-aws");

        data.arrive();
        assertThat(data.shop.states()).containsExactly("db@b:Serving");
        assertThat(data.shop.command("db", "b").objects().toString()).contains("on-aws");
    }

    @Test
    void theImageOfAComponentWithDataCannotBePatched() {
        assertThat(codes(read("", DataLead.withData("db", overrides(image("Deployment", "db", "aws"))))))
                .containsExactly(ErrorCodes.CANNOT_MOVE_DATA);
    }

    @Test
    void aSealedSecretTakesAnAnnotationButNoValue() throws SealException {
        FeatureSteps.Sealing sealing = new FeatureSteps.Sealing(shop.lead, "b");
        ApplicationSpec clear = spec(
                "", component("web", overrides(annotation("Secret", "db")), deployment("web"), FeatureSteps.SECRET));
        Wish wish = new Application(LeadFixture.APP, sealing.seal(clear)).wish(1);
        shop.publish(wish);
        shop.lead.sheet(SHEET);

        assertThat(sealing.opened(wish, "web").objects().toString()).contains("on-aws", "marked");
        String value = overrides("{kind: Secret, metadata: {name: db}, stringData: {password: clear}}");
        assertThat(codes(read("", component("web", value, FeatureSteps.SECRET))))
                .containsExactly(ErrorCodes.VALUE);
    }

    @Test
    void aChangedLabelTakesEffectDuringAPause() {
        shop.publish(web("", "", "aws"), SHEET);
        shop.lead.settle();
        shop.setPaused(true);

        fleet.join("a", "cloud=aws");
        shop.lead.pass(shop.lead.blip().multipliedBy(2));

        assertThat(images("web", "a")).containsExactly("aws");
        assertThat(shop.command("web", "a").paused()).isTrue();
    }

    @Test
    void theFirstCommandAfterARestoreHasThePatch() {
        shop.publish(web("", "", "aws"), "web b=0.9");
        shop.lead.settle();
        fleet.restore();

        shop.publish(web("", "", "aws"), SHEET);

        assertThat(shop.lead.log)
                .flatMap(decision -> decision.copies().stream()
                        .filter(copy -> copy.cluster().equals("b"))
                        .toList())
                .isNotEmpty()
                .allMatch(copy -> copy.clusterValues().equals(Map.of("overrides.web", "1")));
        assertThat(images("web", "b")).containsExactly("aws");
    }

    @Test
    void aChangedPatchIsAnUpgradeAndAChangedLabelIsNone() {
        String hook = withMetadata(job("migrate"), "annotations: {helm.sh/hook: pre-upgrade}");
        shop.publish(web("hooks: Ordered", "", "first", hook), "web b=0.9");
        shop.lead.settle();

        shop.publish(web("hooks: Ordered", "", "second", hook), "web b=0.9");
        assertThat(shop.command("web", "b").hooks()).isEqualTo(HookStage.PreUpgrade);

        shop.reports("web", "b", report -> report.withReason(ComponentReport.HOOKS_DONE));
        shop.lead.settle();
        fleet.join("b");
        shop.lead.pass(shop.lead.blip().multipliedBy(2));
        assertThat(shop.command("web", "b").hooks()).isNull();
        assertThat(images("web", "b")).containsExactly("main");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", FIXED_RUN})
    void aDrainWaitsForAPatchedJob(String run) {
        shop.publish(batch(run, "aws"), "job b=0.9 a=0.1");
        String manifest = shop.command("job", "b")
                .objects()
                .get(0)
                .at("/metadata/annotations")
                .path(Command.MANIFEST_HASH_ANNOTATION)
                .asText();
        shop.work.put(
                "b", new BatchJobStatus(List.of(), List.of(new BatchJobStatus.Run("job", null, manifest, false))));
        shop.reports("job", "b", report -> report);

        fleet.drain("b");

        assertThat(shop.states()).containsExactly("job@b:Serving");
        assertThat(shop.pending("job")).contains(PendingReason.JOB_RUNS.code());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", FIXED_RUN})
    void aCompletedJobRunsAgainOnlyForAChangedPatch(String run) {
        shop.publish(batch(run, "first"), "job b=0.9 a=0.1");
        shop.lead.completes("job", "b");
        fleet.drain("b");
        shop.obey("job");
        fleet.join("b", "cloud=aws");

        shop.publish(batch(run, "first"), "job b=0.9 a=0.1");
        assertThat(shop.states()).isEmpty();

        shop.publish(batch(run, "second"), "job b=0.9 a=0.1");
        assertThat(shop.states()).containsExactly("job@b:Preparing");
        assertThat(images("job", "b")).containsExactly("second");
    }

    @Test
    void aChangedPatchEndsARunAndWaitsForItsOwnHour() {
        shop.publish(batch(FIXED_RUN, "first"), "job b=0.9");
        shop.reports("job", "b", report -> report);

        shop.publish(new Application(LeadFixture.APP, batch(FIXED_RUN, "second")).wish(2));
        FeatureSteps.forecast(shop.lead);

        assertThat(shop.states()).containsExactly("job@b:Retired");
        assertThat(FeatureSteps.run(shop.lead).state()).isEqualTo(JobRun.State.Waiting);
    }

    @Test
    void aPatchOfAnotherObjectEndsNoRun() {
        String account = "{apiVersion: v1, kind: ServiceAccount, metadata: {name: job}}";
        shop.publish(spec("", component("job", FeatureSteps.RUN, job("job"), account)), "job b=0.9");
        shop.reports("job", "b", report -> report);

        String fields = FeatureSteps.RUN + ", " + overrides(annotation("ServiceAccount", "job"));
        shop.publish(spec("", component("job", fields, job("job"), account)), "job b=0.9");

        assertThat(shop.states()).containsExactly("job@b:Serving");
    }

    @Test
    void aPatchConfiguresTheProxyButCannotTurnItOff() {
        String patch = template("Deployment", "web", "metadata: {annotations: {sidecar.istio.io/%s}}");

        assertThat(codes(read("", component("web", overrides(patch.formatted("proxyCPU: 50m")), deployment("web")))))
                .isEmpty();
        assertThat(codes(read("", component("web", overrides(patch.formatted("inject: 'false'")), deployment("web")))))
                .containsExactly(ErrorCodes.VALUE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "priorityClassName: critical",
                "nodeSelector: {pool: gpu}",
                "tolerations: [{key: ml}]",
                "containers: [{name: main, resources: {limits: {nvidia.com/gpu: 1}}}]"
            })
    void aPatchCannotChangeWhichRoomPodsGet(String field) {
        String patch = template("Deployment", "web", "spec: {" + field + "}");

        assertThat(codes(read("", component("web", overrides(patch), deployment("web")))))
                .containsExactly(ErrorCodes.VALUE);
    }
}
