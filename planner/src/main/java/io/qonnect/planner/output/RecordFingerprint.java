package io.qonnect.planner.output;

import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.Sha256;
import java.time.Instant;

/**
 * A summary of the newest Kafka record of a key, used to decide whether a new record must be sent.
 *
 * @param stamp epoch and sequence number of the decision that the record was made from
 * @param hash hash of the record's content
 */
record RecordFingerprint(Stamp stamp, String hash) {
    /** The value for a key that has no record, or whose newest record is a tombstone. */
    static final RecordFingerprint NONE = new RecordFingerprint(Stamp.NONE, "");

    static String hash(byte[] value) {
        return Sha256.hex(value).substring(0, 32);
    }

    /**
     * Hashes a {@link Placement} without its decision's number and time, so that unchanged content is not sent again.
     */
    static String hash(Placement placement) {
        return hash(Json.bytes(new Placement(
                placement.component(),
                Stamp.NONE,
                placement.generation(),
                placement.deleted(),
                placement.copies(),
                placement.pending(),
                Instant.EPOCH,
                placement.moveSeconds(),
                placement.moveCause(),
                placement.traffic(),
                placement.scaled(),
                placement.dataMove(),
                placement.run())));
    }
}
