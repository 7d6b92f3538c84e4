package io.qonnect.agent.data.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.application.DataObjects;
import io.qonnect.kb.name.ComponentKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The objects with which Jobs reach the store: a NetworkPolicy, and copies of the application's Secrets. The originals
 * exist only where the component runs. The policy owns the copies, so deleting the policy deletes all.
 */
final class StoreAccess {
    private static final String POLICY_API = "networking.k8s.io/v1";

    private final MemberClusterApi api;
    private final ComponentKey component;
    private final List<JsonNode> objects;
    private final Map<String, String> copies = new HashMap<>();
    private @Nullable JsonNode policy;

    StoreAccess(MemberClusterApi api, ComponentKey component, List<JsonNode> objects) {
        this.api = api;
        this.component = component;
        this.objects = objects;
    }

    /** Returns the name under which Jobs find a Secret. One that no manifest provides is expected in the namespace. */
    String secret(String name) throws ApiFailure {
        JsonNode owner = policy();
        Optional<JsonNode> manifest = objects.stream()
                .filter(object ->
                        DataObjects.secretOf(object).filter(name::equals).isPresent())
                .findFirst();
        if (manifest.isPresent() && !copies.containsKey(name)) {
            // the name has the owner's uid, because the copies of an earlier move may still await their deletion
            String uid = owner.at("/metadata/uid").asText();
            String copy = MoverLabels.mover(component) + "-" + MoverLabels.hash(uid + "/" + name);
            api.apply(copyOf(manifest.get(), copy, uid), true);
            copies.put(name, copy);
        }
        return copies.getOrDefault(name, name);
    }

    private ObjectNode copyOf(JsonNode manifest, String name, String ownerUid) {
        ObjectRef original = ObjectRef.of(manifest);
        ObjectNode copy = MoverLabels.object(original.apiVersion(), original.kind(), component, name);
        copy.setAll(manifest.<ObjectNode>deepCopy().retain("type", "data", "stringData", "spec"));
        if (original.kind().equals("Secret")) {
            OwnershipLabeler.encodeStringData(copy);
        } else {
            copy.withObject("/spec/target").put("name", name).put("creationPolicy", "Owner");
        }
        copy.withObject("/metadata")
                .putArray("ownerReferences")
                .addObject()
                .put("apiVersion", POLICY_API)
                .put("kind", "NetworkPolicy")
                .put("name", MoverLabels.mover(component))
                .put("uid", ownerUid);
        return copy;
    }

    /** Lets the Jobs call out, and nobody call them, also in a namespace that denies all traffic by default. */
    private JsonNode policy() throws ApiFailure {
        if (policy == null) {
            ObjectNode wanted =
                    MoverLabels.object(POLICY_API, "NetworkPolicy", component, MoverLabels.mover(component));
            ObjectNode spec = wanted.putObject("spec");
            spec.withObject("/podSelector/matchLabels").put(MoverLabels.MOVER, MoverLabels.mover(component));
            spec.putArray("policyTypes").add("Ingress").add("Egress");
            spec.putArray("egress").addObject();
            policy = api.apply(wanted, true);
        }
        return policy;
    }

    void close() throws ApiFailure {
        ObjectRef ref = new ObjectRef(
                POLICY_API, "NetworkPolicy", component.application().namespace(), MoverLabels.mover(component));
        Optional<JsonNode> live = api.find(ref);
        if (live.isPresent()) {
            api.delete(ref, live.get());
        }
    }
}
