package io.qonnect.planner.lead;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.record.Json;

/**
 * Limits the size of decisions. The log rejects an oversized record, which would end the term, and every following
 * leader would fail at the same decision.
 */
final class DecisionSizeCheck {
    /** Maximum record size of the log minus room for key, headers and framing, in bytes. */
    static final int MAX_BYTES = 4 * 1024 * 1024 - 64 * 1024;

    private DecisionSizeCheck() {}

    /** Returns the size of a decision that is too large, in bytes; 0 = the size is allowed. */
    static int sizeIfTooLarge(Decision decision) {
        int size = Json.bytes(decision).length;
        return size <= MAX_BYTES ? 0 : size;
    }
}
