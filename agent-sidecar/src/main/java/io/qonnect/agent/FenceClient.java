package io.qonnect.agent;

import io.qonnect.agent.fence.FenceController;
import io.qonnect.agent.fence.FenceLease;
import io.qonnect.agent.kubernetes.stores.KubeLeases;
import io.qonnect.agent.kubernetes.stores.KubeLeases.Watching;
import io.qonnect.agent.reconcile.ExclusivePermit;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.report.ReportPosition;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Implements the agent's side of the fence for exclusive components, using Leases in the member cluster. Thread safe,
 * except for {@link #renewLeaseIfDue}.
 */
final class FenceClient implements ExclusivePermit {
    private final KubeLeases leases;
    private final FenceController keeper;

    /**
     * Resource version of the agent's Lease. The value is valid only if {@code isVersionKnown} is true, because a write
     * that got no response may still have changed the Lease.
     */
    private Optional<String> version = Optional.empty();

    private boolean isVersionKnown;

    FenceClient(KubeLeases leases, String incarnation, Duration heartbeat) {
        this.leases = leases;
        keeper = new FenceController(incarnation, heartbeat, System.nanoTime());
    }

    /** Records that Kafka acknowledged a heartbeat. */
    synchronized void acknowledged(long sequence, long sentNanos) {
        keeper.acknowledged(sequence, sentNanos, System.nanoTime());
    }

    /**
     * Returns the watchdog's fence timeout in milliseconds, for the next heartbeat; null = the cluster has no watchdog.
     */
    synchronized @Nullable Long fenceMillis() {
        return keeper.fenceMillis(System.nanoTime());
    }

    @Override
    public synchronized boolean hasRecentAck() {
        return keeper.hasRecentAck(System.nanoTime());
    }

    @Override
    public synchronized boolean isCommandFresh(@Nullable ReportPosition position) {
        return keeper.isCommandFresh(position, System.nanoTime());
    }

    synchronized boolean hasWatchdogLease() {
        return keeper.hasWatchdogLease();
    }

    synchronized boolean knowsWatchdog() {
        return keeper.knowsWatchdog(System.nanoTime());
    }

    /**
     * Reads the watchdog's Lease if a read is due, so that even the first heartbeat reports whether there is a
     * watchdog. Thread safe.
     */
    void pollWatchdog() throws ApiFailure {
        if (tryStartWatchdogPoll()) {
            Optional<Watching> read = leases.watchdog();
            synchronized (this) {
                keeper.recordWatchdogLease(
                        read.map(Watching::version).orElse(null),
                        read.map(Watching::fenceMillis).orElse(0L),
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
        Optional<FenceLease> due = dueBeat();
        if (due.isPresent()) {
            Optional<String> before = isVersionKnown ? version : leases.agentVersion();
            isVersionKnown = false;
            version = Optional.of(leases.writeAgent(due.get(), before));
            isVersionKnown = true;
            synchronized (this) {
                keeper.written(System.nanoTime());
            }
        }
    }

    private synchronized boolean tryStartWatchdogPoll() {
        return keeper.tryStartWatchdogPoll(System.nanoTime());
    }

    private synchronized Optional<FenceLease> dueBeat() {
        return keeper.due(System.nanoTime());
    }
}
