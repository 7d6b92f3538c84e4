package io.qonnect.kb.record;

import io.qonnect.kb.application.DataSpec;
import io.qonnect.kb.data.CompletedTransfer;
import io.qonnect.kb.data.DataReport;
import io.qonnect.kb.data.DataState;
import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.data.FailedTransfer;
import io.qonnect.kb.data.Leftover;
import io.qonnect.kb.data.Snapshot;
import io.qonnect.kb.data.TaskResult;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.data.TransferBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Examples of the records of a move with data. */
final class GoldenDataRecords {
    private static final Instant AT = Instant.parse("2026-01-02T03:04:05.678Z");
    private static final String MOVE = "20260102-030405-678-2";
    private static final List<Snapshot> SNAPSHOTS =
            List.of(new Snapshot("5f1c0a2b", Map.of("data-db-0", "ff46f355e244c4ca"), 4096));
    private static final TaskResult SAVED = new TaskResult("Save/" + MOVE + "/2", null, SNAPSHOTS, 4, 0, null, false);

    private GoldenDataRecords() {}

    static Map<String, Object> all() {
        Transfer move = new TransferBuilder()
                .id(MOVE)
                .source("fog-energy")
                .destination("fog-cost")
                .step(Transfer.Step.Restore)
                .round(2)
                .cause("fog-energy is being drained")
                .forGain(false)
                .total(0.5)
                .why(List.of("db -> fog-cost: it moves with its data."))
                .startedAt(AT)
                .stoppedAt(AT.plusSeconds(30))
                .bytes(4096L)
                .predictedPauseSeconds(16)
                .backup(SAVED)
                .copySeconds(0)
                .generation(0)
                .build();
        DataStatus status = DataStatus.NONE
                .withStay(2)
                .withTransfer(move)
                .withFailures(
                        List.of(new FailedTransfer("edge-cost", Transfer.Step.Prefill, "the disk is too full", AT)))
                .withRetryAt(AT)
                .withLeftovers(
                        List.of(Leftover.claims("cloud-cost", AT), Leftover.snapshots("20260101-030405-678-1", AT)))
                .withLastMove(new CompletedTransfer("cloud-cost", "fog-energy", 4096, 40, 10, 7, 14));
        return Map.of(
                "data-spec",
                DataSpec.of("db-store"),
                "data-status",
                status,
                "data-task",
                DataTask.builder(DataTask.Kind.Restore, 3)
                        .store("db-store")
                        .transfer(MOVE)
                        .round(2)
                        .snapshots(SNAPSHOTS)
                        .build(),
                "data-report",
                new DataReport(DataState.Saved, 2, 4096L, SAVED, null, null));
    }
}
