package io.qonnect.kb.application.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.EntrySplitter;
import io.qonnect.kb.record.Json;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

class EntryObjectFinderTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        v1 | Service | {type: LoadBalancer} | self
        v1 | Service | {type: NodePort} | self
        networking.k8s.io/v1 | Ingress | {defaultBackend: {service: {name: a}}, rules: [{http: {paths: [{backend: {service: {name: b}}}]}}]} | a b
        gateway.networking.k8s.io/v1 | HTTPRoute | {parentRefs: [{name: g}], rules: [{backendRefs: [{name: a}, {name: x, kind: Bucket}], filters: [{requestMirror: {backendRef: {name: b}}}]}]} | a b
        networking.istio.io/v1 | VirtualService | {gateways: [g], http: [{route: [{destination: {host: a.shop.svc.cluster.local}}]}]} | a
        route.openshift.io/v1 | Route | {to: {kind: Service, name: a}, alternateBackends: [{name: b}]} | a b
        traefik.io/v1alpha1 | IngressRoute | {routes: [{services: [{name: a}]}]} | a
        """)
    void findsTheServicesBehindAnEntry(String version, String kind, String spec, String services) {
        assertThat(String.join(" ", EntryObjectFinder.backends(List.of(object(version, kind, "self", spec)))))
                .isEqualTo(services);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        v1 | Service | {type: ClusterIP}
        serving.knative.dev/v1 | Service | {type: LoadBalancer}
        gateway.networking.k8s.io/v1 | HTTPRoute | {parentRefs: [{kind: Service, name: a}]}
        networking.istio.io/v1 | VirtualService | {gateways: [mesh]}
        networking.istio.io/v1 | VirtualService | {hosts: [a]}
        """)
    void leavesWhatOnlyPodsCall(String version, String kind, String spec) {
        assertThat(EntryObjectFinder.isEntryPoint(object(version, kind, "self", spec)))
                .isFalse();
    }

    @Test
    void takesAlongWhatTheEntryNeeds() {
        ObjectNode ingress = object("networking.k8s.io/v1", "Ingress", "web", "{tls: [{secretName: tls}]}");
        ingress.withObject("/metadata/annotations")
                .put("nginx.ingress.kubernetes.io/auth-secret", "shop/users")
                .put("traefik.ingress.kubernetes.io/router.middlewares", "shop-strip@kubernetescrd");
        List<JsonNode> manifests = List.of(
                object("v1", "Secret", "tls", "{}"),
                object("v1", "Secret", "users", "{}"),
                object("v1", "Secret", "web", "{}"),
                object("cert-manager.io/v1", "Issuer", "own", "{}"),
                object("cert-manager.io/v1", "Certificate", "c", "{secretName: tls, issuerRef: {name: own}}"),
                object("traefik.io/v1alpha1", "Middleware", "strip", "{}"),
                object("keda.sh/v1alpha1", "ScaledObject", "web", "{}"),
                ingress);

        assertThat(EntrySplitter.entryPointObjects(manifests))
                .extracting(EntryObjectFinder::title)
                .containsExactlyInAnyOrder(
                        "Ingress web", "Secret tls", "Secret users", "Certificate c", "Issuer own", "Middleware strip");
    }

    @ParameterizedTest
    @CsvSource({
        "external-dns.alpha.kubernetes.io/ttl, 60, PT3M",
        "external-dns.kubernetes.io/ttl, 1h, PT1H2M",
        "external-dns.kubernetes.io/ttl, 0, PT7M",
        "external-dns.kubernetes.io/ttl, soon, PT7M",
        "another, 60, PT7M"
    })
    void addsTheIntervalsOfExternalDnsToTheTimeToLive(String annotation, String ttl, Duration remembered) {
        ObjectNode ingress = object("networking.k8s.io/v1", "Ingress", "web", "{}");
        ingress.withObject("/metadata/annotations").put(annotation, ttl);

        assertThat(ExternalDnsAnnotations.propagationTime(List.of(ingress))).isEqualTo(remembered);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        networking.k8s.io/v1 | Ingress | {rules: [{host: b.example.org}]} | another | PT7M
        gateway.networking.k8s.io/v1 | HTTPRoute | {parentRefs: [{name: g}]} | another | PT7M
        gateway.networking.k8s.io/v1 | Gateway | {} | another | PT3M
        v1 | Service | {type: LoadBalancer} | external-dns.kubernetes.io/hostname | PT7M
        v1 | Service | {type: NodePort} | another | PT3M
        """)
    void appliesTheDefaultTimeToLiveToEachObjectThatCanHaveADnsName(
            String version, String kind, String spec, String annotation, Duration remembered) {
        ObjectNode ingress = object("networking.k8s.io/v1", "Ingress", "web", "{}");
        ingress.withObject("/metadata/annotations").put("external-dns.kubernetes.io/ttl", "60");
        ObjectNode other = object(version, kind, "other", spec);
        other.withObject("/metadata/annotations").put(annotation, "b.example.org");
        List<JsonNode> manifests = List.of(ingress, other);

        assertThat(ExternalDnsAnnotations.propagationTime(manifests)).isEqualTo(remembered);
    }

    private static ObjectNode object(String version, String kind, String name, String spec) {
        String yaml = "{apiVersion: %s, kind: %s, metadata: {name: %s, namespace: shop}, spec: %s}"
                .formatted(version, kind, name, spec);
        return Json.mapper().valueToTree(new Yaml().load(yaml));
    }
}
