package io.qonnect.streams.intake.kafka;

import io.qonnect.streams.core.StreamEffect;
import io.qonnect.streams.intake.IntakeCore;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Detects that the topic {@code specs} was recreated or truncated, by comparing its end offset with the offset of the
 * newest accepted record. Does not block. Used only by the task's thread.
 */
final class SpecsTopicTruncationCheck {
    private final IntakeCore core;
    private final Supplier<CompletableFuture<Long>> end;

    /**
     * Offset of the newest accepted record at the time when the end offset was requested. The end offset of an intact
     * {@code specs} topic is greater.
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
     * Returns a warning event if the end offset has arrived and shows that {@code specs} has lost records. Otherwise
     * returns an empty list. A failed query is ignored, because {@link #startQuery} is called periodically.
     */
    List<StreamEffect> pollResult() {
        CompletableFuture<Long> now = answer;
        if (now == null || !now.isDone()) {
            return List.of();
        }
        answer = null;
        return now.isCompletedExceptionally() ? List.of() : core.checkInboxEnd(now.join(), newest);
    }
}
