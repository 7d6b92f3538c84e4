package io.qonnect.agent.fence;

import io.qonnect.kb.report.ReportPosition;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Tracks Kafka's acknowledgements of the agent's heartbeats, to decide whether a command may still start a component
 * that must never run in two clusters. After a gap in the heartbeats, QONNECT's lead process may have started the
 * component in another cluster. A command is therefore valid only if the lead issued it after reading a report that was
 * sent since the last gap.
 *
 * <p>For example, if acknowledgements resume with report 50, a command based on report 48 is too old, and a command
 * based on report 50 is valid. Times are monotonic, in nanoseconds. Not thread safe.
 */
public final class HeartbeatAckTracker {
    private final String incarnation;
    private final long maxGap;
    private boolean anyAcknowledged;
    private long firstSequence;
    private long lastAckedSentAt;

    /**
     * Creates the tracker.
     *
     * @param incarnation random id of this agent's process
     * @param maxGap longest time between two acknowledged heartbeats that does not count as a gap; less than half of
     *     the time after which the watchdog stops workloads
     */
    public HeartbeatAckTracker(String incarnation, long maxGap) {
        this.incarnation = incarnation;
        this.maxGap = maxGap;
    }

    /**
     * Records an acknowledged heartbeat.
     *
     * @param sequence sequence number of its report
     * @param sentAt when the heartbeat was sent
     */
    public void acknowledged(long sequence, long sentAt, long now) {
        if (!hasRecentAck(now)) {
            firstSequence = sequence;
        }
        anyAcknowledged = true;
        lastAckedSentAt = sentAt;
    }

    /** Returns when the newest acknowledged heartbeat was sent; empty = none has been acknowledged. */
    public OptionalLong lastAckedSentAt() {
        return anyAcknowledged ? OptionalLong.of(lastAckedSentAt) : OptionalLong.empty();
    }

    public boolean hasRecentAck(long now) {
        return anyAcknowledged && now - lastAckedSentAt <= maxGap;
    }

    /**
     * Returns whether heartbeats are being acknowledged, and a command was issued after their last gap. An older
     * command is unsafe, because its component may have been started in another cluster during the gap.
     *
     * @param position the last report of this cluster that the command's sender had read
     */
    public boolean isCommandFresh(@Nullable ReportPosition position, long now) {
        return position != null
                && hasRecentAck(now)
                && position.incarnation().equals(incarnation)
                && position.sequence() >= firstSequence;
    }
}
