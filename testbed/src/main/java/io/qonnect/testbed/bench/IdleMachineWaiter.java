package io.qonnect.testbed.bench;

import io.qonnect.testbed.bench.proc.CpuTicks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Waits until the machine is mostly idle. Processes that a run killed are restarted on the same machine, and a starting
 * control plane uses all cores for some seconds, which would distort the next run.
 */
public final class IdleMachineWaiter {
    private static final double MAX_SHARE = 0.6;
    private static final int IDLE_SECONDS = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Consumer<String> progressLog;
    private final List<Double> shares = new ArrayList<>();

    public IdleMachineWaiter(Consumer<String> progressLog) {
        this.progressLog = progressLog;
    }

    /**
     * Returns after three consecutive seconds with at most 60 % of the cores in use. Gives up after 30 s and reports
     * that.
     */
    public void await() throws InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        CpuTicks before = CpuTicks.now();
        double share = 1;
        int idleSamples = 0;
        while (idleSamples < IDLE_SECONDS && System.nanoTime() - end < 0) {
            Thread.sleep(1_000); // interval of the CPU measurement
            CpuTicks now = CpuTicks.now();
            share = now.shareSince(before);
            before = now;
            idleSamples = share <= MAX_SHARE ? idleSamples + 1 : 0;
        }
        if (idleSamples < IDLE_SECONDS) {
            progressLog.accept(
                    "the machine does not become idle: " + Math.round(100 * share) + " % of its cores are in use");
        }
        shares.add(BenchmarkReportFactory.rounded(share));
    }

    /** Returns the share of all cores in use just before each run. */
    public List<Double> shares() {
        return List.copyOf(shares);
    }
}
