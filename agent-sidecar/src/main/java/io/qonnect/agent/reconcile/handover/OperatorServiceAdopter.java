package io.qonnect.agent.reconcile.handover;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.kinds.OperatorManagedKinds;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.link.LinkObjectKind;
import io.qonnect.kb.record.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Takes over an operator-created Service once the command itself lists that Service, so that the Service keeps its
 * address. This applies only if the operator created the Service for another object of the same command. Objects of
 * other kinds are not taken over, as the operator would keep writing them.
 */
public final class OperatorServiceAdopter {
    private final MemberClusterApi api;
    private final OwnershipLabeler objectLabels;
    private final Command command;

    public OperatorServiceAdopter(MemberClusterApi api, OwnershipLabeler objectLabels, Command command) {
        this.api = api;
        this.objectLabels = objectLabels;
        this.command = command;
    }

    /**
     * Takes over the command's Services that an operator has created.
     *
     * @param live the live objects of the command; updated with their new state
     */
    public void take(Map<ObjectRef, Optional<JsonNode>> live) throws ApiFailure {
        for (ObjectRef ref : List.copyOf(live.keySet())) {
            JsonNode existing = live.getOrDefault(ref, Optional.empty()).orElse(null);
            if (existing != null
                    && LinkObjectKind.SERVICE.isKindOf(existing)
                    && !objectLabels.belongsToInstallation(existing)
                    && isMadeForOneOf(existing, live)) {
                ObjectNode metadata = Json.mapper().createObjectNode().putNull("ownerReferences");
                metadata.set(
                        "labels",
                        objectLabels
                                .mark(existing, command.component(), command.stamp())
                                .at("/metadata/labels"));
                api.patchMetadata(ref, existing, metadata);
                live.put(ref, api.get(ref));
            }
        }
    }

    /**
     * Returns whether an operator created the object for one of the command's objects. The owner is matched by
     * apiVersion and name but not by kind, because the objects of a Pipe belong to its Integration.
     */
    private boolean isMadeForOneOf(JsonNode object, Map<ObjectRef, Optional<JsonNode>> live) {
        return live.entrySet().stream()
                .filter(own -> OperatorManagedKinds.of(own.getKey()).isPresent())
                .filter(own -> own.getValue()
                        .filter(one ->
                                objectLabels.isOf(one, command.component().application()))
                        .isPresent())
                .anyMatch(own -> object.at("/metadata/ownerReferences")
                        .valueStream()
                        .anyMatch(owner -> owner.path("apiVersion")
                                        .asText()
                                        .equals(own.getKey().apiVersion())
                                && owner.path("name")
                                        .asText()
                                        .equals(own.getKey().name())));
    }
}
