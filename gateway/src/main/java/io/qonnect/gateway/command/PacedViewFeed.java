package io.qonnect.gateway.command;

import io.qonnect.client.store.ViewFeed;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Copies the model into a command's view again and again. Between two copies it rests several times as long as the command has worked. */
final class PacedViewFeed implements ViewFeed {
    private static final int REST_FACTOR = 4;
    private static final Duration LONGEST_REST = Duration.ofSeconds(10);

    private final Runnable copy;
    private final Runnable beforeRest;
    private long workingSinceNanos = System.nanoTime();

    PacedViewFeed(Runnable copy, Runnable beforeRest) {
        this.copy = copy;
        this.beforeRest = beforeRest;
    }

    @Override
    public void readToEnd() {
        copy.run();
    }

    @Override
    public void pollMore(Duration atMost) {
        beforeRest.run();
        long earned = Math.min(LONGEST_REST.toNanos(), REST_FACTOR * (System.nanoTime() - workingSinceNanos));
        try {
            TimeUnit.NANOSECONDS.sleep(Math.max(atMost.toNanos(), earned));
        } catch (InterruptedException cancelled) {
            throw CommandRunner.cancelled();
        }
        workingSinceNanos = System.nanoTime();
        copy.run();
    }

    @Override
    public void close() {
        // the view belongs to the command, and the model is not locked
    }
}
