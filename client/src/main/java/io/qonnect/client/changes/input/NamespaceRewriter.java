package io.qonnect.client.changes.input;

import com.fasterxml.jackson.databind.node.TextNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.client.changes.input.rendering.ManifestObjects;
import io.qonnect.kb.application.SidecarInjection;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.text.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Moves objects to the namespace of the application. Charts and Kustomizations often name another namespace, and
 * contain it as an object.
 */
final class NamespaceRewriter {
    private static final int MAX_NAMES = 3;

    private final String namespace;

    /** Names of the moved objects by their former namespace. */
    private final Map<String, List<String>> moved = new TreeMap<>();

    private final Set<String> leftOut = new TreeSet<>();

    /** Namespaces that occur in Service addresses inside string values. Such strings are not changed. */
    private final Set<String> inTexts = new TreeSet<>();

    private Optional<LocatedValue> meshLabels = Optional.empty();

    NamespaceRewriter(String namespace) {
        this.namespace = namespace;
    }

    /** Removes the namespace from each object's metadata, and leaves out objects of the kind Namespace. */
    List<LocatedValue> rewrite(List<LocatedValue> objects) {
        for (LocatedValue object : objects) {
            if (isNamespace(object)) {
                leftOut.add(object.value().path("metadata").path("name").asText());
                object.field("metadata")
                        .flatMap(metadata -> metadata.field("labels"))
                        .filter(labels -> meshLabels.isEmpty()
                                || object.value().at("/metadata/name").asText().equals(namespace))
                        .ifPresent(this::keepMeshLabels);
            } else {
                foreignNamespace(object)
                        .ifPresent(other -> moved.computeIfAbsent(other, o -> new ArrayList<>())
                                .add(ManifestObjects.name(object)));
            }
        }
        return objects.stream()
                .filter(object -> !isNamespace(object))
                .map(this::withoutNamespace)
                .toList();
    }

    private void keepMeshLabels(LocatedValue labels) {
        LocatedValue kept = labels;
        for (LocatedValue label : labels.fields()) {
            if (!SidecarInjection.NAMESPACE_LABELS.contains(label.key())) {
                kept = kept.without(label.key());
            }
        }
        meshLabels = Optional.of(kept).filter(any -> !any.fields().isEmpty());
    }

    /** Returns the labels by which a Namespace that was left out asks for Istio's proxy. */
    Optional<LocatedValue> meshLabels() {
        return meshLabels;
    }

    /** Returns what was changed, one sentence each. */
    List<String> remarks() {
        List<String> all = new ArrayList<>();
        moved.forEach((other, objects) -> all.add("Namespace " + SafeText.plain(other) + " of " + names(objects)
                + " becomes " + namespace + ", that of the application; --name NAMESPACE/NAME chooses another."));
        if (!leftOut.isEmpty()) {
            all.add("Left out: Namespace " + SafeText.plain(String.join(", ", leftOut)) + ", with what it sets"
                    + (meshLabels.isPresent() ? " apart from Istio's labels" : "")
                    + ". Clusters are given the namespace " + namespace + " by their agents.");
        }
        inTexts.forEach(other -> all.add("Some texts name Services in the namespace " + SafeText.plain(other)
                + ", such as NAME." + SafeText.plain(other) + ".svc. They are not changed."));
        return all;
    }

    private static String names(List<String> objects) {
        int more = objects.size() - MAX_NAMES;
        String names = String.join(", ", objects.subList(0, Math.min(MAX_NAMES, objects.size())));
        return SafeText.plain(names) + Phrases.andMore(more);
    }

    private static boolean isNamespace(LocatedValue object) {
        return object.value().path("kind").asText().equals("Namespace")
                && object.value().path("apiVersion").asText().equals("v1");
    }

    /** Returns the object's namespace if it is not that of the application. */
    private Optional<String> foreignNamespace(LocatedValue object) {
        return Optional.of(object.value().path("metadata").path("namespace").asText(""))
                .filter(other -> !other.isEmpty() && !other.equals(namespace));
    }

    private LocatedValue withoutNamespace(LocatedValue object) {
        String text = object.value().toString();
        moved.keySet().stream()
                .filter(other -> text.contains("." + other + ".svc"))
                .forEach(inTexts::add);
        LocatedValue own = object.field("metadata")
                .filter(metadata -> metadata.value().has("namespace"))
                .map(metadata -> object.with("metadata", metadata.without("namespace")))
                .orElse(object);
        Optional<LocatedValue> subjects =
                own.field("subjects").filter(list -> list.value().isArray());
        return subjects.isEmpty()
                ? own
                : own.with(
                        "subjects",
                        subjects.get()
                                .list(subjects.get().items().stream()
                                        .map(this::subject)
                                        .toList()));
    }

    /**
     * Points a RoleBinding subject to the application's namespace, if it names a namespace whose objects were moved
     * there.
     */
    private LocatedValue subject(LocatedValue subject) {
        return subject.field("namespace")
                .filter(at -> moved.containsKey(at.value().asText()))
                .map(at -> subject.with("namespace", at.withValue(TextNode.valueOf(namespace))))
                .orElse(subject);
    }
}
