package io.qonnect.planner.joint;

import io.qonnect.kb.score.Candidate;

/**
 * The scale on which joint choices are compared; less is better. Each level outweighs all that the largest application
 * can sum up on the levels below it, so one number orders choices by all of them.
 */
final class Cost {
    /** The cost of what must not be chosen. It is never summed. */
    static final long FORBIDDEN = Long.MAX_VALUE;

    /** A component without a proper place, or a Required limit that stays broken. */
    static final long PENDING = 1L << 51;

    /** One step down in the order of a component's tiers. */
    static final long TIER = 1L << 42;

    /** More than any tier that a component can gain. */
    static final long ALL_TIERS = 3 * TIER;

    /** A Preferred limit that is broken. */
    static final long PREFERRED = 1L << 29;

    /** Decides between choices that are otherwise equal. */
    static final long TIE = 1;

    /** The difference between the best and the worst score of a component. */
    private static final long SCORE = 1L << 16;

    private static final int MAX_BROKEN = 16;

    private Cost() {}

    /** Returns the cost of a loss of score. */
    static long of(double score) {
        return Math.round(score * SCORE);
    }

    /** Returns the cost of a candidate's tier and broken limits. */
    static long ofRank(Candidate candidate) {
        return candidate.tierRank() * TIER + Math.min(MAX_BROKEN, candidate.broken()) * PREFERRED;
    }
}
