package io.qonnect.agent.loop;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.ComponentConditionEvaluator;
import io.qonnect.agent.observe.PodView;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.name.ComponentKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /** Time for which a running pod may fail its readiness probe before it counts as broken. Until then it may be the last that works. */
    private static final long UNREADY_MILLIS = 30_000;

    private final LoopContext loop;

    /** For each component, since when its blocking pods have been unready, in milliseconds. */
    private final Map<ComponentKey, Map<ObjectRef, Long>> unreadySince = new HashMap<>();

    /** Pods whose deletion is under way or was forbidden. */
    private final Set<ObjectRef> requested = new HashSet<>();

    BlockingPodRemover(LoopContext loop) {
        this.loop = loop;
    }

    /**
     * Deletes the blocking pods of a component, if there are any.
     *
     * @param objects objects of the component
     */
    void replace(ComponentKey component, Collection<ObjectRef> objects) {
        Map<ObjectRef, Long> before = unreadySince.getOrDefault(component, Map.of());
        Map<ObjectRef, Long> since = new HashMap<>();
        List<PodView> broken = new ArrayList<>();
        for (PodView pod : ComponentConditionEvaluator.blockingPods(loop.observed(), objects)) {
            long first = before.getOrDefault(pod.ref(), loop.clock().millis());
            since.put(pod.ref(), first);
            if (!pod.runs() || loop.clock().millis() - first >= UNREADY_MILLIS) {
                broken.add(pod);
            } else if (!before.containsKey(pod.ref())) {
                loop.tasks().later(UNREADY_MILLIS + 100, () -> loop.recheck(component));
            }
        }
        unreadySince.compute(component, (key, old) -> since.isEmpty() ? null : since);
        for (PodView pod : broken) {
            if (requested.add(pod.ref())) {
                loop.tasks().work(component.application(), () -> delete(component, pod));
            }
        }
    }

    private void delete(ComponentKey component, PodView pod) {
        boolean shouldRetry = true;
        try {
            Optional<JsonNode> live = loop.reconciler().api().get(pod.ref()).filter(now -> isStillBlocking(pod, now));
            if (live.isPresent()) {
                loop.reconciler().api().delete(pod.ref(), live.get());
                loop.reconciler()
                        .actions()
                        .recordDeletion(
                                component, pod.ref(), "it was not ready and blocked the roll-out of its StatefulSet");
            }
        } catch (ApiFailure failure) {
            shouldRetry = !failure.isForbidden();
            LOG.warn("an old pod that is not ready cannot be deleted pod={} why={}", pod.id(), failure.getMessage());
        } finally {
            if (shouldRetry) {
                loop.tasks().runInLoop(() -> requested.remove(pod.ref()));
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
