package io.qonnect.agent.loop;

import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.reconcile.ComponentReconciler;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes components from the inventories 30 days after they were stopped; runs once a day. The inventory entry of a
 * stopped component only serves to reject outdated commands, and no command is kept for 30 days. Used only in the event
 * loop's thread.
 */
final class InventoryCleanup {
    private static final Logger LOG = LoggerFactory.getLogger(InventoryCleanup.class);
    private static final Duration RETENTION = Duration.ofDays(30);
    private static final Duration INTERVAL = Duration.ofDays(1);

    private final ComponentReconciler reconciler;
    private final AgentTaskExecutor taskExecutor;
    private final Clock clock;
    private final Map<AppKey, AppInventory> inventories;
    private final Consumer<ComponentKey> forgotten;

    /**
     * Creates the cleanup.
     *
     * @param inventories the event loop's cache of the stored inventories
     * @param forgotten called with each component that is in no inventory any more
     */
    InventoryCleanup(
            ComponentReconciler reconciler,
            AgentTaskExecutor taskExecutor,
            Clock clock,
            Map<AppKey, AppInventory> inventories,
            Consumer<ComponentKey> forgotten) {
        this.reconciler = reconciler;
        this.taskExecutor = taskExecutor;
        this.clock = clock;
        this.inventories = inventories;
        this.forgotten = forgotten;
    }

    /** Cleans up now, and then once a day. */
    void begin() {
        Instant before = clock.instant().minus(RETENTION);
        for (AppInventory inventory : List.copyOf(inventories.values())) {
            if (!inventory.equals(inventory.withoutGoneBefore(before))) {
                forget(inventory.application(), before);
            }
        }
        taskExecutor.later(INTERVAL.toMillis(), this::begin);
    }

    private void forget(AppKey application, Instant before) {
        taskExecutor.work(application, () -> {
            AppInventory known =
                    taskExecutor.read(() -> inventories.getOrDefault(application, AppInventory.none(application)));
            try {
                AppInventory left = reconciler.forget(known, before);
                taskExecutor.runInLoop(() -> forgotten(known, left));
            } catch (ApiFailure failure) {
                LOG.info(
                        "the inventory cleanup failed and is retried tomorrow application={} why={}",
                        application,
                        failure.getMessage());
                AppInventory stored = failure.isConflict() ? reconciler.stored(application, known) : known;
                taskExecutor.runInLoop(() -> inventories.put(application, stored));
            }
        });
    }

    private void forgotten(AppInventory known, AppInventory left) {
        if (left.isEmpty()) {
            inventories.remove(left.application());
        } else {
            inventories.put(left.application(), left);
        }
        known.components().keySet().stream()
                .filter(component -> !left.components().containsKey(component))
                .forEach(component -> forgotten.accept(new ComponentKey(left.application(), component)));
    }
}
