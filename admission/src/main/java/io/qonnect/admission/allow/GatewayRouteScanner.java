package io.qonnect.admission.allow;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.problem.SafeText;

/**
 * Finds the needs of a route of the Gateway API. A route may name any Gateway, because the Gateway's owner says which
 * namespaces may attach to it.
 */
public final class GatewayRouteScanner {
    private GatewayRouteScanner() {}

    /**
     * Scans a route that is chosen by host name. A route that is attached to a Service of its own namespace affects
     * only calls to that Service, and needs no host name.
     */
    public static void scan(JsonNode route, NeedCollector needs) {
        JsonNode spec = route.path("spec");
        AnnotationScanner.scanByList(route, needs);
        for (JsonNode parent : spec.path("parentRefs")) {
            String namespace = parent.path("namespace").asText();
            if (!parent.path("kind").asText().equals("Service")) {
                if (spec.path("hostnames").isEmpty()) {
                    needs.add(Need.host(Need.ALL).inEveryRelease(true));
                }
            } else if (needs.isForeign(namespace)) {
                needs.add(NeedCollector.namespaceNeed(namespace, "is attached to a Service of another namespace,")
                        .withValue("parent " + parent.path("name").asText())
                        .inEveryRelease(true));
            }
        }
        if (spec.path("parentRefs").isEmpty()
                && spec.has("useDefaultGateways")
                && spec.path("hostnames").isEmpty()) {
            needs.add(Need.host(Need.ALL));
        }
        spec.path("hostnames")
                .forEach(host -> needs.add(Need.host(host.asText()).inEveryRelease(true)));
        scanBackends(spec.path("rules"), needs);
        for (JsonNode rule : spec.path("rules")) {
            rule.path("matches").forEach(match -> ControllerTextScanner.scanMatch(match, needs));
        }
    }

    /** Scans the backends of rules, and those of the filters that mirror or authorize requests. */
    private static void scanBackends(JsonNode rules, NeedCollector needs) {
        rules.findValues("backendRefs").forEach(all -> all.forEach(backend -> scanBackend(backend, needs)));
        rules.findValues("backendRef").forEach(backend -> scanBackend(backend, needs));
    }

    private static void scanBackend(JsonNode backend, NeedCollector needs) {
        String name = backend.path("name").asText();
        if (backend.path("kind").asText().equals("Hostname")) {
            // Istio's kind for any host of its mesh
            needs.addDestination(name);
        } else if (name.contains("@")) {
            needs.addField(
                    "route.provider",
                    backend.path("name"),
                    "leads to " + SafeText.quoted(name),
                    "Traefik resolves such a name among its own services and those of all namespaces");
        }
        needs.addNamespace(
                backend.path("namespace").asText(), "backend " + name, "leads to " + SafeText.quoted(name) + " in");
    }
}
