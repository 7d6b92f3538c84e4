package io.qonnect.planner.output;

import org.jspecify.annotations.Nullable;

/** A Kafka record that the leader writes to a cluster's command topic or to the {@code placements} topic. */
public sealed interface LeadOutputRecord permits ComponentOutputRecord, NetworkingOutputRecord, QuotaOutputRecord {
    /** Returns the cluster whose command topic receives the record; null = it goes to the {@code placements} topic. */
    @Nullable
    String cluster();

    /** Returns the key in the topic. */
    String recordKey();

    /** Returns the CloudEvents type. */
    String type();

    /** Returns the human-readable prefix of the CloudEvents id. Other records may have the same prefix. */
    String id();

    /** Returns the encoded value; null = tombstone. */
    byte @Nullable [] value();

    /** Returns the trace of the decision; null = unknown. */
    @Nullable
    String trace();
}
