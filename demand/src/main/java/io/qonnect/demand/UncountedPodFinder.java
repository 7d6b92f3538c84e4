package io.qonnect.demand;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.camel.CamelManifestInspector;
import io.qonnect.kb.camel.CamelTraitEditor;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the objects for which an operator may make pods and claims that {@link ApplicationDemand} does not count. */
public final class UncountedPodFinder {
    /**
     * The custom kinds that are known to start no pods, by API group. The Gateway API's Gateway and cert-manager's
     * Certificate are not among them, since their controllers may start proxies and solvers in the namespace.
     */
    private static final Map<String, Set<String>> WITHOUT_PODS = Map.of(
            "bitnami.com", Set.of("SealedSecret"),
            "camel.apache.org", Set.of("Kamelet"),
            "external-secrets.io", Set.of("ExternalSecret", "PushSecret", "SecretStore"),
            "gateway.networking.k8s.io",
                    Set.of(
                            "BackendTLSPolicy",
                            "GRPCRoute",
                            "HTTPRoute",
                            "ReferenceGrant",
                            "TCPRoute",
                            "TLSRoute",
                            "UDPRoute"),
            "keda.sh", Set.of("ScaledObject", "TriggerAuthentication"),
            "monitoring.coreos.com",
                    Set.of(
                            "AlertmanagerConfig",
                            "PodMonitor",
                            "Probe",
                            "PrometheusRule",
                            "ScrapeConfig",
                            "ServiceMonitor"),
            "networking.istio.io",
                    Set.of(
                            "DestinationRule",
                            "EnvoyFilter",
                            "Gateway",
                            "ServiceEntry",
                            "Sidecar",
                            "VirtualService",
                            "WorkloadEntry"),
            "route.openshift.io", Set.of("Route"),
            "security.istio.io", Set.of("AuthorizationPolicy", "PeerAuthentication", "RequestAuthentication"),
            "traefik.io", Set.of("IngressRoute", "IngressRouteTCP", "IngressRouteUDP", "Middleware"));

    /** Matches the properties of Camel K's trait {@code builder} that give a builder pod requests. */
    private static final Pattern BUILDER_REQUEST = Pattern.compile("(?i)(tasks)?(request|limit)(cpu|memory)");

    private UncountedPodFinder() {}

    /** Returns the {@link ObjectIds ids} of such objects, sorted. */
    public static List<String> objectsAmong(List<JsonNode> manifests) {
        return manifests.stream()
                .filter(UncountedPodFinder::hasUncountedPods)
                .map(ObjectIds::of)
                .distinct()
                .sorted()
                .toList();
    }

    private static boolean hasUncountedPods(JsonNode object) {
        if (CamelManifestInspector.isIntegration(object)) {
            return CamelTraitEditor.of(object, "builder")
                    .propertyStream()
                    .anyMatch(property ->
                            BUILDER_REQUEST.matcher(property.getKey()).matches());
        }
        String apiVersion = object.path("apiVersion").asText();
        String kind = object.path("kind").asText();
        return ManifestKind.of(apiVersion, kind)
                        .filter(ManifestKind::isThirdParty)
                        .isPresent()
                && !WITHOUT_PODS
                        .getOrDefault(ManifestKind.group(apiVersion), Set.of())
                        .contains(kind)
                && ObjectDemandEstimator.of(object)
                        .filter(demand -> demand.pod().pods() > 0)
                        .isEmpty();
    }
}
