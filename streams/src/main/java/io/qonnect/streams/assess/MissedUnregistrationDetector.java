package io.qonnect.streams.assess;

import io.qonnect.streams.core.StreamEffect;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds clusters that were unregistered while this process was down. Their tombstones in the topic {@code clusters} may
 * have been compacted away before they were read. After each start, the clusters in the state store are therefore
 * compared once with the contents of that topic.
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
     * Whether the record at this offset of {@code clusters} is processed for the first time. After a restart, the
     * records since the last commit are read again, and must not emit their events twice.
     */
    boolean isNew(long offset) {
        return offset > restored;
    }

    /**
     * Notes that a cluster's record in {@code clusters} was read, and returns the effect that stores its offset. The
     * cluster's registration is now up to date, so {@link #takeUnregistered} will not return the cluster.
     */
    StreamEffect read(String cluster, long offset) {
        names.remove(cluster);
        read = offset;
        return new StreamEffect.StoreValue(LAST_OFFSET_KEY, offset);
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
