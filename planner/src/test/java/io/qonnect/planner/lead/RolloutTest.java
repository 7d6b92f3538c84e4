package io.qonnect.planner.lead;

import static io.qonnect.planner.lead.SpreadLead.component;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests waves at the six sites s1 to s6, where the first generation serves. */
class RolloutTest {
    private static final String ALL =
            "placement: {clusterAffinity: {labelSelector: {matchLabels: {kind: shop}}}}, spread: {clusters: All}";
    private static final String ROLLBACK = "rollout: {waves: [1, \"50%\"], soak: 20s, onFailure: Rollback}";
    private static final String PAUSE = ROLLBACK.replace("Rollback", "Pause");

    private final SpreadLead fleet = new SpreadLead();

    @BeforeEach
    void serve() {
        IntStream.rangeClosed(1, 6).forEach(site -> fleet.join("s" + site, "kind=shop"));
        publish(ROLLBACK, "till:1");
        lead().settle();
    }

    @Test
    void eachWaveWaitsForTheSoakOfTheLast() {
        publish(ROLLBACK, "till:2");
        assertThat(updated()).containsExactly("s1");
        fleet.allAvailable();
        lead().pass(SpreadLead.SOAK.minusSeconds(1));
        assertThat(updated()).containsExactly("s1");
        lead().pass(Duration.ofSeconds(1));
        assertThat(updated()).containsExactly("s1", "s2", "s3");
        soak();
        assertThat(updated()).hasSize(6);
        assertThat(rollout().baseline()).isEqualTo(1);
        soak();

        assertThat(rollout().state()).isEqualTo(Rollout.State.Complete);
        assertThat(rollout().baseline()).isEqualTo(2);
    }

    @Test
    void aBadVersionReachesOneSiteAndGoesBackUnderANewLead() {
        publish(ROLLBACK, "till:bad");
        lead().compact();
        fleet.shop.replaceLead();

        lead().says("till", "s1", CopyCondition.Failed);

        assertThat(rollout().state()).isEqualTo(Rollout.State.RolledBack);
        assertThat(rollout().message()).contains("Failed in s1");
        assertThat(updated()).isEmpty();
        assertThat(fleet.shop.command("till", "s1").objects().toString()).contains("till:1");
        assertThat(lead().decision().generation()).isEqualTo(2);
        soak();
        assertThat(updated()).isEmpty();
    }

    @Test
    void aCrashDuringTheSoakFailsTheVersionAndABlipDoesNot() {
        publish(ROLLBACK, "till:2");
        fleet.allAvailable();

        lead().says("till", "s1", CopyCondition.Progressing);
        lead().pass(lead().blip().dividedBy(2));
        fleet.allAvailable();
        assertThat(rollout().state()).isEqualTo(Rollout.State.Progressing);
        lead().says("till", "s1", CopyCondition.Progressing);
        lead().pass(lead().blip());

        assertThat(rollout().state()).isEqualTo(Rollout.State.RolledBack);
    }

    @Test
    void resumeRetriesARollbackFromTheFirstWave() {
        publish(ROLLBACK, "till:2");
        lead().says("till", "s1", CopyCondition.Failed);
        fleet.allAvailable();

        resume();

        assertThat(updated()).containsExactly("s1");
        assertThat(rollout().state()).isEqualTo(Rollout.State.Progressing);
    }

    @Test
    void aHaltedVersionStaysAndItsFixGoesThereFirst() {
        lead().says("till", "s1", CopyCondition.Progressing);
        publish(PAUSE, "till:bad");
        lead().says("till", "s2", CopyCondition.Failed);
        assertThat(rollout().state()).isEqualTo(Rollout.State.Halted);
        assertThat(updated()).containsExactly("s2");

        publish(PAUSE, "till:3");

        assertThat(fleet.clustersAt("till", 3)).containsExactly("s2");
        assertThat(fleet.clustersAt("till", 1)).hasSize(5);
    }

    @Test
    void revertingTheWishNeedsNoWaves() {
        publish(PAUSE, "till:bad");
        lead().says("till", "s1", CopyCondition.Failed);

        publish(PAUSE, "till:1");

        assertThat(fleet.clustersAt("till", 3)).hasSize(6);
    }

    @Test
    void silentSitesAreSkippedAndGetTheVersionWhenItIsComplete() {
        fleet.lose("s1");

        publish(ROLLBACK, "till:2");
        assertThat(updated()).containsExactly("s2");
        soak();
        soak();
        assertThat(updated()).doesNotContain("s1").hasSize(5);
        soak();

        assertThat(updated()).hasSize(6);
        assertThat(lead().events)
                .filteredOn(event -> event.reason().equals(EventReasons.ROLLOUT_COMPLETED))
                .singleElement()
                .extracting(Event::message)
                .asString()
                .contains("5 of 6", "s1 (generation 1)");
    }

    @Test
    void aVersionThatSilencesSitesStopsAfterOneSubstitute() {
        publish(ROLLBACK, "till:2");

        fleet.lose("s1");
        fleet.lose("s2");
        soak();

        assertThat(updated()).containsExactly("s1", "s2");
        assertThat(rollout().message()).contains("stopped responding");
        resume();
        assertThat(updated()).containsExactly("s1", "s2", "s3");
    }

    @Test
    void aNewSiteGetsTheBaseline() {
        publish(ROLLBACK, "till:2");

        fleet.join("s7", "kind=shop");

        assertThat(fleet.shop.command("till", "s7").objects().toString()).contains("till:1");
    }

    @Test
    void otherClaimsHaltInsteadOfGoingBack() {
        fleet.publish(
                ROLLBACK,
                List.of(
                        component(
                                "till",
                                ALL,
                                "till:2",
                                "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}")),
                "till");

        lead().says("till", "s1", CopyCondition.Failed);

        assertThat(rollout().state()).isEqualTo(Rollout.State.Halted);
        assertThat(rollout().message()).contains("could delete data");
        assertThat(updated()).containsExactly("s1");
    }

    @Test
    void aSlotThatFailsInAWaveTriesNoOtherClusterAndALostOneGetsTheBaseline() {
        String sheet = "web a=0.9 b=0.8 s1=0.1";
        String till = component("till", ALL, "till:1");
        fleet.publish(PAUSE, List.of(till, component("web", "spread: {clusters: 2}", "web:1")), "till", sheet);
        lead().settle();

        fleet.publish(PAUSE, List.of(till, component("web", "spread: {clusters: 2}", "web:bad")), "till", sheet);
        assertThat(rollout().components()).containsExactly("web");
        lead().says("web", "a", CopyCondition.Failed);
        lead().pass(lead().startDeadline().multipliedBy(3));
        assertThat(lead().decision().copiesOf("web")).hasSize(2);
        fleet.lose("b");

        assertThat(fleet.clustersAt("web", 3)).containsExactly("a");
        assertThat(fleet.clustersAt("web", 2)).containsExactly("b", "s1");
    }

    @Test
    void aHaltedVersionDoesNotFollowItsSlotOutOfADrainedCluster() {
        String sheet = "web a=0.9 b=0.8 s1=0.1";
        String till = component("till", ALL, "till:1");
        fleet.publish(PAUSE, List.of(till, component("web", "spread: {clusters: 2}", "web:1")), "till", sheet);
        lead().settle();
        fleet.publish(PAUSE, List.of(till, component("web", "spread: {clusters: 2}", "web:bad")), "till", sheet);
        lead().says("web", "a", CopyCondition.Failed);

        fleet.drain("a");

        assertThat(fleet.clustersAt("web", 2)).containsExactly("b", "s1");
    }

    @Test
    void aVersionThatNoSiteHasTriedDoesNotBecomeTheBaseline() {
        String sheet = "web a=0.9 b=0.8";
        fleet.publish(
                PAUSE,
                List.of(component("till", ALL, "till:1"), component("web", "spread: {clusters: 1}", "web:1")),
                "till",
                sheet);
        lead().settle();

        fleet.publish(
                PAUSE,
                List.of(
                        component("till", ALL.replace("shop", "typo"), "till:bad"),
                        component("web", "spread: {clusters: 1}", "web:2")),
                "till",
                sheet);
        soak();
        soak();

        assertThat(rollout().baseline()).isEqualTo(2);
    }

    @Test
    void aSlotThatTheWishFitsNowhereDoesNotHoldTheOthers() {
        String till = component("till", ALL, "till:1");
        fleet.publish(
                PAUSE, List.of(till, component("web", "spread: {clusters: 2}", "web:1")), "till", "web a=0.9 b=0.8");
        lead().settle();

        fleet.publish(
                PAUSE,
                List.of(till, component("web", "spread: {clusters: 2}", "web:2")),
                "till",
                "web b=0.8 a=NotInAffinity");
        soak();
        soak();

        assertThat(fleet.clustersAt("web", 3)).containsExactly("b");
        assertThat(rollout().state()).isEqualTo(Rollout.State.Complete);
    }

    @Test
    void aVersionThatIsTooLargeForEverySlotComesToRest() {
        String till = component("till", ALL, "till:1");
        String web = component("web", "spread: {clusters: 2}", "web:1");
        fleet.publish(PAUSE, List.of(till, web), "till", "web a=0.9 b=0.8");
        lead().settle();

        fleet.publish(
                PAUSE,
                List.of(till, web.replace("name: main,", "name: main, resources: {requests: {cpu: 900}},")),
                "till",
                "web a=0.9 b=0.8");
        soak();

        assertThat(fleet.clustersAt("web", 2)).containsExactly("a", "b");
        assertThat(rollout().state()).isEqualTo(Rollout.State.Progressing);
        assertThat(lead().eventCodes()).doesNotContain(EventReasons.DECISIONS_DO_NOT_REST);
    }

    @Test
    void aBrokenBaselineDoesNotUseUpTheAttemptsOfItsFix() {
        String sheet = "web a=0.9 b=0.8 s1=0.7 s2=0.6";
        String till = component("till", ALL, "till:1");
        fleet.publish(PAUSE, List.of(till, component("web", "spread: {clusters: 4}", "web:bad")), "till", sheet);
        lead().lasts("web", "a");

        fleet.publish(PAUSE, List.of(till, component("web", "spread: {clusters: 4}", "web:2")), "till", sheet);
        fleet.clustersAt("web", 2).forEach(cluster -> lead().says("web", cluster, CopyCondition.Failed));

        assertThat(lead().decision().failures()).isEmpty();
        assertThat(lead().decision().pending()).isEmpty();
    }

    @Test
    void surplusCopiesDoNotGetTheVersionWithANewAddress() {
        String calls = ", connectivity: [{target: back}]";
        String back = component("back", "", "back:1");
        fleet.publish(PAUSE, List.of(component("till", ALL + calls, "till:1"), back), "till", "back a=0.9 b=0.1");
        lead().settle();
        soak();
        soak();
        soak();
        soak();
        fleet.publish(
                PAUSE,
                List.of(component("till", "spread: {clusters: 1}" + calls, "till:2"), back),
                "till s1=0.9",
                "back a=0.9 b=0.1");

        fleet.lose("a");

        assertThat(fleet.clustersAt("till", 3)).containsExactly("s1");
    }

    @Test
    void resumeDoesNotPassTheWaveOfACopyThatFailsAgain() {
        publish(PAUSE, "till:2");
        soak();
        lead().says("till", "s2", CopyCondition.Available);
        lead().says("till", "s3", CopyCondition.Failed);
        lead().pass(SpreadLead.SOAK);

        resume();
        lead().says("till", "s3", CopyCondition.Failed);

        assertThat(updated()).containsExactly("s1", "s2", "s3");
        assertThat(rollout().state()).isEqualTo(Rollout.State.Halted);
    }

    @Test
    void aStandbyDoesNotRepeatAResumeWhenItTakesOver() {
        publish(ROLLBACK, "till:2");
        lead().says("till", "s1", CopyCondition.Failed);
        LeadFixture standby = lead();
        standby.endTerm();
        fleet.shop.replaceLead();
        standby.give(
                new LeadInput.ResumeRequested(LeadFixture.APP, lead().decision().stamp(), null));
        resume();
        lead().says("till", "s1", CopyCondition.Failed);
        for (Decision decision :
                lead().log.subList(standby.log.size(), lead().log.size())) {
            standby.log.add(decision);
            standby.give(LeadInput.DecisionRead.of(standby.log.size() - 1, decision));
        }

        standby.lead(lead().decision().epoch() + 1, "term-of-the-standby");
        standby.pass(Duration.ofSeconds(2));

        assertThat(standby.log.get(standby.log.size() - 1).term()).isEqualTo("term-of-the-standby");
        assertThat(standby.decision().rollout()).isEqualTo(rollout());
    }

    private LeadFixture lead() {
        return fleet.lead();
    }

    private Rollout rollout() {
        return Objects.requireNonNull(lead().decision().rollout());
    }

    private List<String> updated() {
        return fleet.clustersAt("till", 2);
    }

    private void publish(String rollout, String image) {
        fleet.publish(rollout, List.of(component("till", ALL, image)), "till");
    }

    private void soak() {
        fleet.allAvailable();
        lead().pass(SpreadLead.SOAK);
    }

    private void resume() {
        lead().give(new LeadInput.ResumeRequested(
                LeadFixture.APP, lead().decision().stamp(), null));
        lead().drain();
    }

    @Test
    void sitesThatMissedTheirStopAreNotAllGivenANewVersionWhenTheyReturn() {
        List<String> sites = List.copyOf(fleet.clustersAt("till", 1));
        lead().silence(sites.toArray(String[]::new));
        lead().pass(Duration.ofSeconds(5));
        sites.forEach(fleet::drain);
        sites.forEach(site -> fleet.declare(site, open -> open));
        assertThat(lead().states()).hasSize(6).allMatch(state -> state.endsWith("Retired"));

        publish(ROLLBACK, "till:2");
        assertThat(rollout().state()).isEqualTo(Rollout.State.Progressing);

        sites.forEach(lead()::heal);
        lead().pass(Duration.ofSeconds(3));
        assertThat(updated()).hasSize(1);
        assertThat(fleet.clustersAt("till", 1)).hasSize(5);
    }
}
