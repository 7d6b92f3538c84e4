package io.qonnect.agent.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.kubernetes.client.ApiPathResolver;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.command.QuotaPolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks whether a namespace contains anything besides the objects that the cluster's platform creates in every
 * namespace, such as quotas, network policies, CA certificates and role bindings. The agent's own namespace serves as
 * the reference. An object counts as the platform's if two conditions hold. First, the agent's namespace has an object
 * of the same kind and name. Second, the checked object was created at about the same time as its own namespace or as
 * that reference object.
 */
final class EmptyNamespaceCheck {
    private static final Logger LOG = LoggerFactory.getLogger(EmptyNamespaceCheck.class);

    /** Collections that only reflect other objects or past events. */
    private static final Set<String> IGNORED_COLLECTIONS = Set.of("events", "endpoints", "endpointslices");

    /**
     * Objects that always count as created by the cluster's platform, even if the agent's namespace has no such object
     * or the object was recreated later.
     */
    private static final Set<String> WELL_KNOWN = Set.of(
            // objects that Kubernetes creates
            "configmaps/kube-root-ca.crt",
            "serviceaccounts/default",
            // objects that the agent creates for a tenant
            "limitranges/" + QuotaPolicy.OBJECT_NAME,
            "resourcequotas/" + QuotaPolicy.OBJECT_NAME,
            // objects that GKE creates
            "resourcequotas/gke-resource-quotas",
            // objects that Istio creates
            "configmaps/istio-ca-crl",
            "configmaps/istio-ca-root-cert",
            // objects that OpenShift creates
            "configmaps/openshift-service-ca.crt",
            "rolebindings/system:deployers",
            "rolebindings/system:image-builders",
            "rolebindings/system:image-pullers",
            "serviceaccounts/builder",
            "serviceaccounts/deployer",
            // objects that Rancher creates
            "networkpolicies/hn-nodes",
            "networkpolicies/np-default",
            "networkpolicies/np-default-allow-all");

    private static final String SECRETS = "secrets";

    /**
     * Time within which a platform is assumed to create its objects in a new namespace, or in all namespaces. Objects
     * that people create appear later.
     */
    private static final Duration SAME_TIME = Duration.ofSeconds(30);

    private final KubeHttpClient http;
    private final ApiPathResolver kinds;

    EmptyNamespaceCheck(KubeHttpClient http, ApiPathResolver kinds) {
        this.http = http;
        this.kinds = kinds;
    }

    /**
     * Returns whether a namespace contains only objects that the cluster's platform created. Checks every kind that the
     * cluster serves.
     */
    boolean hasOnlyPlatformObjects(String namespace) throws ApiFailure {
        for (String path : kinds.collections(namespace)) {
            String plural = path.substring(path.lastIndexOf('/') + 1);
            if (!IGNORED_COLLECTIONS.contains(plural) && !collectionHasOnlyPlatformObjects(namespace, path, plural)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns whether one resource collection of a namespace contains only objects that the cluster's platform created.
     * Returns false if the agent may not read the collection. Also returns false if the collection has disappeared
     * since the kinds were listed; the next check then skips that collection.
     */
    private boolean collectionHasOnlyPlatformObjects(String namespace, String path, String plural) throws ApiFailure {
        try {
            Map<String, String> unknown = new HashMap<>();
            each(path, item -> {
                if (!isDerived(item, plural) && !WELL_KNOWN.contains(plural + "/" + name(item))) {
                    unknown.put(name(item), created(item));
                }
            });
            Optional<String> others =
                    unknown.isEmpty() ? Optional.empty() : findForeign(namespace, path, plural, unknown);
            others.ifPresent(name ->
                    LOG.info("a namespace is kept because it contains {}/{} namespace={}", plural, name, namespace));
            return others.isEmpty();
        } catch (ApiFailure failure) {
            if (failure.isForbidden() || failure.isNotFound()) {
                return false;
            }
            throw failure;
        }
    }

    /**
     * Returns whether an object can be skipped because it belongs to a service account or to another object that is
     * checked anyway. Pods are never skipped, nor are volume claims that would be lost with the namespace.
     */
    private static boolean isDerived(JsonNode item, String plural) {
        JsonNode metadata = item.path("metadata");
        String account = metadata.path("annotations")
                .path("kubernetes.io/service-account.name")
                .asText();
        boolean ofAccount = plural.equals(SECRETS)
                && !account.isEmpty()
                && (name(item).startsWith(account + "-token-") || name(item).startsWith(account + "-dockercfg-"));
        boolean holdsData = plural.equals("persistentvolumeclaims") && !metadata.has("deletionTimestamp");
        return ofAccount
                || (!plural.equals("pods")
                        && !holdsData
                        && !metadata.path("ownerReferences").isEmpty());
    }

    /**
     * Returns the name of an object that a user probably created; empty = the cluster's platform created all of them,
     * as it does in every namespace.
     *
     * @param unknown the creation timestamps of the objects to check, by name
     */
    private Optional<String> findForeign(String namespace, String path, String plural, Map<String, String> unknown)
            throws ApiFailure {
        Map<String, String> pattern = new HashMap<>();
        each(
                path.replace("/namespaces/" + namespace + "/", "/namespaces/" + KubeHttpClient.AGENT_NAMESPACE + "/"),
                item -> {
                    if (unknown.containsKey(name(item))) {
                        pattern.put(name(item), created(item));
                    }
                });
        List<String> others = new ArrayList<>(unknown.keySet());
        others.removeAll(pattern.keySet());
        if (others.isEmpty()) {
            String createdAt = created(http.get("/api/v1/namespaces/" + namespace));
            pattern.forEach((name, there) -> {
                String here = unknown.getOrDefault(name, "");
                // An object that appeared in this namespace and in the agent's namespace at the same time counts as
                // created by the platform. Secrets are an exception, because somebody may have copied a pull secret to
                // both namespaces by hand.
                boolean createdWithReference = !plural.equals(SECRETS) && isSameTime(here, there);
                if (!createdWithReference && !isSameTime(here, createdAt)) {
                    others.add(name);
                }
            });
        }
        return others.stream().findFirst();
    }

    private static boolean isSameTime(String one, String other) {
        try {
            return Duration.between(Instant.parse(one), Instant.parse(other))
                            .abs()
                            .compareTo(SAME_TIME)
                    <= 0;
        } catch (DateTimeParseException unknown) {
            return false;
        }
    }

    private static String name(JsonNode item) {
        return item.path("metadata").path("name").asText();
    }

    private static String created(JsonNode item) {
        return item.path("metadata").path("creationTimestamp").asText();
    }

    private void each(String path, Consumer<JsonNode> items) throws ApiFailure {
        String next = "";
        do {
            next = http.page(path, next, items).path("continue").asText();
        } while (!next.isEmpty());
    }
}
