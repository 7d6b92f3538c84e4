package io.qonnect.kb.report;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import java.time.Instant;

/**
 * Something that an agent did to an object once. Agents cannot write events, so they repeat their newest actions in a
 * component's reports, and the lead writes an event for each action that the previous report did not have.
 *
 * @param kind what the agent did
 * @param object the object, as {@code ObjectIds} names it
 * @param at wall clock of the agent; it tells two actions on one object apart
 * @param message one sentence for users, which names the object and the cause
 */
public record ObjectAction(Kind kind, String object, Instant at, String message) {

    /** Kinds of actions. */
    public enum Kind {
        /** The agent deleted the object. */
        Deleted,
        /** The agent keeps a claim for a while instead of deleting it, see {@link ExpiringClaim}. */
        Retained,
        /** The agent gave a retained claim, with its data, back to the component. */
        Restored,
        /** A kind that only a newer release knows. */
        @JsonEnumDefaultValue
        UNKNOWN
    }
}
