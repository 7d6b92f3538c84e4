package io.qonnect.planner.connectivity.istio;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.link.Endpoint;
import io.qonnect.kb.link.ExportedPort;
import io.qonnect.kb.link.IpAddressParser;
import io.qonnect.kb.link.LinkLabels;
import io.qonnect.kb.link.LinkObjectKind;
import io.qonnect.kb.link.Links;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.connectivity.driver.ConnectivityDriver;
import io.qonnect.planner.connectivity.driver.ExportedServiceRenderer;
import io.qonnect.planner.connectivity.driver.NetworkPath;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import io.qonnect.planner.connectivity.driver.ServiceLink;
import io.qonnect.planner.connectivity.service.ServiceDriver;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Connects clusters by creating, in the caller's cluster, an Istio WorkloadEntry for each called pod. For a pod in
 * another network, the WorkloadEntry makes istiod route through that network's east-west gateway. No istiod needs
 * access to another cluster.
 *
 * @param findsEndpoints whether this cluster's istiod reads other clusters with remote secrets. Between two such clusters, a ServiceExport takes the place of the WorkloadEntries
 */
public record IstioDriver(boolean findsEndpoints) implements ConnectivityDriver {
    /** The port on which east-west gateways pass mutual TLS through. */
    public static final int GATEWAY_PORT = 15443;

    /**
     * Prefix of the labels that describe a pod's location. For a WorkloadEntry, Istio derives them from the object's
     * own fields.
     */
    static final String TOPOLOGY = "topology.istio.io/";

    static final String TLS_MODE = "security.istio.io/tlsMode";

    /** The weight of the called pods behind a stand-in. It keeps local callers away from the entries of {@link #gatewayEntries}. */
    private static final int TARGET_WEIGHT = 10_000;

    @Override
    public Optional<NetworkPath> pathBetween(ClusterNetwork from, ClusterNetwork to) {
        if (findsEndpoints && from.driver() == to.driver()) {
            return Optional.of(NetworkPath.MESH);
        }
        boolean behindGateway = to.driver().isIstio()
                && to.gateway() != null
                && to.connectivity().network() != null
                && !from.connectivity().sharesNetworkWith(to.connectivity());
        return behindGateway ? Optional.of(NetworkPath.GATEWAY) : NetworkPath.plain(from, to);
    }

    /** Whether proxies know the identities and labels of the pods that they call over a path. Istio selects no WorkloadEntries for a headless Service. */
    public static boolean isInMesh(ProvidedService service, NetworkPath way, ClusterNetwork to) {
        return way == NetworkPath.MESH || (to.driver().isIstio() && !way.isExposed() && !service.isHeadless());
    }

    @Override
    public List<ObjectNode> providerObjects(
            ProvidedService service, ClusterNetwork localNetwork, Set<NetworkPath> ways, boolean wanted) {
        ObjectNode export = ExportedServiceRenderer.service(service, localNetwork, ways);
        export.withObject("/metadata/labels").put(Links.WITH_IDENTITIES, "true");
        if (!wanted) {
            export.withObject("/metadata/labels").put(LinkLabels.STANDBY, "true");
        }
        return Stream.concat(
                        Stream.of(export),
                        findsEndpoints && wanted
                                ? ExportedServiceRenderer.serviceExport(service).stream()
                                : Stream.empty())
                .toList();
    }

    @Override
    public List<ObjectNode> callerObjects(List<ServiceLink> links) {
        Set<ObjectNode> objects = new LinkedHashSet<>();
        List<ServiceLink> plain = new ArrayList<>();
        for (ServiceLink link : links) {
            if (link.way() == NetworkPath.MESH || (findsEndpoints && link.way() == NetworkPath.LOCAL)) {
                continue;
            }
            if (!isInMesh(link.service(), link.way(), link.to())) {
                plain.add(link);
                continue;
            }
            if (link.way() == NetworkPath.GATEWAY) {
                objects.add(gateway(link));
            }
            link.endpoints().forEach(endpoint -> objects.add(entry(link, endpoint)));
        }
        objects.addAll(ServiceDriver.slices(plain, false));
        return List.copyOf(objects);
    }

    /** Returns entries for the pods of a replaced copy, through which the east-west gateway still reaches them. The gateway sees only its own network. */
    public static List<ObjectNode> gatewayEntries(ServiceLink local) {
        return local.endpoints().stream()
                .map(endpoint -> entry(local, endpoint))
                .toList();
    }

    /** Gives the WorkloadEntries among some objects nearly all calls. */
    public static void prefer(List<ObjectNode> objects) {
        objects.stream()
                .filter(LinkObjectKind.WORKLOAD_ENTRY::isKindOf)
                .forEach(entry -> entry.withObject("/spec").put("weight", TARGET_WEIGHT));
    }

    @Override
    public Optional<String> whyNotHeadless(ClusterNetwork from, ClusterNetwork to, NetworkPath networkPath) {
        // Istio sends such calls straight to the pod's address, never through a gateway
        boolean oneNetwork =
                networkPath == NetworkPath.PODS || (networkPath == NetworkPath.MESH && !from.isKnownApartFrom(to));
        return oneNetwork ? Optional.empty() : Optional.of(NEEDS_ONE_NETWORK);
    }

    /**
     * Returns the WorkloadEntry for one endpoint. Its labels match the selectors of both the original Service and the
     * substitute that leads to other clusters, because one replaces the other during a move.
     */
    private static ObjectNode entry(ServiceLink link, Endpoint endpoint) {
        ProvidedService service = link.service();
        String name = service.linkName() + "-" + ProvidedService.hash(link.to().cluster() + "/" + endpoint.address());
        ObjectNode entry = service.object(LinkObjectKind.WORKLOAD_ENTRY, name);
        ObjectNode spec = entry.putObject("spec").put("address", endpoint.address());
        ObjectNode labels = spec.putObject("labels");
        endpoint.labels().forEach((key, value) -> {
            if (!key.startsWith(TOPOLOGY)) {
                labels.put(key, value);
            }
        });
        labels.put(LinkLabels.STANDS_IN_FOR, service.name());
        service.spec().path("selector").properties().forEach(label -> labels.set(label.getKey(), label.getValue()));
        for (JsonNode port : service.spec().path("ports")) {
            // Istio looks a port up by its targetPort if that is a name, else by the port's own name
            JsonNode target = port.path("targetPort");
            String key =
                    target.isTextual() ? target.asText() : port.path("name").asText();
            Integer number = endpoint.portFor(ExportedPort.of(port));
            if (!key.isEmpty() && number != null) {
                spec.withObject("/ports").put(key, number);
            }
        }
        if (endpoint.identity() != null) {
            labels.put(TLS_MODE, "istio");
            spec.put("serviceAccount", endpoint.identity());
        }
        if (link.way() == NetworkPath.GATEWAY) {
            spec.put("network", link.to().connectivity().network());
        }
        return entry;
    }

    /**
     * Returns the object that gives istiod the address of another network's gateway. The object does not deploy a
     * gateway.
     */
    private static ObjectNode gateway(ServiceLink link) {
        String network = Objects.requireNonNull(link.to().connectivity().network());
        String address = Objects.requireNonNull(link.to().gateway());
        ObjectNode gateway =
                link.service().object(LinkObjectKind.GATEWAY, link.service().linkName() + "-" + network);
        gateway.withObject("/metadata/labels").put("topology.istio.io/network", network);
        ObjectNode spec = gateway.putObject("spec").put("gatewayClassName", "istio-remote");
        spec.putArray("addresses")
                .addObject()
                .put("type", IpAddressParser.isRemoteAddress(address) ? "IPAddress" : "Hostname")
                .put("value", address);
        spec.putArray("listeners")
                .addObject()
                .put("name", "cross-network")
                .put("port", GATEWAY_PORT)
                .put("protocol", "TLS")
                .putObject("tls")
                .put("mode", "Passthrough")
                .putObject("options")
                .put("gateway.istio.io/listener-protocol", "auto-passthrough");
        return gateway;
    }
}
