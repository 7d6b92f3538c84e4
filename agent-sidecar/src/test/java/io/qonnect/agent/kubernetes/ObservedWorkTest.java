package io.qonnect.agent.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.agent.inventory.EntryDetails;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.BatchJobFinder;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.report.BatchJobStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests with a CronJob named x that runs every minute. Its Job for 10:00 is named x-29454360. */
class ObservedWorkTest {
    private static final ObjectRef CRON_JOB = new ObjectRef("batch/v1", "CronJob", "shop", "x");
    private static final Instant TEN = Instant.parse("2026-01-01T10:00:00Z");

    private final ClusterFixture cluster = new ClusterFixture();

    private BatchJobStatus work() {
        InventoryEntry entry = new InventoryEntry(
                ClusterFixture.STAMP,
                1,
                Command.Action.Run,
                List.of(CRON_JOB),
                null,
                Map.of(),
                Set.of(),
                List.of(),
                false,
                false,
                EntryDetails.NONE);
        return BatchJobFinder.running(
                cluster.observed,
                OwnershipLabeler.owner(ClusterFixture.KEY),
                entry,
                List.of(),
                job -> false,
                cronJob -> false);
    }

    @Test
    void readsTheLastAndTheActiveRunFromTheStatus() {
        cluster.object(
                "batch/v1",
                "CronJob",
                "lastScheduleTime: '2026-01-01T10:00:00Z', active: [{kind: Job, name: x-29454360}]");

        assertThat(work().schedules())
                .extracting(BatchJobStatus.Schedule::lastRun)
                .containsExactly(TEN);
        assertThat(work().runs()).containsExactly(new BatchJobStatus.Run("x-29454360", "x", null, false));
    }

    /**
     * The CronJob's status may lack its last run: the controller's status update fails if the CronJob was suspended
     * after the controller had read it.
     */
    @Test
    void findsARunThatTheControllerFailedToRecord() {
        cluster.object("batch/v1", "CronJob", "lastScheduleTime: '2026-01-01T09:59:00Z'")
                .pod("x-29454360-a", "x-29454360", "", "", "phase: Running");
        assertThat(work().schedules())
                .extracting(BatchJobStatus.Schedule::lastRun)
                .containsExactly(TEN);
        assertThat(work().runs()).extracting(BatchJobStatus.Run::name).containsExactly("x-29454360");

        cluster.pod("x-29454360-a", "x-29454360", "", "", "phase: Succeeded");
        assertThat(work().schedules())
                .extracting(BatchJobStatus.Schedule::lastRun)
                .containsExactly(TEN);
        assertThat(work().runs()).isEmpty();
    }

    @Test
    void marksARunWhoseImageCannotBePulled() {
        cluster.object("batch/v1", "CronJob", "")
                .pod(
                        "x-29454360-a",
                        "x-29454360",
                        "",
                        "",
                        "containerStatuses: [{name: main, state: {waiting: {reason: ImagePullBackOff}}}]");

        assertThat(work().runs()).extracting(BatchJobStatus.Run::stuck).containsExactly(true);
    }

    @Test
    void remembersTheLastRunOfADeletedCronJob() {
        cluster.object("batch/v1", "CronJob", "lastScheduleTime: '2026-01-01T10:00:00Z'")
                .observed
                .objectGone(CRON_JOB);

        assertThat(BatchJobFinder.stopped(cluster.observed, OwnershipLabeler.owner(ClusterFixture.KEY))
                        .schedules())
                .containsExactly(TestRecords.schedule("x", true, TEN, Instant.EPOCH));
    }
}
