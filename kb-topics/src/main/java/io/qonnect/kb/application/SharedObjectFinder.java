package io.qonnect.kb.application;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the objects that a component needs although another component lists them: the ConfigMaps, Secrets and service
 * accounts that its pods use, and the objects that take effect there ({@link ObjectScope}).
 * These objects are applied in every cluster where the component runs. A service account includes its Secrets, its
 * RoleBindings and their Roles.
 *
 * <p>An object that is listed once in each of several tiers is not shared, because its content would be ambiguous. An
 * object with placeholders is not shared either, because only the component that lists the object can fill the
 * placeholders.
 */
public final class SharedObjectFinder {
    /**
     * The fields by which pods, volumes, Ingresses and Gateways refer to another object, each with the kind of that
     * object.
     */
    private static final Map<String, String> REFERENCES = Map.ofEntries(
            Map.entry("configMap", "ConfigMap"),
            Map.entry("configMapRef", "ConfigMap"),
            Map.entry("configMapKeyRef", "ConfigMap"),
            Map.entry("secret", "Secret"),
            Map.entry("secretName", "Secret"),
            Map.entry("secretRef", "Secret"),
            Map.entry("secretKeyRef", "Secret"),
            Map.entry("nodePublishSecretRef", "Secret"),
            Map.entry("imagePullSecrets", "Secret"),
            Map.entry("certificateRefs", "Secret"),
            Map.entry("credentialName", "Secret"),
            Map.entry("secretTargetRef", "Secret"),
            Map.entry("configMapTargetRef", "ConfigMap"),
            Map.entry("authenticationRef", "TriggerAuthentication.keda.sh"),
            Map.entry("serviceAccountName", "ServiceAccount"));

    private final Map<String, JsonNode> listedOnce = new TreeMap<>();
    private final Set<String> componentNames = new HashSet<>();
    private final MeshObjectFinder mesh;

    public SharedObjectFinder(List<ComponentSpec> components) {
        mesh = new MeshObjectFinder(components);
        Set<String> repeated = new HashSet<>();
        for (ComponentSpec component : components) {
            componentNames.add(component.name());
            for (JsonNode manifest : component.manifests()) {
                String id = ObjectIds.of(manifest);
                if (ObjectIds.mayBeShared(id) && listedOnce.put(id, manifest) != null) {
                    repeated.add(id);
                }
            }
        }
        listedOnce.keySet().removeAll(repeated);
    }

    /** Returns the components, each with the shared objects that it uses from other components. */
    public static List<ComponentSpec> resolve(List<ComponentSpec> components) {
        SharedObjectFinder objects = new SharedObjectFinder(components);
        return components.stream()
                .map(component -> component.withShared(objects.usedBy(component, false)))
                .toList();
    }

    /**
     * Returns the objects of other components that a component uses, but that cannot be shared because they have
     * placeholders.
     */
    public List<String> unshareable(ComponentSpec component) {
        return usedBy(component, true);
    }

    /**
     * Returns the policies of other components that apply to a component's pods, but do not go where the pods run. Only a version that an earlier release accepted has such policies.
     */
    public List<String> missingPolicies(ComponentSpec component) {
        return usedBy(component, false).stream()
                .filter(id -> ObjectScope.isPolicy(id) && !component.shared().contains(id))
                .toList();
    }

    private List<String> usedBy(ComponentSpec component, boolean withPlaceholders) {
        if (componentNames.size() == 1 || listedOnce.isEmpty()) {
            return List.of();
        }
        Set<String> own = ObjectIds.listedBy(component);
        Set<String> used = new TreeSet<>();
        Deque<JsonNode> open = new ArrayDeque<>(component.manifests());
        Set<String> ofMesh = Stream.concat(
                        mesh.policiesFor(component).stream().map(ObjectIds::of),
                        mesh.rulesFor(component).stream().map(TrafficRule::id))
                .collect(Collectors.toSet());
        listedOnce.forEach((id, manifest) -> {
            if (!own.contains(id) && (ofMesh.contains(id) || ObjectScope.appliesTo(manifest, component))) {
                used.add(id);
                open.add(manifest);
            }
        });
        Optional.ofNullable(component.data())
                .map(data -> "Secret/" + data.store())
                .filter(id -> listedOnce.containsKey(id) && !own.contains(id))
                .ifPresent(used::add);
        while (!open.isEmpty()) {
            for (String id : references(open.remove())) {
                JsonNode manifest = listedOnce.get(id);
                if (manifest != null && !own.contains(id) && used.add(id)) {
                    open.add(manifest);
                }
            }
        }
        return used.stream()
                .filter(id -> hasPlaceholders(id) == withPlaceholders)
                .toList();
    }

    private boolean hasPlaceholders(String id) {
        return EndpointPlaceholderResolver.in(String.valueOf(listedOnce.get(id))).stream()
                .anyMatch(placeholder -> componentNames.contains(placeholder.component()));
    }

    /** Returns the configuration, accounts and rights that an object names, whether or not the application has them. */
    public Set<String> references(JsonNode manifest) {
        Set<String> ids = new HashSet<>();
        String id = ObjectIds.of(manifest);
        switch (ObjectIds.kind(id)) {
            case "ServiceAccount" -> {
                manifest.path("imagePullSecrets").forEach(secret -> add("Secret", secret, ids));
                manifest.path("secrets").forEach(secret -> add("Secret", secret, ids));
                listedOnce.forEach((other, binding) -> {
                    if (ObjectIds.kind(other).equals("RoleBinding") && binds(binding, ObjectIds.name(id))) {
                        ids.add(other);
                    }
                });
            }
            case "RoleBinding" -> add(manifest.at("/roleRef/kind").asText(), manifest.path("roleRef"), ids);
            default -> collect(manifest.path("spec"), ids);
        }
        return ids;
    }

    private static boolean binds(JsonNode binding, String account) {
        for (JsonNode subject : binding.path("subjects")) {
            if (subject.path("kind").asText().equals("ServiceAccount")
                    && subject.path("name").asText().equals(account)) {
                return true;
            }
        }
        return false;
    }

    private static void collect(JsonNode node, Set<String> ids) {
        if (node.path("containers").isArray() && !node.has("serviceAccountName")) {
            ids.add("ServiceAccount/" + node.path("serviceAccount").asText("default"));
        }
        for (Map.Entry<String, JsonNode> field : node.properties()) {
            String kind = REFERENCES.get(field.getKey());
            if (kind != null) {
                add(kind, field.getValue(), ids);
            }
        }
        node.forEach(child -> collect(child, ids));
    }

    /**
     * Adds the ids of the objects that a field refers to. The field may be a name, an object with a name, or a list of
     * such objects.
     */
    private static void add(String kind, JsonNode reference, Set<String> ids) {
        if (reference.isArray()) {
            reference.forEach(item -> add(kind, item, ids));
        }
        JsonNode name = reference.isTextual() ? reference : reference.path("name");
        if (name.isTextual()) {
            ids.add(kind + "/" + name.asText());
        }
    }
}
