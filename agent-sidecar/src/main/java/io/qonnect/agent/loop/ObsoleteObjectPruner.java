package io.qonnect.agent.loop;

import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.PodView;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.command.CommandOutcome;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Executes a component's command again when an object that the command no longer lists may have become unnecessary. A
 * worker then decides by {@link DroppedObjectPolicy}; no timer does. Used only in the event loop's thread.
 */
final class ObsoleteObjectPruner {
    private static final long CHECK_MILLIS = 5_000;

    /** Longest pause between two attempts while no watch shows a change. Pods of others may use an object, too. */
    private static final long MAX_PAUSE_MILLIS = 300_000;

    private final LoopContext loop;
    private final DriftCorrector drift;
    private final Consumer<ComponentKey> requeue;

    /** The state of one component's dropped objects, valid for its newest command. */
    static final class PruneState {
        private boolean available;
        private boolean checkScheduled;
        private long pause = CHECK_MILLIS;
        private long nextAttempt;
        private @Nullable Situation last;

        /** Returns whether the component was Available with its newest command when it was last inspected. */
        boolean isAvailable() {
            return available;
        }
    }

    /** Everything that the watches show and that can make a dropped object unnecessary. */
    private record Situation(
            boolean available,
            List<String> pods,
            Map<String, List<String>> addresses,
            BatchJobStatus work,
            Set<String> wantedElsewhere) {}

    /**
     * Creates the pruner.
     *
     * @param requeue executes the component's newest command again
     */
    ObsoleteObjectPruner(LoopContext loop, DriftCorrector drift, Consumer<ComponentKey> requeue) {
        this.loop = loop;
        this.drift = drift;
        this.requeue = requeue;
    }

    /** Returns the dropped objects of a component that another application waits to create. */
    Set<String> wantedElsewhere(ComponentKey component, @Nullable InventoryEntry entry) {
        return entry == null
                ? Set.of()
                : entry.objects().stream()
                        .filter(ref -> drift.isOwnedByOtherApplication(component, ref))
                        .map(ObjectRef::id)
                        .filter(entry.details().stillInUse()::contains)
                        .collect(Collectors.toSet());
    }

    /**
     * Starts another attempt to remove a component's dropped objects, if the situation has changed in their favour.
     *
     * @param entry the component's inventory entry; null = there is none
     */
    void seen(ComponentState state, @Nullable InventoryEntry entry, ComponentReport seen) {
        PruneState prune = state.pruneState;
        Command command = state.command;
        prune.available = command != null
                && seen.stamp().equals(command.stamp())
                && seen.condition() == CopyCondition.Available
                // during a repair, a person may have scaled the successor to zero so that the old pods serve
                && !(command.paused() && seen.readyReplicas() == 0);
        if (entry == null
                || entry.details().stillInUse().isEmpty()
                || state.working
                || state.outcome == null
                || state.outcome.phase() != CommandOutcome.Phase.Applied) {
            return;
        }
        ComponentKey key = seen.component();
        Situation now = new Situation(
                prune.available,
                loop.observed().podsOf(OwnershipLabeler.owner(key)).stream()
                        .map(PodView::name)
                        .toList(),
                seen.entries(),
                seen.workOrNone(),
                wantedElsewhere(key, entry));
        Situation last = prune.last;
        prune.last = now;
        boolean changed = !now.equals(last)
                && (now.available()
                        || !now.wantedElsewhere().isEmpty()
                        || (last != null && !now.pods().containsAll(last.pods())));
        boolean due = last != null && loop.clock().millis() >= prune.nextAttempt;
        if (changed || due || last == null) {
            prune.pause = due && !changed ? Math.min(MAX_PAUSE_MILLIS, prune.pause * 2) : CHECK_MILLIS;
            prune.nextAttempt = loop.clock().millis() + prune.pause;
        }
        scheduleCheck(key, prune);
        if (changed || due) {
            requeue.accept(key);
        }
    }

    /** Checks the component regularly, because no event signals that another application needs one of its objects. */
    private void scheduleCheck(ComponentKey key, PruneState prune) {
        if (!prune.checkScheduled) {
            prune.checkScheduled = true;
            loop.tasks().later(CHECK_MILLIS, () -> {
                prune.checkScheduled = false;
                loop.recheck(key);
            });
        }
    }
}
