package io.qonnect.client.status.component;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.qonnect.client.analysis.incident.IncidentFinder;
import io.qonnect.client.changes.operation.MoveByHand;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.progress.ClusterDrainStatus;
import io.qonnect.client.status.progress.OperationProgress;
import io.qonnect.client.status.progress.OperationProgress.Outcome;
import io.qonnect.client.status.progress.PauseProgress;
import io.qonnect.client.store.CurrentSpec;
import io.qonnect.client.store.MoveCollector;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.RolloutSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterProfileBuilder;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Pause;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.fixture.PaperTestbed;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.planner.lead.LeadInput;
import io.qonnect.planner.status.HealthCause;
import io.qonnect.planner.status.HealthStatus;
import io.qonnect.planner.status.SlotState;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpreadStatusTest {
    private static final Spread ALL = Spread.all(List.of());

    private static RolloutSpec waves(RolloutSpec.OnFailure onFailure) {
        return new RolloutSpec(
                List.of(new RolloutSpec.Wave(1, false, Map.of()), new RolloutSpec.Wave(50, true, Map.of())),
                5,
                onFailure,
                null);
    }

    private static String text(LedFleet fleet) {
        return Objects.requireNonNull(fleet.till().spread()).text();
    }

    @Test
    void twoOfThreeIsPartialAndDegraded() {
        LedFleet fleet = new LedFleet(2).publish(Spread.over(3, null), 1, null).settle();

        assertThat(text(fleet)).isEqualTo("2 of 3");
        assertThat(fleet.till())
                .extracting(
                        ComponentStatus::state,
                        one -> one.health().cause(),
                        ComponentStatus::pending,
                        ComponentStatus::clusters)
                .containsExactly(AppState.Partial, HealthCause.CopiesMissing, null, List.of("shop-1", "shop-2"));
        assertThat(fleet.application().serving()).isEqualTo(1);
        assertThat(fleet.progress().outcome()).isEqualTo(Outcome.Pending);
        assertThat(fleet.progress().sentences())
                .singleElement()
                .asString()
                .startsWith("till serves in 2 of 3 clusters; no cluster fits: 2 clusters");
    }

    @Test
    void aLostSlotBesideAServingOneIsNoIncident() {
        LedFleet fleet = new LedFleet(2)
                .publish(Spread.over(2, null), 1, null)
                .settle()
                .silence("shop-1")
                .run(20);

        assertThat(fleet.till())
                .extracting(ComponentStatus::state, one -> one.health().status(), ComponentStatus::cluster)
                .containsExactly(AppState.Partial, HealthStatus.Degraded, "shop-2");
        assertThat(IncidentFinder.find(fleet.view(), any -> true, fleet.now())).isEmpty();
    }

    @Test
    void aFailoverOfOneSlotIsOneMove() {
        LedFleet fleet = new LedFleet(4)
                .publish(Spread.over(2, null), 1, null)
                .settle()
                .silence("shop-2")
                .run(20);

        assertThat(fleet.till().health().status()).isEqualTo(HealthStatus.Up);
        assertThat(fleet.view().moves(LedFleet.APP))
                .extracting(MoveCollector.Move::from, MoveCollector.Move::to)
                .containsExactly(tuple(null, "shop-1"), tuple(null, "shop-2"), tuple("shop-2", "shop-3"));
        assertThat(fleet.events(EventReasons.FAILOVER_STARTED))
                .singleElement()
                .asString()
                .containsSubsequence("till", "shop-2", "shop-3");
    }

    @Test
    void aRenumberedSlotHasNotMoved() {
        LedFleet fleet = new LedFleet(3).publish(Spread.over(2, null), 1, null).settle();
        fleet.publishRanked(Spread.over(1, null), "shop-2", "shop-1", "shop-3").run(30);
        assertThat(fleet.till().clusters()).containsExactly("shop-2");
        fleet.publishRanked(Spread.over(2, null), "shop-2", "shop-3", "shop-1").settle();

        assertThat(fleet.view().moves(LedFleet.APP))
                .extracting(MoveCollector.Move::from, MoveCollector.Move::to)
                .containsExactly(tuple(null, "shop-1"), tuple(null, "shop-2"), tuple(null, "shop-3"));
        assertThat(fleet.events(EventReasons.MOVE_STARTED)).isEmpty();
    }

    @Test
    void aFurtherSlotStartsWithoutDegradingTheComponent() {
        LedFleet fleet =
                new LedFleet(2).publish(Spread.over(1, null), 1, null).settle().publish(Spread.over(2, null), 1, null);
        for (int second = 0; second < 45; second++) {
            assertThat(fleet.till().health().status()).isEqualTo(HealthStatus.Up);
            assertThat(fleet.progress().outcome()).isIn(Outcome.Waiting, Outcome.Done);
            fleet.run(1);
        }
        assertThat(fleet.progress()).returns(Outcome.Done, OperationProgress::outcome);
        assertThat(fleet.till().clusters()).containsExactly("shop-1", "shop-2");
    }

    @Test
    void offlineSitesHoldNothingUp() {
        LedFleet fleet = new LedFleet(12)
                .publish(ALL, 1, null)
                .settle()
                .silence("shop-3", "shop-7")
                .run(20)
                .publish(ALL, 2, null)
                .run(5);

        assertThat(fleet.application())
                .extracting(AppStatus::state, one -> one.health().status(), AppStatus::troubles)
                .containsExactly(AppState.Serving, HealthStatus.Up, List.of());
        assertThat(fleet.progress())
                .isEqualTo(OperationProgress.of(Outcome.Done, List.of("till serves in 10 of 12 sites, 2 offline")));
        assertThat(fleet.till().slots().subList(0, 3))
                .extracting(SlotStatus::state)
                .containsExactly(SlotState.Offline, SlotState.Offline, SlotState.Serving);
        assertThat(IncidentFinder.find(fleet.view(), any -> true, fleet.now())).isEmpty();
        assertThat(fleet.view().moves(LedFleet.APP)).isEmpty();
    }

    @Test
    void failingSitesAreNamedInOneSentence() {
        LedFleet fleet = new LedFleet(12)
                .publish(ALL, 1, null)
                .settle()
                .crash("shop-2", "shop-3", "shop-4", "shop-5", "shop-6")
                .run(2);

        assertThat(text(fleet)).isEqualTo("7 of 12, 5 failing");
        assertThat(fleet.application())
                .extracting(AppStatus::state, one -> one.health().cause(), AppStatus::troubles)
                .containsExactly(
                        AppState.Stalled,
                        HealthCause.CopiesFail,
                        List.of("till fails in shop-2, shop-3, shop-4 and 2 more: till ended with exit code 1"));
    }

    @Test
    void aVersionThatFailsEverywhereIsDownAndCausesFewEvents() {
        LedFleet fleet = new LedFleet(30)
                .publish(ALL, 1, null)
                .settle()
                .publish(ALL, 2, null)
                .breakVersion()
                .run(5);

        assertThat(fleet.till().health().cause()).isEqualTo(HealthCause.NoReadyPod);
        assertThat(fleet.application().troubles()).hasSize(1);
        assertThat(fleet.events(EventReasons.COPY_SERVING)).hasSizeLessThan(5);
        assertThat(fleet.events(EventReasons.COPY_TROUBLE))
                .hasSize(10)
                .last()
                .asString()
                .contains("further sites");
    }

    @Test
    void aWaitLastsUntilTheLastWaveHasSoaked() {
        RolloutSpec waves = waves(RolloutSpec.OnFailure.Rollback);
        LedFleet fleet = new LedFleet(6).publish(ALL, 1, waves).settle().publish(ALL, 2, waves);
        Set<String> seen = new LinkedHashSet<>();
        for (int second = 0; second < 60 && fleet.run(1).progress().outcome() == Outcome.Waiting; second++) {
            assertThat(fleet.application())
                    .extracting(AppStatus::activity, one -> one.health().status())
                    .containsExactly(Activity.RollingOut, HealthStatus.Up);
            seen.add(fleet.progress().sentences().get(0));
        }

        assertThat(seen)
                .containsExactly(
                        "roll-out: wave 1 of 3: 1 of 6 copies has generation 2",
                        "roll-out: wave 2 of 3: 3 of 6 copies have generation 2",
                        "roll-out: wave 3 of 3: 6 of 6 copies have generation 2");
        assertThat(fleet.progress().outcome()).isEqualTo(Outcome.Done);
        assertThat(fleet.events(EventReasons.WAVE_STARTED)).hasSize(3);
        assertThat(fleet.events(EventReasons.ROLLOUT_COMPLETED))
                .singleElement()
                .asString()
                .containsSubsequence("generation 2", "till", "6 of 6");
    }

    @ParameterizedTest
    @CsvSource({"Rollback, RolledBack, Up", "Pause, RolloutHalted, Degraded"})
    void aStoppedRolloutIsStalledAndEndsTheWait(RolloutSpec.OnFailure onFailure, String event, HealthStatus health) {
        LedFleet fleet = new LedFleet(6)
                .publish(ALL, 1, waves(onFailure))
                .settle()
                .publish(ALL, 2, waves(onFailure))
                .breakVersion()
                .run(5);

        assertThat(fleet.application())
                .extracting(AppStatus::state, one -> one.health().status())
                .containsExactly(AppState.Stalled, health);
        assertThat(fleet.application().troubles().get(0))
                .startsWith("roll-out: ")
                .contains("wave 1 of 3", "exit code 1");
        assertThat(fleet.progress().outcome()).isEqualTo(Outcome.LeftAlone);
        assertThat(PlacementBlockers.failureMessages(fleet.lead.decision())).hasSize(1);
        assertThat(fleet.events(event)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"Rollback, is rolled back", "Pause, halts"})
    void aCrashingCanarySaysWhatFollowsAtItsDeadline(RolloutSpec.OnFailure onFailure, String follows) {
        LedFleet fleet = new LedFleet(6)
                .editing(till -> till.withStartDeadline(20))
                .publish(ALL, 1, waves(onFailure))
                .settle()
                .publish(ALL, 2, waves(onFailure));
        assertThat(fleet.progress().help()).isNull();

        fleet.breakVersion().retryingCrashes().run(5);
        assertThat(fleet.progress().outcome()).isEqualTo(Outcome.Waiting);
        assertThat(fleet.progress().help()).contains("startDeadline", follows);

        assertThat(fleet.run(30).progress().outcome()).isEqualTo(Outcome.LeftAlone);
    }

    @Test
    void aListKeepsTheTroubledSitesAndTheOneThatIsAskedFor() {
        ComponentStatus till = new LedFleet(30)
                .publish(ALL, 1, null)
                .settle()
                .crash("shop-8")
                .run(2)
                .till();
        ComponentStatus listed = till.abridged(Optional.of("shop-9"));

        assertThat(listed.slots()).hasSize(10).extracting(SlotStatus::cluster).startsWith("shop-9", "shop-8");
        assertThat(listed.copies()).hasSize(10);
        assertThat(listed.spread()).isEqualTo(till.spread());
    }

    @Test
    void aSiteIsStoppedByADrainAndCannotBeMoved() {
        LedFleet fleet = new LedFleet(3).publish(ALL, 1, null).settle();
        ClusterDrainStatus site = ClusterDrainStatus.of(fleet.view(), "shop-2");

        assertThat(site.siteWarning()).map(Warning::code).contains(WarningCode.SITE_DRAINED);
        assertThat(site.canAllBeForgotten()).isTrue();
        assertThatThrownBy(() -> new MoveByHand(LedFleet.APP, "till", "shop-1")
                        .applyTo(CurrentSpec.of(LedFleet.APP, fleet.view().wishes())
                                .orElseThrow()))
                .hasMessageContaining("cannot be moved");

        fleet.lead.declare("shop-2", ClusterRegistration::asDraining);
        fleet.run(5);
        assertThat(ClusterDrainStatus.of(fleet.view(), "shop-2").drainProgress().outcome())
                .isEqualTo(Outcome.Done);
        assertThat(text(fleet)).isEqualTo("2 of 3, 1 pending");
        assertThat(fleet.application())
                .extracting(AppStatus::state, one -> one.health().status())
                .containsExactly(AppState.Serving, HealthStatus.Up);
    }

    @Test
    void sitesAreOlderThanASecondVersionThoughTheyRecordNoMove() {
        LedFleet fleet = new LedFleet(2).publish(ALL, 1, null).settle();
        assertThat(PlacementAge.predatesNewestVersion(fleet.lead.decision(), "till", Instant.EPOCH))
                .isFalse();

        Decision second = fleet.publish(ALL, 2, null).run(2).lead.decision();
        assertThat(PlacementAge.predatesNewestVersion(second, "till", second.at()))
                .isTrue();
    }

    @Test
    void aSlotShowsALabelThatItsClusterReports() {
        LedFleet fleet = new LedFleet(1);
        fleet.lead.declare("shop-1", open -> open.withLabels(Map.of("zone", "north")));
        fleet.publish(Spread.over(1, "zone"), 1, null).settle();
        ClusterProfile profile = new ClusterProfileBuilder()
                .from(PaperTestbed.profiles().get(0))
                .cluster("shop-1")
                .labels(Map.of("zone", "north"))
                .build();
        fleet.view()
                .accept(TopicRecord.withoutHeaders(
                        Topics.CLUSTER_PROFILES, 0, 0, fleet.now().toEpochMilli(), "shop-1", Json.bytes(profile)));

        assertThat(fleet.till().slots()).extracting(SlotStatus::labelValue).containsExactly("north");
    }

    @Test
    void aPauseWaitsOnlyForTheSitesThatAreOnline() {
        LedFleet fleet =
                new LedFleet(3).publish(ALL, 1, null).settle().silence("shop-2").run(20);
        fleet.lead.give(new LeadInput.PauseRequested(
                LedFleet.APP, fleet.lead.decision().stamp(), new Pause(fleet.now(), "ada")));
        fleet.lead.pass(Duration.ofSeconds(1));

        assertThat(PauseProgress.of(fleet.view(), LedFleet.APP, true).sentences())
                .singleElement()
                .asString()
                .containsSubsequence("shop-1, shop-3")
                .doesNotContain("shop-2");
        assertThat(PauseProgress.of(fleet.run(2).view(), LedFleet.APP, true).outcome())
                .isEqualTo(Outcome.Done);
    }

    @Test
    void anOfflineSiteHasTheGenerationThatItReported() {
        LedFleet fleet = new LedFleet(3)
                .publish(ALL, 1, null)
                .settle()
                .silence("shop-2")
                .run(20)
                .publish(ALL, 2, null)
                .settle();

        assertThat(fleet.till().slots().get(0))
                .extracting(SlotStatus::cluster, SlotStatus::generation, SlotStatus::wantedGeneration)
                .containsExactly("shop-2", 1L, 2L);
        assertThat(Objects.requireNonNull(fleet.till().spread()).versions())
                .containsExactly(new SpreadStatus.VersionCount(2, 2), new SpreadStatus.VersionCount(1, 1));
        RolloutStatus rollout = Objects.requireNonNull(fleet.application().rollout());
        assertThat(rollout.updated()).isEqualTo(2);
        assertThat(rollout.text()).contains("shop-2 (generation 1)");
    }

    @Test
    void leavingSitesAreCountedApartAndSayWhy() {
        RolloutSpec waves = waves(RolloutSpec.OnFailure.Rollback);
        LedFleet fleet = new LedFleet(3)
                .publish(ALL, 1, waves)
                .settle()
                .editing(
                        till -> till.withAffinity(ClusterAffinity.of(List.of(), Map.of(), List.of("shop-2", "shop-3"))))
                .publish(ALL, 1, waves)
                .run(8);

        assertThat(Objects.requireNonNull(fleet.application().rollout()).text())
                .contains("1 of 1 copy", "1 of 2 former sites");
        assertThat(fleet.till().slots())
                .last()
                .extracting(SlotStatus::reason)
                .asString()
                .contains("generation 2");
    }

    @Test
    void aSelectorThatMatchesNothingIsPendingWhileTheSitesServe() {
        RolloutSpec waves = waves(RolloutSpec.OnFailure.Rollback);
        LedFleet fleet = new LedFleet(2)
                .publish(ALL, 1, waves)
                .settle()
                .editing(till -> till.withAffinity(ClusterAffinity.of(List.of(), Map.of("kind", "shpo"), List.of())))
                .publish(ALL, 1, waves)
                .settle();

        assertThat(fleet.till().state()).isEqualTo(AppState.Pending);
        assertThat(fleet.till().health().status()).isEqualTo(HealthStatus.Up);
    }

    @Test
    void aFormerSiteIsListedWithTheClaimThatItKeeps() {
        LedFleet fleet =
                new LedFleet(2).publish(ALL, 1, null).settle().declare("shop-2", open -> open.withTier(Tier.fog));
        fleet.lead.leaves("till", "shop-2", "sales");
        fleet.lead.pass(Duration.ofSeconds(1));

        assertThat(ClaimStatus.all(fleet.view()))
                .singleElement()
                .extracting(ClaimStatus::claim, ClaimStatus::cluster, ClaimStatus::state)
                .containsExactly("sales", "shop-2", ClaimStatus.State.Kept);
    }
}
