package io.qonnect.agent.reconcile.command;

import io.qonnect.agent.reconcile.api.ApiFailure;
import java.util.Set;

/**
 * The facts about a command's surroundings that the event loop knows, and that a worker cannot read from the API
 * server.
 *
 * @param available whether the component is Available with this command
 * @param wantedElsewhere objects of the component that another application waits to create, as {@code ObjectIds} names
 *     them
 * @param promised objects that the command of another application takes over, and that therefore must not be deleted
 * @param preparation runs when the namespace exists, before the first object is applied
 */
public record ReconcileContext(
        boolean available, Set<String> wantedElsewhere, Set<String> promised, Preparation preparation) {
    /** A step that fails until the objects of a command may be applied. */
    public interface Preparation {
        Preparation NONE = () -> {};

        void run() throws ApiFailure;
    }

    /** Returns the context of a component whose objects no other application wants. */
    public static ReconcileContext alone(boolean available) {
        return new ReconcileContext(available, Set.of(), Set.of(), Preparation.NONE);
    }
}
