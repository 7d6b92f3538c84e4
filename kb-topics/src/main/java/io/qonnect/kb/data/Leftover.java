package io.qonnect.kb.data;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Claims or snapshots that a move has left behind, and that are deleted later.
 *
 * @param cluster the cluster that has the claims; null = this is about snapshots
 * @param transfer the id of the move whose snapshots are to be deleted; null = this is about claims
 * @param until wall-clock time before which nothing is deleted
 */
public record Leftover(@Nullable String cluster, @Nullable String transfer, Instant until) {
    public static Leftover claims(String cluster, Instant until) {
        return new Leftover(cluster, null, until);
    }

    public static Leftover snapshots(String transfer, Instant until) {
        return new Leftover(null, transfer, until);
    }
}
