package io.qonnect.planner.connectivity;

import static io.qonnect.planner.connectivity.LinkFixture.object;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.link.Connectivity;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.link.Endpoint;
import io.qonnect.kb.link.ExportedPort;
import io.qonnect.kb.link.LinkLabels;
import io.qonnect.kb.link.LinkObjectKind;
import io.qonnect.kb.link.LoadBalancerSettings;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.link.ServiceExposureMode;
import io.qonnect.kb.record.Json;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.connectivity.driver.NetworkPath;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import io.qonnect.planner.connectivity.driver.ServiceLink;
import io.qonnect.planner.connectivity.service.ServiceDriver;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests which fields of a provider's Service the drivers preserve. The caller is in cluster a, and the provider in b.
 */
class LinkedServiceFormTest {
    private static final String[] COPIES = {"productpage@a:Serving", "reviews@b:Serving"};
    private static final Endpoint POD = Endpoint.of("10.2.0.5", Map.of("http", 9080));

    private final LinkFixture fixture = new LinkFixture();

    private static ObjectNode json(String text) {
        return Json.tryRead(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8), ObjectNode.class)
                .orElseThrow();
    }

    /** Gives the component reviews a Service with these fields, and additional objects. */
    private ProvidedService provide(String annotations, String spec, String... others) {
        ObjectNode service = json("""
            {'apiVersion': 'v1', 'kind': 'Service', 'metadata': {'name': 'reviews', 'namespace': 'bookinfo', 'annotations': {%s}},
             'spec': {'selector': {'app': 'reviews'}, 'ports': [{'name': 'http', 'port': 80}]}}""".formatted(annotations));
        service.withObject("/spec").setAll(json("{" + spec + "}"));
        ObjectNode component = Json.mapper().valueToTree(Bookinfo.component("reviews", Tier.fog));
        component
                .withArray("manifests")
                .removeIf(LinkObjectKind.SERVICE::isKindOf)
                .add(service);
        Stream.of(others).forEach(other -> component.withArray("manifests").add(json(other)));
        ComponentSpec reviews =
                Json.tryRead(Json.bytes(component), ComponentSpec.class).orElseThrow();
        fixture.wish(Bookinfo.component("productpage", Tier.cloud), reviews);
        return ProvidedService.of(reviews, service);
    }

    private void reports(Endpoint pod) {
        fixture.reports("b", "reviews", ServiceEndpoints.of(List.of(pod), List.of()));
    }

    private JsonNode in(String cluster, String kind) {
        return object(fixture.links(cluster, COPIES), kind);
    }

    private static JsonNode balancer(ProvidedService service, LoadBalancerSettings declared) {
        ClusterNetwork here = new ClusterNetwork(
                "b",
                null,
                new Connectivity(null, null, ServiceExposureMode.LOAD_BALANCER, Map.of(), declared),
                List.of(),
                false);
        return new ServiceDriver()
                .providerObjects(service, here, Set.of(NetworkPath.LOAD_BALANCER), true)
                .get(0);
    }

    private static List<String> ranges(JsonNode export) {
        return export.at("/spec/loadBalancerSourceRanges")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    @Test
    void exportAndStandInKeepAffinity() {
        fixture.cluster("a", ConnectivityDriverType.SERVICE, "one", null, null);
        fixture.cluster("b", ConnectivityDriverType.SERVICE, "two", ServiceExposureMode.NODES, null);
        provide("", "'sessionAffinity': 'ClientIP', 'sessionAffinityConfig': {'clientIP': {'timeoutSeconds': 60}}");

        assertThat(List.of(in("a", "Service"), in("b", "Service"))).allSatisfy(service -> {
            assertThat(service.at("/spec/sessionAffinity").asText()).isEqualTo("ClientIP");
            assertThat(service.at("/spec/sessionAffinityConfig/clientIP/timeoutSeconds")
                            .asInt())
                    .isEqualTo(60);
        });
    }

    @Test
    void exportKeepsIpFamiliesAndStandInOnlyPrefersThem() {
        fixture.flat(ConnectivityDriverType.SERVICE);
        provide("", "'ipFamilyPolicy': 'RequireDualStack', 'ipFamilies': ['IPv6', 'IPv4']");

        assertThat(in("b", "Service").at("/spec/ipFamilyPolicy").asText()).isEqualTo("RequireDualStack");
        assertThat(in("b", "Service").at("/spec/ipFamilies/0").asText()).isEqualTo("IPv6");
        assertThat(in("a", "Service").at("/spec/ipFamilyPolicy").asText()).isEqualTo("PreferDualStack");
        assertThat(in("a", "Service").path("spec").has("ipFamilies")).isFalse();
    }

    @Test
    void headlessExportAsksForHostNames() {
        fixture.flat(ConnectivityDriverType.SERVICE);
        provide("", "'clusterIP': 'None'");

        assertThat(in("b", "Service").at("/metadata/labels").has(LinkLabels.WITH_HOSTNAMES))
                .isTrue();
    }

    @Test
    void sliceKeepsAPortThatTheProviderStillReportsByItsOldName() {
        fixture.flat(ConnectivityDriverType.SERVICE);
        provide("", "");
        reports(new Endpoint("10.2.0.5", Map.of("", 8080), null, null, Map.of("80/TCP", 8080), Map.of()));

        assertThat(in("a", "EndpointSlice").path("ports")).containsExactly(json("{'name': 'http', 'port': 8080}"));
        assertThat(ExportedPort.read(in("b", "Service"))).containsEntry("http", new ExportedPort("http", "80/TCP"));
    }

    @Test
    void loadBalancerHasWhatItsClusterDeclares() {
        JsonNode export = balancer(
                provide("'external-dns.alpha.kubernetes.io/hostname': 'shop.example.org'", ""),
                new LoadBalancerSettings(
                        Map.of("example.com/internal", "true"), "example.com/lb", List.of("203.0.113.0/24")));

        assertThat(export.at("/metadata/annotations").propertyStream().map(Map.Entry::getKey))
                .containsExactlyInAnyOrder("example.com/internal", "qonnect.io/ports");
        assertThat(export.at("/spec/loadBalancerClass").asText()).isEqualTo("example.com/lb");
        assertThat(ranges(export)).containsExactly("203.0.113.0/24");
    }

    @Test
    void loadBalancerKeepsTheProvidersSourceRanges() {
        LoadBalancerSettings limited = new LoadBalancerSettings(Map.of(), null, List.of("203.0.113.0/24"));
        ProvidedService own = provide("", "'loadBalancerSourceRanges': ['10.0.0.0/8']");
        ProvidedService annotated =
                provide("'service.beta.kubernetes.io/load-balancer-source-ranges': '10.0.0.0/8, 192.0.2.0/24'", "");

        assertThat(ranges(balancer(own, LoadBalancerSettings.NONE))).containsExactly("10.0.0.0/8");
        assertThat(ranges(balancer(own, limited))).containsExactly("10.0.0.0/8", "203.0.113.0/24");
        assertThat(ranges(balancer(annotated, LoadBalancerSettings.NONE)))
                .containsExactly("10.0.0.0/8", "192.0.2.0/24");
        assertThat(ranges(balancer(provide("", "'loadBalancerSourceRanges': ['0.0.0.0/0']"), limited)))
                .containsExactly("203.0.113.0/24");
    }

    @Test
    void loadBalancerDropsSourceRangesThatTogetherAdmitEverybody() {
        LoadBalancerSettings limited = new LoadBalancerSettings(Map.of(), null, List.of("203.0.113.0/24"));
        ProvidedService open = provide(
                "", "'loadBalancerSourceRanges': ['192.0.0.0/2', '0.0.0.0/1', '0.0.0.0/2', '128.0.0.0/2', 'fd00::/8']");
        ProvidedService half = provide("", "'loadBalancerSourceRanges': ['0.0.0.0/1', '0.0.0.0/2', '64.0.0.0/2']");

        assertThat(ranges(balancer(open, limited))).containsExactly("fd00::/8", "203.0.113.0/24");
        assertThat(ranges(balancer(half, limited))).hasSize(4);
        assertThat(new LoadBalancerSettings(Map.of(), null, List.of("::/1", "8000::/1")).limitsSources())
                .isFalse();
    }

    @Test
    void loadBalancerDropsSourceRangesThatAdmitAllWhomTheClusterExcludes() {
        LoadBalancerSettings upperHalf = new LoadBalancerSettings(Map.of(), null, List.of("128.0.0.0/1"));
        ProvidedService lowerHalf =
                provide("'service.beta.kubernetes.io/load-balancer-source-ranges': '0.0.0.0/1'", "");

        assertThat(ranges(balancer(lowerHalf, upperHalf))).containsExactly("128.0.0.0/1");
    }

    @Test
    void istioEntryHasThePortUnderTheNameOfItsTarget() {
        fixture.flat(ConnectivityDriverType.ISTIO);
        provide(
                "",
                "'ports': [{'name': 'tcp-redis', 'port': 6379, 'targetPort': 'redis'}, {'name': 'http', 'port': 80}]");
        reports(Endpoint.of("10.2.0.5", Map.of("tcp-redis", 6380, "http", 80)));

        assertThat(in("a", "WorkloadEntry").at("/spec/ports")).isEqualTo(json("{'redis': 6380, 'http': 80}"));
    }

    @Test
    void istioSubsetsFindTheirPodsInTheCallersCluster() {
        fixture.flat(ConnectivityDriverType.ISTIO);
        provide("", "", """
            {'apiVersion': 'networking.istio.io/v1beta1', 'kind': 'DestinationRule', 'metadata': {'name': 'reviews', 'namespace': 'bookinfo'},
             'spec': {'host': 'reviews.bookinfo.svc.cluster.local', 'subsets': [{'name': 'v2', 'labels': {'version': 'v2'}}]}}""");
        reports(new Endpoint(
                "10.2.0.5",
                POD.ports(),
                null,
                null,
                Map.of(),
                Map.of("version", "v2", "topology.istio.io/network", "x")));

        assertThat(in("a", "DestinationRule")
                        .at("/spec/subsets/0/labels/version")
                        .asText())
                .isEqualTo("v2");
        assertThat(in("a", "WorkloadEntry").at("/spec/labels"))
                .isEqualTo(json("{'version': 'v2', 'app': 'reviews', 'qonnect.io/stands-in-for': 'reviews'}"));
    }

    @Test
    void istioReachesAHeadlessServiceByPlainEndpoints() {
        fixture.flat(ConnectivityDriverType.ISTIO);
        provide("", "'clusterIP': 'None'");
        reports(POD);

        assertThat(in("a", "EndpointSlice").at("/metadata/labels").has(LinkLabels.HIDDEN_FROM_ISTIO))
                .isFalse();
    }

    @Test
    void meshReachesAHeadlessServiceOnlyInOneNetwork() {
        fixture.flat(ConnectivityDriverType.ISTIO_MULTICLUSTER);
        fixture.cluster("c", ConnectivityDriverType.ISTIO_MULTICLUSTER, "other", null, null);
        ProvidedService headless = provide("", "'clusterIP': 'None'");

        assertThat(ConnectivityDrivers.pathBetween(fixture.network("a"), fixture.network("b"), headless))
                .isPresent();
        assertThat(ConnectivityDrivers.pathBetween(fixture.network("a"), fixture.network("c"), headless))
                .isEmpty();
    }

    @Test
    void slicesOfSeveralClustersHaveNamesOfTheirOwnAndMarkLoadBalancers() {
        ProvidedService service = provide("", "");

        List<ObjectNode> slices = new ServiceDriver()
                .callerObjects(List.of(
                        new ServiceLink(service, NetworkPath.PODS, fixture.network("b"), List.of(POD)),
                        new ServiceLink(
                                service,
                                NetworkPath.LOAD_BALANCER,
                                fixture.network("c"),
                                List.of(POD.at("198.51.100.7")))));

        assertThat(slices).extracting(slice -> slice.at("/metadata/name")).doesNotHaveDuplicates();
        assertThat(slices)
                .extracting(slice -> slice.at("/metadata/labels").has(LinkLabels.TO_LOAD_BALANCER))
                .containsExactly(false, true);
    }

    @Test
    void loadBalancerCarriesCallsOnceItAcceptsTheCallersConnections() {
        ProvidedService service = provide("", "");
        Endpoint address = POD.at("198.51.100.7");
        ServiceLink pending = new ServiceLink(service, NetworkPath.LOAD_BALANCER, fixture.network("b"), List.of());
        ServiceLink link = new ServiceLink(service, NetworkPath.LOAD_BALANCER, fixture.network("b"), List.of(address));
        ServiceEndpoints offered = ServiceEndpoints.of(List.of(POD), List.of());

        assertThat(ConnectivityDrivers.whyUnreachable(pending, offered, ServiceEndpoints.NONE, 1))
                .contains("the load balancer of Service reviews-qonnect in b has no address");
        assertThat(ConnectivityDrivers.whyUnreachable(
                        link, offered, ServiceEndpoints.NONE.withClosed(List.of(address.address())), 1))
                .get()
                .asString()
                .contains("accepts no connections at 198.51.100.7");
        assertThat(ConnectivityDrivers.whyUnreachable(link, offered, ServiceEndpoints.NONE, 1))
                .isEmpty();
    }

    @Test
    void clusterSetCarriesCallsOnceTheImportHasTheNewCluster() {
        ServiceLink link = new ServiceLink(provide("", ""), NetworkPath.CLUSTER_SET, fixture.network("c"), List.of());
        ServiceEndpoints none = ServiceEndpoints.NONE;

        assertThat(ConnectivityDrivers.whyUnreachable(link, none, none.withClusterSet(List.of("id-1"), null), 2))
                .contains("ServiceImport reviews in the caller's cluster has no endpoints of c");
        assertThat(ConnectivityDrivers.whyUnreachable(link, none.withClusterSet(null, "Valid is False"), none, 2))
                .contains("ServiceExport reviews in c is not accepted: Valid is False");
        assertThat(List.of(
                        none.withClusterSet(List.of("id-1", "id-2"), null),
                        none.withClusterSet(List.of("c"), null),
                        none))
                .allMatch(atCaller -> ConnectivityDrivers.whyUnreachable(link, none, atCaller, 2)
                        .isEmpty());
    }
}
