package io.qonnect.agent.reconcile.links;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.link.LinkObjectKind;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.name.AppKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tracks the stand-in Services of each application. A stand-in has the name of a component's Service, but is written by
 * the links and routes calls to other clusters. Commands do not change these Services, so that a Service keeps its
 * address when its component moves into or out of the cluster. Thread safe.
 */
public final class StandInServiceRegistry {
    private final Map<AppKey, Set<ObjectRef>> services = new HashMap<>();
    private final Map<AppKey, List<JsonNode>> withLocalPods = new HashMap<>();

    /**
     * Records which Services of an application now route calls to other clusters. Returns whether any Service has
     * stopped doing so, in which case its component has to apply its own version of that Service again.
     */
    public synchronized boolean recordLinks(Links links) {
        List<JsonNode> standIns = links.objects().stream()
                .filter(object -> LinkObjectKind.SERVICE.isKindOf(object)
                        && !object.at("/metadata/labels").has(Links.EXPORT))
                .toList();
        Set<ObjectRef> now = standIns.stream().map(ObjectRef::of).collect(Collectors.toSet());
        List<JsonNode> exported = standIns.stream()
                .flatMap(standIn -> selecting(standIn, links).stream())
                .toList();
        withLocalPods.compute(links.application(), (application, old) -> exported.isEmpty() ? null : exported);
        Set<ObjectRef> before =
                now.isEmpty() ? services.remove(links.application()) : services.put(links.application(), now);
        return before != null && !now.containsAll(before);
    }

    /**
     * Returns a copy of a Service that routes calls to other clusters ({@code standIn}), changed to select the pods in
     * this cluster. The selector comes from the Service that exports those pods. Returns empty if there is no such
     * selector, or if {@code standIn} already has it.
     */
    private static Optional<JsonNode> selecting(JsonNode standIn, Links links) {
        JsonNode name = standIn.at("/metadata/name");
        return links.objects().stream()
                .filter(object ->
                        object.at("/metadata/labels").path(Links.EXPORT).equals(name))
                .map(export -> export.at("/spec/selector"))
                .filter(selector -> selector.isObject() && !selector.equals(standIn.at("/spec/selector")))
                .findFirst()
                .map(selector -> {
                    ObjectNode service = standIn.deepCopy();
                    service.withObject("/spec").set("selector", selector);
                    return service;
                });
    }

    public synchronized boolean has(AppKey application, ObjectRef ref) {
        return services.getOrDefault(application, Set.of()).contains(ref);
    }

    /**
     * Returns the Services that route calls elsewhere although they have pods in this cluster, each with the selector
     * of the local pods.
     */
    synchronized List<JsonNode> withLocalPods(AppKey application) {
        return withLocalPods.getOrDefault(application, List.of());
    }
}
