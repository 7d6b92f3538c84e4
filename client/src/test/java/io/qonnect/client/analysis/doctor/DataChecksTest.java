package io.qonnect.client.analysis.doctor;

import static io.qonnect.client.analysis.doctor.ExpectedFinding.warning;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.analysis.doctor.Finding.Area;
import io.qonnect.client.changes.dryrun.simulation.DataFederation;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.cluster.DataSupport;
import io.qonnect.kb.data.Transfer.Step;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataChecksTest {
    private final DataFederation federation = new DataFederation("");

    private List<Finding> findings(long secondsLater) {
        return findings(federation, secondsLater);
    }

    private static List<Finding> findings(DataFederation federation, long secondsLater) {
        DiagnosisInput other = Fixture.healthy().input();
        FederationView view = federation.view();
        DiagnosisInput input = new DiagnosisInput(
                other.commands(),
                true,
                federation.now().plusSeconds(secondsLater),
                other.kafka(),
                other.etcd(),
                view,
                view.highestReferencedStamp(),
                List.of());
        return FindingStandards.checked(Diagnosis.ofWorkloads(input, AppStatus.all(view), any -> true, false));
    }

    @ParameterizedTest
    @CsvSource({"Seed, 3600", "Prefill, 3600", "Save, 30", "Restore, 30", "Start, 30"})
    void aMoveAsPlannedIsNoFinding(Step step, long seconds) {
        federation.drain().runUntil(step);

        assertThat(findings(seconds)).isEmpty();
    }

    @Test
    void aPauseThatNoLeadEndsIsAProblem() {
        federation.drain().runUntil(Step.Restore);

        assertThat(findings(600)).extracting(Finding::runbook).containsExactly(RunbookEntry.PAUSE_OVERDUE);
    }

    @Test
    void aFailedMoveIsOneFindingUntilTheComponentMayStay() {
        federation
                .drain()
                .runUntil(Step.Seed)
                .fail("The bucket does not exist.")
                .run(2);
        assertThat(findings(0)).extracting(Finding::runbook).containsExactly(RunbookEntry.DATA_MOVE_FAILED);

        assertThat(findings(0))
                .satisfiesExactly(
                        warning(Area.applications, RunbookEntry.DATA_MOVE_FAILED, "shop/db", "bucket", "fog-energy"));

        federation.declare(open -> open).run(2);
        assertThat(findings(0)).isEmpty();
    }

    @Test
    void aFailedMoveStaysAFindingIfTheComponentMovesForGains() {
        DataFederation eager = new DataFederation("moveFor: Gain");
        eager.drain()
                .runUntil(Step.Seed)
                .fail("The bucket does not exist.")
                .declare(open -> open)
                .run(2);

        assertThat(findings(eager, 0)).extracting(Finding::runbook).containsExactly(RunbookEntry.DATA_MOVE_FAILED);
    }

    @Test
    void anObstacleIsAFindingBeforeAnyMove() {
        federation.measure("the PVC data-db-0 is being deleted");

        assertThat(findings(0)).extracting(Finding::runbook).containsExactly(RunbookEntry.DATA_CANNOT_MOVE);
    }

    @Test
    void aQueuedMoveIsNoFinding() {
        federation.showQueued();

        assertThat(findings(3600)).isEmpty();
    }

    @Test
    void reportsSnapshotsThatCannotBeDeleted() {
        federation.drain().runUntil(Step.Seed).declare(open -> open).run(1).fail("Access denied.");

        assertThat(findings(0)).extracting(Finding::runbook).containsExactly(RunbookEntry.SNAPSHOTS_KEPT);
    }

    @Test
    void asksForAnUpgradeIfNoAgentCanMoveData() {
        assertThat(findings(new DataFederation("", null), 600))
                .extracting(Finding::runbook)
                .containsExactly(RunbookEntry.NO_DATA_MOVER);
    }

    @Test
    void asksForAStorageClassIfNoClusterHasOne() {
        assertThat(findings(new DataFederation("", new DataSupport(List.of("fast"), false)), 600))
                .extracting(Finding::runbook)
                .containsExactly(RunbookEntry.NO_STORAGE_CLASS);
    }

    @Test
    void aCleanUpThatDoesNotEndIsStuck() {
        federation.drain().runUntil(Step.Prefill).fail("The disk is full.").run(1);

        assertThat(findings(3600))
                .satisfiesOnlyOnce(warning(
                        Area.applications, RunbookEntry.COPY_STUCK, "shop/db", "fog-cost", "cleaning up", "60 min"));
    }
}
