package io.qonnect.testbed.federation;

import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.process.ManagedChildProcess;
import io.qonnect.testbed.process.ReadinessWaiter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** A QONNECT process. It signals that it is ready by creating its ready file. */
public final class ProductProcess extends ManagedChildProcess {
    static final String METRICS = "QONNECT_METRICS_ADDRESS";

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Path readyFile;

    private ProductProcess(ChildProcess proc, Path readyFile) {
        super(proc);
        this.readyFile = readyFile;
    }

    /** Starts the process without waiting. */
    static ProductProcess start(ChildProcessSpec spec, Path readyFile) {
        deleteFile(readyFile);
        return new ProductProcess(ChildProcess.start(spec), readyFile);
    }

    /**
     * Waits until the process is ready. If the process ends first, throws an exception that contains the end of its
     * log.
     */
    public void awaitReady() {
        ReadinessWaiter.await(proc(), TIMEOUT, () -> Files.exists(readyFile));
    }

    /** Returns {@code HOST:PORT} of the metrics; empty if the process serves none. */
    Optional<String> metricsAddress() {
        return Optional.ofNullable(proc().spec().environment().get(METRICS)).filter(address -> !address.isEmpty());
    }

    private static void deleteFile(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException failed) {
            throw new TestbedException("cannot delete " + file, failed);
        }
    }

    @Override
    public void restart() {
        restartWithoutWaiting();
        awaitReady();
    }

    void restartWithoutWaiting() {
        proc().kill();
        deleteFile(readyFile);
        proc().restart();
    }
}
