package io.qonnect.planner.lead;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.record.Json;

/**
 * Limits the size of decisions. The log rejects an oversized record, which would end the term, and every following
 * leader would fail at the same decision.
 */
final class DecisionSizeCheck {
    /** Maximum record size of the log minus room for key, headers and framing, in bytes. */
    static final int MAX_BYTES = 4 * 1024 * 1024 - 64 * 1024;

    /** Bytes allowed in the size estimate for each list entry of a decision. Free text is counted separately. */
    private static final int PART_BYTES = 512;

    /** Maximum number of bytes of a character in JSON. */
    private static final int CHARACTER_BYTES = 6;

    private DecisionSizeCheck() {}

    /**
     * Returns the size of a decision that is too large, in bytes; 0 = the size is allowed. Serializes the decision only
     * when an estimate exceeds the limit.
     */
    static int sizeIfTooLarge(Decision decision) {
        if (estimateUpperBound(decision) <= MAX_BYTES) {
            return 0;
        }
        int size = Json.bytes(decision).length;
        return size <= MAX_BYTES ? 0 : size;
    }

    private static long estimateUpperBound(Decision decision) {
        long parts = 1L + decision.copies().size();
        long characters = 0;
        for (Copy copy : decision.copies()) {
            parts += copy.bindings().size();
            characters += copy.reason().length();
        }
        for (var choice : decision.choices()) {
            parts += 2L + choice.why().size();
            characters += choice.why().stream().mapToInt(String::length).sum();
        }
        for (var pending : decision.pending()) {
            parts += 1;
            characters += pending.message().length();
        }
        for (var trial : decision.trials().values()) {
            parts += 1L + trial.steps().size() + trial.slow().size();
            characters += trial.steps().stream().mapToInt(String::length).sum();
        }
        for (var places : decision.failures().values()) {
            parts += 1L + places.size();
            characters += places.values().stream().mapToInt(String::length).sum();
        }
        return parts * PART_BYTES + characters * CHARACTER_BYTES;
    }
}
