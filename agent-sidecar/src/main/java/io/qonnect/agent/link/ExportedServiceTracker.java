package io.qonnect.agent.link;

import io.qonnect.kb.link.Endpoint;
import io.qonnect.kb.link.ExportedPort;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.name.AppKey;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the Services that this cluster exports to other clusters, their ready pods, and the nodes of those pods.
 * Computes the addresses that other clusters call. Not thread safe.
 */
public final class ExportedServiceTracker {
    private final TreeMap<String, Service> services = new TreeMap<>();
    private final TreeMap<String, Slice> slices = new TreeMap<>();
    private final Map<String, Node> nodes = new TreeMap<>();

    /** Resolved IP addresses of the load balancers, keyed by host name. */
    private final Map<String, List<String>> resolved = new HashMap<>();

    /**
     * An exported Service.
     *
     * @param id namespace and name
     * @param application its application; null = the Service exposes the agent's probe port
     * @param standsFor name of the component's Service
     * @param ports the ports of its load balancer, or else its node ports, by name; empty = it has neither
     * @param balancer addresses and host names of its load balancer; null = it requests no load balancer
     * @param meant the ports of the component's Service, keyed by their names in the exported Service; empty = the
     *     names are the same
     */
    public record Service(
            String id,
            @Nullable AppKey application,
            String standsFor,
            Map<String, Integer> ports,
            @Nullable List<String> balancer,
            Map<String, ExportedPort> meant) {
        /** Returns an endpoint with its ports named and numbered as in the component's Service. */
        Endpoint translate(Endpoint endpoint) {
            if (meant.isEmpty()) {
                return endpoint;
            }
            Map<String, Integer> byName = new TreeMap<>();
            Map<String, Integer> byNumber = new TreeMap<>();
            endpoint.ports().forEach((name, target) -> {
                ExportedPort port = meant.get(name);
                if (port != null) {
                    byName.put(port.name(), target);
                    byNumber.put(port.number(), target);
                }
            });
            return new Endpoint(
                    endpoint.address(), byName, endpoint.hostname(), endpoint.identity(), byNumber, endpoint.labels());
        }
    }

    /**
     * An EndpointSlice of an exported Service.
     *
     * @param id namespace and name
     * @param service id of the Service
     * @param pods the ready pods
     * @param nodes names of their nodes
     */
    public record Slice(String id, String service, List<Endpoint> pods, Set<String> nodes) {}

    /**
     * A node.
     *
     * @param addresses its internal address, else its external one, by IP family
     * @param podRanges the ranges from which its pods get addresses
     */
    public record Node(String id, Map<String, String> addresses, List<String> podRanges) {}

    /**
     * Stores a Service, or removes it if {@code service} is null. Returns the stored or removed Service; empty = there
     * was none to remove.
     */
    public Optional<Service> service(String id, @Nullable Service service) {
        Service before = service == null ? services.remove(id) : services.put(id, service);
        return Optional.ofNullable(service == null ? before : service);
    }

    /**
     * Stores an EndpointSlice, or removes it if {@code slice} is null. Returns the slice's Service; empty = that
     * Service is unknown.
     */
    public Optional<Service> slice(String id, @Nullable Slice slice) {
        Slice before = slice == null ? slices.remove(id) : slices.put(id, slice);
        return Optional.ofNullable(slice == null ? before : slice).map(one -> services.get(one.service()));
    }

    /** Stores a node, or removes it if {@code node} is null. Returns whether anything changed. */
    public boolean node(String id, @Nullable Node node) {
        return !Objects.equals(node, node == null ? nodes.remove(id) : nodes.put(id, node));
    }

    /**
     * Stores the IP addresses to which the host names of the load balancers resolve. Returns whether anything changed.
     */
    public boolean resolved(Map<String, List<String>> addresses) {
        Map<String, List<String>> before = Map.copyOf(resolved);
        resolved.putAll(addresses);
        resolved.keySet().retainAll(balancers());
        return !before.equals(resolved);
    }

    /** Returns the addresses and host names of all load balancers. */
    public Set<String> balancers() {
        return services.values().stream()
                .flatMap(service -> Stream.ofNullable(service.balancer()).flatMap(List::stream))
                .collect(Collectors.toSet());
    }

    /** Whether the addresses of a Service's load balancer are known, if it has one. */
    public boolean isResolved(Service service) {
        return service.balancer() == null || resolved.keySet().containsAll(service.balancer());
    }

    public List<Service> all() {
        return List.copyOf(services.values());
    }

    /**
     * Returns the endpoints of an application's exported Services, keyed by the name of the component's own Service.
     */
    public Map<String, ServiceEndpoints> of(AppKey application) {
        Map<String, ServiceEndpoints> endpoints = new TreeMap<>();
        inNamespace(services, application.namespace())
                .filter(service -> application.equals(service.application()))
                .forEach(service -> endpoints.put(service.standsFor(), endpoints(service)));
        return endpoints;
    }

    /** Returns the endpoints of the port at which other clusters test their connection to this agent. */
    public ServiceEndpoints probe() {
        return services.values().stream()
                .filter(service -> service.application() == null)
                .findFirst()
                .map(this::endpoints)
                .orElse(ServiceEndpoints.NONE);
    }

    public List<String> podRanges() {
        return nodes.values().stream()
                .flatMap(node -> node.podRanges().stream())
                .distinct()
                .sorted()
                .toList();
    }

    private ServiceEndpoints endpoints(Service service) {
        List<Slice> own = inNamespace(
                        slices, service.id().substring(0, service.id().indexOf('/')))
                .filter(slice -> slice.service().equals(service.id()))
                .toList();
        List<Endpoint> pods = own.stream()
                .flatMap(slice -> slice.pods().stream())
                .map(service::translate)
                .distinct()
                .sorted(Comparator.comparing(Endpoint::address))
                .toList();
        if (pods.isEmpty() || service.ports().isEmpty()) {
            return ServiceEndpoints.of(pods, List.of());
        }
        List<String> balancer = service.balancer();
        Stream<String> addresses = balancer != null
                ? balancer.stream().flatMap(host -> resolved.getOrDefault(host, List.of()).stream())
                : own.stream().flatMap(this::nodeAddresses);
        return ServiceEndpoints.of(
                pods,
                addresses
                        .distinct()
                        .sorted()
                        .map(address -> service.translate(Endpoint.of(address, service.ports())))
                        .toList());
    }

    /**
     * Returns the addresses of a slice's nodes in the slice's IP family. A node port is open only in the IP families of
     * its Service, and each slice belongs to one of these families.
     */
    private Stream<String> nodeAddresses(Slice slice) {
        return slice.pods().stream()
                .limit(1)
                .map(pod -> Endpoint.family(pod.address()))
                .flatMap(family -> slice.nodes().stream()
                        .flatMap(node -> Stream.ofNullable(nodes.get(node)))
                        .flatMap(node -> Stream.ofNullable(node.addresses().get(family))));
    }

    private static <T> Stream<T> inNamespace(SortedMap<String, T> all, String namespace) {
        return all.subMap(namespace + "/", namespace + "/" + Character.MAX_VALUE).values().stream();
    }
}
