package io.qonnect.agent;

import io.qonnect.agent.fence.FenceKeeper;
import io.qonnect.agent.fence.FenceLease;
import io.qonnect.agent.kubernetes.KubeLeases;
import io.qonnect.agent.kubernetes.KubeLeases.Watching;
import io.qonnect.agent.reconcile.ApiFailure;
import io.qonnect.agent.reconcile.ExclusivePermit;
import io.qonnect.kb.report.ReportPosition;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the agent's part of the fence around exclusive components, using Leases in the member cluster. Thread safe,
 * except for {@link #turn}.
 */
final class FenceClient implements ExclusivePermit {
    private final KubeLeases leases;
    private final FenceKeeper keeper;

    /** Version of the agent's Lease. Valid only if {@code isVersionKnown}, as a write may have gone unanswered. */
    private Optional<String> version = Optional.empty();

    private boolean isVersionKnown;

    FenceClient(KubeLeases leases, String incarnation, Duration heartbeat) {
        this.leases = leases;
        keeper = new FenceKeeper(incarnation, heartbeat, System.nanoTime());
    }

    /** Records that Kafka acknowledged a heartbeat. */
    synchronized void acknowledged(long sequence, long sentNanos) {
        keeper.acknowledged(sequence, sentNanos, System.nanoTime());
    }

    /** Returns the watchdog's fence in milliseconds, for the next heartbeat; null = the cluster has no watchdog. */
    synchronized @Nullable Long fenceMillis() {
        return keeper.fenceMillis(System.nanoTime());
    }

    @Override
    public synchronized boolean isHeard() {
        return keeper.isHeard(System.nanoTime());
    }

    @Override
    public synchronized boolean isAnswered(@Nullable ReportPosition heard) {
        return keeper.isAnswered(heard, System.nanoTime());
    }

    synchronized boolean knowsWatchdog() {
        return keeper.knowsWatchdog(System.nanoTime());
    }

    /** Looks for the watchdog if that is due. The first heartbeat already reports whether there is one. Thread safe. */
    void look() throws ApiFailure {
        if (looks()) {
            Optional<Watching> read = leases.watchdog();
            synchronized (this) {
                keeper.saw(
                        read.map(Watching::version).orElse(null),
                        read.map(Watching::fenceMillis).orElse(0L),
                        System.nanoTime());
            }
        }
    }

    /**
     * Looks for the watchdog and, if there is one, renews the agent's Lease for it. Called regularly, by one thread.
     */
    void turn() throws ApiFailure {
        look();
        Optional<FenceLease> due = due();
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

    private synchronized boolean looks() {
        return keeper.looks(System.nanoTime());
    }

    private synchronized Optional<FenceLease> due() {
        return keeper.due(System.nanoTime());
    }
}
