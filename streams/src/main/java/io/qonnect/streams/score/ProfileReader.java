package io.qonnect.streams.score;

import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import java.util.Arrays;

/** Decodes cluster profiles and rejects incomplete ones, which would break the scoring of every application. */
public final class ProfileReader {
    private ProfileReader() {}

    /**
     * Reads a cluster profile.
     *
     * @throws UnreadableRecordException when the value is not a profile, or a required field is missing
     */
    public static ClusterProfile read(byte[] value) throws UnreadableRecordException {
        ClusterProfile p = Json.read(value, ClusterProfile.class);
        // the JSON decoder may set any field to null, even one that is not declared nullable
        if (hasNull(p.cluster(), p.tier(), p.incarnation(), p.capacity())
                || hasNull(p.facts().values().toArray())
                || hasMissingField(p.capacity())) {
            throw new UnreadableRecordException("a ClusterProfile lacks a field or has null in it", null);
        }
        return p;
    }

    private static boolean hasMissingField(Capacity c) {
        return hasNull(c.allocatable(), c.requested(), c.largestNodeFree());
    }

    private static boolean hasNull(Object... values) {
        return Arrays.asList(values).contains(null);
    }
}
