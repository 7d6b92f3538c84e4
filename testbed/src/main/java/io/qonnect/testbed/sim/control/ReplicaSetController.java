package io.qonnect.testbed.sim.control;

import io.qonnect.testbed.sim.store.KindRegistry;
import io.qonnect.testbed.sim.store.StoredObject;
import java.util.Comparator;
import java.util.List;

/** Creates and deletes the pods of ReplicaSets. */
final class ReplicaSetController implements Reconciler {
    private final ObjectClient objects;
    private final WorkQueue work;

    ReplicaSetController(ObjectClient objects, WorkQueue work) {
        this.objects = objects;
        this.work = work;
    }

    @Override
    public void reconcile(String namespace, String name) {
        StoredObject set = objects.getUnlessDeleting(KindRegistry.REPLICA_SET, namespace, name);
        if (set == null) {
            return;
        }
        List<StoredObject> pods = active(set);
        int wanted = ObjectClient.number(set, "/spec/replicas");
        for (int i = pods.size(); i < wanted; i++) {
            objects.create(
                    KindRegistry.POD,
                    ObjectClient.controlled(set, name + "-", set.object().at("/spec/template")));
        }
        if (pods.size() > wanted) {
            pods.stream()
                    .sorted(Comparator.comparing(ObjectClient::isReady)
                            .thenComparing(Comparator.comparingLong(StoredObject::version)
                                    .reversed()))
                    .limit(pods.size() - (long) wanted)
                    .forEach(objects::delete);
        }
        status(set);
    }

    private List<StoredObject> active(StoredObject set) {
        return objects.controlledBy(set, KindRegistry.POD).stream()
                .filter(ObjectClient::isActive)
                .toList();
    }

    private void status(StoredObject set) {
        List<StoredObject> pods = active(set);
        long minReadySeconds = ObjectClient.number(set, "/spec/minReadySeconds");
        long ready = pods.stream().filter(ObjectClient::isReady).count();
        long available = pods.stream()
                .filter(p -> ObjectClient.isAvailable(p, minReadySeconds))
                .count();
        objects.editStatus(set, status -> {
            status.put("replicas", pods.size());
            ObjectClient.count(status, "fullyLabeledReplicas", pods.size());
            ObjectClient.count(status, "readyReplicas", ready);
            ObjectClient.count(status, "availableReplicas", available);
            status.put("observedGeneration", set.metadata().path("generation").asLong());
        });
        if (available < ready) {
            work.enqueueAfter(1_000, "ReplicaSet/" + set.key(), () -> reconcile(set.namespace(), set.name()));
        }
    }
}
