package io.qonnect.gateway.command;

import io.qonnect.client.RequestFailed;
import java.io.IOException;
import java.io.Writer;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One command's turn to compute, which bounds the memory and the processors that all commands take. The turn ends when the command
 * begins to wait for anything else, such as its client or Kafka.
 */
final class WorkTurn {
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(90);

    /** The number of applications that all commands together may hold, with about 2 kB each. */
    static final int MEMORY = 50_000;

    private final Lanes lanes;
    private final Thread owner = Thread.currentThread();
    private @Nullable Semaphore held;
    private int reserved;

    /** The turns that all commands share. Dry runs plan whole federations, so they have their own, and hold up no listing. */
    record Lanes(Semaphore reads, Semaphore dryRuns, Semaphore memory) {
        static Lanes create() {
            return new Lanes(new Semaphore(2, true), new Semaphore(1, true), new Semaphore(MEMORY));
        }
    }

    WorkTurn(Lanes lanes) {
        this.lanes = lanes;
    }

    /** Waits for a turn to read, unless the command has a turn. */
    void beginRead() {
        if (held == null) {
            begin(lanes.reads());
        }
    }

    void beginDryRun() {
        if (!lanes.dryRuns().equals(held)) {
            end();
            begin(lanes.dryRuns());
        }
    }

    /** Reserves memory for a number of applications, unless the command has some. A slow client keeps it reserved, since its listing stays in memory. */
    void reserve(int applications) {
        int wanted = Math.min(applications, MEMORY);
        if (reserved > 0) {
            return;
        }
        if (!lanes.memory().tryAcquire(wanted)) {
            end();
            acquire(lanes.memory(), wanted);
        }
        reserved = wanted;
    }

    /** Ends the turn, and gives the memory back. */
    void release() {
        end();
        lanes.memory().release(reserved);
        reserved = 0;
    }

    private void begin(Semaphore lane) {
        acquire(lane, 1);
        held = lane;
    }

    private static void acquire(Semaphore from, int permits) {
        try {
            if (!from.tryAcquire(permits, LONGEST_WAIT.toSeconds(), TimeUnit.SECONDS)) {
                throw RequestFailed.unknown(
                        "The gateway is too busy with other commands. It is safe to run this one again.");
            }
        } catch (InterruptedException cancelled) {
            throw CommandRunner.cancelled();
        }
    }

    /** Ends the turn, unless the caller is another thread, such as a spinner's. */
    void end() {
        if (Thread.currentThread().equals(owner) && held != null) {
            held.release();
            held = null;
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
