package io.qonnect.client.status.component;

import static io.qonnect.client.changes.dryrun.simulation.DataFederation.APP;
import static io.qonnect.client.changes.dryrun.simulation.DataFederation.HOME;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.analysis.incident.IncidentFinder;
import io.qonnect.client.changes.dryrun.simulation.DataFederation;
import io.qonnect.client.changes.operation.MoveByHand;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.explain.AppExplanation;
import io.qonnect.client.status.progress.ClusterDrainStatus;
import io.qonnect.client.status.progress.DataMoveActivity;
import io.qonnect.client.status.progress.OperationProgress;
import io.qonnect.client.status.progress.OperationProgress.Outcome;
import io.qonnect.client.store.MoveCollector;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.data.Transfer.Step;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Follows moves with data of a real lead through statuses, waiting commands and events. */
class ComponentDataStatusTest {
    private final DataFederation federation = new DataFederation("");

    private OperationProgress drain() {
        return ClusterDrainStatus.of(federation.view(), HOME).drainProgress();
    }

    @Test
    void showsSizeAndPauseBeforeAMove() {
        assertThat(federation.db().state()).isEqualTo(AppState.Serving);
        assertThat(AppExplanation.of(federation.view(), APP, Optional.empty())
                        .components()
                        .get(0)
                        .now())
                .singleElement()
                .asString()
                .containsSubsequence(HOME, "206 MiB", "20 s");
        assertThat(drain().sentences()).containsExactly("shop db " + data().describeWait());
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "UNKNOWN")
    void everyStepIsAMoveAndNoFault(Step step) {
        federation.drain().runUntil(step);

        AppStatus status = AppStatus.of(federation.view(), APP);
        assertThat(status.state()).isEqualTo(AppState.Moving);
        assertThat(status.activity()).isEqualTo(Activity.Moving);
        assertThat(status.troubles()).isEmpty();
        assertThat(status.health().needsAttention()).isFalse();
        assertThat(status.health().label()).isEqualTo(step.compareTo(Step.Save) < 0 ? "Up" : "DataMoving");
        assertThat(federation.db().copies())
                .extracting(ComponentStatus.CopyStatus::label)
                .doesNotContain("Retired");
        assertThat(IncidentFinder.find(federation.view(), any -> true, federation.now()))
                .isEmpty();
        assertThat(drain().outcome()).isEqualTo(Outcome.Waiting);
        assertThat(drain().sentences()).singleElement().asString().startsWith("shop db " + data().summary());
        assertThat(data().move())
                .returns(HOME, ComponentDataStatus.Move::source)
                .returns(step, ComponentDataStatus.Move::step);
        assertThat(federation.view().moves(APP)).hasSize(2);
        assertWaitsAreExtended(true);
    }

    private void assertWaitsAreExtended(boolean expected) {
        assertThat(DataMoveActivity.ofApplication(federation.view(), APP)).isEqualTo(expected);
        assertThat(DataMoveActivity.fromCluster(federation.view(), HOME)).isEqualTo(expected);
        assertThat(DataMoveActivity.fromCluster(federation.view(), "fog-cost")).isFalse();
    }

    @Test
    void aQueuedMoveIsOrdinaryWaiting() {
        federation.showQueued();

        AppStatus status = AppStatus.of(federation.view(), APP);
        assertThat(status.state()).isEqualTo(AppState.Moving);
        assertThat(status.troubles()).isEmpty();
        assertThat(List.of(drain(), federation.publication())).allSatisfy(progress -> {
            assertThat(progress.outcome()).isEqualTo(Outcome.Waiting);
            assertThat(progress.sentences()).singleElement().asString().contains(data().describeWait());
        });
        assertWaitsAreExtended(true);
    }

    @Test
    void showsThePercentAndTheLengthOfThePause() {
        federation.drain().runUntil(Step.Restore).progress(40).pass(11);

        assertThat(drain().sentences().get(0)).endsWith("the last changes, 40 %; stopped for 10 s");
    }

    @Test
    void aClusterWithOnlyOldClaimsIsDrained() {
        federation.drain().run(30);

        assertThat(drain().outcome()).isEqualTo(Outcome.Done);
        assertWaitsAreExtended(false);
        assertThat(drain().sentences()).last().asString().containsSubsequence("shop db", HOME, "1970-01-08T");
        assertThat(ClaimStatus.all(federation.view()))
                .filteredOn(claim -> claim.cluster().equals(HOME))
                .singleElement()
                .satisfies(claim -> {
                    assertThat(claim.state()).isEqualTo(ClaimStatus.State.Old);
                    assertThat(claim.expires()).isNotNull();
                });

        federation.declare(ClusterRegistration::asForgotten).run(2);
        assertThat(ClusterDrainStatus.of(federation.view(), HOME).oldClaimLines())
                .isEmpty();
    }

    @Test
    void theTimelineHasTheWholeMoveWithItsPause() {
        Instant begun = federation.drain().runUntil(Step.Seed).decision().at();
        federation.run(30);

        MoveCollector.Move move = federation.view().moves(APP).get(1);
        assertThat(move.at()).isEqualTo(begun);
        assertThat(move.cause()).isEqualTo("ClusterDrained");
        assertThat(move.arrived()).isNotNull();
        assertThat(Objects.requireNonNull(move.outage()).waitedSeconds()).isPositive();
    }

    @Test
    void eventsTellAMoveOnce() {
        DataFederation brief = new DataFederation("keepOld: 1m").drain().run(90);

        assertThat(brief.events())
                .extracting(Event::reason)
                .containsExactly(
                        "DataMoveStarted",
                        "DataMoving",
                        "PlacementDecided",
                        "DataMoveCompleted",
                        "CopyServing",
                        "OldClaimsExpired");
        assertThat(brief.events().get(0).message()).contains("206 MiB, predicted pause 20 s");
        assertThat(brief.events().get(3).message()).containsSubsequence("stopped", HOME, "until");
    }

    @ParameterizedTest
    @EnumSource(names = {"Seed", "Prefill", "Save", "Restore"})
    void aFailureSaysWhereTheDataIsAndCanBeResumed(Step step) {
        federation.drain().runUntil(step).fail("The disk is full.").run(2);

        assertThat(drain().outcome()).isEqualTo(Outcome.Waiting);
        assertThat(drain().sentences()).singleElement().asString().containsSubsequence("disk is full", HOME);
        assertThat(data().retriesSoon()).isTrue();
        assertWaitsAreExtended(true);
        assertThat(federation.events())
                .filteredOn(event -> event.severity() == Event.Severity.Warning)
                .extracting(Event::reason)
                .containsExactly("DataMoveFailed");
        assertThat(federation.events())
                .extracting(Event::reason)
                .doesNotContain("CopyRetired", "DataLeft", "DataFound");
        assertThat(federation.view().moves(APP)).hasSize(1);
        assertThat(PlacementBlockers.failureMessages(federation.decision())).hasSize(1);

        assertThat(federation.resume().run(1).db().state()).isEqualTo(AppState.Moving);
    }

    @Test
    void waitingEndsWhenTheLeadHasGivenUp() {
        federation.drain();
        for (int i = 0; i < DataStatus.MAX_FAILED_PAUSES; i++) {
            federation.runUntil(Step.Save);
            assertThat(drain().outcome()).isEqualTo(Outcome.Waiting);
            federation.fail("The disk is full.").run(2);
        }

        assertThat(drain().outcome()).isEqualTo(Outcome.Pending);
        assertThat(federation.publication().outcome()).isEqualTo(Outcome.LeftAlone);
        assertThat(drain().sentences().get(0)).endsWith(data().failure());
        assertThat(data().needsResume()).isTrue();
        assertWaitsAreExtended(false);
    }

    @Test
    void aMoveThatIsNoLongerNeededIsNoFailure() {
        federation.drain().runUntil(Step.Prefill).declare(open -> open).run(3);

        assertThat(federation.events())
                .extracting(Event::reason)
                .containsExactly("DataMoveStarted", "DataMoveWithdrawn", EventReasons.OLD_CLAIMS_EXPIRED);
        assertThat(federation.db().state()).isEqualTo(AppState.Serving);
    }

    @Test
    void aHomeThatIsLostDuringThePauseStillHasTheData() {
        federation.drain().runUntil(Step.Save).loseHome().run(3);

        assertThat(drain().outcome()).isEqualTo(Outcome.Pending);
        assertThat(drain().sentences().get(0)).contains("stays with its data");
        assertThat(ClusterDrainStatus.of(federation.view(), HOME).lines().get(0))
                .contains("the only current data");
        assertThat(federation.db().health().isOutage()).isTrue();
    }

    @Test
    void aVersionThatExcludesTheHomeIsDoneOnlyInTheDestination() {
        federation.publish(DataFederation.spec("", "placement: {clusterAffinity: {exclude: [fog-energy]}}"));

        for (int i = 0; i < 60 && federation.publication().outcome() == Outcome.Waiting; i++) {
            federation.run(1);
        }
        assertThat(federation.publication().outcome()).isEqualTo(Outcome.Done);
        assertThat(federation.db().cluster()).isNotNull().isNotEqualTo(HOME);
    }

    @Test
    void aMoveByHandWaitsUntilItHasEndedOrFailed() {
        MoveByHand move = new MoveByHand(APP, "db", "fog-cost");
        federation.publish(move.applyTo(DataFederation.spec("", ""))).runUntil(Step.Prefill);
        assertThat(move.progress(federation.view(), federation.publication()).outcome())
                .isEqualTo(Outcome.Waiting);

        federation.fail("The disk is full.").run(3);
        assertThat(move.progress(federation.view(), federation.publication()).sentences())
                .singleElement()
                .asString()
                .endsWith(data().failure());
        assertThat(data().home()).isEqualTo(HOME);
        assertThat(AppStatus.of(federation.view(), APP).troubles())
                .singleElement()
                .asString()
                .contains(data().failure(), "disk");

        federation.resume().run(30);
        assertThat(move.progress(federation.view(), federation.publication()).outcome())
                .isEqualTo(Outcome.Done);
        assertThat(federation.db().cluster()).isEqualTo("fog-cost");
        assertThat(Objects.requireNonNull(federation.decision().choice("db")).why())
                .singleElement()
                .asString()
                .contains("by hand");
    }

    @Test
    void aMoveByHandThatIsGivenUpNeedsAResume() {
        MoveByHand move = new MoveByHand(APP, "db", "fog-cost");
        federation.publish(move.applyTo(DataFederation.spec("", "")));

        for (int i = 0; i < DataStatus.MAX_FAILED_PAUSES; i++) {
            federation.runUntil(Step.Save).fail("The disk is full.").run(2);
        }

        assertThat(move.progress(federation.view(), federation.publication()).outcome())
                .isEqualTo(Outcome.LeftAlone);
    }

    private ComponentDataStatus data() {
        return Objects.requireNonNull(federation.db().data());
    }
}
