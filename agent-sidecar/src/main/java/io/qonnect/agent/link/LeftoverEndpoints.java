package io.qonnect.agent.link;

import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Holds the endpoints that an earlier agent left in the cluster. One search serves all applications. Thread safe. */
public final class LeftoverEndpoints {

    /** Lists the cluster's link objects by application. */
    public interface Search {
        Map<AppKey, List<FoundLinkObject>> run() throws ApiFailure;
    }

    private final Search search;

    /** The objects that have not been taken yet; null = no search has succeeded. */
    private @Nullable Map<AppKey, List<FoundLinkObject>> found;

    public LeftoverEndpoints(Search search) {
        this.search = search;
    }

    /**
     * Returns the objects whose endpoints the links replace, each only once. A Service with an empty route keeps its
     * objects, because the first links after a restore lack the endpoints that no agent has reported yet.
     */
    synchronized List<ObjectRef> takeReplacedBy(Links links) throws ApiFailure {
        Set<String> services = new HashSet<>();
        links.routes().forEach(route -> services.add(route.service()));
        links.routes().stream().filter(ServiceRoute::empty).forEach(route -> services.remove(route.service()));
        if (services.isEmpty()) {
            return List.of();
        }
        if (found == null) {
            found = new HashMap<>(search.run());
        }
        List<FoundLinkObject> objects = found.getOrDefault(links.application(), List.of());
        found.replace(
                links.application(),
                objects.stream()
                        .filter(object -> !services.contains(object.endpointsOf()))
                        .toList());
        return objects.stream()
                .filter(object -> services.contains(object.endpointsOf()))
                .map(FoundLinkObject::ref)
                .toList();
    }
}
