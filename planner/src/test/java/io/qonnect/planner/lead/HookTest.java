package io.qonnect.planner.lead;

import static io.qonnect.planner.connectivity.MeshFixture.component;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.application.manifest.HookStage;
import io.qonnect.kb.application.manifest.Hooks;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a whole lead on the hooks of an application whose component web has the hooks, and whose worker has none. */
class HookTest {
    private static final String BOTH = "pre-install,pre-upgrade";
    private static final String POD =
            "template: {metadata: {labels: {app: %1$s}}, spec: {%2$s containers: [{name: c, image: 'shop:%3$d'}]}}";

    private final DocumentLead shop = new DocumentLead();
    private String mark = "helm.sh/hook: '" + BOTH + "'";
    private String ofSpec = "";
    private String ofWeb = "";
    private String ofPods = "";
    private boolean hasWorker = true;
    private long generation;

    private String deployment(String name, int version) {
        return "{apiVersion: apps/v1, kind: Deployment, metadata: {name: %1$s}, spec: {selector: {matchLabels: {app: %1$s}}, %2$s}}"
                .formatted(name, POD.formatted(name, ofPods, version));
    }

    private Wish wish(int version) {
        String job =
                "{apiVersion: batch/v1, kind: Job, metadata: {name: migrate, annotations: {%s}}, spec: {ttlSecondsAfterFinished: 0, %s}}"
                        .formatted(mark, POD.formatted("migrate", "restartPolicy: Never,", 0));
        String document =
                "apiVersion: qonnect.io/v1alpha1\nkind: Application\nmetadata: {name: shop}\nspec: {%s hooks: Ordered, components: [{name: web, %s manifests: [%s, %s]}%s]}"
                        .formatted(
                                ofSpec,
                                ofWeb,
                                deployment("web", version),
                                job,
                                hasWorker
                                        ? ", {name: worker, manifests: [" + deployment("worker", version) + "]}"
                                        : "");
        return ApplicationReader.read(document.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .wish(++generation);
    }

    private void publish(Wish wish) {
        shop.publish(wish);
        shop.lead.sheet(
                hasWorker ? new String[] {"web a=1 b=0.5", "worker a=1 b=0.5"} : new String[] {"web a=1 b=0.5"});
    }

    private void hooksEnd(String cluster, String reason) {
        shop.reports(
                "web",
                cluster,
                reason.equals(ComponentReport.HOOK_FAILED) ? CopyCondition.Failed : CopyCondition.Progressing,
                report -> report.withReadyReplicas(generation > 1 ? 1 : 0).withReason(reason, "migrate"));
    }

    private void rollOut(int version) {
        publish(wish(version));
        hooksEnd("a", ComponentReport.HOOKS_DONE);
        shop.lead.settle();
    }

    private @Nullable HookStage stageIn(String cluster) {
        return shop.command("web", cluster).hooks();
    }

    private List<JsonNode> jobsIn(String cluster) {
        return shop.command("web", cluster).objects().stream()
                .filter(Hooks::isJob)
                .toList();
    }

    private void failUpgrade() {
        rollOut(1);
        publish(wish(2));
        hooksEnd("a", ComponentReport.HOOK_FAILED);
    }

    @Test
    void allComponentsWaitForTheHookBeforeTheInstallation() {
        publish(wish(1));
        assertThat(shop.command("worker", "a").hooks()).isEqualTo(HookStage.PreInstall);
        assertThat(jobsIn("a")).singleElement().asString().doesNotContain("ttlSeconds");
        assertThat(shop.lead.decision().kind().hasOverrides())
                .as("earlier leads do not lead")
                .isTrue();
        hooksEnd("a", ComponentReport.HOOKS_DONE);
        assertThat(shop.command("worker", "a").hooks()).isNull();
        assertThat(jobsIn("a")).isEmpty();
    }

    @Test
    void anUnchangedJobRunsInEachOfItsStages() {
        mark = "helm.sh/hook: 'post-install,pre-upgrade,post-upgrade'";
        rollOut(1);
        publish(wish(2));
        assertThat(stageIn("a")).isEqualTo(HookStage.PreUpgrade);
        List<JsonNode> before = jobsIn("a");
        hooksEnd("a", ComponentReport.HOOKS_DONE);
        assertThat(stageIn("a")).isEqualTo(HookStage.PostUpgrade);
        assertThat(jobsIn("a")).hasSize(1).isNotEqualTo(before);
        assertThat(shop.lead.the("worker", "a").generation()).isEqualTo(2);
    }

    @Test
    void otherGoalsAnotherLeadAndAFailoverRepeatNothing() {
        rollOut(1);
        ofSpec = "qos: {weights: {energy: 3}},";
        publish(wish(1));
        assertThat(jobsIn("a")).isEmpty();
        shop.replaceLead();
        shop.loseCluster("a");
        assertThat(jobsIn("b")).isEmpty();
    }

    @Test
    void aFailedMigrationKeepsEveryComponentOnTheOldVersion() {
        failUpgrade();
        shop.lead.pass(shop.lead.startDeadline().multipliedBy(2));
        assertThat(shop.states()).containsExactly("web@a:Serving", "worker@a:Serving");
        assertThat(shop.lead.the("worker", "a").generation()).isEqualTo(1);
    }

    @Test
    void aComponentThatTheUpgradeDropsServesUntilTheMigrationHasSucceeded() {
        rollOut(1);
        hasWorker = false;
        publish(wish(2));
        hooksEnd("a", ComponentReport.HOOK_RUNS);
        assertThat(shop.states()).contains("worker@a:Serving");
        hooksEnd("a", ComponentReport.HOOKS_DONE);
        assertThat(shop.states()).contains("worker@a:Retired");
    }

    @Test
    void aFailoverAfterAFailedMigrationStartsTheOldVersionFirst() {
        failUpgrade();
        shop.lead.compact();
        shop.replaceLead();
        shop.loseCluster("a");
        assertThat(List.of("web", "worker"))
                .allSatisfy(component -> assertThat(shop.command(component, "b").objects())
                        .singleElement()
                        .asString()
                        .contains("shop:1"));
        shop.lead.lasts("web", "b");
        assertThat(stageIn("b")).isEqualTo(HookStage.PreUpgrade);
    }

    @ParameterizedTest
    @ValueSource(strings = {ComponentReport.HOOK_FAILED, ComponentReport.HOOK_RUNS})
    void aHookOfTheInstallationIsNotTriedElsewhere(String reason) {
        hasWorker = false;
        publish(wish(1));
        hooksEnd("a", reason);
        shop.lead.pass(shop.lead.startDeadline().multipliedBy(2));
        assertThat(shop.states()).containsExactly("web@a:Preparing");
    }

    @Test
    void aDrainWaitsForTheHook() {
        rollOut(1);
        publish(wish(2));
        shop.lead.declare("a", ClusterRegistration::asDraining);
        shop.lead.pass(Duration.ofSeconds(5));
        assertThat(shop.pending("web")).contains("until its Job migrate has finished");
        assertThat(shop.lead.the("worker", "b").generation()).isEqualTo(1);
        hooksEnd("a", ComponentReport.HOOKS_DONE);
        assertThat(jobsIn("b")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, true,", "1, false, PreUpgrade", "2, false,", "3, true, PreUpgrade"})
    void onlyTheWayBackToAnAppliedVersionRunsNoHook(int version, boolean rollback, @Nullable HookStage stage) {
        rollOut(1);
        rollOut(2);
        publish(wish(3));
        publish(wish(4));
        publish(wish(version).withRollback(rollback));
        assertThat(stageIn("a")).isEqualTo(stage);
    }

    @Test
    void anAdoptionRunsNoHookButItsUpgradeDoes() {
        ofSpec = "adopt: true,";
        publish(wish(1));
        assertThat(jobsIn("a")).isEmpty();
        publish(wish(2));
        assertThat(stageIn("a")).isEqualTo(HookStage.PreUpgrade);
    }

    @ParameterizedTest
    @CsvSource({"Available, None,", "Failed, HookFailed, PreUpgrade"})
    void aRestoreRepeatsOnlyAnUnfinishedHook(CopyCondition condition, String reason, @Nullable HookStage stage) {
        shop.lead.report(
                "a",
                ComponentReport.builder(LeadFixture.APP.component("web"), new Stamp(0, 5), 9, condition)
                        .reason(reason)
                        .build());
        publish(wish(1));
        assertThat(stageIn("a")).isEqualTo(stage);
    }

    @Test
    void postSyncWaitsForThePodsOfAllComponents() {
        mark = "argocd.argoproj.io/hook: PostSync";
        publish(wish(1));
        shop.lead.lasts("web", "a");
        assertThat(jobsIn("a")).isEmpty();
        shop.lead.lasts("worker", "a");
        assertThat(stageIn("a")).isEqualTo(HookStage.PostSync);
    }

    @Test
    void aJobThatPodsWaitForStaysWithThem() {
        ofPods = "initContainers: [{name: wait, image: wait, args: [job, migrate]}],";
        rollOut(1);
        assertThat(stageIn("a")).isNull();
        assertThat(jobsIn("a")).hasSize(1);
    }

    @Test
    void eachSiteRunsItsOwnHooks() {
        hasWorker = false;
        ofWeb = "spread: {clusters: All},";
        publish(wish(1));
        hooksEnd("a", ComponentReport.HOOKS_DONE);
        assertThat(jobsIn("a")).isEmpty();
        publish(wish(2));
        assertThat(stageIn("a")).isEqualTo(HookStage.PreUpgrade);
        assertThat(stageIn("b")).isEqualTo(HookStage.PreInstall);
    }

    @Test
    void resumeRetriesAFailedHook() {
        failUpgrade();
        List<JsonNode> failed = jobsIn("a");
        shop.lead.give(new LeadInput.ResumeRequested(
                LeadFixture.APP, shop.lead.decision().stamp(), null));
        shop.lead.drain();
        assertThat(jobsIn("a")).hasSize(1).isNotEqualTo(failed);
    }
}
