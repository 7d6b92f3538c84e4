package io.qonnect.agent.link;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.link.EndpointSliceFinder;
import io.qonnect.kb.link.LinkLabels;
import io.qonnect.kb.link.LinkObjectKind;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.name.AppKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the calls of one application away from load balancers that have an address but accept no connections yet.
 * Meanwhile a Service keeps its old endpoints for as long as they accept connections. Not thread safe.
 */
final class LoadBalancerReadinessGate {
    /** Number of previously used addresses that are probed for each EndpointSlice. */
    private static final int OLD_ADDRESSES = 3;

    /** A TCP port at an IP address. */
    record Target(String address, int port) {}

    /** Whether each target accepted the last connection attempt; absent = the target has not been probed. */
    private final Map<Target, Boolean> accepts = new HashMap<>();

    private Links newest;
    private Links admitted;

    /** The old endpoints that Services currently keep because their new load balancers accept no connections yet. */
    private Set<Target> retainedTargets = Set.of();

    LoadBalancerReadinessGate(AppKey application) {
        newest = Links.none(application);
        admitted = newest;
    }

    Links newest() {
        return newest;
    }

    /**
     * Returns the links with their EndpointSlices adjusted to avoid load balancers that have not accepted a connection
     * yet. A Service uses its working load balancers if it has any, and otherwise its previous endpoints. If these fail
     * too, its new EndpointSlices are left unchanged.
     */
    Links admit(Links links) {
        newest = links;
        Map<String, List<JsonNode>> replaced = new HashMap<>();
        Set<Target> holding = new HashSet<>();
        for (String service : unreadyAddresses().keySet()) {
            List<JsonNode> open = EndpointSliceFinder.of(links, service).stream()
                    .map(this::withoutClosed)
                    .filter(slice -> !slice.path("endpoints").isEmpty())
                    .toList();
            List<JsonNode> old = EndpointSliceFinder.of(admitted, service);
            Set<Target> oldTargets = old.stream()
                    .flatMap(slice -> slice.path("endpoints")
                            .valueStream()
                            .limit(OLD_ADDRESSES)
                            .flatMap(endpoint -> targets(slice, endpoint)))
                    .collect(Collectors.toSet());
            if (!open.isEmpty()) {
                replaced.put(service, open);
            } else if (oldTargets.stream().anyMatch(target -> accepts.getOrDefault(target, true))) {
                replaced.put(service, old);
                holding.addAll(oldTargets);
            }
        }
        retainedTargets = holding;
        accepts.keySet()
                .retainAll(Stream.concat(balancers(), retainedTargets.stream()).collect(Collectors.toSet()));
        admitted = replaced.isEmpty() ? links : replace(links, replaced);
        return admitted;
    }

    /** Records the result of a connection attempt, and returns the cross-cluster links to apply. */
    Links recordProbe(Target target, boolean accepted) {
        accepts.put(target, accepted);
        return admit(newest);
    }

    /**
     * Returns the targets to probe: load balancers that have not accepted a connection yet, and the old endpoints that
     * are used in their place.
     */
    Set<Target> targetsToProbe() {
        Stream<Target> closed = EndpointSliceFinder.all(newest)
                .flatMap(slice -> closedEndpoints(slice).flatMap(endpoint -> targets(slice, endpoint)));
        return Stream.concat(closed, retainedTargets.stream()).collect(Collectors.toSet());
    }

    /** Returns the addresses of the load balancers that have not accepted a connection, by Service. */
    Map<String, List<String>> unreadyAddresses() {
        Map<String, List<String>> closed = new TreeMap<>();
        EndpointSliceFinder.all(newest)
                .forEach(slice -> closedEndpoints(slice)
                        .forEach(endpoint -> closed.computeIfAbsent(
                                        EndpointSliceFinder.service(slice), none -> new ArrayList<>())
                                .add(address(endpoint))));
        return closed;
    }

    private Stream<JsonNode> closedEndpoints(JsonNode slice) {
        return slice.path("endpoints").valueStream().filter(endpoint -> isClosed(slice, endpoint));
    }

    /**
     * Returns whether an endpoint is a load balancer that accepts connections on none of its TCP ports. One open port
     * is enough, because pods need not listen on all ports of their Service.
     */
    private boolean isClosed(JsonNode slice, JsonNode endpoint) {
        return isBalanced(slice)
                && targets(slice, endpoint).findAny().isPresent()
                && targets(slice, endpoint).noneMatch(target -> accepts.getOrDefault(target, false));
    }

    private JsonNode withoutClosed(JsonNode slice) {
        ObjectNode open = slice.deepCopy();
        open.withArray("endpoints").removeIf(endpoint -> isClosed(slice, endpoint));
        return open;
    }

    private Stream<Target> balancers() {
        return EndpointSliceFinder.all(newest)
                .filter(LoadBalancerReadinessGate::isBalanced)
                .flatMap(slice -> slice.path("endpoints").valueStream().flatMap(endpoint -> targets(slice, endpoint)));
    }

    private static boolean isBalanced(JsonNode slice) {
        return slice.at("/metadata/labels").has(LinkLabels.TO_LOAD_BALANCER);
    }

    private static Stream<Target> targets(JsonNode slice, JsonNode endpoint) {
        return slice.path("ports")
                .valueStream()
                .filter(port -> port.path("protocol").asText("TCP").equals("TCP"))
                .map(port -> new Target(address(endpoint), port.path("port").asInt()));
    }

    private static String address(JsonNode endpoint) {
        return endpoint.at("/addresses/0").asText();
    }

    /**
     * Returns the cross-cluster links with the EndpointSlices of some Services replaced. The new slices come first in
     * the list, because a slice must be applied before its Service.
     */
    private static Links replace(Links links, Map<String, List<JsonNode>> slices) {
        List<JsonNode> objects = new ArrayList<>();
        new TreeMap<>(slices).values().forEach(objects::addAll);
        links.objects().stream()
                .filter(object -> !LinkObjectKind.ENDPOINT_SLICE.isKindOf(object)
                        || !slices.containsKey(EndpointSliceFinder.service(object)))
                .forEach(objects::add);
        return new Links(links.application(), links.stamp(), links.routes(), objects, links.guests(), List.of());
    }
}
