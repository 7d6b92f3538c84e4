package io.qonnect.agent.reconcile.claims;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.KubeObjects;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.application.manifest.ClaimMountFinder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the volume claims that belong to an object although no manifest names them, by following
 * {@code ownerReferences} upwards from claims, pods and StatefulSets. Each kind is listed once, so an instance serves
 * only one step of work.
 */
public final class OwnedClaimFinder {
    /** Number of owners that are followed, which also ends a cycle. */
    private static final int MAX_DEPTH = 6;

    private final MemberClusterApi api;
    private final String namespace;

    /** The objects of each kind that was listed; empty = the kind cannot be read. */
    private final Map<String, Optional<List<JsonNode>>> listed = new HashMap<>();

    private @Nullable List<JsonNode> claims;

    public OwnedClaimFinder(MemberClusterApi api, String namespace) {
        this.api = api;
        this.namespace = namespace;
    }

    /** Returns the claims of the namespace, without those being deleted and those of generic ephemeral volumes. */
    List<JsonNode> claims() throws ApiFailure {
        if (claims == null) {
            claims = api.claims(namespace).stream()
                    .filter(claim -> !KubeObjects.isBeingDeleted(claim) && !isEphemeral(claim))
                    .toList();
        }
        return claims;
    }

    private static boolean isEphemeral(JsonNode claim) {
        return owners(claim)
                .valueStream()
                .anyMatch(owner -> owner.path("kind").asText().equals("Pod")
                        && name(claim).startsWith(owner.path("name").asText() + "-"));
    }

    /** Returns the claims that Kubernetes would delete with a live object. */
    public List<JsonNode> ownedBy(JsonNode root) throws ApiFailure {
        List<JsonNode> owned = new ArrayList<>();
        for (JsonNode claim : claims()) {
            if (descendsFrom(claim, root, MAX_DEPTH)) {
                owned.add(claim);
            }
        }
        return owned;
    }

    /**
     * Returns the names of the existing claims that the pods of a custom resource mount, or would mount if they ran.
     */
    Set<String> mountedFor(JsonNode root) throws ApiFailure {
        Set<String> names = new TreeSet<>();
        if (claims().isEmpty()) {
            return names;
        }
        for (JsonNode pod : list("v1", "Pod").orElse(List.of())) {
            Set<String> mounted = ClaimMountFinder.of(pod);
            if (!mounted.isEmpty() && isMadeFor(pod, root)) {
                names.addAll(mounted);
            }
        }
        for (JsonNode set : list("apps/v1", "StatefulSet").orElse(List.of())) {
            if (isMadeFor(set, root)) {
                names.addAll(ClaimMountFinder.of(set));
                Set<String> prefixes = VolumeClaimManager.createdNames(set);
                claims().stream()
                        .map(OwnedClaimFinder::name)
                        .filter(name -> VolumeClaimManager.isCreatedFrom(name, prefixes))
                        .forEach(names::add);
            }
        }
        names.retainAll(claims().stream().map(OwnedClaimFinder::name).toList());
        return names;
    }

    /**
     * Whether an operator made an object for the root. Some operators set no owner, and only name and label their
     * objects after it.
     */
    private boolean isMadeFor(JsonNode object, JsonNode root) throws ApiFailure {
        return owners(object).isEmpty()
                ? !OwnershipLabeler.isOurs(object)
                        && name(object).startsWith(name(root))
                        && hasLabelValue(object, name(root))
                : descendsFrom(object, root, MAX_DEPTH);
    }

    private boolean descendsFrom(JsonNode object, JsonNode root, int depth) throws ApiFailure {
        for (JsonNode owner : owners(object)) {
            if (owner.path("uid").equals(root.at("/metadata/uid"))) {
                return true;
            }
            if (depth > 0 && ownerDescendsFrom(object, owner, root, depth - 1)) {
                return true;
            }
        }
        return false;
    }

    private boolean ownerDescendsFrom(JsonNode object, JsonNode owner, JsonNode root, int depth) throws ApiFailure {
        Optional<List<JsonNode>> candidates =
                list(owner.path("apiVersion").asText(), owner.path("kind").asText());
        if (candidates.isEmpty()) {
            return isProbablyMadeFor(object, owner, root);
        }
        for (JsonNode candidate : candidates.get()) {
            if (candidate.at("/metadata/uid").equals(owner.path("uid"))) {
                return descendsFrom(candidate, root, depth);
            }
        }
        return false;
    }

    /**
     * Judges an owner that the agent may not read. The owner counts as the root's if both kinds come from one vendor,
     * as {@code core.strimzi.io} and {@code kafka.strimzi.io} do, and if the owner's name or a label of its dependent
     * is the root's name.
     */
    private static boolean isProbablyMadeFor(JsonNode dependent, JsonNode owner, JsonNode root) {
        boolean named = owner.path("name").asText().equals(name(root)) || hasLabelValue(dependent, name(root));
        return named
                && !owner.path("kind").equals(root.path("kind"))
                && !vendor(root).isEmpty()
                && vendor(owner).equals(vendor(root));
    }

    /** Returns the last two labels of an object's API group; empty = the group has no dot. */
    private static String vendor(JsonNode object) {
        String group = ObjectRef.of(object).group();
        int last = group.lastIndexOf('.');
        return last < 0 ? "" : group.substring(group.lastIndexOf('.', last - 1) + 1);
    }

    private Optional<List<JsonNode>> list(String apiVersion, String kind) throws ApiFailure {
        String key = apiVersion + " " + kind;
        Optional<List<JsonNode>> items = listed.get(key);
        if (items == null) {
            try {
                items = Optional.of(api.list(apiVersion, kind, namespace, ""));
            } catch (ApiFailure failure) {
                if (failure.isRetriable() || !failure.isServerResponse()) {
                    throw failure;
                }
                items = Optional.empty();
            }
            listed.put(key, items);
        }
        return items;
    }

    private static boolean hasLabelValue(JsonNode object, String value) {
        return object.at("/metadata/labels")
                .valueStream()
                .anyMatch(label -> label.asText().equals(value));
    }

    private static JsonNode owners(JsonNode object) {
        return object.at("/metadata/ownerReferences");
    }

    private static String name(JsonNode object) {
        return object.at("/metadata/name").asText();
    }
}
