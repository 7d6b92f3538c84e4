package io.qonnect.planner.connectivity.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.link.Endpoint;
import io.qonnect.kb.link.ExportedPort;
import io.qonnect.kb.link.LinkLabels;
import io.qonnect.kb.link.LinkObjectKind;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.connectivity.driver.ConnectivityDriver;
import io.qonnect.planner.connectivity.driver.ExportedServiceRenderer;
import io.qonnect.planner.connectivity.driver.NetworkPath;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import io.qonnect.planner.connectivity.driver.ServiceLink;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Connects clusters by creating EndpointSlices in the caller's cluster that point to the pods, node ports or load
 * balancer of the called Service.
 */
public final class ServiceDriver implements ConnectivityDriver {
    /** Maximum number of endpoints that Kubernetes accepts in one EndpointSlice. */
    private static final int SLICE_SIZE = 1000;

    @Override
    public Optional<NetworkPath> pathBetween(ClusterNetwork from, ClusterNetwork to) {
        return NetworkPath.plain(from, to);
    }

    @Override
    public List<ObjectNode> providerObjects(
            ProvidedService service, ClusterNetwork localNetwork, Set<NetworkPath> ways, boolean wanted) {
        ObjectNode export = ExportedServiceRenderer.service(service, localNetwork, ways);
        Map<String, ExportedPort> ports = new TreeMap<>();
        service.spec().path("ports").forEach(port -> ports.put(port.path("name").asText(), ExportedPort.of(port)));
        ExportedPort.write(ports, export);
        return List.of(export);
    }

    @Override
    public List<ObjectNode> callerObjects(List<ServiceLink> links) {
        return slices(links, false);
    }

    /**
     * Returns the caller's EndpointSlices. Their names do not depend on the addresses, so that a single write replaces
     * the old addresses with the new ones.
     *
     * @param hidden whether only callers without a proxy use the slices. These have other names, since istiod keeps the endpoints of a slice that becomes hidden
     */
    public static List<ObjectNode> slices(List<ServiceLink> links, boolean hidden) {
        if (links.isEmpty()) {
            return List.of();
        }
        ProvidedService service = links.get(0).service();
        Map<Group, Set<Endpoint>> groups = new TreeMap<>(Comparator.comparing(Group::family)
                .thenComparing(group -> group.ports().toString())
                .thenComparing(Group::balanced));
        for (ServiceLink link : links) {
            for (Endpoint endpoint : link.endpoints()) {
                Group group = new Group(
                        Endpoint.family(endpoint.address()),
                        ports(service, endpoint),
                        link.way() == NetworkPath.LOAD_BALANCER);
                groups.computeIfAbsent(group, key -> new LinkedHashSet<>()).add(endpoint);
            }
        }
        List<ObjectNode> slices = new ArrayList<>();
        groups.forEach((group, members) -> {
            List<Endpoint> endpoints = List.copyOf(members);
            for (int from = 0; from < endpoints.size(); from += SLICE_SIZE) {
                int to = Math.min(endpoints.size(), from + SLICE_SIZE);
                slices.add(slice(service, slices.size(), group, endpoints.subList(from, to), hidden));
            }
        });
        return slices;
    }

    /**
     * The key by which endpoints are grouped into EndpointSlices: address family, ports, and whether the addresses are
     * those of a load balancer.
     */
    private record Group(String family, ArrayNode ports, boolean balanced) {}

    /**
     * Returns the ports of a slice, named as in the caller's Service even if the called cluster reports other names.
     */
    private static ArrayNode ports(ProvidedService service, Endpoint endpoint) {
        ArrayNode ports = JsonNodeFactory.instance.arrayNode();
        for (JsonNode own : service.spec().path("ports")) {
            Integer target = endpoint.portFor(ExportedPort.of(own));
            if (target != null) {
                ObjectNode port = own.deepCopy();
                ports.add(port.retain("name", "protocol", "appProtocol").put("port", target));
            }
        }
        return ports;
    }

    private static ObjectNode slice(
            ProvidedService service, int number, Group group, List<Endpoint> endpoints, boolean hidden) {
        // the address type of a slice is immutable, so the name includes it
        String name = service.linkName() + (hidden ? "-plain-" : "-")
                + group.family().toLowerCase(Locale.ROOT) + "-" + number;
        ObjectNode slice = service.object(LinkObjectKind.ENDPOINT_SLICE, name).put("addressType", group.family());
        ObjectNode labels = slice.withObject("/metadata/labels")
                .put(LinkLabels.SERVICE_NAME, service.name())
                .put(LinkLabels.MANAGED_BY, "qonnect.io");
        if (hidden) {
            labels.put(LinkLabels.HIDDEN_FROM_ISTIO, service.linkName());
        }
        if (group.balanced()) {
            labels.put(LinkLabels.TO_LOAD_BALANCER, "true");
        }
        slice.set("ports", group.ports());
        for (Endpoint endpoint : endpoints) {
            ObjectNode entry = slice.withArray("endpoints").addObject();
            entry.putArray("addresses").add(endpoint.address());
            entry.putObject("conditions").put("ready", true);
            String hostname = endpoint.hostname();
            if (service.isHeadless() && hostname != null && DnsLabel.is(hostname)) {
                entry.put("hostname", hostname);
            }
        }
        return slice;
    }
}
