package io.qonnect.gateway.command;

import io.qonnect.client.RequestFailed;
import java.io.IOException;
import java.io.Writer;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** One command's turn at the dry runs, which plan whole federations and so take much memory. Only the command's thread can end the turn. */
final class DryRunTurn {
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(90);

    private final Semaphore turns;
    private final Thread owner = Thread.currentThread();
    private boolean held;

    DryRunTurn(Semaphore turns) {
        this.turns = turns;
    }

    void begin() {
        try {
            held = held || turns.tryAcquire(LONGEST_WAIT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException cancelled) {
            throw CommandRunner.cancelled();
        }
        if (!held) {
            throw RequestFailed.notAccepted(
                    "The gateway is busy with the dry runs of others, so nothing was changed. Try again later.");
        }
    }

    void end() {
        if (Thread.currentThread().equals(owner) && held) {
            held = false;
            turns.release();
        }
    }

    /** Returns a writer that ends the turn before it writes, because a client may take any time to read. */
    Writer endingBefore(Writer client) {
        return new Writer() {
            @Override
            public void write(char[] text, int from, int length) throws IOException {
                end();
                client.write(text, from, length);
            }

            @Override
            public void flush() throws IOException {
                end();
                client.flush();
            }

            @Override
            public void close() throws IOException {
                flush();
            }
        };
    }
}
