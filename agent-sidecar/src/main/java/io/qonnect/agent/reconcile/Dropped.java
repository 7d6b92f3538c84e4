package io.qonnect.agent.reconcile;

import io.qonnect.agent.inventory.ComponentEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.application.reading.Kind;
import io.qonnect.kb.command.Command;
import java.util.List;

/** Finds the objects that earlier commands created for a component and that its newest command no longer lists. */
public final class Dropped {
    private Dropped() {}

    /**
     * Returns all such objects that may exist. An object that is now listed in another API version is the same object. Objects that the command keeps for another component are not among them.
     */
    public static List<ObjectRef> of(Command command, ComponentEntry entry) {
        List<ObjectRef> wanted = Reconciler.refs(command);
        return entry.objects().stream()
                .filter(ref -> wanted.stream().noneMatch(ref::isSameObjectAs)
                        && !command.keep().contains(ref.id()))
                .toList();
    }

    /** Returns whether the object is a workload, whose pods take resources while it exists. */
    public static boolean isWorkload(ObjectRef ref) {
        return Kind.of(ref.apiVersion(), ref.kind()).filter(Kind::keepsPods).isPresent();
    }

    /**
     * Returns whether an object may go on serving next to its replacement. Not allowed are Jobs, which would work
     * twice, autoscalers, which would work against the new command, and workloads with claims, as two workloads must
     * not write to one volume.
     */
    static boolean mayServeOn(ObjectRef ref, ComponentEntry entry) {
        boolean claims = !entry.claimed().isEmpty() || entry.objects().stream().anyMatch(Claims::isClaim);
        boolean needed = Kind.of(ref.apiVersion(), ref.kind())
                .filter(Kind::isNeededToServe)
                .isPresent();
        return isWorkload(ref) ? !claims : needed;
    }
}
