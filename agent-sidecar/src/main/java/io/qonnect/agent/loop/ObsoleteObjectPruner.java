package io.qonnect.agent.loop;

import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.CommandOutcome.Phase;
import io.qonnect.agent.reconcile.ObsoleteObjectFinder;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Removes the objects that a component's newest command no longer lists, once the component is Available without them.
 * Until then these old objects may be the only ones that serve requests. Used only in the event loop's thread.
 */
final class ObsoleteObjectPruner {
    private static final long CHECK_MILLIS = 5_000;

    /**
     * Time after which the old objects are removed if the new pods are unschedulable, as the new pods may fit once the
     * old pods are gone. The time is short, since some components have only 15 s in total to become Available.
     */
    private static final long UNSCHEDULABLE_MILLIS = 5_000;

    /**
     * Longest time for which the old objects are kept, equal to Kubernetes' default deadline for a rollout. After this
     * time the old objects may themselves be blocking the new ones, for example by holding a lock.
     */
    private static final long MAX_WAIT_MILLIS = 600_000;

    private final AgentTaskExecutor taskExecutor;
    private final Clock clock;
    private final DriftCorrector drift;
    private final Consumer<ComponentKey> recheck;
    private final Consumer<ComponentKey> requeue;

    /**
     * Creates the pruner.
     *
     * @param recheck reports the component's state, if the state has changed
     * @param requeue executes the component's newest command again
     */
    ObsoleteObjectPruner(
            AgentTaskExecutor taskExecutor,
            Clock clock,
            DriftCorrector drift,
            Consumer<ComponentKey> recheck,
            Consumer<ComponentKey> requeue) {
        this.taskExecutor = taskExecutor;
        this.clock = clock;
        this.drift = drift;
        this.recheck = recheck;
        this.requeue = requeue;
    }

    /**
     * Starts removing the objects that the component's newest command no longer lists, if it is time. That is normally
     * when the report {@code seen} is Available. They are also removed after a timeout, or when another application
     * needs one of them.
     *
     * @param entry the component's inventory entry; null = there is none
     */
    void seen(ComponentState state, @Nullable InventoryEntry entry, ComponentReport seen) {
        Command command = state.command;
        if (command == null || entry == null || state.removeDropped || !isApplied(state, command, entry)) {
            return;
        }
        // objects that the agent itself added to the command, such as the copy of a changed immutable ConfigMap, must
        // not count as dropped
        Set<ObjectRef> applied =
                state.outcome == null ? Set.of() : state.outcome.left().keySet();
        List<ObjectRef> dropped = ObsoleteObjectFinder.of(command, entry).stream()
                .filter(ref -> !applied.contains(ref))
                .toList();
        if (dropped.isEmpty()) {
            return;
        }
        if (state.droppedKeptSince < 0) {
            state.droppedKeptSince = clock.millis();
            scheduleRecheck(state, command);
        }
        if (isOver(seen, dropped, clock.millis() - state.droppedKeptSince)) {
            state.removeDropped = true;
            requeue.accept(command.component());
        }
    }

    private static boolean isApplied(ComponentState state, Command command, InventoryEntry entry) {
        return !state.working
                && state.outcome != null
                && state.outcome.phase() == Phase.Applied
                && entry.stamp().equals(command.stamp());
    }

    private boolean isOver(ComponentReport seen, List<ObjectRef> dropped, long waited) {
        boolean noRoom =
                "Unschedulable".equals(seen.reason()) && dropped.stream().anyMatch(ObsoleteObjectFinder::isWorkload);
        // keep dropped configuration while a Job runs: the Job keeps its pod template, and may start further pods that
        // read the old configuration
        boolean read = !seen.workOrNone().runs().isEmpty()
                && dropped.stream().allMatch(ref -> ObjectIds.isShareable(ref.id()));
        return (seen.condition() == CopyCondition.Available && !read)
                || waited >= (noRoom ? UNSCHEDULABLE_MILLIS : MAX_WAIT_MILLIS)
                || dropped.stream().anyMatch(ref -> drift.isOwnedByOtherApplication(seen.component(), ref));
    }

    /**
     * Checks the component regularly, because no event signals that a timeout has expired or that another application
     * needs one of the component's objects.
     */
    private void scheduleRecheck(ComponentState state, Command command) {
        taskExecutor.later(CHECK_MILLIS, () -> {
            Command newest = state.command;
            if (!state.removeDropped && newest != null && newest.stamp().equals(command.stamp())) {
                recheck.accept(command.component());
                scheduleRecheck(state, command);
            }
        });
    }
}
