package io.qonnect.agent.loop;

import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.CreatedJob;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.JobResult;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.JobCompletionEvaluator;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.name.ComponentKey;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the results of Jobs in the inventories. A cluster deletes finished Jobs, so without the stored results a later
 * agent could not know whether the Jobs have finished. Used only in the event loop's thread.
 */
final class JobResultRecorder {
    private static final Logger LOG = LoggerFactory.getLogger(JobResultRecorder.class);

    private final LoopContext loop;
    private final Set<ComponentKey> writing = new HashSet<>();

    JobResultRecorder(LoopContext loop) {
        this.loop = loop;
    }

    /** Loads the results that an earlier agent stored. */
    void remember(AppInventory stored) {
        stored.components().forEach((component, entry) -> {
            for (ObjectRef ref : entry.objects()) {
                CreatedJob createdJob = entry.hasCreatedJob(ref) ? entry.jobs().get(ref.name()) : null;
                JobResult end = createdJob == null ? null : createdJob.end();
                if (end != null) {
                    loop.observed()
                            .finished(
                                    ref,
                                    OwnershipLabeler.owner(new ComponentKey(stored.application(), component)),
                                    end);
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
        InventoryEntry ended = JobCompletionEvaluator.withJobResults(entry, existing, loop.observed());
        if (ended.equals(entry) || !writing.add(component)) {
            return;
        }
        loop.inventories()
                .update(
                        component.application(),
                        known -> loop.reconciler().recordResults(component, known, entry, ended),
                        () -> writing.remove(component),
                        failure -> {
                            LOG.info(
                                    "the result of a Job could not be stored yet component={} why={}",
                                    component,
                                    failure.getMessage(),
                                    failure.getCause());
                            writing.remove(component);
                        });
    }
}
