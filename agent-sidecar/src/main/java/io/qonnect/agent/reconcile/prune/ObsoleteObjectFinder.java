package io.qonnect.agent.reconcile.prune;

import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.KubeObjects;
import io.qonnect.agent.reconcile.claims.VolumeClaimManager;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.command.Command;
import java.util.List;

/** Finds the objects that earlier commands created for a component and that its newest command no longer lists. */
public final class ObsoleteObjectFinder {
    private ObsoleteObjectFinder() {}

    /**
     * Returns the objects in the inventory entry that the command no longer lists. An object that is now listed in
     * another API version counts as still listed. Objects that the command keeps for another component are not
     * returned.
     */
    public static List<ObjectRef> of(Command command, InventoryEntry entry) {
        List<ObjectRef> wanted = KubeObjects.refsOf(command);
        return entry.objects().stream()
                .filter(ref -> wanted.stream().noneMatch(ref::isSameObjectAs)
                        && !command.keep().contains(ref.id()))
                .toList();
    }

    /** Returns whether the object is a long-running workload, such as a Deployment. */
    public static boolean isWorkload(ObjectRef ref) {
        return ManifestKind.of(ref.apiVersion(), ref.kind())
                .filter(ManifestKind::isLongRunning)
                .isPresent();
    }

    /** Returns whether a component lists volume claims or has StatefulSets that create some. */
    public static boolean hasClaims(InventoryEntry entry) {
        return !entry.claimed().isEmpty() || entry.objects().stream().anyMatch(VolumeClaimManager::isClaim);
    }
}
