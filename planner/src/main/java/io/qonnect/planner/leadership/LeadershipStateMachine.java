package io.qonnect.planner.leadership;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.decision.DecisionLogReducer.Verdict;
import io.qonnect.kb.name.Stamp;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The state of one replica in the leadership protocol. A follower that is granted an epoch appends a barrier, the first
 * record of its term. Once the barrier is read back as effective and all other inputs are applied, the replica leads
 * until the term ends ({@link TermEnd}). No I/O; not thread safe. docs/concepts/architecture.md explains how terms fence each
 * other.
 */
public final class LeadershipStateMachine {
    /** Phase of a replica within a term. */
    public enum Phase {
        Follower,
        /** Elected. The record that announces the new epoch was sent to the decision log, but not yet read back. */
        Starting,
        /**
         * The record that announces the new epoch was read back, so earlier leaders are fenced. The replica is still
         * catching up on its input topics, and does not decide yet.
         */
        Folding,
        Leading
    }

    private final TermTimeouts times;
    private final String systemId;
    private Phase phase = Phase.Follower;
    private long epoch;
    private String term = "";
    private long nextSeq;
    private long mayActUntil;
    private long answeredAt;
    private long ackedAt;
    private long advancedAt;
    private long barrierAt;
    private boolean caughtUp;

    /** Append times of unacknowledged records, by sequence number. */
    private final TreeMap<Long, Long> unacked = new TreeMap<>();

    public LeadershipStateMachine(TermTimeouts times, String systemId) {
        this.times = times;
        this.systemId = systemId;
    }

    /**
     * Starts a leadership term after this replica has won the election. On success, the caller must append the record
     * that announces the new epoch ({@link Decision#barrier}), numbered by {@link #next}.
     *
     * @param granted the new epoch, which must exceed every epoch in the decision log
     * @return why the term cannot begin; empty = it has begun
     */
    public Optional<TermEnd> granted(long granted, String termId, DecisionLogReducer reducer, long nanos) {
        String logSystem = reducer.systemId().orElse(systemId);
        if (!logSystem.equals(systemId)) {
            return floor("the log is of system \"" + logSystem + "\", and this is \"" + systemId + "\"");
        }
        if (granted <= reducer.epoch()) {
            return floor("epoch " + granted + " is not above " + reducer.epoch()
                    + ", the highest of the log: etcd was replaced or restored; run: qonnect adopt-etcd");
        }
        if (reducer.isBehind()) {
            return newerLog();
        }
        phase = Phase.Starting;
        epoch = granted;
        term = termId;
        nextSeq = 0;
        caughtUp = false;
        unacked.clear();
        answeredAt = nanos;
        ackedAt = nanos;
        advancedAt = nanos;
        barrierAt = nanos;
        return Optional.empty();
    }

    private static Optional<TermEnd> newerLog() {
        return Optional.of(new TermEnd(
                TermEnd.Reason.NewerLog,
                "the log of decisions has records that only a newer version understands; bring this"
                        + " replica to that version"));
    }

    private static Optional<TermEnd> floor(String detail) {
        return Optional.of(new TermEnd(TermEnd.Reason.EpochFloor, detail));
    }

    /** Returns the epoch and sequence number for the next record that this lead appends. */
    public Stamp next() {
        return new Stamp(epoch, nextSeq);
    }

    /** Records that the next record is being appended. */
    public void onAppended(long nanos) {
        unacked.put(nextSeq, nanos);
        nextSeq++;
    }

    public void onAcked(Stamp stamp, long nanos) {
        if (stamp.epoch() == epoch) {
            unacked.remove(stamp.seq());
            ackedAt = nanos;
        }
    }

    /**
     * Checks whether a record read from the decision log ends this replica's leadership, and if so returns why. It ends
     * if another leader has taken over, if a record that only a newer version understands has taken effect, or if readers
     * ignore a record of this leader other than a duplicate. Reading back this leader's first record completes the phase
     * Starting, so a replica that was elected while it lagged has checked every earlier record before it acts.
     */
    public Optional<TermEnd> onDecisionRead(Decision decision, Verdict verdict) {
        if (phase == Phase.Follower) {
            return Optional.empty();
        }
        if (verdict == Verdict.Unreadable) {
            return newerLog();
        }
        boolean own = decision.epoch() == epoch && decision.term().equals(term);
        if (!own) {
            return foreign(decision, verdict);
        }
        if (verdict == Verdict.Effective) {
            if (phase == Phase.Starting) {
                phase = Phase.Folding;
            }
            return Optional.empty();
        }
        if (verdict == Verdict.Duplicate) {
            return Optional.empty();
        }
        boolean floor = decision.seq() == 0 && (verdict == Verdict.StaleEpoch || verdict == Verdict.ForeignSystem);
        return Optional.of(new TermEnd(
                floor ? TermEnd.Reason.EpochFloor : TermEnd.Reason.NotEffective,
                "record " + decision.stamp().text() + " of this lead came back as " + verdict));
    }

    private Optional<TermEnd> foreign(Decision decision, Verdict verdict) {
        if (verdict != Verdict.Effective || decision.epoch() < epoch) {
            return Optional.empty();
        }
        boolean higher = decision.epoch() > epoch;
        return Optional.of(new TermEnd(
                higher ? TermEnd.Reason.HigherEpoch : TermEnd.Reason.ForeignBarrier,
                higher
                        ? "epoch " + decision.epoch() + " of " + decision.lead() + " is above the own " + epoch
                        : "the barrier of epoch " + epoch + " is that of " + decision.lead()));
    }

    /**
     * Records that the newly elected replica has caught up on its input topics. This is one of the two conditions of
     * {@link #tryStartLeading}, which may be met in either order.
     */
    public void onCaughtUp() {
        caughtUp = phase != Phase.Follower;
    }

    /**
     * Enters the phase Leading if this replica has read back its first record in the decision log and has caught up on
     * its input topics. Returns whether this call changed the phase, which happens once per term.
     */
    public boolean tryStartLeading() {
        if (phase != Phase.Folding || !caughtUp) {
            return false;
        }
        phase = Phase.Leading;
        return true;
    }

    /** Sets the time until which the lease allows acting. A later renewal resumes a paused term. */
    public void onRenewed(long until) {
        mayActUntil = until;
    }

    /**
     * Checks the end offset of the decision log for lost records. Returns a reason to give up leadership if the log now
     * ends before records that this replica has already read.
     *
     * @param folded offset up to which this replica had read the log when it requested the end offset
     */
    public Optional<TermEnd> logEnd(long endOffset, long folded, long nanos) {
        answeredAt = nanos;
        return phase != Phase.Follower && endOffset < folded
                ? Optional.of(new TermEnd(
                        TermEnd.Reason.LogBehind, "the log ends at " + endOffset + ", and " + folded + " was folded"))
                : Optional.empty();
    }

    /**
     * Returns a reason to give up leadership if the broker of the decision log has not answered, or has not
     * acknowledged an append, within the timeout. Called after each batch of inputs.
     */
    public Optional<TermEnd> advance(long nanos) {
        if (phase == Phase.Follower) {
            return Optional.empty();
        }
        if (nanos - advancedAt > times.logSilence() / 2) {
            // this replica was paused or busy for over half the timeout, so restart the timeout: an answer may be
            // unread, and no new request was sent
            answeredAt = nanos;
            ackedAt = nanos;
        }
        advancedAt = nanos;
        if (nanos - lastResponseAt() >= times.logSilence()) {
            return silent("the leader of the log has not answered", nanos - lastResponseAt());
        }
        if (!unacked.isEmpty() && nanos - waitsSince() >= times.logSilence()) {
            return silent("record " + epoch + "." + unacked.firstKey() + " is not acknowledged", nanos - waitsSince());
        }
        return Optional.empty();
    }

    /**
     * Returns the time of the last answer from the log's partition leader. Acknowledged appends count as answers,
     * because during a burst a request for the end offset is queued behind the appends.
     */
    private long lastResponseAt() {
        return Math.max(answeredAt, ackedAt);
    }

    /**
     * Returns the time since which an append has been waiting without any acknowledgement. Every acknowledgement resets
     * this time, because a log that is working through a burst is slow, not unresponsive.
     */
    private long waitsSince() {
        return Math.max(ackedAt, unacked.firstEntry().getValue());
    }

    private static Optional<TermEnd> silent(String what, long nanos) {
        return Optional.of(new TermEnd(TermEnd.Reason.LogSilent, what + " for " + nanos / 1_000_000 + " ms"));
    }

    /** Returns when {@link #advance} must be called at the latest; Long.MAX_VALUE for a follower. */
    public long wakeAt() {
        if (phase == Phase.Follower) {
            return Long.MAX_VALUE;
        }
        long log = lastResponseAt() + times.logSilence();
        return unacked.isEmpty() ? log : Math.min(log, waitsSince() + times.logSilence());
    }

    /**
     * Whether another barrier (the lead's periodic marker in the decision log) must be appended now. Returns true once
     * per interval.
     */
    public boolean barrierDue(long nanos) {
        if (phase != Phase.Leading || nanos - barrierAt < times.barrierEvery()) {
            return false;
        }
        barrierAt = nanos;
        return true;
    }

    /** Ends the term and makes this replica a follower. */
    public void end() {
        phase = Phase.Follower;
        unacked.clear();
    }

    /** Whether decisions may be made now: this replica leads, and its lease is valid. */
    public boolean mayDecide(long nanos) {
        return phase == Phase.Leading && nanos < mayActUntil;
    }

    /** Whether commands may be sent now: this term's first record was read back, and the lease is valid. */
    public boolean maySend(long nanos) {
        return (phase == Phase.Folding || phase == Phase.Leading) && nanos < mayActUntil;
    }

    public Phase phase() {
        return phase;
    }

    public long epoch() {
        return epoch;
    }

    public String term() {
        return term;
    }

    /** Returns the number of unacknowledged records. */
    public int inFlight() {
        return unacked.size();
    }
}
