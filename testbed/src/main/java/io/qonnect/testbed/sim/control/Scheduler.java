package io.qonnect.testbed.sim.control;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.testbed.sim.store.Kind;
import io.qonnect.testbed.sim.store.KindRegistry;
import io.qonnect.testbed.sim.store.StoredObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Binds pods to nodes with enough room, or reports why no node fits. */
final class Scheduler implements Reconciler {
    static final Kind CLAIM = new KindRegistry()
            .all().stream()
                    .filter(k -> k.is("PersistentVolumeClaim"))
                    .findFirst()
                    .orElseThrow();

    private final ObjectClient objects;
    private final NodeUsageTracker nodeUsage;

    Scheduler(ObjectClient objects) {
        this.objects = objects;
        this.nodeUsage = new NodeUsageTracker(objects.store());
    }

    static boolean isWaiting(StoredObject pod) {
        return !pod.deleting() && pod.object().at("/spec/nodeName").asText().isEmpty() && !ObjectClient.isFinished(pod);
    }

    @Override
    public void reconcile(String namespace, String name) {
        StoredObject pod = objects.getUnlessDeleting(KindRegistry.POD, namespace, name);
        if (pod == null || !isWaiting(pod)) {
            return;
        }
        List<StoredObject> nodes = objects.store().all(KindRegistry.NODE, "");
        TreeMap<String, Integer> reasons = new TreeMap<>();
        if (claims(pod)) {
            for (StoredObject node : nodes) {
                List<String> lacking = unmetRequirements(pod, node);
                if (lacking.isEmpty()) {
                    bind(pod, node.name());
                    return;
                }
                lacking.forEach(reason -> reasons.merge(reason, 1, Integer::sum));
            }
        } else {
            reasons.put("pod has unbound immediate PersistentVolumeClaims", nodes.size());
        }
        markUnschedulable(pod, nodes.size(), reasons);
    }

    private List<String> unmetRequirements(StoredObject pod, StoredObject node) {
        JsonNode spec = pod.object().path("spec");
        if (!ObjectClient.condition(node.object(), "Ready")
                .path("status")
                .asText()
                .equals("True")) {
            return List.of("node(s) were not ready");
        }
        if (!PodNodeMatcher.acceptsPod(node, spec)) {
            return List.of("node(s) didn't match Pod's node affinity/selector");
        }
        return nodeUsage.lacks(node, spec);
    }

    private boolean claims(StoredObject pod) {
        for (JsonNode volume : pod.object().at("/spec/volumes")) {
            String claim = volume.at("/persistentVolumeClaim/claimName").asText();
            StoredObject found = claim.isEmpty() ? null : objects.get(CLAIM, pod.namespace(), claim);
            if (!claim.isEmpty()
                    && (found == null
                            || !found.object().at("/status/phase").asText().equals("Bound"))) {
                return false;
            }
        }
        return true;
    }

    private void bind(StoredObject pod, String node) {
        objects.edit(pod, p -> p.withObject("/spec").put("nodeName", node));
        objects.editStatus(pod, status -> ObjectClient.condition(status, "PodScheduled", true, "", ""));
    }

    private void markUnschedulable(StoredObject pod, int nodes, Map<String, Integer> reasons) {
        List<String> parts = new ArrayList<>();
        reasons.forEach((reason, count) -> parts.add(count + " " + reason));
        String message = "0/" + nodes + " nodes are available: " + String.join(", ", parts) + ".";
        objects.editStatus(
                pod, status -> ObjectClient.condition(status, "PodScheduled", false, "Unschedulable", message));
    }
}
