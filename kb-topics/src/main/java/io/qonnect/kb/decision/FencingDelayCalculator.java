package io.qonnect.kb.decision;

import io.qonnect.kb.report.Heartbeat;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Computes how long failover must wait for a component that must never run twice. A watchdog process in the unreachable
 * cluster stops the component, so the wait is the watchdog's timeout, plus the pods' grace period, plus a margin. This
 * assumes that kubelets reach their API server and that clocks run at the same rate.
 */
public final class FencingDelayCalculator {
    /** Margin for detecting that a cluster's agent is silent, and for stopping the pods. */
    public static final Duration MARGIN = Duration.ofSeconds(5);

    private FencingDelayCalculator() {}

    /**
     * Returns how long after a cluster's last acknowledged heartbeat the component may start elsewhere.
     *
     * @param last the last heartbeat; null = none was ever read
     * @return empty = no waiting time is safe, because the copy is not exclusive in that cluster or the cluster has no
     *     watchdog
     */
    public static Optional<Duration> after(Copy copy, @Nullable Heartbeat last) {
        Integer grace = copy.graceSeconds();
        Long fence = last == null ? null : last.fenceMillis();
        return grace == null || fence == null
                ? Optional.empty()
                : Optional.of(Duration.ofMillis(fence).plusSeconds(grace).plus(MARGIN));
    }
}
