package io.qonnect.streams.core;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.record.DeadLetter;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.tenant.Tenant;
import org.jspecify.annotations.Nullable;

/**
 * An action that the I/O-free logic of a stream stage requests, such as writing a record. Effects are executed in the
 * order of their list.
 */
public sealed interface StreamEffect {
    /**
     * Stores a value that survives restarts. After a start, the value is passed to the stage's {@code restore}.
     *
     * @param key state key, chosen by the stage
     * @param value value, written as JSON; null = delete the key
     */
    record StoreValue(String key, @Nullable Object value) implements StreamEffect {}

    /**
     * Writes a record to the stream stage's output topic.
     *
     * @param key record key
     * @param value record value, written as JSON
     */
    record Publish(String key, Object value) implements StreamEffect {}

    /** Writes a tombstone to the stream stage's output topic. */
    record Unpublish(String key) implements StreamEffect {}

    /**
     * Writes an accepted application spec to the compacted topic {@code versions}, which keeps the last few specs of
     * each application.
     *
     * @param key record key, {@code namespace/name/slot}. A later version reuses the key of the oldest
     * @param wish the spec to archive; null = write a tombstone
     */
    record Archive(String key, @Nullable Wish wish) implements StreamEffect {}

    /**
     * Copies an application version from the state store to {@code versions}, so that the stage need not keep the
     * version in memory.
     *
     * @param key record key in that topic, reused for later versions
     * @param kept state key of the stored version
     */
    record ArchiveStored(String key, String kept) implements StreamEffect {}

    /** Writes the accepted limits of a namespace, such as its quota, to the topic {@code tenants}. */
    record PublishTenant(Tenant tenant) implements StreamEffect {}

    /** Writes to the topic {@code keys} how writers are to seal. */
    record AnnounceSealing(SealingStatus status) implements StreamEffect {}

    /** Writes a dead letter to the dead letter topic of the record's source topic. */
    record WriteDeadLetter(DeadLetter letter) implements StreamEffect {}

    /**
     * Writes an event for operators.
     *
     * @param severity Warning when an operator may have to act
     * @param reason stable CamelCase code
     * @param application {@code namespace/name}; null = the event concerns no application
     * @param cluster cluster name; null = the event concerns no cluster
     * @param message one sentence with names and values
     * @param author who made the change that the event is about; null = nobody is named
     * @param unchanged see {@link Event#unchanged}
     */
    record EmitEvent(
            Severity severity,
            String reason,
            @Nullable String application,
            @Nullable String cluster,
            String message,
            @Nullable String author,
            Event.@Nullable Unchanged unchanged)
            implements StreamEffect {

        public static EmitEvent of(
                Severity severity,
                String reason,
                @Nullable String application,
                @Nullable String cluster,
                String message) {
            return new EmitEvent(severity, reason, application, cluster, message, null, null);
        }
    }
}
