package io.qonnect.streams.assess;

import io.qonnect.streams.core.Effect;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tracks the clusters that are known only from the restored state. If a cluster was removed while the Assess stage was
 * down, its tombstone may have been compacted away. The restored clusters are therefore compared once with the topic
 * {@code clusters} after each start.
 */
final class MissedUnregistrationDetector {
    /** State key for the offset of the last registration that was read. */
    static final String LAST_OFFSET_KEY = "clusters-read";

    private final Set<String> names = new TreeSet<>();
    private long read = -1;

    /** Offset of the last registration that was read before this start. */
    private long restored = -1;

    void restore(String cluster) {
        names.add(cluster);
    }

    void restoreRead(long offset) {
        read = offset;
        restored = offset;
    }

    /**
     * Whether a record is newer than all registrations that were read before this start. A record may be old, because
     * the records since the last commit are read again after a restart.
     */
    boolean isNew(long offset) {
        return offset > restored;
    }

    /**
     * Records that a registration was read. Its cluster is thereby up to date, and is left out of the comparison with
     * the topic after the start.
     */
    Effect read(String cluster, long offset) {
        names.remove(cluster);
        read = offset;
        return new Effect.StoreValue(LAST_OFFSET_KEY, offset);
    }

    /**
     * Returns the restored clusters that are no longer registered, and stops tracking all restored clusters. Returns
     * none if the topic is empty or ends before the last offset read. Such a topic was recreated, so a missing cluster
     * has not necessarily been removed.
     */
    Set<String> takeUnregistered(RegisteredClusters members) {
        Set<String> gone = new TreeSet<>();
        if (members.end() > read && !members.names().isEmpty()) {
            gone.addAll(names);
            gone.removeAll(members.names());
        }
        names.clear();
        return gone;
    }
}
