package io.qonnect.agent.loop;

import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.CreatedJob;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.JobResult;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.JobCompletionEvaluator;
import io.qonnect.agent.observe.ObservedCluster;
import io.qonnect.agent.reconcile.ComponentReconciler;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the results of Jobs in the inventories. A cluster deletes finished Jobs, so without the stored results a later
 * agent could not know whether the Jobs have finished. Used only in the event loop's thread.
 */
final class JobResultRecorder {
    private static final Logger LOG = LoggerFactory.getLogger(JobResultRecorder.class);

    private final ComponentReconciler reconciler;
    private final AgentTaskExecutor taskExecutor;
    private final ObservedCluster observed;
    private final Map<AppKey, AppInventory> inventories;
    private final Set<ComponentKey> writing = new HashSet<>();

    /**
     * Creates the recorder.
     *
     * @param inventories the event loop's cache of the stored inventories
     */
    JobResultRecorder(
            ComponentReconciler reconciler,
            AgentTaskExecutor taskExecutor,
            ObservedCluster observed,
            Map<AppKey, AppInventory> inventories) {
        this.reconciler = reconciler;
        this.taskExecutor = taskExecutor;
        this.observed = observed;
        this.inventories = inventories;
    }

    /** Loads the results that an earlier agent stored. */
    void remember(AppInventory stored) {
        stored.components().forEach((component, entry) -> {
            for (ObjectRef ref : entry.objects()) {
                CreatedJob createdJob = entry.hasCreatedJob(ref) ? entry.jobs().get(ref.name()) : null;
                JobResult end = createdJob == null ? null : createdJob.end();
                if (end != null) {
                    observed.finished(
                            ref, OwnershipLabeler.owner(new ComponentKey(stored.application(), component)), end);
                }
            }
        });
    }

    /**
     * Stores new results of a component's Jobs. After a failed write, the next check of the component tries again.
     *
     * @param existing objects of the component without the Jobs that are gone
     */
    void storeNewResults(ComponentKey component, InventoryEntry entry, List<ObjectRef> existing) {
        InventoryEntry ended = JobCompletionEvaluator.withJobResults(entry, existing, observed);
        if (ended.equals(entry) || !writing.add(component)) {
            return;
        }
        AppKey application = component.application();
        taskExecutor.work(application, () -> {
            AppInventory known =
                    taskExecutor.read(() -> inventories.getOrDefault(application, AppInventory.none(application)));
            AppInventory now = known;
            try {
                now = reconciler.recordResults(component, known, entry, ended);
            } catch (ApiFailure failure) {
                LOG.info(
                        "the result of a Job could not be stored yet component={} why={}",
                        component,
                        failure.getMessage());
                now = failure.isConflict() ? reconciler.stored(application, known) : known;
            } finally {
                written(component, now);
            }
        });
    }

    private void written(ComponentKey component, AppInventory now) {
        taskExecutor.runInLoop(() -> {
            writing.remove(component);
            inventories.put(now.application(), now);
        });
    }
}
