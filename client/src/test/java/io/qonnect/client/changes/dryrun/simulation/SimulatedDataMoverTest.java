package io.qonnect.client.changes.dryrun.simulation;

import static io.qonnect.client.changes.dryrun.simulation.DataFederation.APP;
import static io.qonnect.client.changes.dryrun.simulation.DataFederation.HOME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.client.analysis.whatif.WhatIfAnswer;
import io.qonnect.client.analysis.whatif.WhatIfEvaluator;
import io.qonnect.client.changes.dryrun.DryRunResult;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.dryrun.ServerDryRun;
import io.qonnect.client.changes.operation.MoveByHand;
import io.qonnect.client.store.ClusterRecords;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.data.Transfer.Step;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingReason;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that dry runs move a component with its data, or say why not. */
class SimulatedDataMoverTest {
    private static WhatIfAnswer ifDrained(DataFederation federation) {
        ClusterRegistration home =
                Objects.requireNonNull(federation.view().clusters().get(HOME));
        return WhatIfEvaluator.ifRegistered(DryRunSnapshot.of(federation.view()), home.asDraining(), federation.now());
    }

    private static DryRunFinalState settle(DataFederation federation, UnaryOperator<DryRunInput> change) {
        DryRunInput present = DryRunSnapshot.of(federation.view()).situation();
        return new DryRunLead(present, federation.now()).settle(change.apply(present));
    }

    private static Decision decision(DryRunFinalState state) {
        return Objects.requireNonNull(state.decisions().get(APP));
    }

    @Test
    void aDrainShowsDestinationSizeAndPause() {
        WhatIfAnswer answer = ifDrained(new DataFederation("keepOld: 2400h"));

        assertThat(answer.blocked()).isEmpty();
        assertThat(answer.moves()).singleElement().satisfies(move -> {
            assertThat(move.from()).isEqualTo(HOME);
            assertThat(move.why()).contains("206 MiB", "20 s");
        });
    }

    @Test
    void aPauseThatIsTooLongHoldsUpTheDrain() {
        assertThat(ifDrained(new DataFederation("maxPause: 5s")).blocked())
                .singleElement()
                .extracting(WhatIfAnswer.Blocked::why)
                .asString()
                .contains("maxPause of 5 s");
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "UNKNOWN")
    void finishesAMoveThatIsUnderWay(Step step) {
        DataFederation federation = new DataFederation("").drain().runUntil(step);
        if (step != Step.Start) {
            federation.progress(10);
        }

        Decision end = decision(settle(federation, same -> same));

        assertThat(end.transfer("db")).isNull();
        assertThat(end.copies()).singleElement().satisfies(copy -> {
            assertThat(copy.state()).isEqualTo(CopyState.Serving);
            assertThat(copy.cluster()).isNotEqualTo(HOME);
        });
    }

    @Test
    void aBackupThatRunsOnlyDelaysAMove() {
        DataFederation federation = new DataFederation("").startBackup();
        assertThat(ifDrained(federation).moves()).hasSize(1);

        assertThat(federation.drain().run(10).decision().pending())
                .anyMatch(pending -> pending.has(PendingReason.JOB_RUNS));
        assertThat(decision(settle(federation, same -> same)).homes()).doesNotContainValue(HOME);
    }

    @Test
    void aLostHomeMeansWaiting() {
        Decision end = decision(settle(
                new DataFederation(""),
                now -> new DryRunInput(
                        now.systemId(), now.epoch(), now.clusters(), now.wishes(), now.decisions(), Set.of(HOME))));

        assertThat(end.copies()).extracting(Copy::cluster).containsExactly(HOME);
        assertThat(end.pending()).singleElement().matches(pending -> pending.has(PendingReason.DATA_KEPT));
    }

    @ParameterizedTest
    @CsvSource({"Need, fog-energy", "Gain, fog-cost"})
    void followsABetterScoreOnlyIfAsked(String moveFor, String home) {
        String document = DataFederation.document("moveFor: " + moveFor, "").replace("energy: 1", "cost: 1");
        Wish cheap = ApplicationReader.read(document.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .wish(8);

        Decision end = decision(settle(
                new DataFederation("moveFor: " + moveFor),
                now -> new DryRunInput(
                        now.systemId(), now.epoch(), now.clusters(), Map.of(APP, cheap), now.decisions(), Set.of())));

        assertThat(end.homes()).containsEntry("db", home);
    }

    @Test
    void aCloneCanTakeData() {
        DataFederation federation = new DataFederation("");
        DryRunInput present = DryRunSnapshot.of(federation.view()).situation();
        DryRunInput changed = present.with(ClusterCloner.of(
                "new", Objects.requireNonNull(present.clusters().get(HOME)), present, federation.now()));
        for (ClusterRecords cluster : present.clusters().values()) {
            changed = changed.with(
                    cluster.with(Objects.requireNonNull(cluster.registration()).asDraining()));
        }

        assertThat(decision(new DryRunLead(present, federation.now()).settle(changed))
                        .homes())
                .containsEntry("db", "new");
    }

    private static DryRunResult moveByHand(String settings) {
        DataFederation federation = new DataFederation(settings);
        MoveByHand move = new MoveByHand(APP, "db", "fog-cost");
        ApplicationSpec moved = move.applyTo(DataFederation.spec(settings, ""));
        DryRunResult outlook = new ServerDryRun(DryRunSnapshot.of(federation.view()))
                .run(new Application(APP, moved).wish(8), List.of())
                .outlook();
        move.requirePossible(federation.view(), moved, outlook);
        return outlook;
    }

    @Test
    void allowsAMoveByHand() {
        DryRunResult outlook = moveByHand("");

        assertThat(outlook.places()).containsExactly(new DryRunResult.Place("db", HOME, "fog-cost", null, null));
        assertThat(outlook.explanation().components().get(0).why())
                .anySatisfy(why -> assertThat(why).contains("206 MiB", "20 s"));
    }

    @Test
    void refusesAMoveByHandWhosePauseIsTooLong() {
        assertThatThrownBy(() -> moveByHand("maxPause: 5s")).hasMessageContainingAll("maxPause", "5 s");
    }
}
