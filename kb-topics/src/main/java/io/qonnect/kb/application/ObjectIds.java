package io.qonnect.kb.application;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Names the objects of an application, independent of the component that lists them and of their API version:
 * {@code Deployment/web}, {@code HTTPRoute.gateway.networking.k8s.io/shop}. The volume claims that a StatefulSet
 * creates from one template have one name together: {@code PersistentVolumeClaim/data-db-*}.
 */
public final class ObjectIds {
    private static final String CLAIM = "PersistentVolumeClaim/";

    /** Kinds that only hold configuration or an identity, so that several components can use one object. */
    private static final Set<String> SHAREABLE =
            Set.of("ConfigMap", "Secret", "ServiceAccount", "Role", "RoleBinding", "TriggerAuthentication.keda.sh");

    /** The built-in API groups whose names contain a dot. Any other group with a dot counts as custom. */
    private static final Set<String> BUILT_IN_GROUPS = Set.of("networking.k8s.io", "rbac.authorization.k8s.io");

    private ObjectIds() {}

    public static String of(JsonNode manifest) {
        return of(
                manifest.path("apiVersion").asText(),
                manifest.path("kind").asText(),
                manifest.path("metadata").path("name").asText());
    }

    /**
     * Returns the id of an object. The API group is included only for a custom kind, because custom kinds of different
     * groups may have the same name.
     */
    public static String of(String apiVersion, String kind, String name) {
        String group = apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/')));
        boolean custom = group.contains(".") && !BUILT_IN_GROUPS.contains(group);
        return (custom ? kind + "." + group : kind) + "/" + name;
    }

    /** Returns the objects that a component lists, and the volume claims that its StatefulSets create. */
    public static SortedSet<String> listedBy(ComponentSpec component) {
        SortedSet<String> ids = new TreeSet<>();
        for (JsonNode manifest : component.manifests()) {
            ids.add(of(manifest));
            ids.addAll(claimsOf(manifest));
        }
        return ids;
    }

    /**
     * Returns an id for each volume claim template of a StatefulSet, such as {@code PersistentVolumeClaim/data-db-*}.
     * Returns an empty list for other kinds.
     */
    public static List<String> claimsOf(JsonNode manifest) {
        List<String> claims = new ArrayList<>();
        if (kind(of(manifest)).equals("StatefulSet")) {
            String set = manifest.path("metadata").path("name").asText();
            for (JsonNode template : manifest.path("spec").path("volumeClaimTemplates")) {
                claims.add(CLAIM + template.path("metadata").path("name").asText() + "-" + set + "-*");
            }
        }
        return claims;
    }

    public static boolean isClaim(String id) {
        return id.startsWith(CLAIM);
    }

    /** Whether an id stands for a claim: the claim's own id, or that of the template from which it was created. */
    public static boolean namesClaim(String id, String claim) {
        return id.equals(CLAIM + claim) || id.equals(CLAIM + asTemplate(claim));
    }

    /** Returns the name that the claims of one template have together: {@code data-db-*} for {@code data-db-0}. */
    static String asTemplate(String claim) {
        return claim.replaceFirst("-[0-9]+$", "-*");
    }

    /** Whether several components in one cluster may have this object at the same time. */
    public static boolean mayBeShared(String id) {
        return SHAREABLE.contains(kind(id)) || ObjectScope.isPolicy(id);
    }

    /** Whether an object passes from one component to another in a handover. Of those that {@link #mayBeShared}, only a route does: it may be an entry. */
    public static boolean needsHandover(String id) {
        return !mayBeShared(id) || ObjectScope.isRoute(id);
    }

    /** Returns the objects of a component that decisions record: those that it lists, and shared ones that need no handover. */
    public static Set<String> recordedFor(ComponentSpec component) {
        Set<String> ids = listedBy(component);
        component.shared().stream().filter(id -> !needsHandover(id)).forEach(ids::add);
        return ids;
    }

    /** Whether the object is a custom resource. */
    public static boolean isCustom(String id) {
        return kind(id).contains(".");
    }

    public static String kind(String id) {
        return id.substring(0, id.indexOf('/'));
    }

    public static String name(String id) {
        return id.substring(id.indexOf('/') + 1);
    }
}
