package io.qonnect.testbed.sim.control;

import io.qonnect.testbed.sim.store.Kind;
import io.qonnect.testbed.sim.store.KindRegistry;
import io.qonnect.testbed.sim.store.StoredObject;

/**
 * Gives each Ingress of the class {@code simulated} an address from the range for documentation (RFC 5737), at which
 * nothing answers. Other Ingresses stay without an address, as in a cluster that has no controller for them.
 */
final class IngressController implements Reconciler {
    private final ObjectClient client;
    private final Kind ingresses;

    IngressController(ObjectClient client, KindRegistry kinds) {
        this.client = client;
        this.ingresses = kinds.all().stream()
                .filter(kind -> kind.is("Ingress"))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void reconcile(String namespace, String name) {
        StoredObject ingress = client.getUnlessDeleting(ingresses, namespace, name);
        if (ingress != null
                && ingress.object().at("/spec/ingressClassName").asText().equals("simulated")) {
            client.editStatus(
                    ingress,
                    status -> status.putObject("loadBalancer")
                            .putArray("ingress")
                            .addObject()
                            .put("ip", "203.0.113.10"));
        }
    }
}
