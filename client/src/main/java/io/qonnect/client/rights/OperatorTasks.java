package io.qonnect.client.rights;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.manifest.AllowedKind;
import io.qonnect.client.changes.input.SourceObjects;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.manifest.EntryObjectFinder;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.text.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an application needs in each of its clusters, and only their operators can apply.
 *
 * @param objects the objects that agents must not apply, such as a ClusterRole
 * @param applied the objects that agents apply, for which they may need more rights
 */
public record OperatorTasks(AppKey application, List<JsonNode> objects, List<JsonNode> applied) {
    private static final int MAX_NAMED = 8;

    private static final Pattern CLUSTER_WIDE = Pattern.compile(
            "Cluster.+|.+Class|.+WebhookConfiguration|CustomResourceDefinition|PersistentVolume|APIService");

    /** Returns the tasks for a document that has all its objects. */
    public static OperatorTasks of(Application application) {
        return new OperatorTasks(
                application.key(),
                List.of(),
                application.spec().components().stream()
                        .flatMap(component -> component.manifests().stream())
                        .filter(object -> !ObjectIds.isCustom(ObjectIds.of(object)))
                        .toList());
    }

    public static OperatorTasks of(SourceObjects source) {
        return new OperatorTasks(source.application(), source.forOperators(), source.applied());
    }

    private static String kind(JsonNode object) {
        return object.path("kind").asText();
    }

    /** Returns the tasks in one sentence; empty = there are none. */
    public Optional<String> describe() {
        List<String> tasks = new ArrayList<>();
        if (!objects.isEmpty()) {
            tasks.add("apply " + Phrases.firstOf(titles(), MAX_NAMED));
        }
        List<String> rights = Stream.concat(
                        RoleGrants.beyondAgent(applied).stream().map(RoleGrants.Grant::describe),
                        customResources().stream().map(name -> "manage " + name))
                .distinct()
                .toList();
        if (!rights.isEmpty()) {
            tasks.add("let the agent " + Phrases.firstOf(rights, MAX_NAMED));
        }
        return tasks.isEmpty()
                ? Optional.empty()
                : Optional.of("Once in each of its clusters, an operator must " + String.join("; and ", tasks) + ".");
    }

    private List<String> titles() {
        return objects.stream()
                .collect(Collectors.groupingBy(OperatorTasks::kind, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(same -> same.size() == 1
                        ? EntryObjectFinder.title(same.get(0))
                        : same.size() + " of the kind " + kind(same.get(0)))
                .map(SafeText::plain)
                .toList();
    }

    /** Returns the custom resources among the applied objects, except those of a mesh, whose rights come with its driver. */
    private List<String> customResources() {
        return applied.stream()
                .filter(object -> ManifestKind.ofManifest(object).equals(Optional.of(ManifestKind.Custom))
                        && kind(object).matches("[A-Za-z0-9]+"))
                .map(object -> new AllowedKind(object.path("apiVersion").asText(), kind(object)))
                .filter(kind -> !kind.group().endsWith(".istio.io"))
                .map(kind -> kind.plural() + "." + kind.group())
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Returns the tasks as YAML for {@code kubectl apply}. The agent gets the rights of Roles only in the application's namespace.
     *
     * @param spec gives the labels of that namespace, which the agent does not set once an operator has created it; empty = the application is refused
     */
    public String yaml(Optional<ApplicationSpec> spec) {
        String role = AgentRbacManifests.NAME + "-for-" + application.namespace() + "." + application.name();
        List<JsonNode> all = new ArrayList<>(Stream.concat(objects.stream(), grant(role))
                .map(this::inNamespace)
                .toList());
        if (all.stream().anyMatch(object -> object.path("metadata").has("namespace"))) {
            ObjectNode namespace = object("v1", "Namespace", application.namespace());
            ObjectNode labels = namespace.withObject("/metadata/labels").put("qonnect.io/applications", "allowed");
            List<ComponentSpec> components =
                    spec.map(ApplicationSpec::components).orElse(List.of());
            // the namespace of an adoption exists, and its level may be stricter, or be needed by other pods
            if (components.stream().noneMatch(ComponentSpec::adopt)) {
                labels.put("pod-security.kubernetes.io/enforce", "baseline");
            }
            components.forEach(component -> component.namespaceLabels().forEach(labels::put));
            all.add(0, namespace);
        }
        return all.stream()
                        .map(object -> "---\n" + DisplayFormatter.yaml(object))
                        .collect(Collectors.joining())
                + AgentRbacManifests.yaml(role, customResources());
    }

    private Stream<JsonNode> grant(String name) {
        List<RoleGrants.Grant> grants = RoleGrants.beyondAgent(applied);
        ObjectNode role = object(RoleGrants.GROUP + "/v1", "Role", name)
                .set("rules", Json.mapper().valueToTree(grants));
        ObjectNode binding = object(RoleGrants.GROUP + "/v1", "RoleBinding", name);
        binding.putObject("roleRef")
                .put("apiGroup", RoleGrants.GROUP)
                .put("kind", "Role")
                .put("name", name);
        binding.putArray("subjects")
                .addObject()
                .put("kind", "ServiceAccount")
                .put("name", AgentRbacManifests.NAME)
                .put("namespace", AgentRbacManifests.NAMESPACE);
        return grants.isEmpty() ? Stream.empty() : Stream.of(role, binding);
    }

    /** Names the namespace, unless the kind is known to have none. Kubernetes ignores the field for other cluster-wide kinds. */
    private JsonNode inNamespace(JsonNode object) {
        JsonNode copy = object.deepCopy();
        if (!CLUSTER_WIDE.matcher(kind(object)).matches() && copy.path("metadata") instanceof ObjectNode metadata) {
            metadata.put("namespace", application.namespace());
        }
        return copy;
    }

    private static ObjectNode object(String apiVersion, String kind, String name) {
        ObjectNode object =
                Json.mapper().createObjectNode().put("apiVersion", apiVersion).put("kind", kind);
        object.putObject("metadata").put("name", name);
        return object;
    }
}
