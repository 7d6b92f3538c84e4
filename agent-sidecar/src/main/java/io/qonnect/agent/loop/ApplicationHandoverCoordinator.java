package io.qonnect.agent.loop;

import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.KubeObjects;
import io.qonnect.agent.reconcile.handover.ApplicationHandover;
import io.qonnect.agent.reconcile.handover.HandoverPartners;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Keeps the application that gives objects away in step with the one that takes them. Used only in the event loop's
 * thread.
 */
final class ApplicationHandoverCoordinator {
    private final LoopContext loop;
    private final Consumer<AppKey> runAgain;

    /**
     * Creates the coordinator.
     *
     * @param runAgain executes the Run commands of an application again
     */
    ApplicationHandoverCoordinator(LoopContext loop, Consumer<AppKey> runAgain) {
        this.loop = loop;
        this.runAgain = runAgain;
    }

    /**
     * Returns the objects that a known command takes from an application, and that the taker has not passed on since.
     */
    Set<String> promisedBy(AppKey giver) {
        Set<String> promised = new TreeSet<>();
        loop.componentsIn(giver.namespace()).forEach((key, state) -> {
            Command command = state.command;
            if (command != null && !command.takeOver().isEmpty()) {
                InventoryEntry entry = loop.inventories().entry(key);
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
        loop.componentsIn(application.namespace()).forEach((key, state) -> {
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
            loop.inventories().update(giver, known -> {
                AppInventory stored = loop.reconciler().stored(giver, known);
                return new InventoryCache.Result(stored, () -> {
                    if (!stored.equals(known)) {
                        runAgain.accept(giver);
                    }
                });
            });
        }
    }
}
