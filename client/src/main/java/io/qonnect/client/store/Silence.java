package io.qonnect.client.store;

import java.time.Instant;

/**
 * A cluster's present failure to report, or to run anything.
 *
 * @param since when the cluster last showed that it works, by the broker's clock
 * @param heard whether heartbeats arrive, which then say that the API server does not answer. Without heartbeats, the
 *     agent alone may be cut off, while the pods serve
 */
public record Silence(Instant since, boolean heard) {
    /** Returns a clause such as {@code fog-1 is silent}. */
    public String describe(String cluster) {
        return heard ? "the API server of " + cluster + " does not answer" : cluster + " sends no heartbeats";
    }
}
