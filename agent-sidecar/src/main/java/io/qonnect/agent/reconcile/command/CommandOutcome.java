package io.qonnect.agent.reconcile.command;

import io.qonnect.agent.drift.ObjectFingerprint;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Result of an attempt to execute a command.
 *
 * @param phase state of the command
 * @param inventory the application's inventory as stored now
 * @param reason CamelCase code; null = nothing to report
 * @param message one sentence; null = nothing to report
 * @param waitMillis delay that the server asked for, in milliseconds; 0 = none
 * @param left resulting fingerprint of each object; empty unless the phase is Applied
 * @param found one message, without a full stop, for each change that others made since this command was last executed
 * @param kept one message, without a full stop, for each object that differs from the command because the server
 *     refused to accept the object again
 */
public record CommandOutcome(
        Phase phase,
        AppInventory inventory,
        @Nullable String reason,
        @Nullable String message,
        long waitMillis,
        Map<ObjectRef, ObjectFingerprint> left,
        List<String> found,
        List<String> kept) {
    /** Reason: an object with this name exists and belongs to somebody else. */
    public static final String ALREADY_EXISTS = "AlreadyExists";

    /** Creates an outcome without a requested delay. */
    public static CommandOutcome of(
            Phase phase, AppInventory inventory, @Nullable String reason, @Nullable String message) {
        return new CommandOutcome(phase, inventory, reason, message, 0, Map.of(), List.of(), List.of());
    }

    /** State of a command. */
    public enum Phase {
        /** Every object is applied; the component's condition now depends on the state of its workloads. */
        Applied,
        /** A hook runs, or the lead has yet to end the stage of the hooks. */
        Hooks,
        /** The deletion of the objects was requested, and some still exist. */
        Stopping,
        /** None of the component's objects is left. */
        ObjectsGone,
        /** An object that does not belong to the component blocks the command. */
        Blocked,
        /** The server refused an object; a retry fails until somebody changes something. */
        Refused,
        /** The agent lacks a right, or its credentials were rejected. */
        Denied,
        /**
         * The command is too old to start a component that must never run in two clusters. The component may have been
         * started elsewhere since, so the agent waits for a newer command.
         */
        Fenced,
        /** A newer command was executed before; nothing was changed. */
        Stale,
        /** An earlier object is still being deleted, or another command has yet to delete it. Retried soon. */
        Waiting,
        /** The attempt failed for a temporary reason and is retried with growing delays. */
        Retry;

        /** Returns the phase in which a failed API request leaves a command. */
        public static Phase of(ApiFailure failure) {
            if (failure.isWaitingForDeletion()) {
                return Waiting;
            }
            if (failure.isRetriable()) {
                return Retry;
            }
            return failure.isDenied() ? Denied : Refused;
        }
    }

    /** Returns the outcome of a command whose objects are all applied. */
    public static CommandOutcome applied(
            AppInventory inventory, Map<ObjectRef, ObjectFingerprint> left, List<String> found, List<String> kept) {
        return new CommandOutcome(
                Phase.Applied, inventory, null, null, 0, Map.copyOf(left), List.copyOf(found), List.copyOf(kept));
    }

    public static CommandOutcome of(Phase phase, AppInventory inventory) {
        return of(phase, inventory, null, null);
    }

    /** Returns the same outcome with another phase, reason and message. */
    public CommandOutcome as(Phase other, @Nullable String otherReason, @Nullable String otherMessage) {
        return new CommandOutcome(other, inventory, otherReason, otherMessage, waitMillis, left, found, kept);
    }

    /**
     * Returns the phase that determines the delay before the next attempt. Returns Denied if the server refused to
     * restore some objects, even if all other objects are applied.
     */
    public Phase backoffPhase() {
        return kept.isEmpty() ? phase : Phase.Denied;
    }
}
