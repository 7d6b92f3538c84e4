package io.qonnect.planner.lead;

import static io.qonnect.planner.connectivity.MeshFixture.component;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.application.manifest.HookStage;
import io.qonnect.kb.application.manifest.Hooks;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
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
    private String ofWorker = "";
    private String ofPods = "";
    private boolean hasWorker = true;
    private boolean split = true;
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
                                hasWorker && !split ? job + ", " + deployment("worker", version) : job,
                                hasWorker && split
                                        ? ", {name: worker, " + ofWorker + " manifests: ["
                                                + deployment("worker", version) + "]}"
                                        : "");
        return ApplicationReader.read(document.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .wish(++generation);
    }

    private void publish(Wish wish) {
        shop.publish(wish);
        score("a=1 b=0.5");
    }

    private void score(String totals) {
        shop.lead.sheet(Stream.of("web", "worker")
                .limit(hasWorker && split ? 2 : 1)
                .map(component -> component + " " + totals)
                .toArray(String[]::new));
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

    @Test
    void anUpgradeDuringADrainMovesTheOldVersionFirst() {
        rollOut(1);
        shop.publish(wish(2));
        shop.lead.declare("a", ClusterRegistration::asDraining);
        shop.lead.sheet("web b=1", "worker b=1");
        assertThat(shop.lead.the("web", "b").generation()).isEqualTo(1);
        shop.lead.lasts("web", "b");
        assertThat(stageIn("b")).isEqualTo(HookStage.PreUpgrade);
        hooksEnd("b", ComponentReport.HOOKS_DONE);
        shop.lead.settle();
        assertThat(shop.lead.the("web", "b").generation()).isEqualTo(2);
        assertThat(shop.lead.the("worker", "b").generation()).isEqualTo(2);
    }

    @Test
    void aHookThatFailsRightAfterAMoveIsNotTriedElsewhere() {
        rollOut(1);
        shop.lead.sheet("web b=1 a=0.1", "worker a=1");
        shop.lead.lasts("web", "b");
        shop.publish(wish(2));
        shop.lead.sheet("web b=1 a=0.1", "worker a=1");
        hooksEnd("b", ComponentReport.HOOK_FAILED);
        shop.lead.pass(Duration.ofSeconds(1));
        assertThat(shop.states()).contains("web@b:Serving");
        assertThat(shop.lead.the("web", "a").hooks()).isNull();
    }

    @Test
    void wavesBeginAfterTheMigration() {
        ofSpec = "rollout: {waves: [1], soak: 1h},";
        ofWorker = "spread: {clusters: 2},";
        rollOut(1);
        publish(wish(2));
        assertThat(shop.lead.decision().copiesOf("worker"))
                .extracting(Copy::generation)
                .containsExactly(1L, 1L);
        hooksEnd("a", ComponentReport.HOOKS_DONE);
        assertThat(shop.lead.decision().copiesOf("worker"))
                .extracting(Copy::generation)
                .containsExactlyInAnyOrder(1L, 2L);
    }

    @Test
    void aMoveThatHasBegunGoesBeforeTheMigration() {
        rollOut(1);
        shop.lead.sheet("web b=1 a=0.1", "worker a=1");
        shop.publish(wish(2));
        shop.lead.sheet("web b=1 a=0.1", "worker a=1");
        assertThat(jobsIn("b")).isEmpty();
        shop.lead.lasts("web", "b");
        assertThat(stageIn("b")).isEqualTo(HookStage.PreUpgrade);
    }

    @Test
    void aCorrectionReachesAVersionThatNeverStarted() {
        publish(wish(1));
        hooksEnd("a", ComponentReport.HOOKS_DONE);
        publish(wish(2));
        assertThat(stageIn("a")).isEqualTo(HookStage.PreUpgrade);
    }

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("qonnect.hookSeeds", 30));
    }

    /** Each generation is a version of its own here, so the generations whose migration has succeeded are the only ones that may be applied. */
    @ParameterizedTest
    @MethodSource("seeds")
    void noOrderOfEventsAppliesAVersionBeforeItsMigrationOrGetsStuck(int seed) {
        Random random = new Random(seed);
        mark = "helm.sh/hook: 'pre-install,pre-upgrade,post-upgrade'";
        rollOut(1);
        Set<Long> migrated = new HashSet<>(Set.of(1L));
        boolean lost = false;
        for (int step = 0; step < 40; step++) {
            switch (random.nextInt(12)) {
                case 0, 1 -> {
                    hasWorker = random.nextInt(4) > 0;
                    split = random.nextInt(4) > 0;
                    publish(wish((int) generation + 1));
                }
                case 2 -> score(random.nextBoolean() ? "a=1 b=0.1" : "b=1 a=0.1");
                case 3 -> shop.replaceLead();
                case 4 -> {
                    lost = !lost;
                    if (lost) {
                        shop.loseCluster("a");
                    } else {
                        shop.lead.heal("a");
                    }
                }
                default -> {
                    boolean silent = lost;
                    obey(
                            copy -> random.nextBoolean()
                                    && !(silent && copy.cluster().equals("a")),
                            random.nextInt(5) > 0,
                            migrated);
                }
            }
            assertThat(shop.lead.decision().copies())
                    .allMatch(copy -> !copy.state().runs() || isHeld(copy) || migrated.contains(copy.generation()));
        }
        shop.lead.heal("a");
        for (int round = 0; round < 20; round++) {
            obey(copy -> true, true, migrated);
        }
        assertThat(shop.lead.decision().copies())
                .hasSize(hasWorker && split ? 2 : 1)
                .allMatch(copy ->
                        copy.state() == CopyState.Serving && copy.generation() == generation && copy.hooks() == null);
    }

    private static boolean isHeld(Copy copy) {
        return copy.hooks() != null && copy.hooks().stage().holdsVersion();
    }

    private void obey(Predicate<Copy> answers, boolean succeeds, Set<Long> migrated) {
        for (Copy decided : shop.lead.decision().copies()) {
            Copy copy = shop.lead.decision().copy(decided.component(), decided.cluster());
            if (copy == null || !answers.test(copy)) {
                continue;
            }
            if (!copy.state().runs() || copy.hooks() == null || copy.hooks().stage() == HookStage.Done) {
                shop.lead.says(
                        copy.component(),
                        copy.cluster(),
                        copy.state().runs() ? CopyCondition.Available : CopyCondition.Gone);
            } else if (copy.component().equals("web")) {
                if (succeeds) {
                    migrated.add(copy.generation());
                }
                hooksEnd(copy.cluster(), succeeds ? ComponentReport.HOOKS_DONE : ComponentReport.HOOK_FAILED);
            } else {
                shop.lead.says(
                        copy.component(),
                        copy.cluster(),
                        CopyCondition.Progressing,
                        ComponentReport.HOOKS_DONE,
                        "it waits");
            }
        }
        shop.lead.pass(shop.lead.steadyFor().plusSeconds(1));
    }
}
