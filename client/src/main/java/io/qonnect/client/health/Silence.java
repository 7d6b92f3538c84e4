package io.qonnect.client.health;

import java.time.Instant;

/**
 * A cluster's present failure to report, or to run anything.
 *
 * @param since when the cluster last showed that it works, by the broker's clock
 * @param kind what is missing
 */
public record Silence(Instant since, Kind kind) {
    /** What is missing of a cluster. */
    public enum Kind {
        /** No heartbeat arrives. The agent alone may be cut off, while the pods serve. */
        Heartbeats,
        /** Heartbeats arrive, and say that the API server does not answer. */
        ApiServer
    }

    /** Returns a clause such as {@code fog-1 is silent}. */
    public String describe(String cluster) {
        return switch (kind) {
            case Heartbeats -> cluster + " is silent";
            case ApiServer -> "the API server of " + cluster + " does not answer";
        };
    }
}
