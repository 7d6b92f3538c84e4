package io.qonnect.agent.fence;

import java.util.Optional;
import java.util.OptionalLong;

/** Decides when the agent renews its {@link FenceLease}. Times are monotonic, in nanoseconds. Not thread safe. */
public final class LeaseRenewalTimer {
    private final String incarnation;
    private long next;
    private long writtenAt;

    public LeaseRenewalTimer(String incarnation) {
        this.incarnation = incarnation;
    }

    /**
     * Returns the Lease renewal to write now; empty = none is due.
     *
     * @param lastAckedSentAt when the newest acknowledged heartbeat was sent; empty = none has been acknowledged
     * @param every minimum time between two renewals
     */
    public Optional<FenceLease> due(OptionalLong lastAckedSentAt, long now, long every) {
        boolean due = next == 0
                || (lastAckedSentAt.isPresent()
                        && lastAckedSentAt.getAsLong() - writtenAt >= 0
                        && now - writtenAt >= every);
        return due ? Optional.of(new FenceLease(incarnation, next)) : Optional.empty();
    }

    /**
     * Records that the renewal returned by {@link #due} was written to the Lease. A write that got no response is not
     * recorded, so that the write is repeated.
     */
    public void written(long answeredAt) {
        next++;
        writtenAt = answeredAt;
    }
}
