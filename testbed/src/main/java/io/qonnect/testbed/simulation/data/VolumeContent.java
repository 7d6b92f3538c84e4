package io.qonnect.testbed.simulation.data;

import io.qonnect.agent.data.ClaimMark;
import java.util.ArrayList;
import java.util.List;

/**
 * The files of a volume or a snapshot.
 *
 * @param writes the numbers of the writes, in order
 * @param torn whether the files do not fit together, as after a backup of a running pod or half a restore
 */
record VolumeContent(List<Integer> writes, boolean torn) {
    static final VolumeContent EMPTY = new VolumeContent(List.of(), false);

    VolumeContent plus(int write) {
        List<Integer> more = new ArrayList<>(writes);
        more.add(write);
        return new VolumeContent(more, torn);
    }

    VolumeContent asTorn() {
        return new VolumeContent(writes, true);
    }

    long bytes() {
        return writes.size() * 100_000L;
    }

    String checksum() {
        return equals(EMPTY) ? ClaimMark.EMPTY : Integer.toHexString(writes.hashCode()) + (torn ? "f" : "0");
    }

    @Override
    public String toString() {
        return writes.size() + (torn ? " torn writes" : " writes");
    }
}
