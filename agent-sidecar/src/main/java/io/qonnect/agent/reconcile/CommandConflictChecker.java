package io.qonnect.agent.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.KubeObjects;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.command.CommandOutcome;
import io.qonnect.agent.reconcile.command.CommandOutcome.Phase;
import io.qonnect.agent.reconcile.command.DefaultServiceAccount;
import io.qonnect.agent.reconcile.handover.ApplicationHandover;
import io.qonnect.agent.reconcile.handover.ObjectAdopter;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import java.util.Map;
import java.util.Optional;

/**
 * Finds what would block a command, such as an object with another owner, before the first of its objects is changed.
 */
final class CommandConflictChecker {
    private final MemberClusterApi api;
    private final OwnershipLabeler objectLabels;

    CommandConflictChecker(MemberClusterApi api, OwnershipLabeler objectLabels) {
        this.api = api;
        this.objectLabels = objectLabels;
    }

    /**
     * Returns the outcome for the first object that blocks the command; empty = there is none. Fails if an object is
     * still being deleted.
     *
     * @param live the command's objects in the cluster; empty = the object does not exist
     */
    Optional<CommandOutcome> first(Command command, AppInventory inventory, Map<ObjectRef, Optional<JsonNode>> live)
            throws ApiFailure {
        for (Map.Entry<ObjectRef, Optional<JsonNode>> each : live.entrySet()) {
            if (each.getValue().isPresent()) {
                Optional<CommandOutcome> obstacle =
                        of(command, inventory, each.getKey(), each.getValue().get());
                if (obstacle.isPresent()) {
                    return obstacle;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<CommandOutcome> of(Command command, AppInventory inventory, ObjectRef ref, JsonNode live)
            throws ApiFailure {
        if (KubeObjects.isBeingDeleted(live)) {
            throw ApiFailure.stillTerminating(ref.text());
        }
        AppKey application = command.component().application();
        boolean taken = objectLabels.isOf(live, application)
                || objectLabels.isReleasedBy(live, application)
                || new ApplicationHandover(api, objectLabels, command).isToBeTaken(live)
                || new ObjectAdopter(api.changes(), objectLabels, command).shouldAdopt(live);
        if (!taken && !isAvailable(ref, live)) {
            // if the object belongs to another QONNECT application, wait instead of failing, as that application may be
            // about to delete the object
            boolean isManaged = objectLabels.belongsToInstallation(live);
            return Optional.of(CommandOutcome.of(
                    isManaged ? Phase.Waiting : Phase.Blocked,
                    inventory,
                    CommandOutcome.ALREADY_EXISTS,
                    ref.text() + " exists and is not of " + command.component()
                            + (isManaged
                                    ? " but of "
                                            + OwnershipLabeler.ownerOf(live).text()
                                    : "")
                            + "; it was not touched. Remove or rename one of the two"
                            + (isManaged ? "." : orTakeOver(live))));
        }
        if (objectLabels.isOf(live, command.component()) && command.stamp().isBelow(objectLabels.stampOf(live))) {
            return Optional.of(CommandOutcome.of(
                    Phase.Stale,
                    inventory,
                    "StaleCommand",
                    ref.text() + " was written for decision "
                            + objectLabels.stampOf(live).text() + ", which is newer than the command's decision "
                            + command.stamp().text() + ": another agent acted on it meanwhile. It was not touched."));
        }
        return Optional.empty();
    }

    private static String orTakeOver(JsonNode live) {
        String controller = ObjectAdopter.controllerOf(live);
        return controller.isEmpty()
                ? ", or publish the application with --adopt (adopt: true), which takes over what is there."
                : ": it cannot be taken over, as it is made by " + controller + ".";
    }

    /**
     * Returns whether the object is a default ServiceAccount that the agent may change. The agent must not change the
     * default ServiceAccount of a namespace that others created, as they may have given that account rights or secrets.
     */
    private boolean isAvailable(ObjectRef ref, JsonNode live) throws ApiFailure {
        return DefaultServiceAccount.is(ref)
                && !OwnershipLabeler.isOurs(live)
                && api.namespace(ref.namespace())
                        .filter(OwnershipLabeler::isOurs)
                        .isPresent();
    }
}
