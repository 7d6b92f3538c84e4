package io.qonnect.testbed.history;

import io.qonnect.kb.decision.Decision;
import org.jspecify.annotations.Nullable;

/**
 * Determines which records of the {@code decisions} topic take effect, and which ones readers must ignore.
 *
 * <p>Each newly elected leader first writes an opening record, called a barrier, with a higher epoch. From then on,
 * records of lower epochs are ignored. If two leaders claim the same epoch, the first barrier wins. Each further record
 * must have the next sequence number. If old records were deleted, reading starts at the first remaining barrier.
 *
 * <p>The soak test and the simulation check the product against this class, so it shares no code with the product's
 * {@code DecisionLogReducer}.
 */
public final class ReferenceLogReducer {
    /** Whether a record of the {@code decisions} topic takes effect, or else the reason why it is ignored. */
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
