package io.qonnect.agent.loop;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.ComponentConditionEvaluator;
import io.qonnect.agent.observe.ObservedCluster;
import io.qonnect.agent.observe.PodView;
import io.qonnect.agent.reconcile.ComponentReconciler;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.name.ComponentKey;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes pods that block the rollout of a StatefulSet. Kubernetes replaces an old pod only once that pod is ready. A
 * pod that never becomes ready because of a mistake would therefore block the revision that corrects the mistake. Used
 * only in the event loop's thread.
 */
final class BlockingPodRemover {
    private static final Logger LOG = LoggerFactory.getLogger(BlockingPodRemover.class);

    private final ComponentReconciler reconciler;
    private final AgentTaskExecutor taskExecutor;
    private final ObservedCluster observed;

    /** Pods whose deletion is under way or was forbidden. */
    private final Set<ObjectRef> requested = new HashSet<>();

    BlockingPodRemover(ComponentReconciler reconciler, AgentTaskExecutor taskExecutor, ObservedCluster observed) {
        this.reconciler = reconciler;
        this.taskExecutor = taskExecutor;
        this.observed = observed;
    }

    /**
     * Deletes the blocking pods of a component, if there are any.
     *
     * @param objects objects of the component
     */
    void replace(ComponentKey component, Collection<ObjectRef> objects) {
        for (PodView pod : ComponentConditionEvaluator.blockingPods(observed, objects)) {
            if (requested.add(pod.ref())) {
                taskExecutor.work(component.application(), () -> delete(pod));
            }
        }
    }

    private void delete(PodView pod) {
        boolean shouldRetry = true;
        try {
            reconciler.deletePod(pod.ref(), now -> isStillBlocking(pod, now));
            LOG.info("deleted an old pod that was not ready and blocked the rollout pod={}", pod.id());
        } catch (ApiFailure failure) {
            shouldRetry = !failure.isForbidden();
            LOG.warn("an old pod that is not ready cannot be deleted pod={} why={}", pod.id(), failure.getMessage());
        } finally {
            if (shouldRetry) {
                taskExecutor.runInLoop(() -> requested.remove(pod.ref()));
            }
        }
    }

    /**
     * Returns whether the pod just read from the API server still has the old revision and is not ready. The pod seen
     * by the watch may already have been replaced by a new pod of the same name.
     */
    private static boolean isStillBlocking(PodView pod, JsonNode now) {
        boolean ready = false;
        for (JsonNode condition : now.path("status").path("conditions")) {
            ready |= condition.path("type").asText().equals("Ready")
                    && condition.path("status").asText().equals("True");
        }
        String revision = now.path("metadata")
                .path("labels")
                .path("controller-revision-hash")
                .asText();
        return !ready && revision.equals(pod.revision());
    }
}
