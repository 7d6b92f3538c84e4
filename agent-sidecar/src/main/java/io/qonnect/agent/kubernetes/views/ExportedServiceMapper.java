package io.qonnect.agent.kubernetes.views;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import io.qonnect.agent.link.ExportedServiceTracker;
import io.qonnect.agent.observe.ObjectOwner;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.link.Endpoint;
import io.qonnect.kb.link.ExportedPort;
import io.qonnect.kb.link.LinkLabels;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.DnsLabel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Converts Services, EndpointSlices and nodes to what {@link ExportedServiceTracker} keeps of them. */
public final class ExportedServiceMapper {
    private ExportedServiceMapper() {}

    public static ExportedServiceTracker.Service service(JsonNode service) {
        ObjectOwner owner = OwnershipLabeler.ownerOf(service);
        String type = service.at("/spec/type").asText();
        boolean balanced = type.equals("LoadBalancer");
        Map<String, Integer> ports = new TreeMap<>();
        if (balanced || type.equals("NodePort")) {
            service.at("/spec/ports")
                    .forEach(port -> ports.put(
                            port.path("name").asText(),
                            port.path(balanced ? "port" : "nodePort").asInt()));
        }
        List<String> balancer = new ArrayList<>();
        service.at("/status/loadBalancer/ingress")
                .forEach(ingress -> balancer.add(
                        ingress.path(ingress.has("ip") ? "ip" : "hostname").asText()));
        balancer.removeIf(String::isEmpty);
        // a Service created by others may have the export label but no valid application label; such a Service is
        // assigned to a placeholder application that has no cross-cluster links
        String name = DnsLabel.is(owner.application()) ? owner.application() : "none";
        return new ExportedServiceTracker.Service(
                id(service),
                owner.namespace().equals(KubeHttpClient.AGENT_NAMESPACE) ? null : new AppKey(owner.namespace(), name),
                service.at("/metadata/labels").path(Links.EXPORT).asText(),
                ports,
                balanced ? balancer : null,
                ExportedPort.read(service));
    }

    /**
     * The data of a pod that cross-cluster links need.
     *
     * @param identity the pod's service account if the pod has Istio's proxy; null = it has no proxy
     * @param hostname the pod's name under the headless Service that {@code subdomain} names; empty = none
     */
    public record Pod(@Nullable String identity, Map<String, String> labels, String hostname, String subdomain) {}

    /**
     * Converts an EndpointSlice of an exported Service.
     *
     * @param podReader returns the pod that a reference names
     */
    public static ExportedServiceTracker.Slice slice(JsonNode slice, Function<JsonNode, Optional<Pod>> podReader) {
        JsonNode labels = slice.at("/metadata/labels");
        Map<String, Integer> ports = new TreeMap<>();
        slice.path("ports")
                .forEach(port ->
                        ports.put(port.path("name").asText(), port.path("port").asInt()));
        List<Endpoint> pods = new ArrayList<>();
        Set<String> nodes = new TreeSet<>();
        for (JsonNode endpoint : slice.path("endpoints")) {
            if (isReady(endpoint)) {
                pods.add(endpoint(endpoint, ports, labels, podReader));
                nodes.add(endpoint.path("nodeName").asText());
            }
        }
        String service = slice.at("/metadata/namespace").asText() + "/"
                + labels.path(LinkLabels.SERVICE_NAME).asText();
        return new ExportedServiceTracker.Slice(id(slice), service, pods, nodes);
    }

    public static boolean isReady(JsonNode endpoint) {
        return endpoint.at("/conditions/ready").asBoolean(true);
    }

    /**
     * Converts one endpoint of an EndpointSlice.
     *
     * @param sliceLabels the labels of the slice, which Kubernetes copies from the exported Service
     */
    private static Endpoint endpoint(
            JsonNode endpoint,
            Map<String, Integer> ports,
            JsonNode sliceLabels,
            Function<JsonNode, Optional<Pod>> podReader) {
        JsonNode reference = endpoint.path("targetRef");
        boolean meshed = sliceLabels.has(Links.WITH_IDENTITIES);
        Optional<Pod> pod = reference.has("name") && (meshed || sliceLabels.has(LinkLabels.WITH_HOSTNAMES))
                ? podReader.apply(reference)
                : Optional.empty();
        // Read the host name from the pod. Kubernetes puts a host name only into the EndpointSlices of the Service that
        // the pod's subdomain names. That is the component's own Service, not the exported Service.
        String hostname = pod.filter(one -> !one.hostname().isEmpty()
                        && one.subdomain().equals(sliceLabels.path(Links.EXPORT).asText()))
                .map(Pod::hostname)
                .orElse(reference.path("name").textValue());
        Optional<Pod> inMesh = pod.filter(one -> meshed);
        return new Endpoint(
                endpoint.at("/addresses/0").asText(),
                ports,
                hostname,
                inMesh.map(Pod::identity).orElse(null),
                Map.of(),
                inMesh.map(Pod::labels).orElse(Map.of()));
    }

    public static Pod pod(JsonNode pod) {
        Map<String, String> labels = new TreeMap<>();
        pod.at("/metadata/labels")
                .properties()
                .forEach(label -> labels.put(label.getKey(), label.getValue().asText()));
        return new Pod(
                identity(pod).orElse(null),
                labels,
                pod.at("/spec/hostname").asText(),
                pod.at("/spec/subdomain").asText());
    }

    /** Returns the service account of a pod that has Istio's proxy; empty = it has none. */
    static Optional<String> identity(JsonNode pod) {
        return pod.at("/metadata/labels")
                        .path("security.istio.io/tlsMode")
                        .asText()
                        .equals("istio")
                ? Optional.of(pod.at("/spec/serviceAccountName").asText("default"))
                : Optional.empty();
    }

    public static ExportedServiceTracker.Node node(JsonNode node) {
        Map<String, String> addresses = new TreeMap<>();
        for (String type : List.of("InternalIP", "ExternalIP")) {
            node.at("/status/addresses")
                    .valueStream()
                    .filter(address -> address.path("type").asText().equals(type))
                    .map(address -> address.path("address").asText())
                    .forEach(address -> addresses.putIfAbsent(Endpoint.family(address), address));
        }
        List<String> ranges = new ArrayList<>();
        node.at("/spec/podCIDRs").forEach(range -> ranges.add(range.asText()));
        return new ExportedServiceTracker.Node(node.at("/metadata/name").asText(), addresses, ranges);
    }

    public static String id(JsonNode object) {
        return object.at("/metadata/namespace").asText() + "/"
                + object.at("/metadata/name").asText();
    }
}
