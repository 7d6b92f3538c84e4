package io.qonnect.agent.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.KubeObjects;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.claims.ObjectDeleter;
import io.qonnect.agent.reconcile.claims.VolumeClaimManager;
import io.qonnect.agent.reconcile.command.DefaultServiceAccount;
import io.qonnect.agent.reconcile.command.InventoryEditor;
import io.qonnect.agent.reconcile.command.ReconcileContext;
import io.qonnect.agent.reconcile.handover.ObjectOwnershipTransfer;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.ObjectScope;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.application.manifest.ToolMarks;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.name.AppKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Removes objects for one command, if they still belong to the command's component and no newer command has changed
 * them. An object that another component uses is not deleted. An object that is to be left running only loses QONNECT's
 * labels.
 */
final class ObjectRemover {
    private final MemberClusterApi api;
    private final OwnershipLabeler objectLabels;
    private final VolumeClaimManager claims;
    private final Command command;
    private final InventoryEditor editor;
    private final ObjectDeleter deleter;
    private final Set<String> promised;
    private final List<ObjectRef> givenUp = new ArrayList<>();

    /**
     * Creates the remover.
     *
     * @param promised see {@link ReconcileContext#promised}
     */
    ObjectRemover(
            MemberClusterApi api,
            OwnershipLabeler objectLabels,
            VolumeClaimManager claims,
            Command command,
            InventoryEditor editor,
            ObjectDeleter deleter,
            Set<String> promised) {
        this.api = api;
        this.objectLabels = objectLabels;
        this.claims = claims;
        this.command = command;
        this.editor = editor;
        this.deleter = deleter;
        this.promised = promised;
    }

    /** Returns the objects that stay in the cluster and are no longer the component's. */
    List<ObjectRef> givenUp() {
        return givenUp;
    }

    /**
     * Removes all objects of a component that should no longer run here. Volume claims that hold data are kept unless
     * the component was deleted.
     *
     * @return the objects that are still being deleted
     */
    List<ObjectRef> removeAll() throws ApiFailure {
        InventoryEntry entry = editor.entry();
        List<ObjectRef> leaving =
                entry.objects().stream().filter(ref -> !staysForReturn(ref)).toList();
        List<ObjectRef> policies = leaving.stream().filter(this::outlastsPods).toList();
        List<ObjectRef> left =
                remove(leaving.stream().filter(ref -> !policies.contains(ref)).toList());
        if (left.isEmpty() && !policies.isEmpty()) {
            // the pods of a workload that is left running never end
            boolean leavesPods = !givenUp.stream()
                    .allMatch(ref ->
                            ObjectIds.mayBeShared(ref.id()) || ref.group().isEmpty());
            left = !leavesPods && hasEndingPods(policies) ? policies : remove(policies);
        }
        // volume claims come last, as existing StatefulSets would create them again
        return left.isEmpty() && !entry.orphaned()
                ? claims.removeCreated(
                        command.component(),
                        editor.entry().withDetails(details -> details.withoutClaimsOf(givenUp)),
                        command.permanent(),
                        deleter)
                : left;
    }

    /** Whether an object is removed after the pods. A pod that is ending still answers, and still calls. */
    private boolean outlastsPods(ObjectRef ref) {
        return command.action() == Command.Action.Stop
                && (ObjectScope.outlastsPods(ref.id()) || ObjectScope.isRoute(ref.id()));
    }

    /** Whether a stopped component that has one of some policies still has pods. */
    private boolean hasEndingPods(List<ObjectRef> policies) throws ApiFailure {
        AppInventory inventory = editor.inventory();
        for (Map.Entry<String, InventoryEntry> each : inventory.components().entrySet()) {
            InventoryEntry entry = each.getValue();
            if (entry.action() == Command.Action.Stop
                    && entry.goneSince() == null
                    && policies.stream().anyMatch(entry::has)
                    && RemainingPodCheck.hasPods(
                            api, inventory.application().component(each.getKey()), inventory, entry)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether an object stays because the move with data that has stopped its component may be given up, or come back. A load balancer or
     * an Ingress would come back with another address, so only the objects that start pods must go. Claims have their own rules.
     */
    private boolean staysForReturn(ObjectRef ref) {
        DataTask task = command.data();
        boolean startsPods = ObjectScope.isAutoscaler(ref.id())
                || ManifestKind.of(ref.apiVersion(), ref.kind())
                        .filter(kind -> kind.hasTemplate() || kind.isIntegration())
                        .isPresent();
        return movesAway()
                && task != null
                && task.kind().keepsAddresses()
                && !startsPods
                && !VolumeClaimManager.isClaim(ref);
    }

    /**
     * Removes objects. If one cannot be removed, the others are removed first, and the failure is thrown afterwards.
     *
     * @return the objects that are still being deleted
     */
    List<ObjectRef> remove(List<ObjectRef> refs) throws ApiFailure {
        List<ObjectRef> left = new ArrayList<>();
        ApiFailure refused = null;
        for (ObjectRef ref : refs) {
            try {
                if (remove(ref)) {
                    left.add(ref);
                }
            } catch (ApiFailure failure) {
                if (!failure.isServerResponse() || failure.waitMillis() > 0) {
                    throw failure;
                }
                refused = preferRetriable(refused, failure);
            }
        }
        if (refused != null) {
            throw refused;
        }
        return left;
    }

    /**
     * Chooses which of two failures to throw. A retriable failure is preferred, because the command is then retried
     * sooner, and the retry repeats both removals.
     */
    private static ApiFailure preferRetriable(@Nullable ApiFailure one, ApiFailure other) {
        return one == null || (other.isRetriable() && !one.isRetriable()) ? other : one;
    }

    private boolean remove(ObjectRef ref) throws ApiFailure {
        AppKey application = command.component().application();
        JsonNode live = api.find(ref).orElse(null);
        if (live == null) {
            return false;
        }
        boolean takenByOthers = objectLabels.belongsToInstallation(live) && !objectLabels.isOf(live, application);
        if (takenByOthers
                || objectLabels.isReleasedBy(live, application)
                || ObjectOwnershipTransfer.isUsedByAnother(ref, command.component(), editor.inventory())) {
            givenUp.add(ref);
            return false;
        }
        if (!objectLabels.belongsToAnyComponent(live, application) || isOfNewerCommand(live)) {
            return false;
        }
        if (KubeObjects.isBeingDeleted(live) || promised.contains(ref.id())) {
            return true;
        }
        boolean stays = movesAway()
                ? VolumeClaimManager.isSnapshot(ref)
                : ToolMarks.keeps(live) || command.skipped().contains(ref.id());
        if (command.action() == Command.Action.Release || stays) {
            api.patchMetadata(ref, live, objectLabels.releasing(live, application));
            givenUp.add(ref);
            return false;
        }
        if (movesAway() && VolumeClaimManager.holdsData(live)) {
            return false;
        }
        if (DefaultServiceAccount.is(ref)) {
            api.apply(DefaultServiceAccount.withoutAgentFields(live), true);
            return false;
        }
        if (movesAway()) {
            deleter.deleteForMove(live, "its component left this cluster");
            return true;
        }
        return deleter.discard(
                live,
                command.action() == Command.Action.Run
                        ? "version " + command.generation() + " does not have it"
                        : "its component was deleted");
    }

    /**
     * Returns whether a newer command of the same component has applied the object. Always false if another component
     * wrote the object, because the last user of a shared object must be able to delete it.
     */
    private boolean isOfNewerCommand(JsonNode live) {
        return objectLabels.isOf(live, command.component()) && command.stamp().isBelow(objectLabels.stampOf(live));
    }

    /** Returns whether the component only stops in this cluster, while the application still lists its objects. */
    private boolean movesAway() {
        return command.action() == Command.Action.Stop && !command.permanent();
    }
}
