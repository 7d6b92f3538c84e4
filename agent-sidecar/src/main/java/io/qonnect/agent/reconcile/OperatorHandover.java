package io.qonnect.agent.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.operators.OperatedKinds;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.link.LinkKind;
import io.qonnect.kb.record.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Takes over a Service that an operator has made for an object of the same command, once the command lists that Service
 * itself, so that it keeps its address. Other kinds stay the operator's, which would go on writing them.
 */
final class OperatorHandover {
    private final MemberApi api;
    private final ObjectLabels marks;
    private final Command command;

    OperatorHandover(MemberApi api, ObjectLabels marks, Command command) {
        this.api = api;
        this.marks = marks;
        this.command = command;
    }

    /** @param live the live objects of the command; updated with their new state */
    void take(Map<ObjectRef, Optional<JsonNode>> live) throws ApiFailure {
        for (ObjectRef ref : List.copyOf(live.keySet())) {
            JsonNode there = live.getOrDefault(ref, Optional.empty()).orElse(null);
            if (there != null
                    && LinkKind.SERVICE.isKindOf(there)
                    && !marks.isOfSystem(there)
                    && isMadeForOneOf(there, live)) {
                ObjectNode metadata = Json.mapper().createObjectNode().putNull("ownerReferences");
                metadata.set(
                        "labels",
                        marks.mark(there, command.component(), command.stamp()).at("/metadata/labels"));
                api.patchMetadata(ref, there, metadata);
                live.put(ref, api.get(ref));
            }
        }
    }

    /** The owner is matched by apiVersion and name, because the objects of a Pipe belong to its Integration. */
    private boolean isMadeForOneOf(JsonNode object, Map<ObjectRef, Optional<JsonNode>> live) {
        return live.entrySet().stream()
                .filter(own -> OperatedKinds.of(own.getKey()).isPresent())
                .filter(own -> own.getValue()
                        .filter(one -> marks.isOf(one, command.component().application()))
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
