package io.qonnect.gateway.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class WorkTurnTest {
    private final WorkTurn.Lanes lanes = WorkTurn.Lanes.create();

    @Test
    void aCommandThatWaitsForMemoryHoldsUpNoSmallerOne() {
        WorkTurn stalled = new WorkTurn(lanes);
        stalled.reserve(WorkTurn.MEMORY - 10);
        CompletableFuture<Void> large = CompletableFuture.runAsync(
                () -> {
                    WorkTurn turn = new WorkTurn(lanes);
                    turn.beginRead();
                    turn.reserve(2 * WorkTurn.MEMORY);
                    turn.release();
                },
                task -> new Thread(task).start());
        await().until(lanes.memory()::hasQueuedThreads);
        assertThat(lanes.reads().availablePermits()).isEqualTo(2);
        WorkTurn small = new WorkTurn(lanes);
        small.reserve(10);
        small.release();
        assertThat(large).isNotDone();
        stalled.release();
        large.join();
        assertThat(lanes.memory().availablePermits()).isEqualTo(WorkTurn.MEMORY);
    }

    @Test
    void aDryRunGivesUpItsTurnToRead() {
        WorkTurn turn = new WorkTurn(lanes);
        turn.beginRead();
        turn.beginDryRun();
        turn.beginRead();
        assertThat(List.of(lanes.reads().availablePermits(), lanes.dryRuns().availablePermits()))
                .containsExactly(2, 0);
    }
}
