package io.qonnect.agent.reconcile;

import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.CreatedJob;
import io.qonnect.agent.inventory.EntryDetails;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.kinds.AutoscalerFinder;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.KubeObjects;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.MemberClusterApi.WriteResult;
import io.qonnect.agent.reconcile.claims.VolumeClaimManager;
import io.qonnect.agent.reconcile.handover.ObjectOwnershipTransfer;
import io.qonnect.agent.scaling.Autoscaler;
import io.qonnect.kb.command.Command;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Records commands in the inventory of their application. */
final class InventoryWriter {
    private final MemberClusterApi api;

    InventoryWriter(MemberClusterApi api) {
        this.api = api;
    }

    /**
     * Records a command and every object that it may create in the {@link AppInventory}, before the first object is
     * touched. After a crash, the agent can then still find these objects and reject older commands.
     *
     * @param before last inventory entry of the component; null = there is none
     * @param namespaceMissing whether the namespace is about to be created
     * @param alreadyRead objects that need not be read while the inventory is written
     */
    WriteResult writeAhead(
            Command command,
            AppInventory known,
            @Nullable InventoryEntry before,
            boolean namespaceMissing,
            Set<ObjectRef> alreadyRead,
            EntryDetails details)
            throws ApiFailure {
        boolean runs = command.action() == Command.Action.Run;
        Set<ObjectRef> mayExist = new TreeSet<>(KubeObjects.refsOf(command));
        if (before != null) {
            mayExist.addAll(before.objects());
        }
        Set<String> claimed = VolumeClaimManager.createdNames(command);
        if (before != null) {
            claimed.addAll(before.claimed());
        }
        boolean stays = before != null && !runs && before.stamp().equals(command.stamp());
        boolean keepsRunning = before != null && runs && before.action() == Command.Action.Run;
        List<ObjectRef> refs = KubeObjects.refsOf(command);
        InventoryEntry entry = new InventoryEntry(
                command.stamp(),
                command.generation(),
                // only Run or Stop is stored, so that an earlier release of the agent can read the inventory entry
                runs ? Command.Action.Run : Command.Action.Stop,
                List.copyOf(mayExist),
                stays && before != null ? before.goneSince() : null,
                jobsAhead(before, runs),
                claimed,
                before == null
                        ? List.of()
                        : before.givenUp().stream()
                                .filter(ref -> refs.stream().noneMatch(ref::isSameObjectAs))
                                .toList(),
                command.action() == Command.Action.Release,
                runs && isUnproven(command, keepsRunning ? before : null),
                details);
        AppInventory next = new AppInventory(
                known.application(),
                known.resourceVersion(),
                known.namespaceCreated() || namespaceMissing,
                ObjectOwnershipTransfer.take(command, entry, known),
                null);
        List<ObjectRef> unread =
                refs.stream().filter(ref -> !alreadyRead.contains(ref)).toList();
        return next.equals(known) ? new WriteResult(known, Map.of()) : api.write(next, unread);
    }

    /**
     * Returns the records of Jobs that stay valid. A component that starts again runs its Jobs again. One that stops
     * keeps the records of its complete Jobs until it is gone, because another owner may still take these Jobs over.
     */
    private static Map<String, CreatedJob> jobsAhead(@Nullable InventoryEntry before, boolean runs) {
        if (before == null || (runs && before.action() != Command.Action.Run)) {
            return Map.of();
        }
        Map<String, CreatedJob> jobs = new TreeMap<>(before.jobs());
        jobs.values().removeIf(job -> !runs && (job.end() == null || !job.end().complete()));
        return jobs;
    }

    /**
     * Returns whether the component must have an available pod before its autoscaler may scale it to zero.
     *
     * @param before inventory entry of the component if it runs here already
     */
    private static boolean isUnproven(Command command, @Nullable InventoryEntry before) {
        boolean isNew = before == null || before.generation() != command.generation();
        return (before != null && before.unproven())
                || (isNew && AutoscalerFinder.in(command).stream().anyMatch(Autoscaler::needsStartupVerification));
    }
}
