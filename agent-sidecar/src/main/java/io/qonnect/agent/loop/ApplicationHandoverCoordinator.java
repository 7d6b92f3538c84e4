package io.qonnect.agent.loop;

import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.ComponentReconciler;
import io.qonnect.agent.reconcile.api.KubeObjects;
import io.qonnect.agent.reconcile.handover.ApplicationHandover;
import io.qonnect.agent.reconcile.handover.HandoverPartners;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.KeyRanges;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Keeps the application that gives objects away in step with the one that takes them. Used only in the event loop's
 * thread.
 */
final class ApplicationHandoverCoordinator {
    private final ComponentReconciler reconciler;
    private final AgentTaskExecutor taskExecutor;
    private final Map<AppKey, AppInventory> inventories;
    private final NavigableMap<ComponentKey, ComponentState> components;
    private final Consumer<AppKey> runAgain;

    /**
     * Creates the coordinator.
     *
     * @param runAgain executes the Run commands of an application again
     */
    ApplicationHandoverCoordinator(
            ComponentReconciler reconciler,
            AgentTaskExecutor taskExecutor,
            Map<AppKey, AppInventory> inventories,
            NavigableMap<ComponentKey, ComponentState> components,
            Consumer<AppKey> runAgain) {
        this.reconciler = reconciler;
        this.taskExecutor = taskExecutor;
        this.inventories = inventories;
        this.components = components;
        this.runAgain = runAgain;
    }

    /**
     * Returns the objects that a known command takes from an application, and that the taker has not passed on since.
     */
    Set<String> promisedBy(AppKey giver) {
        Set<String> promised = new TreeSet<>();
        KeyRanges.componentsIn(giver.namespace(), components).forEach((key, state) -> {
            Command command = state.command;
            if (command != null && !command.takeOver().isEmpty()) {
                InventoryEntry entry = inventory(key.application()).components().get(key.component());
                KubeObjects.refsOf(command).stream()
                        .filter(ref -> ApplicationHandover.takes(command, ref, giver))
                        .map(ObjectRef::id)
                        .filter(id ->
                                entry == null || !entry.details().handedOver().contains(id))
                        .forEach(promised::add);
            }
        });
        return promised;
    }

    HandoverPartners partnersOf(AppKey application) {
        Set<String> givers = new TreeSet<>();
        Set<String> takers = new TreeSet<>();
        KeyRanges.componentsIn(application.namespace(), components).forEach((key, state) -> {
            Collection<String> from =
                    state.command == null ? List.of() : state.command.takeOver().values();
            if (key.application().equals(application)) {
                givers.addAll(from);
            } else if (from.contains(application.name())) {
                takers.add(key.application().name());
            }
        });
        return new HandoverPartners(givers, takers);
    }

    /** Reads again the inventories that a command may have changed as their taker, and lets the givers act on them. */
    void refreshGivers(Command command) {
        for (AppKey giver : ApplicationHandover.givers(command)) {
            taskExecutor.work(giver, () -> {
                AppInventory known = taskExecutor.read(() -> inventory(giver));
                AppInventory stored = reconciler.stored(giver, known);
                if (!stored.equals(known)) {
                    taskExecutor.runInLoop(() -> {
                        inventories.put(giver, stored);
                        runAgain.accept(giver);
                    });
                }
            });
        }
    }

    private AppInventory inventory(AppKey application) {
        return inventories.getOrDefault(application, AppInventory.none(application));
    }
}
