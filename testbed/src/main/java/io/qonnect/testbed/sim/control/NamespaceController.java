package io.qonnect.testbed.sim.control;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.sim.api.WriteOperations;
import io.qonnect.testbed.sim.store.Kind;
import io.qonnect.testbed.sim.store.KindRegistry;
import io.qonnect.testbed.sim.store.StoredObject;

/**
 * Creates the default objects of new namespaces. Deletes the content of a terminating namespace and then removes the
 * namespace.
 */
final class NamespaceController implements Reconciler {
    private static final long RETRY_MILLIS = 100;

    private final ObjectClient client;
    private final KindRegistry kinds;
    private final WorkQueue work;

    NamespaceController(ObjectClient client, KindRegistry kinds, WorkQueue work) {
        this.client = client;
        this.kinds = kinds;
        this.work = work;
    }

    @Override
    public void reconcile(String none, String name) {
        StoredObject namespace = client.get(KindRegistry.NAMESPACE, "", name);
        if (namespace == null) {
            return;
        }
        if (namespace.deleting()) {
            work.enqueueAfter(RETRY_MILLIS, "empty/" + name, () -> empty(name));
        } else {
            createIfAbsent(name, KindRegistry.SERVICE_ACCOUNT, "default");
            createIfAbsent(name, KindRegistry.CONFIG_MAP, "kube-root-ca.crt");
        }
    }

    private void createIfAbsent(String namespace, Kind kind, String name) {
        if (client.get(kind, namespace, name) == null) {
            ObjectNode object = Json.mapper().createObjectNode();
            object.putObject("metadata").put("namespace", namespace).put("name", name);
            if (kind.equals(KindRegistry.CONFIG_MAP)) {
                object.putObject("data").put("ca.crt", "simulated");
            }
            client.create(kind, object);
        }
    }

    private void empty(String name) {
        StoredObject namespace = client.get(KindRegistry.NAMESPACE, "", name);
        if (namespace == null || !namespace.deleting()) {
            return;
        }
        boolean left = false;
        for (Kind kind : ObjectClient.namespaced(kinds)) {
            for (StoredObject item : client.store().all(kind, name)) {
                left = true;
                if (!item.deleting()) {
                    client.delete(item);
                }
            }
        }
        if (left) {
            work.enqueueAfter(RETRY_MILLIS, "empty/" + name, () -> empty(name));
        } else {
            client.clearFinalizers(namespace);
        }
    }

    /** Creates the namespaces of a new cluster. */
    static void createInitial(WriteOperations writes) {
        ObjectClient client = new ObjectClient(writes, "kube-apiserver");
        for (String name : new String[] {"default", "kube-system", "kube-public", "kube-node-lease"}) {
            ObjectNode object = Json.mapper().createObjectNode();
            object.putObject("metadata").put("name", name);
            client.create(KindRegistry.NAMESPACE, object);
        }
    }
}
