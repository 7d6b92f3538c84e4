package io.qonnect.kb.report;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import org.jspecify.annotations.Nullable;

/**
 * One Kubernetes object of a copy.
 *
 * @param kind such as {@code Deployment}
 * @param name name of the object, which is in the application's namespace
 * @param state what the agent sees of the object
 * @param message what the object's own status says is wrong; null = nothing
 */
public record ObjectReport(
        String kind, String name, State state, @Nullable String message) {
    /** The states of an object, the most urgent first. */
    public enum State {
        Failed,
        /** The object does not exist: it was refused or deleted, or is still to be applied. */
        Missing,
        Terminating,
        /** A roll-out, a Job or a controller is at work, or a claim or an address is awaited. */
        Progressing,
        Suspended,
        /** The agent has not listed the object's kind, or only a newer release knows the state. */
        @JsonEnumDefaultValue
        Unknown,
        Ready,
        Complete,
        /** The object exists, and its kind has no health of its own. */
        Applied
    }

    public ObjectReport {
        kind = ReportedText.name(kind);
        name = ReportedText.name(name);
        state = state == null ? State.Unknown : state;
        message = ReportedText.sentence(message);
    }
}
