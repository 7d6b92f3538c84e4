package io.qonnect.kb.decision;

import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Replays the topic {@code decisions} to find the current decision of every application, ignoring duplicates and late
 * writes of former leads. No other class determines which records take effect. Pass it every record in order, from the
 * start of the topic. Not thread safe.
 *
 * <p>Each lead's term has a number, the epoch. Records below the highest accepted epoch are ignored. A higher epoch
 * must begin with a {@link Decision.Kind#Barrier} record with sequence number 0. Each further record of the epoch must
 * have the next sequence number, and the same term id as that first record.
 *
 * <p>Old records may have been deleted, so the first Barrier record in the topic may have any sequence number. A model
 * checker verifies these rules, as docs/development/verification.md describes.
 */
public final class DecisionLogReducer {
    /** Whether a record of the decision log takes effect, or why it is ignored. */
    public enum Verdict {
        /** The record takes effect: it is the next one of the newest lead. */
        Effective,
        /** The sequence number was already seen in this epoch. */
        Duplicate,
        /** A former lead wrote the record: its epoch is below the highest seen. */
        StaleEpoch,
        /** An earlier record of the lead's term is missing, such as the marker that starts the term. */
        Gap,
        /** Two leads used the same epoch number, and this record is from the one whose first record came later. */
        ForeignTerm,
        /** Another installation wrote the record: its system id differs from the first one in the log. */
        ForeignSystem,
        /**
         * The record cannot be decoded, or has a kind that only a newer version knows. A newer version may count such a
         * record as effective, which {@link #isBehind} reports.
         */
        Unreadable
    }

    private final Map<AppKey, Decision> newest = new TreeMap<>();
    private final SpreadRecords spread = new SpreadRecords();
    private long epoch = -1;
    private long seq = -1;
    private String term = "";
    private @Nullable String systemId;
    private long nextOffset;
    private boolean behind;

    /**
     * Applies a record if it is the next one of the current lead, or starts the term of a newer lead. Returns whether
     * the record took effect, or why it was ignored. Offsets must increase from call to call.
     */
    public Verdict accept(long offset, Decision decision) {
        if (offset < nextOffset) {
            throw new IllegalArgumentException("offset " + offset + " was folded already; next is " + nextOffset);
        }
        nextOffset = offset + 1;
        Verdict verdict = evaluate(decision);
        if (verdict != Verdict.Effective) {
            return verdict;
        }
        applyEffective(decision);
        if (decision.kind() == Decision.Kind.UNKNOWN) {
            behind = true;
            return Verdict.Unreadable;
        }
        spread.accept(offset, decision);
        return verdict;
    }

    /** Skips a record that could not be decoded. */
    public Verdict acceptUnreadable(long offset) {
        nextOffset = Math.max(nextOffset, offset + 1);
        return Verdict.Unreadable;
    }

    private Verdict evaluate(Decision d) {
        if (d.epoch() < epoch) {
            return Verdict.StaleEpoch;
        }
        return d.epoch() > epoch ? evaluateNewTerm(d) : evaluateSameEpoch(d);
    }

    private Verdict evaluateNewTerm(Decision d) {
        boolean firstOfTheLog = epoch < 0;
        if (d.kind() != Decision.Kind.Barrier || (d.seq() != 0 && !firstOfTheLog)) {
            return Verdict.Gap;
        }
        return systemId == null || systemId.equals(d.systemId()) ? Verdict.Effective : Verdict.ForeignSystem;
    }

    private Verdict evaluateSameEpoch(Decision d) {
        if (!term.equals(d.term())) {
            return Verdict.ForeignTerm;
        }
        if (d.seq() <= seq) {
            return Verdict.Duplicate;
        }
        return d.seq() == seq + 1 ? Verdict.Effective : Verdict.Gap;
    }

    private void applyEffective(Decision d) {
        epoch = d.epoch();
        seq = d.seq();
        term = d.term();
        if (systemId == null) {
            systemId = d.systemId();
        }
        AppKey application = d.application();
        if (application == null || d.kind() == Decision.Kind.UNKNOWN) {
            return;
        }
        if (d.isLast()) {
            newest.remove(application);
        } else {
            newest.put(application, d);
        }
    }

    /**
     * Returns the current placement decision of an application. Returns empty if it has none, or if the application is
     * deleted and nothing of it is left in any cluster.
     */
    public Optional<Decision> decision(AppKey application) {
        return Optional.ofNullable(newest.get(application));
    }

    /** Returns a live, read-only view of the current placement decision of each application. */
    public Map<AppKey, Decision> decisions() {
        return Collections.unmodifiableMap(newest);
    }

    /**
     * Whether a lead of a newer QONNECT release wrote a kind of record that this release cannot apply. Later records
     * are still processed, but the state is incomplete, and no decisions may be based on it.
     */
    public boolean isBehind() {
        return behind;
    }

    /** Returns what the log holds that only releases with {@code spread} understand. */
    public SpreadRecords spreadRecords() {
        return spread;
    }

    /**
     * Epoch and sequence number of the last record that took effect; {@link Stamp#NONE} if there is no such record yet.
     */
    public Stamp last() {
        return epoch < 0 ? Stamp.NONE : new Stamp(epoch, seq);
    }

    /** Highest epoch (number of a lead's term) of a record that took effect; -1 if there is no such record yet. */
    public long epoch() {
        return epoch;
    }

    /** Random id of the newest lead's term; empty if no record is effective yet. */
    public String term() {
        return term;
    }

    /** Id of the installation that writes the log; empty before the first marker of a lead's term. */
    public Optional<String> systemId() {
        return Optional.ofNullable(systemId);
    }

    /** Offset after the last record processed. */
    public long nextOffset() {
        return nextOffset;
    }

    /** Returns an independent copy with the decisions of some applications. */
    public DecisionLogReducer copy(Predicate<AppKey> wanted) {
        DecisionLogReducer copy = new DecisionLogReducer();
        copy.newest.putAll(newest);
        copy.newest.keySet().removeIf(wanted.negate());
        copy.spread.copyFrom(spread, wanted);
        copy.epoch = epoch;
        copy.seq = seq;
        copy.term = term;
        copy.systemId = systemId;
        copy.nextOffset = nextOffset;
        copy.behind = behind;
        return copy;
    }
}
