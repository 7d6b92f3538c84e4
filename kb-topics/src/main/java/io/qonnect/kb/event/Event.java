package io.qonnect.kb.event;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Record of the topic {@code events}: a message for operators.
 *
 * @param at wall clock of the writer
 * @param severity Normal, or Warning when somebody may have to act
 * @param reason stable CamelCase code such as {@code SpecRefused}, {@code PlacementDecided}, {@code ClusterLost}
 * @param source process that emits the event, such as {@code lead-1}
 * @param application {@code ns/name}; null when the event concerns no application
 * @param component name of the component; null when the event concerns no component
 * @param cluster name of the cluster; null when the event concerns no cluster
 * @param message one sentence with names and values
 * @param author who made the change that the event is about; null = the event concerns no change, or the change has no
 *     author
 * @param unchanged the record that a {@code SpecUnchanged} answers; null = another event, or a federation that does not seal
 */
public record Event(
        Instant at,
        Severity severity,
        String reason,
        String source,
        @Nullable String application,
        @Nullable String component,
        @Nullable String cluster,
        String message,
        @Nullable String author,
        @Nullable Unchanged unchanged) {

    /**
     * Says that a published document equals a stored version. Its writer cannot tell that from hashes if values are sealed.
     *
     * @param offset the offset of the document in {@code specs}
     * @param generation the version that stays in force
     */
    public record Unchanged(long offset, long generation) {}

    /** Creates an event without an author. */
    public static Event of(
            Instant at,
            Severity severity,
            String reason,
            String source,
            @Nullable String application,
            @Nullable String component,
            @Nullable String cluster,
            String message) {
        return new Event(at, severity, reason, source, application, component, cluster, message, null, null);
    }
    /** Whether somebody may have to act. */
    public enum Severity {
        Normal,
        Warning,
        @JsonEnumDefaultValue
        UNKNOWN
    }
}
