package io.qonnect.testbed.sim.control;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.sim.api.NameSuffixGenerator;
import io.qonnect.testbed.sim.store.KindRegistry;
import io.qonnect.testbed.sim.store.StoredObject;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Runs one pod of a DaemonSet on every suitable node and updates the pods one by one. */
final class DaemonSetController implements Reconciler {
    private final ObjectClient objects;

    DaemonSetController(ObjectClient objects) {
        this.objects = objects;
    }

    @Override
    public void reconcile(String namespace, String name) {
        StoredObject set = objects.getUnlessDeleting(KindRegistry.DAEMON_SET, namespace, name);
        if (set == null) {
            return;
        }
        String revision = NameSuffixGenerator.hash(Json.text(set.object().at("/spec/template")));
        Set<String> missing = new HashSet<>();
        for (StoredObject node : objects.store().all(KindRegistry.NODE, "")) {
            if (PodNodeMatcher.acceptsPod(node, set.object().at("/spec/template/spec"))) {
                missing.add(node.name());
            }
        }
        int wanted = missing.size();
        boolean renewing = false;
        for (StoredObject pod : objects.controlledBy(set, KindRegistry.POD)) {
            boolean placed = missing.remove(node(pod));
            renewing |= pod.deleting() || !ObjectClient.isReady(pod);
            if (!placed && !pod.deleting()) {
                objects.delete(pod);
            }
        }
        missing.forEach(node -> create(set, node, revision));
        if (!renewing && missing.isEmpty()) {
            renew(set, revision);
        }
        status(set, wanted, revision);
    }

    private static String node(StoredObject pod) {
        return pod.object().at("/spec/nodeName").asText();
    }

    private void create(StoredObject set, String node, String revision) {
        ObjectNode pod =
                ObjectClient.controlled(set, set.name() + "-", set.object().at("/spec/template"));
        pod.withObject("/spec").put("nodeName", node);
        objects.create(KindRegistry.POD, ObjectClient.revised(pod, revision));
    }

    private void renew(StoredObject set, String revision) {
        objects.controlledBy(set, KindRegistry.POD).stream()
                .filter(p -> !ObjectClient.revision(p).equals(revision))
                .findFirst()
                .ifPresent(objects::delete);
    }

    private void status(StoredObject set, int wanted, String revision) {
        List<StoredObject> pods = objects.controlledBy(set, KindRegistry.POD).stream()
                .filter(ObjectClient::isActive)
                .toList();
        long ready = pods.stream().filter(ObjectClient::isReady).count();
        long updated = pods.stream()
                .filter(p -> ObjectClient.revision(p).equals(revision))
                .count();
        objects.editStatus(set, status -> {
            status.put("desiredNumberScheduled", wanted).put("currentNumberScheduled", pods.size());
            status.put("numberMisscheduled", 0).put("numberReady", ready);
            ObjectClient.count(status, "updatedNumberScheduled", updated);
            ObjectClient.count(status, "numberAvailable", ready);
            ObjectClient.count(status, "numberUnavailable", wanted - ready);
            status.put("observedGeneration", set.metadata().path("generation").asLong());
        });
    }
}
