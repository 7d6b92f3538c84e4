package io.qonnect.client.install;

import io.qonnect.client.RequestFailed;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Repeats a look at a cluster, and prints each new line of progress once. */
final class Poller {
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private final long start = System.nanoTime();
    private final Set<String> printed = new HashSet<>();
    private final Consumer<String> progress;

    Poller(Consumer<String> progress) {
        this.progress = progress;
    }

    Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - start);
    }

    /** Pauses before the next look. Returns false instead if the time is up. */
    boolean retry(Duration limit, List<String> awaited) {
        if (elapsed().compareTo(limit) >= 0) {
            return false;
        }
        awaited.stream().filter(printed::add).forEach(line -> progress.accept("  " + line));
        try {
            Thread.sleep(PAUSE.toMillis());
            return true;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw RequestFailed.unknown("Stopped while waiting.");
        }
    }
}
