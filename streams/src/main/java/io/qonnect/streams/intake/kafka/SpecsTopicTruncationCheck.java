package io.qonnect.streams.intake.kafka;

import io.qonnect.streams.core.Effect;
import io.qonnect.streams.intake.IntakeCore;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Compares the end offset of the topic {@code specs} with the newest accepted generation, without blocking. Used only
 * by the task's thread.
 */
final class SpecsTopicTruncationCheck {
    private final IntakeCore core;
    private final Supplier<CompletableFuture<Long>> end;

    /**
     * Newest accepted generation at the time when the end offset was requested. The end offset of an intact
     * {@code specs} topic is greater than this generation.
     */
    private long newest;

    private @Nullable CompletableFuture<Long> answer;

    SpecsTopicTruncationCheck(IntakeCore core, Supplier<CompletableFuture<Long>> end) {
        this.core = core;
        this.end = end;
    }

    void startQuery() {
        newest = core.newest();
        answer = end.get();
    }

    /**
     * Returns the effects of the comparison once the end offset has arrived; until then, returns an empty list. A
     * failed query is repeated with the next periodic check.
     */
    List<Effect> pollResult() {
        CompletableFuture<Long> now = answer;
        if (now == null || !now.isDone()) {
            return List.of();
        }
        answer = null;
        return now.isCompletedExceptionally() ? List.of() : core.checkInboxEnd(now.join(), newest);
    }
}
