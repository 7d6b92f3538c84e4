package io.qonnect.agent;

import io.qonnect.agent.fence.FenceLease;
import io.qonnect.agent.fence.FenceLeaseController;
import io.qonnect.agent.kubernetes.stores.FenceLeaseStore;
import io.qonnect.agent.kubernetes.stores.FenceLeaseStore.WatchdogLeaseState;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.exclusive.ExclusiveComponentWriteGuard;
import io.qonnect.kb.report.ReportPosition;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads and renews the Leases through which the agent and the {@link Watchdog} keep an exclusive component from running
 * in two clusters at once. Thread safe, except for {@link #renewLeaseIfDue}.
 */
final class FenceLeaseClient implements ExclusiveComponentWriteGuard {
    private final FenceLeaseStore leases;
    private final FenceLeaseController fenceController;

    /**
     * Resource version of the agent's Lease. The value is valid only if {@code isVersionKnown} is true, because a write
     * that got no response may still have changed the Lease.
     */
    private Optional<String> version = Optional.empty();

    private boolean isVersionKnown;

    FenceLeaseClient(FenceLeaseStore leases, String incarnation, Duration heartbeat) {
        this.leases = leases;
        fenceController = new FenceLeaseController(incarnation, heartbeat, System.nanoTime());
    }

    /** Records that Kafka acknowledged a heartbeat. */
    synchronized void acknowledged(long sequence, long sentNanos) {
        fenceController.acknowledged(sequence, sentNanos, System.nanoTime());
    }

    /**
     * Returns the milliseconds without a heartbeat after which the {@link Watchdog} stops the workloads that must never
     * run in two clusters; null = no watchdog is running.
     */
    synchronized @Nullable Long fenceMillis() {
        return fenceController.fenceMillis(System.nanoTime());
    }

    @Override
    public synchronized boolean hasRecentAck() {
        return fenceController.hasRecentAck(System.nanoTime());
    }

    @Override
    public synchronized boolean isCommandFresh(@Nullable ReportPosition position) {
        return fenceController.isCommandFresh(position, System.nanoTime());
    }

    synchronized boolean hasWatchdogLease() {
        return fenceController.hasWatchdogLease();
    }

    synchronized boolean knowsWatchdog() {
        return fenceController.knowsWatchdog(System.nanoTime());
    }

    /**
     * Reads the watchdog's Lease if a read is due, so that even the first heartbeat reports whether there is a
     * watchdog. Thread safe.
     */
    void pollWatchdog() throws ApiFailure {
        if (tryStartWatchdogPoll()) {
            Optional<WatchdogLeaseState> read = leases.watchdog();
            synchronized (this) {
                fenceController.recordWatchdogLease(
                        read.map(WatchdogLeaseState::version).orElse(null),
                        read.map(WatchdogLeaseState::fenceMillis).orElse(0L),
                        System.nanoTime());
            }
        }
    }

    /**
     * Checks for a watchdog and, if there is one, renews the agent's Lease, which the watchdog reads. Called regularly,
     * by one thread.
     */
    void renewLeaseIfDue() throws ApiFailure {
        pollWatchdog();
        Optional<FenceLease> due = dueLeaseRenewal();
        if (due.isPresent()) {
            Optional<String> before = isVersionKnown ? version : leases.agentVersion();
            isVersionKnown = false;
            version = Optional.of(leases.writeAgent(due.get(), before));
            isVersionKnown = true;
            synchronized (this) {
                fenceController.written(System.nanoTime());
            }
        }
    }

    private synchronized boolean tryStartWatchdogPoll() {
        return fenceController.tryStartWatchdogPoll(System.nanoTime());
    }

    private synchronized Optional<FenceLease> dueLeaseRenewal() {
        return fenceController.due(System.nanoTime());
    }
}
