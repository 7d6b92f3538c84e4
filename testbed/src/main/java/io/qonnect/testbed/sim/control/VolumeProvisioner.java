package io.qonnect.testbed.sim.control;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.testbed.sim.store.StoredObject;

/**
 * Binds every new claim at once, as a provisioner with unlimited storage would. A claim that asks for no storage class
 * ({@code storageClassName: ""}) or for a volume by name stays Pending, because no volumes are simulated.
 */
final class VolumeProvisioner implements Reconciler {
    private final ObjectClient objects;

    VolumeProvisioner(ObjectClient objects) {
        this.objects = objects;
    }

    @Override
    public void reconcile(String namespace, String name) {
        StoredObject claim = objects.getUnlessDeleting(Scheduler.CLAIM, namespace, name);
        if (claim == null || !claim.object().at("/status/phase").asText().equals("Pending")) {
            return;
        }
        JsonNode spec = claim.object().path("spec");
        if ("".equals(spec.path("storageClassName").textValue()) || spec.has("volumeName")) {
            return;
        }
        objects.editStatus(claim, status -> {
            status.put("phase", "Bound");
            if (spec.has("accessModes")) {
                status.set("accessModes", spec.get("accessModes").deepCopy());
            }
            status.putObject("capacity")
                    .put("storage", spec.at("/resources/requests/storage").asText());
        });
    }
}
