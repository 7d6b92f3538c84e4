package io.qonnect.testbed.history;

import io.qonnect.kb.decision.Decision;
import org.jspecify.annotations.Nullable;

/**
 * Determines which records of {@code decisions} are effective. Records are checked in log order, and an effective
 * record meets three conditions. First, its epoch is not below the highest epoch seen. Second, it belongs to the term
 * that wrote the first barrier (a term's opening record) of that epoch. Third, it has the next sequence number. A
 * trimmed log begins with the barrier of a later term.
 *
 * <p>The soak test and the simulation check the product against this class, so this class shares no code with the
 * product's {@code DecisionLogReducer}.
 */
public final class ReferenceLogReducer {
    /** Whether a record is effective, and if not, why. */
    public enum RecordStatus {
        Effective,
        /** The record's epoch is below the highest epoch seen. */
        Stale,
        /** The sequence number was already used. */
        Repeated,
        /** An earlier record of the same leadership term, possibly its opening record, is missing. */
        Gap,
        /** Another leadership term claimed the record's epoch first, or the record belongs to another installation. */
        Foreign
    }

    private @Nullable Decision last;

    /** Processes the next record of the log and returns whether it takes effect. */
    public RecordStatus accept(Decision record) {
        RecordStatus status = statusOf(record);
        if (status == RecordStatus.Effective) {
            last = record;
        }
        return status;
    }

    private RecordStatus statusOf(Decision record) {
        boolean barrier = record.application() == null;
        if (last == null) {
            return barrier ? RecordStatus.Effective : RecordStatus.Gap;
        }
        if (record.epoch() < last.epoch()) {
            return RecordStatus.Stale;
        }
        if (record.epoch() > last.epoch()) {
            if (!barrier || record.seq() != 0) {
                return RecordStatus.Gap;
            }
            return record.systemId().equals(last.systemId()) ? RecordStatus.Effective : RecordStatus.Foreign;
        }
        if (!record.term().equals(last.term())) {
            return RecordStatus.Foreign;
        }
        if (record.seq() <= last.seq()) {
            return RecordStatus.Repeated;
        }
        return record.seq() == last.seq() + 1 ? RecordStatus.Effective : RecordStatus.Gap;
    }
}
