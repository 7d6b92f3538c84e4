package io.qonnect.planner.output;

import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.Sha256;
import java.time.Instant;

/**
 * Stamp and hash of the newest Kafka record of a key, to detect whether it is outdated.
 *
 * @param stamp decision stamp of the record
 * @param hash hash of its content
 */
record LatestRecord(Stamp stamp, String hash) {
    /** The value for a key that has no record, or whose newest record is a tombstone. */
    static final LatestRecord NONE = new LatestRecord(Stamp.NONE, "");

    static String hash(byte[] value) {
        return Sha256.hex(value).substring(0, 32);
    }

    /** Returns the hash of a placement's content, independent of the decision that produced it. */
    static String hash(Placement placement) {
        return hash(Json.bytes(new Placement(
                placement.component(),
                Stamp.NONE,
                placement.generation(),
                placement.deleted(),
                placement.copies(),
                placement.pending(),
                Instant.EPOCH,
                placement.moveSeconds())));
    }
}
