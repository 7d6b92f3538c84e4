package io.qonnect.agent.loop;

import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import java.time.Duration;
import java.time.Instant;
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

    private final LoopContext loop;
    private final Consumer<ComponentKey> forgotten;

    /**
     * Creates the cleanup.
     *
     * @param forgotten called with each component that is in no inventory any more
     */
    InventoryCleanup(LoopContext loop, Consumer<ComponentKey> forgotten) {
        this.loop = loop;
        this.forgotten = forgotten;
    }

    /** Cleans up now, and then once a day. */
    void begin() {
        Instant before = loop.clock().instant().minus(RETENTION);
        for (AppInventory inventory : loop.inventories().all()) {
            if (!inventory.equals(inventory.withoutGoneBefore(before))) {
                forget(inventory, before);
            }
        }
        loop.tasks().later(INTERVAL.toMillis(), this::begin);
    }

    private void forget(AppInventory inventory, Instant before) {
        AppKey application = inventory.application();
        loop.inventories()
                .update(
                        application,
                        known -> loop.reconciler().forget(known, before),
                        () -> inventory.components().keySet().stream()
                                .map(application::component)
                                .filter(key -> loop.inventories().entry(key) == null)
                                .forEach(forgotten),
                        failure -> LOG.info(
                                "the inventory cleanup failed and is retried tomorrow application={} why={}",
                                application,
                                failure.getMessage(),
                                failure.getCause()));
    }
}
