package io.qonnect.planner.lead;

import static io.qonnect.admission.fixture.Documents.job;
import static io.qonnect.admission.fixture.Documents.spec;
import static io.qonnect.admission.fixture.Documents.withMetadata;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.SealedSpecs;
import io.qonnect.kb.application.manifest.HookStage;
import io.qonnect.kb.application.manifest.Hooks;
import io.qonnect.kb.cluster.ClusterClasses;
import io.qonnect.kb.cluster.DataSupport;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealingKey;
import io.qonnect.kb.seal.SecretSealer;
import io.qonnect.kb.tenant.ClusterLimit;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests a hook before an upgrade together with tenants, entries, data, sealing and a pause. */
class HookFeaturesTest {
    private static final String ORDERED = "hooks: Ordered";
    private static final String MIGRATE = withMetadata(job("migrate"), "annotations: {helm.sh/hook: pre-upgrade}");
    private static final String INGRESS =
            "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web}, spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}}";
    private static final String SHEET = "web a=0.9 b=0.5";

    private final DataLead data = new DataLead();
    private final DocumentLead shop = new DocumentLead();
    private final Keyring keys = Keyring.generate();

    @BeforeEach
    void upgradeAgents() {
        ServedApi api = TestRecords.servedApi(
                        "v1.34.3",
                        Map.of(
                                "v1", List.of("ConfigMap", "PersistentVolumeClaim", "Secret", "Service"),
                                "apps/v1", List.of("Deployment"),
                                "batch/v1", List.of("Job")))
                .withData(new DataSupport(List.of("usual"), true))
                .withClasses(ClusterClasses.of(null));
        LeadFixture lead = data.shop.lead;
        for (String cluster : List.of("a", "b")) {
            lead.report(
                    cluster,
                    Report.of(
                            lead.incarnation(cluster),
                            lead.next(cluster),
                            Heartbeat.builder(250).build(),
                            api));
        }
    }

    private static ApplicationSpec web(String fields, String image, String... manifests) {
        String[] all = Stream.concat(Stream.of(MIGRATE), Stream.of(manifests)).toArray(String[]::new);
        return spec(ORDERED, SpreadLead.component("web", fields, image, all));
    }

    private static ApplicationSpec database(int version) {
        String config = "{apiVersion: v1, kind: ConfigMap, metadata: {name: db}, data: {v: '" + version + "'}}";
        return spec(ORDERED, DataLead.withService("", MIGRATE, config));
    }

    private static String secret(String password) {
        return "{apiVersion: v1, kind: Secret, metadata: {name: web}, stringData: {password: " + password + "}}";
    }

    private ApplicationSpec sealed(ApplicationSpec spec) throws SealException {
        return SealedSpecs.edit(
                spec, manifest -> SecretSealer.seal(manifest, LeadFixture.APP.namespace(), keys, clear -> List.of()));
    }

    private void serve(ApplicationSpec spec, String... sheet) {
        shop.publish(spec, sheet);
        shop.lead.settle();
    }

    private void hookSays(String reason) {
        shop.reports("web", "a", CopyCondition.Progressing, report -> report.withReason(reason, "migrate"));
    }

    private static HookStage stage(DocumentLead of) {
        return Objects.requireNonNull(of.lead.decision().hooks()).stage();
    }

    @Test
    void leavingAClusterThatTheTenantHasLostRunsNoHook() {
        serve(new ClusterLimit(List.of("a", "b")).applyTo(web("", "web:1")), SHEET);

        shop.publish(new ClusterLimit(List.of("b")).applyTo(web("", "web:1")), "web b=0.5 a=NotInAffinity");

        assertThat(stage(shop)).isEqualTo(HookStage.Done);
        assertThat(shop.command("web", "b").objects()).isNotEmpty().noneMatch(Hooks::isJob);
    }

    @Test
    void anUpgradeRunsItsHookOnlyInAClusterThatTheTenantStillHas() {
        serve(new ClusterLimit(List.of("a", "b")).applyTo(web("", "web:1")), SHEET);

        shop.publish(new ClusterLimit(List.of("b")).applyTo(web("", "web:2")), "web b=0.5 a=NotInAffinity");
        assertThat(shop.lead.the("web", "a").generation()).isEqualTo(1);
        shop.lead.lasts("web", "b");

        assertThat(shop.command("web", "b").hooks()).isEqualTo(HookStage.PreUpgrade);
        assertThat(shop.lead.the("web", "a").generation()).isEqualTo(1);
    }

    @Test
    void aChangedEntryWaitsForTheMigration() {
        String entry = "web-entry a=0.9 b=0.5";
        serve(web("entry: Follows", "web:1", INGRESS), SHEET, entry);

        shop.publish(
                web("entry: Follows", "web:2", INGRESS.replace("spec: {", "spec: {ingressClassName: new, ")),
                SHEET,
                entry);
        hookSays(ComponentReport.HOOK_RUNS);
        assertThat(shop.lead.the("web-entry", "a").generation()).isEqualTo(1);

        hookSays(ComponentReport.HOOKS_DONE);
        assertThat(shop.lead.the("web-entry", "a").generation()).isEqualTo(2);
    }

    @Test
    void theDataMovesOnlyAfterAHookThatHasBegun() {
        data.shop.publish(database(1), DataLead.SHEET);
        data.runs("db", "a", 1);
        data.shop.publish(database(2), DataLead.SHEET);
        dbHookSays(ComponentReport.HOOK_RUNS);

        data.drain("a");
        data.shop.lead.pass(Duration.ofSeconds(5));
        assertThat(data.status().transfer()).isNull();

        dbHookSays(ComponentReport.HOOKS_DONE);
        data.runs("db", "a", 1);
        data.arrive();
        assertThat(data.shop.states()).containsExactly("db@b:Serving");
        assertThat(data.shop.command("db", "b").objects()).noneMatch(Hooks::isJob);
    }

    @ParameterizedTest
    @EnumSource(names = {"Save", "Restore"})
    void aComponentThatIsStoppedForItsMoveServesAgainBeforeItsMigration(Transfer.Step step) {
        data.shop.publish(database(1), DataLead.SHEET);
        data.runs("db", "a", 1);
        data.drain("a");
        data.advanceTo(step);

        data.shop.publish(database(2), DataLead.SHEET);
        assertThat(data.tasks()).contains("db@a:Preparing Keep");
        assertThat(data.shop.lead.the("db", "a").generation()).isEqualTo(1);
        assertThat(data.shop.command("db", "a").hooks()).isNull();

        data.runs("db", "a", 1);
        assertThat(data.shop.command("db", "a").hooks()).isEqualTo(HookStage.PreUpgrade);
    }

    private void dbHookSays(String reason) {
        data.shop.reports(
                "db",
                "a",
                CopyCondition.Progressing,
                report -> report.withReason(reason, "migrate")
                        .withReadyReplicas(1)
                        .withData(DataLead.current(1, DataLead.BYTES, null)));
    }

    @Test
    void sealingRunsNoHookButAnotherSealedValueDoes() throws SealException {
        shop.lead.give(new LeadInput.KeysRead(Set.copyOf(keys.keyIds())));
        shop.lead.agentKeys.put("a", SealingKey.generate().publicKey());
        ApplicationSpec clear = web("", "web:1", secret("first"));
        serve(clear, SHEET);

        shop.lead.wish(new Application(LeadFixture.APP, sealed(clear)).wish(1));
        shop.lead.drain();
        assertThat(stage(shop)).isEqualTo(HookStage.Done);

        shop.publish(sealed(clear), SHEET);
        assertThat(stage(shop)).isEqualTo(HookStage.Done);

        shop.publish(sealed(web("", "web:1", secret("second"))), SHEET);
        assertThat(stage(shop)).isEqualTo(HookStage.PreUpgrade);
    }

    @Test
    void anUpgradeRunsItsHookInPlaceDuringAPause() {
        serve(web("", "web:1"), SHEET);
        shop.setPaused(true);

        shop.publish(web("", "web:2"), "web b=0.9 a=0.1");
        assertThat(shop.command("web", "a").hooks()).isEqualTo(HookStage.PreUpgrade);
        hookSays(ComponentReport.HOOKS_DONE);

        assertThat(shop.states()).containsExactly("web@a:Serving");
        assertThat(shop.command("web", "a").hooks()).isNull();
        assertThat(shop.command("web", "a").paused()).isTrue();
    }

    @Test
    void aPauseAfterAFailedHookReachesTheComponentsThatKeepTheOldVersion() {
        String worker = "worker a=0.9 b=0.5";
        String other = SpreadLead.component("worker", "", "worker:1");
        serve(spec(ORDERED, SpreadLead.component("web", "", "web:1", MIGRATE), other), SHEET, worker);
        shop.publish(spec(ORDERED, SpreadLead.component("web", "", "web:2", MIGRATE), other), SHEET, worker);
        shop.reports(
                "web", "a", CopyCondition.Failed, report -> report.withReason(ComponentReport.HOOK_FAILED, "migrate"));

        shop.setPaused(true);

        assertThat(shop.lead.the("worker", "a").generation()).isEqualTo(1);
        assertThat(List.of("web", "worker"))
                .allMatch(name -> shop.command(name, "a").paused());
    }
}
