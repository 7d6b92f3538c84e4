package io.qonnect.planner.output;

import io.qonnect.kb.link.ProbePeers;
import org.jspecify.annotations.Nullable;

/**
 * A record for a cluster's command topic that contains either the cross-cluster links of one application or the
 * addresses that the cluster's agent probes.
 */
@SuppressWarnings("ArrayRecordComponent") // instances are never compared, so the array's identity equality is harmless
public record NetworkingOutputRecord(String cluster, String recordKey, byte @Nullable [] value)
        implements LeadOutputRecord {
    @Override
    public String type() {
        return recordKey.equals(ProbePeers.KEY) ? "io.qonnect.peers.v1" : "io.qonnect.links.v1";
    }

    @Override
    public String id() {
        return recordKey + "/" + (value == null ? "none" : RecordFingerprint.hash(value));
    }

    @Override
    public @Nullable String trace() {
        return null;
    }
}
