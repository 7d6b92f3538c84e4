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
        String volume = "pvc-" + claim.object().at("/metadata/uid").asText();
        if ("".equals(spec.path("storageClassName").textValue())
                || !spec.path("volumeName").asText(volume).equals(volume)) {
            return;
        }
        if (!spec.has("volumeName")) {
            objects.edit(claim, object -> object.withObject("/spec").put("volumeName", volume));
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
