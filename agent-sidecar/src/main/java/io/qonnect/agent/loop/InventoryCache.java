package io.qonnect.agent.loop;

import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.reconcile.ComponentReconciler;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.KeyRanges;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Owns the agent's copy of the inventories that are stored in the cluster. Changes run in workers, one at a time for an
 * application, and each sees the result of the one before. Every method throws outside the event loop's thread.
 */
final class InventoryCache {
    private final NavigableMap<AppKey, AppInventory> inventories = new TreeMap<>();
    private final ComponentReconciler reconciler;
    private final AgentTaskExecutor taskExecutor;

    InventoryCache(ComponentReconciler reconciler, AgentTaskExecutor taskExecutor) {
        this.reconciler = reconciler;
        this.taskExecutor = taskExecutor;
    }

    /** A worker's task that writes an inventory to the cluster at most once, and returns it as stored. */
    interface Change {
        AppInventory apply(AppInventory known) throws ApiFailure;
    }

    /** The inventory that a worker has left in the cluster, and what the event loop does once it is cached. */
    record Result(AppInventory inventory, Runnable then) {}

    void load(List<AppInventory> stored) {
        stored.forEach(this::put);
    }

    /** Returns the inventory of an application, which is empty if none is stored. */
    AppInventory of(AppKey application) {
        requireLoop();
        return inventories.getOrDefault(application, AppInventory.none(application));
    }

    @Nullable
    InventoryEntry entry(ComponentKey key) {
        return of(key.application()).components().get(key.component());
    }

    List<AppInventory> in(String namespace) {
        requireLoop();
        return List.copyOf(KeyRanges.applicationsIn(namespace, inventories).values());
    }

    List<AppInventory> all() {
        requireLoop();
        return List.copyOf(inventories.values());
    }

    /**
     * Applies a change, and then calls {@code done} or {@code failed} in the event loop's thread. After a conflict the
     * inventory is read again, so that a retry sees what the other writer has stored.
     */
    void update(AppKey application, Change change, Runnable done, Consumer<ApiFailure> failed) {
        update(application, known -> {
            try {
                return new Result(change.apply(known), done);
            } catch (ApiFailure | RuntimeException thrown) {
                ApiFailure failure = ApiFailure.of(thrown);
                AppInventory stored = failure.isConflict() ? reconciler.stored(application, known) : known;
                return new Result(stored, () -> failed.accept(failure));
            }
        });
    }

    /** Runs a task that handles its own failures, as it must if it can fail between two writes. */
    void update(AppKey application, Function<AppInventory, Result> task) {
        requireLoop();
        taskExecutor.work(application, () -> {
            Result result = task.apply(taskExecutor.read(() -> of(application)));
            taskExecutor.runInLoop(() -> {
                put(result.inventory());
                result.then().run();
            });
        });
    }

    private void put(AppInventory inventory) {
        requireLoop();
        inventories.compute(
                inventory.application(), (key, old) -> inventory.equals(AppInventory.none(key)) ? null : inventory);
    }

    private void requireLoop() {
        if (!taskExecutor.isInLoop()) {
            throw new IllegalStateException("The inventories may be used only in the event loop, not in the thread "
                    + Thread.currentThread().getName());
        }
    }
}
