package io.qonnect.streams.kafka;

import io.qonnect.telemetry.ReadyFile;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the ready file, which exists while both Kafka Streams applications of the process are running. Thread safe.
 */
public final class ReadyFileUpdater {

    private static final int APPLICATIONS = 2;

    private final ReadyFile file;
    private final Set<String> running = new HashSet<>();
    private final Runnable onFailure;
    private boolean closed;

    /**
     * Creates a tracker for the given ready file.
     *
     * @param onFailure called when an application fails before {@link #clear}
     */
    public ReadyFileUpdater(@Nullable Path file, Runnable onFailure) {
        this.file = new ReadyFile(file);
        this.onFailure = onFailure;
    }

    public void failed() {
        if (!isClosed()) {
            onFailure.run();
        }
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    public synchronized void set(String application, boolean runs) {
        if (runs) {
            running.add(application);
        } else {
            running.remove(application);
        }
        write();
    }

    public synchronized boolean isReady() {
        return !closed && running.size() == APPLICATIONS;
    }

    /** Removes the file for good, as the process is about to end. */
    public synchronized void clear() {
        closed = true;
        write();
    }

    private void write() {
        if (isReady()) {
            file.create();
        } else {
            file.remove();
        }
    }
}
