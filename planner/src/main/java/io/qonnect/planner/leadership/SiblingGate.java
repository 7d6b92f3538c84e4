package io.qonnect.planner.leadership;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.SpreadRecords;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Delays a federation's first second copy of a component until every standby has read a record that only releases with
 * {@code spread} understand. An earlier release checks for such records only at the moment of its election. If it
 * lagged then, it would lead, and stop all copies of a component but one. A lead that starts later reads the log
 * before it stands for election.
 *
 * <p>Nothing is delayed if no earlier release has written to the log since its very first record. Every replica feeds
 * its gate all records, so a change of lead does not start the delay again. No I/O; not thread safe.
 */
public final class SiblingGate {
    private final long delay;
    private boolean anyRead;
    private boolean earlierLeadPossible;

    /** The time from which siblings may start; empty = no application has a record that begins the delay. */
    private OptionalLong opensAt = OptionalLong.empty();

    public SiblingGate(Duration delay) {
        this.delay = delay.toNanos();
    }

    /** Takes note of who wrote a record of the log, whether or not the record takes effect. */
    public void onRecord(long offset, boolean ofEarlierRelease) {
        // the records that a trim has deleted may have been those of an earlier release
        earlierLeadPossible |= ofEarlierRelease || (!anyRead && offset > 0);
        anyRead = true;
    }

    /** Takes note of a record that has taken effect, and that {@code spread} includes already. */
    public void onEffective(Decision decision, SpreadRecords spread, long nanos) {
        if (spread.applications().isEmpty()) {
            // the log is about to be trimmed, after which an earlier release may join again
            opensAt = OptionalLong.empty();
        } else if (decision.copies().stream().anyMatch(copy -> copy.slotId() != null)) {
            opensAt = OptionalLong.of(Long.MIN_VALUE);
        } else if (opensAt.isEmpty()) {
            opensAt = OptionalLong.of(nanos + delay);
        }
    }

    /** Returns the monotonic time from which a component may get further slots, as far as is known at {@code nanos}. */
    public long opensAt(long nanos) {
        return earlierLeadPossible && delay > 0 ? opensAt.orElse(nanos + delay) : Long.MIN_VALUE;
    }
}
