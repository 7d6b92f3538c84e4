package io.qonnect.agent.kubernetes.views;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.link.ExportedServiceTracker;
import io.qonnect.kb.link.Endpoint;
import io.qonnect.kb.link.LinkLabels;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ExportedServiceMapperTest {
    private static final String SLICE = """
        {"metadata": {"name": "back-x", "namespace": "shop", "labels": {"kubernetes.io/service-name": "back-qonnect"}},
         "ports": [{"name": "http", "port": 8080}],
         "endpoints": [
          {"addresses": ["10.1.0.5"], "conditions": {"ready": true}, "nodeName": "one", "targetRef": {"name": "back-0"}},
          {"addresses": ["10.1.1.5"], "conditions": {"ready": false}, "nodeName": "two", "targetRef": {"name": "back-1"}}]}
        """;

    private final ExportedServiceTracker exported = new ExportedServiceTracker();

    private static JsonNode json(String text) {
        return Json.tryRead(text.getBytes(StandardCharsets.UTF_8), JsonNode.class)
                .orElseThrow();
    }

    private void service(String type, String ingress) {
        exported.service("shop/back-qonnect", ExportedServiceMapper.service(json("""
            {"metadata": {"name": "back-qonnect", "namespace": "shop",
              "labels": {"qonnect.io/export": "back", "qonnect.io/application": "shop", "qonnect.io/system": "qonnect"}},
             "spec": {"type": "%s", "ports": [{"name": "http", "port": 20001, "nodePort": 30001}]},
             "status": {"loadBalancer": {"ingress": [%s]}}}
            """.formatted(type, ingress))));
    }

    private ServiceEndpoints endpoints() {
        return Objects.requireNonNull(exported.of(AppKey.parse("shop")).get("back"));
    }

    @BeforeEach
    void oneReadyPodOfTwo() {
        exported.slice("shop/back-x", ExportedServiceMapper.slice(json(SLICE), pod -> Optional.empty()));
        Map.of("one", "192.0.2.1", "two", "192.0.2.2")
                .forEach((name, address) ->
                        exported.node(name, ExportedServiceMapper.node(json("""
            {"metadata": {"name": "%s"}, "status": {"addresses": [{"type": "InternalIP", "address": "%s"}]}}
            """.formatted(name, address)))));
    }

    @Test
    void offersReadyPodsAndTheirNodes() {
        service("NodePort", "");

        assertThat(endpoints().pods())
                .containsExactly(new Endpoint("10.1.0.5", Map.of("http", 8080), "back-0", null, Map.of(), Map.of()));
        assertThat(endpoints().exposed()).containsExactly(Endpoint.of("192.0.2.1", Map.of("http", 30001)));
    }

    @Test
    void offersLoadBalancerWhileItHasAddressAndPod() {
        service("LoadBalancer", "{\"hostname\": \"lb.example.org\"}");
        assertThat(endpoints().exposed()).isEmpty();

        exported.resolved(Map.of("lb.example.org", List.of("198.51.100.7")));
        assertThat(endpoints().exposed()).containsExactly(Endpoint.of("198.51.100.7", Map.of("http", 20001)));

        exported.slice("shop/back-x", null);
        assertThat(endpoints()).isEqualTo(ServiceEndpoints.NONE);
    }

    private Endpoint podBehindExportWith(String label, String subdomain) {
        ObjectNode slice = (ObjectNode) json(SLICE);
        slice.withObject("/metadata/labels").put(Links.EXPORT, "back").put(label, "true");
        JsonNode pod = json("""
            {"metadata": {"labels": {"version": "v2"}}, "spec": {"hostname": "broker-a", "subdomain": "%s"}}
            """.formatted(subdomain));
        return ExportedServiceMapper.slice(slice, reference -> Optional.of(ExportedServiceMapper.pod(pod)))
                .pods()
                .get(0);
    }

    @Test
    void offersTheHostNameThatAPodHasUnderItsService() {
        assertThat(podBehindExportWith(LinkLabels.WITH_HOSTNAMES, "back").hostname())
                .isEqualTo("broker-a");
        assertThat(podBehindExportWith(LinkLabels.WITH_HOSTNAMES, "other").hostname())
                .isEqualTo("back-0");
    }

    @Test
    void offersLabelsOnlyToAMesh() {
        assertThat(podBehindExportWith(Links.WITH_IDENTITIES, "").labels()).containsEntry("version", "v2");
        assertThat(podBehindExportWith(LinkLabels.WITH_HOSTNAMES, "").labels()).isEmpty();
    }

    @Test
    void offersPortsAsTheProvidersServiceNamesAndNumbersThem() {
        exported.service("shop/back-qonnect", ExportedServiceMapper.service(json("""
            {"metadata": {"name": "back-qonnect", "namespace": "shop", "annotations": {"qonnect.io/ports": "http=web=80/TCP"},
              "labels": {"qonnect.io/export": "back", "qonnect.io/application": "shop", "qonnect.io/system": "qonnect"}},
             "spec": {"type": "NodePort", "ports": [{"name": "http", "port": 80, "nodePort": 30001}]}}
            """)));

        assertThat(endpoints().pods().get(0).ports()).isEqualTo(Map.of("web", 8080));
        assertThat(endpoints().exposed().get(0).portsByNumber()).isEqualTo(Map.of("80/TCP", 30001));
    }

    @Test
    void offersNodePortsInTheFamilyOfTheService() {
        service("NodePort", "");
        exported.node("one", ExportedServiceMapper.node(json("""
            {"metadata": {"name": "one"}, "status": {"addresses": [
              {"type": "InternalIP", "address": "2001:db8::1"}, {"type": "InternalIP", "address": "192.0.2.1"}]}}
            """)));

        assertThat(endpoints().exposed()).extracting(Endpoint::address).containsExactly("192.0.2.1");
    }

    @Test
    void givesIdentityOnlyToPodWithProxy() {
        assertThat(ExportedServiceMapper.identity(json("{\"spec\": {\"serviceAccountName\": \"back\"}}")))
                .isEmpty();
        assertThat(ExportedServiceMapper.identity(json("""
            {"metadata": {"labels": {"security.istio.io/tlsMode": "istio"}}, "spec": {"serviceAccountName": "back"}}
            """))).contains("back");
    }
}
