package io.qonnect.agent.reconcile.namespace;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.SidecarInjection;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.record.Json;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Compares the labels by which a namespace asks for Istio's proxy with those that a command wants. */
final class InjectionLabels {

    /** Annotation with the application that set the labels. Labels that others have set are never removed. */
    private static final String OWNER = "qonnect.io/labelled-by";

    /** Annotation with the version that set the labels. The command of an older copy must not remove them. */
    private static final String GENERATION = "qonnect.io/labelled-at";

    private InjectionLabels() {}

    /** Returns the metadata of a new namespace. */
    static ObjectNode metadata(Command command) {
        ObjectNode metadata = Json.mapper().createObjectNode();
        if (!command.namespaceLabels().isEmpty()) {
            command.namespaceLabels().forEach(metadata.putObject("labels")::put);
            metadata.withObjectProperty("labels").retain(SidecarInjection.NAMESPACE_LABELS);
            metadata.putObject("annotations")
                    .put(OWNER, command.component().application().name())
                    .put(GENERATION, Long.toString(command.generation()));
        }
        return metadata;
    }

    static boolean areManaged(JsonNode namespace) {
        return namespace.at("/metadata/annotations").has(OWNER);
    }

    /** Returns a merge patch for the metadata of a namespace; empty = the labels stay. */
    static Optional<ObjectNode> patch(Command command, JsonNode namespace) {
        Map<String, String> wanted = command.namespaceLabels();
        JsonNode annotations = namespace.at("/metadata/annotations");
        boolean differs = wanted.isEmpty()
                ? annotations
                                .path(OWNER)
                                .asText()
                                .equals(command.component().application().name())
                        && annotations.path(GENERATION).asLong() < command.generation()
                : SidecarInjection.NAMESPACE_LABELS.stream()
                        .anyMatch(key -> !Objects.equals(
                                wanted.get(key),
                                namespace.at("/metadata/labels").path(key).textValue()));
        if (!differs) {
            return Optional.empty();
        }
        ObjectNode patch = metadata(command);
        SidecarInjection.NAMESPACE_LABELS.forEach(
                key -> patch.withObjectProperty("labels").put(key, wanted.get(key)));
        if (wanted.isEmpty()) {
            patch.putObject("annotations").putNull(OWNER).putNull(GENERATION);
        }
        return Optional.of(patch);
    }

    /** Returns the command line that gives a namespace the wanted labels. */
    static String kubectl(Command command) {
        Map<String, String> wanted = command.namespaceLabels();
        return SidecarInjection.NAMESPACE_LABELS.stream()
                .map(key -> wanted.containsKey(key) ? key + "=" + wanted.get(key) : key + "-")
                .collect(Collectors.joining(
                        " ",
                        "kubectl label --overwrite namespace "
                                + command.component().application().namespace() + " ",
                        ""));
    }
}
