package io.qonnect.kb.report;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/**
 * A lasting state of one object that its copy's condition does not show. The agent repeats a note in every report
 * while the state lasts.
 *
 * @param kind what the note is about; code depends on the kind, never on the message
 * @param object the object, as {@code ObjectIds} names it
 * @param message one sentence for users, which names the object
 */
public record ObjectNote(Kind kind, String object, String message) {

    /** Kinds of notes. */
    public enum Kind {
        /** A run of a CronJob cannot start. */
        RunCannotStart,
        /** A load balancer, an Ingress or a Gateway has no address. */
        NoAddress,
        /** A claim that had data was deleted by somebody else, and was created again without the data. */
        DataLost,
        /** A StatefulSet runs two revisions because of its {@code partition}. A new copy would run only the newer. */
        PartialRollout,
        /** A field that others own differs from the manifest. A new copy would have the manifest's value. */
        FieldChanged,
        /** An object that the newest version dropped stays, because a pod uses it or its successor does not serve. */
        StillInUse,
        /** A kind that only a newer release knows. */
        @JsonEnumDefaultValue
        UNKNOWN;

        /** Whether the component fails to do its work, although its pods may be ready. */
        public boolean isUndoneWork() {
            return this == RunCannotStart || this == NoAddress || this == DataLost;
        }

        /** Whether a planned move waits, because it would drop something that is in force. */
        public boolean holdsMove() {
            return this == PartialRollout || this == FieldChanged;
        }
    }
}
