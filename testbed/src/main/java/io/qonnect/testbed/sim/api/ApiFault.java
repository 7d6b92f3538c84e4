package io.qonnect.testbed.sim.api;

/**
 * A fault injected into a simulated API server.
 *
 * @param kind kind of fault
 * @param share fraction of requests that are affected, from 0 to 1; ignored for silence and stale lists
 * @param millis delay of a slow response, or the time after which a client may retry, in ms
 * @param path affects only requests whose path contains this text; empty = all
 */
public record ApiFault(Kind kind, double share, long millis, String path) {
    /** Kinds of faults. */
    public enum Kind {
        /** Answers with 429 and Retry-After. */
        TOO_MANY,
        /** Answers with 500. */
        ERROR,
        /** Accepts requests and keeps watches open, but sends nothing until the fault ends. */
        SILENCE,
        /** Answers list requests with the state at the time the fault began. */
        STALE,
        /** Resets the connection instead of answering. */
        RESET,
        /** Delays responses. */
        SLOW
    }

    public ApiFault {
        if (!(share >= 0 && share <= 1) || millis < 0) {
            throw new IllegalArgumentException("a fault needs a share from 0 to 1 and no negative time");
        }
    }

    /** Returns a fault that affects all requests. */
    public static ApiFault of(Kind kind) {
        return new ApiFault(kind, 1, kind == Kind.TOO_MANY || kind == Kind.SLOW ? 1_000 : 0, "");
    }

    public ApiFault withShare(double newShare) {
        return new ApiFault(kind, newShare, millis, path);
    }

    public ApiFault withMillis(long newMillis) {
        return new ApiFault(kind, share, newMillis, path);
    }

    public ApiFault withPath(String part) {
        return new ApiFault(kind, share, millis, part);
    }
}
