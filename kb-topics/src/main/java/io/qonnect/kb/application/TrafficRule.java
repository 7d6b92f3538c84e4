package io.qonnect.kb.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.manifest.EntryObjectFinder;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** An object that tells proxies how to call hosts, such as a VirtualService, a DestinationRule or an HTTPRoute. */
public record TrafficRule(JsonNode manifest) {

    /** Returns the rules among some objects. */
    public static List<TrafficRule> among(Stream<JsonNode> objects) {
        return objects.filter(object -> ObjectScope.of(ObjectIds.of(object))
                        .filter(scope -> scope.target() == ObjectScope.Target.HOST
                                || scope.target() == ObjectScope.Target.ROUTED_HOST)
                        .isPresent())
                .map(TrafficRule::new)
                .toList();
    }

    /** Returns some Services together with those to which routes lead their calls. A proxy applies one route to a call. */
    public static Set<String> withDestinations(Set<String> services, List<TrafficRule> rules) {
        Set<String> all = new TreeSet<>(services);
        rules.stream()
                .filter(rule -> services.stream().anyMatch(rule::covers))
                .flatMap(TrafficRule::destinations)
                .forEach(all::add);
        return all;
    }

    public String id() {
        return ObjectIds.of(manifest);
    }

    public JsonNode spec() {
        return manifest.path("spec");
    }

    public boolean isDestinationRule() {
        return manifest.path("kind").asText().equals("DestinationRule");
    }

    /** Returns the hosts for which sidecars follow this rule. There are none if only Gateways do. */
    public Stream<String> hosts() {
        JsonNode hosts = manifest.at(ObjectScope.of(id()).orElseThrow().field());
        if (spec().has("parentRefs")) {
            return hosts.valueStream()
                    .filter(parent -> parent.path("kind").asText().startsWith("Service"))
                    .map(this::hostOf);
        }
        JsonNode gateways = spec().path("gateways");
        if (!gateways.isEmpty()
                && gateways.valueStream().noneMatch(name -> name.asText().equals("mesh"))) {
            return Stream.empty();
        }
        return (hosts.isTextual() ? Stream.of(hosts) : hosts.valueStream()).map(JsonNode::asText);
    }

    private String hostOf(JsonNode parent) {
        return parent.path("name").asText() + "." + parent.path("namespace").asText(namespace()) + ".svc";
    }

    /** Whether sidecars follow this rule in calls to a Service of the rule's namespace. */
    public boolean covers(String service) {
        String full = service + "." + namespace() + ".svc.cluster.local";
        return hosts().anyMatch(host ->
                names(host, service) || names(host, "*") || (host.startsWith("*") && full.endsWith(host.substring(1))));
    }

    /** Whether a host is a Service of the rule's namespace, whatever the cluster's domain. */
    boolean names(String host, String service) {
        return host.equals(service) || (host + ".").startsWith(service + "." + namespace() + ".");
    }

    /** Returns the Services to which a route sends or mirrors calls. */
    public Stream<String> destinations() {
        return EntryObjectFinder.backends(manifest);
    }

    /** Whether an object needs this route: a Gateway of Istio that the route names, or a VirtualService that delegates to it. */
    boolean isAttachedTo(JsonNode object) {
        String name = object.at("/metadata/name").asText();
        if (SidecarInjection.isIstioGateway(object)) {
            return spec().path("parentRefs")
                    .valueStream()
                    .anyMatch(parent ->
                            parent.path("kind").asText("Gateway").equals("Gateway") && names(hostOf(parent), name));
        }
        return switch (ObjectIds.kind(ObjectIds.of(object))) {
            case "Gateway.networking.istio.io" ->
                spec().path("gateways")
                        .valueStream()
                        .map(JsonNode::asText)
                        .anyMatch(gateway -> names(gateway, name)
                                || gateway.equals(namespace() + "/" + name)
                                || gateway.equals("./" + name));
            case "VirtualService.networking.istio.io" ->
                object.findValues("delegate").stream()
                        .anyMatch(delegate -> id().equals("VirtualService.networking.istio.io/"
                                + delegate.path("name").asText()));
            default -> false;
        };
    }

    private String namespace() {
        return manifest.at("/metadata/namespace").asText();
    }
}
