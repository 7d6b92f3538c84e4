package io.qonnect.kb.link;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/** The kinds of Kubernetes objects that connectivity drivers write. Agents accept no other kind in {@link Links}. */
public enum LinkObjectKind {
    SERVICE("", "v1", "Service", "services"),
    ENDPOINT_SLICE("discovery.k8s.io", "v1", "EndpointSlice", "endpointslices"),
    WORKLOAD_ENTRY("networking.istio.io", "v1", "WorkloadEntry", "workloadentries"),
    DESTINATION_RULE("networking.istio.io", "v1", "DestinationRule", "destinationrules"),
    VIRTUAL_SERVICE("networking.istio.io", "v1", "VirtualService", "virtualservices"),
    HTTP_ROUTE("gateway.networking.k8s.io", "v1", "HTTPRoute", "httproutes"),
    GRPC_ROUTE("gateway.networking.k8s.io", "v1", "GRPCRoute", "grpcroutes"),
    GATEWAY("gateway.networking.k8s.io", "v1", "Gateway", "gateways"),
    SERVICE_EXPORT("multicluster.x-k8s.io", "v1alpha1", "ServiceExport", "serviceexports"),
    /**
     * GKE's variant of {@link #SERVICE_EXPORT}. Agents write this variant in a cluster whose API server does not serve
     * the standard kind.
     */
    GKE_SERVICE_EXPORT("net.gke.io", "v1", "ServiceExport", "serviceexports");

    private final String group;
    private final String version;
    private final String kind;
    private final String resource;

    LinkObjectKind(String group, String version, String kind, String resource) {
        this.group = group;
        this.version = version;
        this.kind = kind;
        this.resource = resource;
    }

    public String group() {
        return group;
    }

    public String apiVersion() {
        return group.isEmpty() ? version : group + "/" + version;
    }

    public String kind() {
        return kind;
    }

    /** Returns the plural resource name, as used in API paths and RBAC roles. */
    public String resource() {
        return resource;
    }

    /** Returns the project that defines this kind; empty = Kubernetes, Istio or the cloud installs the definition. */
    public Optional<String> definedBy() {
        return switch (this) {
            case GATEWAY -> Optional.of("the Gateway API (kubernetes-sigs/gateway-api)");
            case SERVICE_EXPORT -> Optional.of("the Multi-Cluster Services API (kubernetes-sigs/mcs-api)");
            default -> Optional.empty();
        };
    }

    /** Whether an object is of this kind. */
    public boolean isKindOf(JsonNode object) {
        return object.path("kind").asText().equals(kind)
                && object.path("apiVersion").asText().equals(apiVersion());
    }
}
