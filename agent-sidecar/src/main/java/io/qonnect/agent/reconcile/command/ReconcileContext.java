package io.qonnect.agent.reconcile.command;

import java.util.Set;

/**
 * The facts about a command's surroundings that the event loop knows, and that a worker cannot read from the API
 * server.
 *
 * @param available whether the component is Available with this command
 * @param wantedElsewhere objects of the component that another application waits to create, as {@code ObjectIds} names
 *     them
 * @param promised objects that the command of another application takes over, and that therefore must not be deleted
 */
public record ReconcileContext(boolean available, Set<String> wantedElsewhere, Set<String> promised) {
    /** Returns the context of a component whose objects no other application wants. */
    public static ReconcileContext alone(boolean available) {
        return new ReconcileContext(available, Set.of(), Set.of());
    }
}
