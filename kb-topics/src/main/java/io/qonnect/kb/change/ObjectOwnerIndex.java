package io.qonnect.kb.change;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.reader.ErrorCodes;
import io.qonnect.kb.reader.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tracks which application owns each Kubernetes object, by kind, namespace and name. An object has at most one owner.
 */
public final class ObjectOwnerIndex {

    private final Map<String, AppKey> owners = new HashMap<>();
    private final Map<AppKey, Set<String>> owned = new HashMap<>();

    /** Returns a problem for each object of a spec that belongs to another application. */
    public List<Problem> conflicts(AppKey application, ApplicationSpec spec) {
        List<Problem> problems = new ArrayList<>();
        for (String object : new TreeSet<>(objects(application, spec))) {
            AppKey owner = owners.get(object);
            if (owner != null && !owner.equals(application)) {
                problems.add(new Problem(
                        ErrorCodes.OBJECT_OWNED,
                        "spec.components",
                        0,
                        0,
                        "has " + object + ", which application " + owner + " owns",
                        "no object may belong to two applications",
                        "Rename it, or delete " + owner + " first"));
            }
        }
        return problems;
    }

    /** Replaces the objects that an application owns by those of the spec. */
    public void own(AppKey application, ApplicationSpec spec) {
        Set<String> objects = objects(application, spec);
        release(application);
        // keep existing owners, because a restored older application version may list objects that now belong to
        // another application
        objects.forEach(object -> owners.putIfAbsent(object, application));
        owned.put(application, Set.copyOf(objects));
    }

    public void release(AppKey application) {
        Set<String> before = owned.remove(application);
        if (before != null) {
            before.forEach(object -> owners.remove(object, application));
        }
    }

    private static Set<String> objects(AppKey application, ApplicationSpec spec) {
        Set<String> objects = new HashSet<>();
        for (ComponentSpec component : spec.components()) {
            for (JsonNode manifest : component.manifests()) {
                objects.add(kind(manifest) + " "
                        + application.namespace() + "/"
                        + manifest.path("metadata").path("name").asText());
            }
        }
        return objects;
    }

    /**
     * Returns the kind, with its API group for custom resources: kinds of different groups may share a name. Built-in
     * groups have no dot or end in {@code .k8s.io}.
     */
    private static String kind(JsonNode manifest) {
        String version = manifest.path("apiVersion").asText();
        String group = version.substring(0, Math.max(0, version.indexOf('/')));
        String kind = manifest.path("kind").asText();
        return group.contains(".") && !group.endsWith(".k8s.io") ? kind + "." + group : kind;
    }
}
