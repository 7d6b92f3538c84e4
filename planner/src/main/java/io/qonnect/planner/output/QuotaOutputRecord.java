package io.qonnect.planner.output;

import io.qonnect.kb.command.QuotaPolicy;
import org.jspecify.annotations.Nullable;

/** A record for a cluster's command topic that contains the {@link QuotaPolicy} of one namespace. */
@SuppressWarnings("ArrayRecordComponent") // instances are never compared, so the array's identity equality is harmless
public record QuotaOutputRecord(String cluster, String namespace, byte @Nullable [] value) implements LeadOutputRecord {
    @Override
    public String recordKey() {
        return QuotaPolicy.KEY + namespace;
    }

    @Override
    public String type() {
        return "io.qonnect.quota.v1";
    }

    @Override
    public String id() {
        return recordKey() + "/" + (value == null ? "none" : RecordFingerprint.hash(value));
    }

    @Override
    public @Nullable String trace() {
        return null;
    }
}
