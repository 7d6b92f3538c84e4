package io.qonnect.agent.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import io.qonnect.agent.link.FoundLinkObject;
import io.qonnect.agent.observe.ObjectOwner;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.link.LinkObjectKind;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.DnsLabel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds the objects of cross-cluster links that earlier agents wrote, by their labels. */
public final class ClusterLinkObjectFinder {
    private ClusterLinkObjectFinder() {}

    /**
     * Returns the objects by application. Kinds that the cluster does not serve, or that the agent may not list, are
     * skipped.
     */
    public static Map<AppKey, List<FoundLinkObject>> find(KubeHttpClient http) throws ApiFailure {
        Map<AppKey, List<FoundLinkObject>> found = new TreeMap<>();
        for (LinkObjectKind kind : LinkObjectKind.values()) {
            String path = (kind.group().isEmpty() ? "/api/" : "/apis/") + kind.apiVersion() + "/" + kind.resource()
                    + "?labelSelector=" + Links.LINK.replace("/", "%2F");
            try {
                String next = "";
                do {
                    next = http.page(path, next, object -> add(found, kind, object))
                            .path("continue")
                            .asText();
                } while (!next.isEmpty());
            } catch (ApiFailure failure) {
                if (!failure.isNotFound() && !failure.isForbidden()) {
                    throw failure;
                }
            }
        }
        return found;
    }

    /**
     * Adds an object to the result, unless a controller created the object. Kubernetes copies the labels of a Service
     * to the EndpointSlices that it generates, so these slices also match the search.
     */
    private static void add(Map<AppKey, List<FoundLinkObject>> found, LinkObjectKind kind, JsonNode object) {
        ObjectOwner owner = OwnershipLabeler.ownerOf(object);
        if (DnsLabel.is(owner.application())
                && object.at("/metadata/ownerReferences").isEmpty()) {
            ObjectRef ref = new ObjectRef(
                    kind.apiVersion(),
                    kind.kind(),
                    owner.namespace(),
                    object.at("/metadata/name").asText());
            found.computeIfAbsent(new AppKey(owner.namespace(), owner.application()), none -> new ArrayList<>())
                    .add(FoundLinkObject.of(ref, object));
        }
    }
}
