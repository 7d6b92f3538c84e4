package io.qonnect.planner.lead;

import static io.qonnect.admission.fixture.Documents.component;
import static io.qonnect.admission.fixture.Documents.job;
import static io.qonnect.admission.fixture.Documents.spec;
import static io.qonnect.admission.fixture.Documents.withMetadata;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.application.SealedSpecs;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.JobRun;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.RunForecast;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealingKey;
import io.qonnect.kb.seal.SecretSealer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the component {@code report}, whose Job has a deadline. Both clusters are cleaner from second 20 on, and b is then the best. */
class DeadlineFeaturesTest {
    private static final Instant CLEAN = Instant.ofEpochSecond(20);
    private static final String RUN = "run: {finishBy: 1h, takes: 1m}";
    private static final String REPORT = component("report", RUN, job("report"));
    private static final String CHANGED = REPORT.replace("image: main", "image: changed");
    private static final String MIGRATE = withMetadata(job("migrate"), "annotations: {helm.sh/hook: pre-upgrade}");
    private static final String SECRET = "{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {p: x}}";

    private final SpreadLead fleet = new SpreadLead();
    private final DocumentLead shop = fleet.shop;
    private final Keyring keys = Keyring.generate();
    private long generation;

    private Instant now() {
        return Instant.EPOCH.plusNanos(shop.lead.nanos());
    }

    private Wish next(ApplicationSpec spec) {
        return new Application(LeadFixture.APP, spec.publishedAt(now())).wish(++generation);
    }

    private Wish publish(ApplicationSpec spec) {
        return publish(next(spec));
    }

    private Wish publish(Wish wish) {
        shop.publish(wish);
        shop.lead.drain();
        RunForecast forecast = new RunForecast(
                List.of(Instant.EPOCH, CLEAN),
                List.of(new RunForecast.Measure(Objective.carbon, "g/h", 1, 100, 0)),
                List.of(
                        new RunForecast.Cluster("a", List.of(List.of(900.0, 20.0)), EstimatedConsumption.NONE),
                        new RunForecast.Cluster("b", List.of(List.of(990.0, 10.0)), EstimatedConsumption.NONE)));
        List<ComponentScores> scores = wish.wanted().orElseThrow().components().stream()
                .map(one -> ComponentScores.withoutOffers(
                                one.name(),
                                List.of(
                                        TestRecords.candidate("a", 0.9, 0, List.of()),
                                        TestRecords.candidate("b", 0.5, 0, List.of())),
                                2,
                                Map.of(),
                                List.of())
                        .withForecast(one.run() == null ? null : forecast))
                .toList();
        shop.lead.give(new LeadInput.SheetRead(
                TestRecords.sheet(LeadFixture.APP, generation, generation, RankingAlgorithm.Borda, false, scores)));
        shop.lead.drain();
        return wish;
    }

    private void rollBack(Wish to) {
        publish(next(to.wanted().orElseThrow()).withRollback(true));
    }

    private JobRun run() {
        return Objects.requireNonNull(shop.lead.decision().runs().get("report"));
    }

    private List<Copy> copies() {
        return shop.lead.decision().copiesOf("report");
    }

    private void awaitCleanHour() {
        shop.lead.pass(Duration.between(now(), CLEAN).plusSeconds(1));
    }

    /** Lets the agents remove the retired copies of the Job, and complete the others. */
    private void finish() {
        for (int round = 0; round < 3; round++) {
            for (Copy copy : copies()) {
                if (copy.state().runs()) {
                    shop.lead.completes("report", copy.cluster());
                } else {
                    shop.lead.says("report", copy.cluster(), CopyCondition.Gone);
                }
            }
            shop.lead.pass(Duration.ofSeconds(1));
        }
    }

    /** Returns the generation of each copy that has begun the Job. */
    private List<Long> starts() {
        List<Long> starts = new ArrayList<>();
        Set<String> before = Set.of();
        for (Decision decision : shop.lead.log) {
            if (decision.application() != null) {
                Set<String> running = new HashSet<>();
                for (Copy copy : decision.copiesOf("report")) {
                    if (copy.state().runs() && running.add(copy.cluster()) && !before.contains(copy.cluster())) {
                        starts.add(copy.generation());
                    }
                }
                before = running;
            }
        }
        return starts;
    }

    private static ApplicationSpec withHook(String report, String image) {
        return spec("hooks: Ordered", report, SpreadLead.component("web", "", image, MIGRATE));
    }

    private Wish completeBesideHook(String report) {
        Wish first = publish(withHook(report, "web:1"));
        shop.obey("web");
        awaitCleanHour();
        finish();
        return first;
    }

    private void hookEnds(String reason) {
        shop.reports(
                "web",
                "a",
                reason.equals(ComponentReport.HOOK_FAILED) ? CopyCondition.Failed : CopyCondition.Progressing,
                report -> report.withReadyReplicas(1).withReason(reason, "migrate"));
    }

    private ApplicationSpec sealed(ApplicationSpec spec) throws SealException {
        return SealedSpecs.edit(
                spec, manifest -> SecretSealer.seal(manifest, LeadFixture.APP.namespace(), keys, clear -> List.of()));
    }

    private void giveKeys(String... clusters) {
        shop.lead.give(new LeadInput.KeysRead(Set.copyOf(keys.keyIds())));
        for (String cluster : clusters) {
            shop.lead.agentKeys.put(cluster, SealingKey.generate().publicKey());
        }
        shop.lead.pass(Duration.ofSeconds(1));
    }

    @Test
    void anEntryServesWhileTheJobsOfItsApplicationWait() {
        String ingress =
                "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web}, spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}}";
        ApplicationSpec spec = spec("", REPORT, SpreadLead.component("web", "entry: Follows", "web:1", ingress));
        publish(spec);
        fleet.allAvailable();
        fleet.allAvailable();
        assertThat(shop.states()).containsExactly("web@a:Serving", "web-entry@a:Serving");

        awaitCleanHour();
        assertThat(shop.states()).containsExactly("report@b:Preparing", "web@a:Serving", "web-entry@a:Serving");
    }

    @Test
    void aFailedWaveNeitherHoldsTheJobsNorTakesThemBack() {
        String waves = "rollout: {waves: [1], soak: 1h}";
        String sites = "spread: {clusters: All}";
        publish(spec(waves, REPORT, SpreadLead.component("web", sites, "web:1")));
        fleet.allAvailable();
        publish(spec(waves, CHANGED, SpreadLead.component("web", sites, "web:2")));
        shop.lead.says("web", "a", CopyCondition.Failed);

        awaitCleanHour();

        assertThat(fleet.clustersAt("web", 1)).containsExactly("a", "b");
        assertThat(fleet.clustersAt("report", 2)).containsExactly("b");
    }

    @Test
    void thePublishForTheNextRunTriesAFailedWaveAgain() {
        String waves = "rollout: {waves: [1], soak: 1h}";
        String sites = "spread: {clusters: All}";
        publish(spec(waves, REPORT, SpreadLead.component("web", sites, "web:1")));
        fleet.allAvailable();
        ApplicationSpec failing = spec(waves, REPORT, SpreadLead.component("web", sites, "web:2"));
        publish(failing);
        shop.lead.says("web", "a", CopyCondition.Failed);
        fleet.allAvailable();

        publish(failing);

        assertThat(fleet.clustersAt("web", 3)).containsExactly("a");
        assertThat(fleet.clustersAt("web", 1)).containsExactly("b");
    }

    @Test
    void thePlanPassesOverAnAgentWithoutAKey() throws SealException {
        giveKeys("a");
        publish(sealed(spec("", component("report", RUN, job("report"), SECRET))));

        assertThat(run().plan())
                .extracting(JobRun.Plan::cluster, JobRun.Plan::start)
                .containsExactly("a", CLEAN);
    }

    @Test
    void sealingBeginsNoRun() throws SealException {
        giveKeys("a", "b");
        ApplicationSpec stored = publish(spec("", component("report", RUN, job("report"), SECRET)))
                .wanted()
                .orElseThrow();
        awaitCleanHour();
        finish();

        shop.lead.wish(new Application(LeadFixture.APP, sealed(stored)).wish(generation));
        finish();
        publish(sealed(stored));
        finish();

        assertThat(starts()).containsExactly(1L);
    }

    @Test
    void aPauseDoesNotHoldTheStart() {
        publish(spec("", REPORT));
        shop.setPaused(true);
        assertThat(copies()).isEmpty();

        awaitCleanHour();

        assertThat(shop.command("report", "b").paused()).isTrue();
    }

    @Test
    void aRollbackAndItsUndoingBeginNoRun() {
        Wish first = publish(spec("", REPORT));
        awaitCleanHour();
        finish();
        Wish second = publish(spec("", REPORT));
        finish();
        assertThat(starts()).containsExactly(1L, 2L);

        rollBack(first);
        finish();
        assertThat(starts()).containsExactly(1L, 2L);
        rollBack(second);
        finish();

        assertThat(starts()).containsExactly(1L, 2L);
    }

    @Test
    void aRollbackToOtherJobsRunsThemByTheirOldDeadline() {
        Wish first = publish(spec("", REPORT));
        Instant deadline = run().finishBy();
        awaitCleanHour();
        finish();
        publish(spec("", CHANGED));
        finish();

        rollBack(first);
        finish();

        assertThat(starts()).containsExactly(1L, 2L, 3L);
        assertThat(run().finishBy()).isEqualTo(deadline);
    }

    @Test
    void aRestoredRunWaitsWithItsDeadline() {
        Wish stored = publish(spec("", REPORT));
        JobRun before = run();

        shop.lead = new DocumentLead().lead;
        shop.lead.pass(Duration.ofSeconds(5));
        publish(stored.wanted().orElseThrow());

        assertThat(run().waits()).isTrue();
        assertThat(run().finishBy()).isEqualTo(before.finishBy());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRestoreAdoptsJobsThatHaveBegun(boolean completed) {
        ComponentReport found = ComponentReport.builder(
                        LeadFixture.APP.component("report"), new Stamp(1, 1), 9, CopyCondition.Available)
                .podsScheduled(true)
                .completed(completed)
                .build();
        shop.lead.report("a", found);

        publish(spec("", REPORT));
        assertThat(run().state()).isEqualTo(JobRun.State.Started);
        finish();
        awaitCleanHour();

        assertThat(shop.states()).containsExactly("report@a:Serving");
        assertThat(starts()).hasSize(1);
    }

    @Test
    void theNextRunRepeatsNoHook() {
        completeBesideHook(REPORT);

        publish(withHook(REPORT, "web:1"));
        finish();

        assertThat(starts()).containsExactly(1L, 2L);
        assertThat(shop.command("web", "a").hooks()).isNull();
    }

    @Test
    void changedJobsWaitForTheMigrationAndTheOldOnesDoNotRunAgain() {
        completeBesideHook(REPORT);

        publish(withHook(CHANGED, "web:2"));
        hookEnds(ComponentReport.HOOK_RUNS);
        finish();
        assertThat(starts()).containsExactly(1L);

        hookEnds(ComponentReport.HOOKS_DONE);
        finish();
        assertThat(starts()).containsExactly(1L, 2L);
    }

    @Test
    void aWaitingRunKeepsItsHourAndTheOldVersionAfterAFailedMigration() {
        publish(withHook(REPORT, "web:1"));
        shop.obey("web");
        publish(withHook(CHANGED, "web:2"));
        hookEnds(ComponentReport.HOOK_FAILED);

        awaitCleanHour();

        assertThat(starts()).containsExactly(1L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", RUN})
    void aFailoverAfterAFailedMigrationRepeatsNoCompletedJob(String fields) {
        completeBesideHook(component("report", fields, job("report")));
        publish(withHook(component("report", fields, job("report").replace("image: main", "image: next")), "web:2"));
        hookEnds(ComponentReport.HOOK_FAILED);

        shop.loseCluster("a");
        shop.lead.heal("a");
        shop.loseCluster("b");

        assertThat(starts()).containsExactly(1L);
    }

    @Test
    void aRollbackOfAFailedMigrationBeginsNoRun() {
        Wish first = completeBesideHook(REPORT);
        publish(withHook(CHANGED, "web:2"));
        hookEnds(ComponentReport.HOOK_FAILED);
        finish();

        rollBack(first);
        finish();

        assertThat(starts()).containsExactly(1L);
    }

    @Test
    void unchangedJobsGetTheirNextRunOnceInSpiteOfAMigration() {
        completeBesideHook(REPORT);
        publish(withHook(REPORT, "web:2"));
        finish();
        assertThat(starts()).hasSize(2);

        hookEnds(ComponentReport.HOOKS_DONE);
        finish();

        assertThat(starts()).hasSize(2);
    }

    @Test
    void aChangedJobWithoutADeadlineIsNoLongerDoneAfterTheMigration() {
        String plain = component("report", "", job("report"));
        completeBesideHook(plain);
        publish(withHook(plain.replace("image: main", "image: next"), "web:2"));

        hookEnds(ComponentReport.HOOKS_DONE);

        assertThat(shop.lead.decision().choice("report"))
                .extracting(ClusterChoice::done)
                .isNull();
        assertThat(shop.lead.the("report", "a").generation()).isEqualTo(2);
    }

    @Test
    void anUpgradeWithAMigrationMayDropWaitingJobs() {
        publish(withHook(REPORT, "web:1"));
        shop.obey("web");

        publish(spec("hooks: Ordered", SpreadLead.component("web", "", "web:2", MIGRATE)));
        awaitCleanHour();

        assertThat(shop.lead.decision().generation()).isEqualTo(2);
        assertThat(shop.lead.decision().runs()).isEmpty();
        assertThat(starts()).isEmpty();
    }
}
