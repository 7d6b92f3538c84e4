package io.qonnect.planner.output;

import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import org.jspecify.annotations.Nullable;

/** A Kafka record about one component, for a cluster's command topic or for the {@code placements} topic. */
public final class ComponentOutputRecord implements LeadOutputRecord {
    private final @Nullable String cluster;
    private final ComponentKey key;
    private final Stamp stamp;
    private final byte @Nullable [] value;
    private final @Nullable String trace;

    ComponentOutputRecord(
            @Nullable String cluster, ComponentKey key, Stamp stamp, byte @Nullable [] value, @Nullable String trace) {
        this.cluster = cluster;
        this.key = key;
        this.stamp = stamp;
        this.value = value;
        this.trace = trace;
    }

    @Override
    public @Nullable String cluster() {
        return cluster;
    }

    public ComponentKey key() {
        return key;
    }

    /**
     * Returns the epoch and sequence number of the decision that this record was made from. A tombstone has those of
     * the application's newest decision or, if there is none, of the record that it deletes.
     */
    public Stamp stamp() {
        return stamp;
    }

    @Override
    public String recordKey() {
        return key.toString();
    }

    @Override
    public String type() {
        return cluster == null ? "io.qonnect.placement.v1" : "io.qonnect.command.v1";
    }

    @Override
    public String id() {
        return key + "/" + stamp.text();
    }

    @Override
    public byte @Nullable [] value() {
        return value;
    }

    @Override
    public @Nullable String trace() {
        return trace;
    }
}
