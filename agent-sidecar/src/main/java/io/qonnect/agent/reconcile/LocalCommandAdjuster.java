package io.qonnect.agent.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.kinds.OperatorManagedKinds;
import io.qonnect.agent.operators.OperatorManagedKind;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.fields.ConfigChangePropagator;
import io.qonnect.agent.reconcile.replace.ConfigHashSalter;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.ObjectScope;
import io.qonnect.kb.command.Command;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Completes a command with changes that depend on the objects that already exist in this cluster. QONNECT's lead
 * process cannot make these changes, as it does not know these objects. Making the changes unconditionally would
 * restart pods that do not need them.
 */
final class LocalCommandAdjuster {
    private LocalCommandAdjuster() {}

    /**
     * Returns the command with the cluster-specific changes.
     *
     * @param before the component's inventory entry; null = it has none
     * @param read receives the ConfigMaps and Secrets as they were read, so that they need not be read again
     */
    static Command complete(
            Command command,
            @Nullable InventoryEntry before,
            MemberClusterApi api,
            OwnershipLabeler labels,
            Map<ObjectRef, Optional<JsonNode>> read)
            throws ApiFailure {
        List<ObjectRef> concerned = command.objects().stream()
                .map(ObjectRef::of)
                .filter(ref -> ConfigChangePropagator.isConfiguration(ref)
                        || OperatorManagedKinds.of(ref).isPresent())
                .toList();
        if (concerned.isEmpty()) {
            return command;
        }
        Map<ObjectRef, JsonNode> live = new HashMap<>();
        Iterator<Optional<JsonNode>> responses = api.findAll(concerned).iterator();
        for (ObjectRef ref : concerned) {
            Optional<JsonNode> found = responses.next();
            found.ifPresent(existing -> live.put(ref, existing));
            if (ConfigChangePropagator.isConfiguration(ref)) {
                read.put(ref, found);
            }
        }
        List<JsonNode> objects =
                command.objects().stream().<JsonNode>map(JsonNode::deepCopy).toList();
        for (JsonNode object : objects) {
            ObjectRef ref = ObjectRef.of(object);
            Optional<OperatorManagedKind> operated = OperatorManagedKinds.of(ref);
            if (operated.isPresent()) {
                operated.get().complete((ObjectNode) object, live.get(ref), command, api);
            }
        }
        new ConfigHashSalter(command, api, labels, live).salt(objects);
        return command.withObjects(
                new ConfigChangePropagator(command, before, labels, live).propagateChanges(objects),
                command.shared(),
                command.keep());
    }

    /** Leaves out the shared mesh objects that a cluster without Istio does not serve. The lead sends no component here that needs them. */
    static Command withoutIdleMeshObjects(Command command, MemberClusterApi api) throws ApiFailure {
        if (command.shared().stream().map(ObjectIds::of).noneMatch(ObjectScope::isOfMesh) || api.hasIstio()) {
            return command;
        }
        List<JsonNode> shared = new ArrayList<>();
        for (JsonNode object : command.shared()) {
            ObjectRef ref = ObjectRef.of(object);
            if (!ObjectScope.isOfMesh(ref.id()) || api.serves(ref.apiVersion(), ref.kind())) {
                shared.add(object);
            }
        }
        return command.withObjects(command.objects(), shared, command.keep());
    }
}
