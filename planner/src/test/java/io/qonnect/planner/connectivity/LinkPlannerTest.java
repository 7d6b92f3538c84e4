package io.qonnect.planner.connectivity;

import static io.qonnect.planner.connectivity.LinkFixture.addresses;
import static io.qonnect.planner.connectivity.LinkFixture.names;
import static io.qonnect.planner.connectivity.LinkFixture.object;
import static io.qonnect.planner.connectivity.LinkFixture.pod;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.link.ServiceExposureMode;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.planner.connectivity.driver.ProvidedService;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LinkPlannerTest {
    private static final String CALLER = "productpage@a:Serving";
    private static final String SLICE = "EndpointSlice/reviews-qonnect-ipv4-0";
    private final LinkFixture fixture = new LinkFixture();

    @BeforeEach
    void threeClustersInOneNetwork() {
        fixture.flat(ConnectivityDriverType.SERVICE);
        fixture.reports("a", "reviews", pod("10.1.0.5", "192.0.2.1"));
        fixture.reports("b", "reviews", pod("10.2.0.5", "192.0.2.2"));
        fixture.reports("c", "reviews", pod("10.3.0.5", "192.0.2.3"));
    }

    private static ComponentSpec reviews(Consumer<ObjectNode> change) {
        ComponentSpec reviews = Bookinfo.component("reviews", Tier.fog);
        change.accept((ObjectNode) reviews.manifests().get(1).path("spec"));
        return reviews;
    }

    @Test
    void leadsCallerToPodsOfProvider() {
        Links links = fixture.links("a", CALLER, "reviews@b:Serving");

        assertThat(names(links)).containsExactly(SLICE, "Service/reviews");
        assertThat(addresses(links)).containsExactly("10.2.0.5:9080");
        assertThat(links.routes()).contains(TestRecords.route("reviews", "reviews", "b", "pod addresses"));
        assertThat(object(links, "Service").at("/spec/selector"))
                .hasToString("{\"qonnect.io/stands-in-for\":\"reviews\"}");
    }

    @Test
    void opensNodePortsOnlyForOtherNetworks() {
        fixture.cluster("b", ConnectivityDriverType.SERVICE, "flat", ServiceExposureMode.NODES, null);
        assertThat(object(fixture.links("b", CALLER, "reviews@b:Serving"), "Service")
                        .at("/spec/type")
                        .asText())
                .isEqualTo("ClusterIP");

        fixture.cluster("a", ConnectivityDriverType.SERVICE, "other", null, null);
        assertThat(object(fixture.links("b", CALLER, "reviews@b:Serving"), "Service")
                        .at("/spec/type")
                        .asText())
                .isEqualTo("NodePort");
        assertThat(addresses(fixture.links("a", CALLER, "reviews@b:Serving"))).containsExactly("192.0.2.2:30080");
    }

    @Test
    void usesGatewayInFrontOfNodes() {
        fixture.cluster("b", ConnectivityDriverType.SERVICE, null, ServiceExposureMode.NODES, "198.51.100.7");

        assertThat(addresses(fixture.links("a", CALLER, "reviews@b:Serving"))).containsExactly("198.51.100.7:30080");
    }

    @Test
    void givesEachLoadBalancerItsOwnPort() {
        fixture.cluster("b", ConnectivityDriverType.SERVICE, null, ServiceExposureMode.LOAD_BALANCER, null);

        List<JsonNode> ports = fixture.links("b", CALLER, "reviews@b:Serving", "details@b:Serving").objects().stream()
                .filter(object -> object.at("/spec/type").asText().equals("LoadBalancer"))
                .map(service -> service.at("/spec/ports/0"))
                .toList();

        assertThat(ports).extracting(port -> port.path("targetPort").asInt()).containsExactly(9080, 9080);
        assertThat(ports).extracting(port -> port.path("port").asInt()).doesNotHaveDuplicates();
    }

    @Test
    void addsNothingWithinOneCluster() {
        assertThat(fixture.links("a", CALLER, "reviews@a:Serving").objects()).isEmpty();
    }

    @Test
    void addsNothingWithoutDriver() {
        fixture.flat(ConnectivityDriverType.VALUES);

        assertThat(fixture.links("a", CALLER, "reviews@b:Serving")).isEqualTo(Links.none(Bookinfo.KEY));
    }

    @Test
    void sendsNoCallToPreparingCopy() {
        assertThat(addresses(fixture.links("a", CALLER, "reviews@b:Serving", "reviews@c:Preparing")))
                .containsExactly("10.2.0.5:9080");

        Links beside = fixture.links("a", CALLER, "reviews@b:Serving", "reviews@a:Preparing");
        assertThat(names(beside)).contains("Service/reviews");
        assertThat(addresses(beside)).containsExactly("10.2.0.5:9080");
    }

    @Test
    void switchesOnceSuccessorServes() {
        assertThat(addresses(fixture.links("a", CALLER, "reviews@b:Serving", "reviews@c:Serving")))
                .containsExactly("10.3.0.5:9080");
    }

    @Test
    void returnsToDrainingCopyWhenSuccessorHasNoPod() {
        fixture.reports("c", "reviews", ServiceEndpoints.NONE);

        assertThat(addresses(fixture.links("a", CALLER, "reviews@b:Draining", "reviews@c:Serving")))
                .containsExactly("10.2.0.5:9080");
    }

    @Test
    void neverLeadsToCopyWithOtherData() {
        fixture.reports("c", "reviews", ServiceEndpoints.NONE);

        assertThat(addresses(fixture.links("a", CALLER, "reviews@b:Draining:claims", "reviews@c:Serving:claims")))
                .isEmpty();
    }

    @Test
    void handsServiceToLocalCopyWithItsEndpoints() {
        Links links = fixture.links("a", CALLER, "reviews@b:Draining", "reviews@a:Serving");

        assertThat(names(links)).containsExactly("Service/reviews-qonnect", SLICE);
        assertThat(addresses(links)).containsExactly("10.1.0.5:9080");
    }

    @Test
    void keepsEndpointsOfSilentClusterUntilAnotherCopyHasSome() {
        assertThat(addresses(fixture.links("a", CALLER, "reviews@b:Stranded"))).containsExactly("10.2.0.5:9080");
        assertThat(addresses(fixture.links("a", CALLER, "reviews@b:Stranded:claims")))
                .containsExactly("10.2.0.5:9080");
        assertThat(addresses(fixture.links("a", CALLER, "reviews@b:Stranded", "reviews@c:Preparing")))
                .containsExactly("10.3.0.5:9080");

        fixture.reports("c", "reviews", ServiceEndpoints.NONE);
        assertThat(addresses(fixture.links("a", CALLER, "reviews@b:Stranded", "reviews@c:Preparing")))
                .containsExactly("10.2.0.5:9080");
    }

    @Test
    void marksRouteWithoutEndpoints() {
        fixture.reports("b", "reviews", ServiceEndpoints.NONE);

        assertThat(fixture.links("a", CALLER, "reviews@b:Serving").routes())
                .extracting(ServiceRoute::empty)
                .containsExactly(true);
        assertThat(fixture.links("b", "productpage@b:Serving", "reviews@b:Serving")
                        .routes())
                .extracting(ServiceRoute::empty)
                .containsOnly(false);
    }

    @Test
    void leadsToPreparingCopyIfNoOtherIsReached() {
        fixture.cluster("b", ConnectivityDriverType.SERVICE, "island", null, null);

        assertThat(addresses(fixture.links("a", CALLER, "reviews@b:Serving", "reviews@c:Preparing")))
                .containsExactly("10.3.0.5:9080");
    }

    @Test
    void staysWithOldCopyWithoutWayToNewOne() {
        fixture.cluster("c", ConnectivityDriverType.SERVICE, "island", null, null);

        assertThat(addresses(fixture.links("a", CALLER, "reviews@b:Serving", "reviews@c:Serving")))
                .containsExactly("10.2.0.5:9080");
    }

    @Test
    void keepsLinksForRetiredCaller() {
        assertThat(addresses(fixture.links("a", "productpage@a:Retired", "productpage@b:Serving", "reviews@b:Serving")))
                .isNotEmpty();
    }

    @Test
    void linksOnlyWhatConnectivityNames() {
        ComponentSpec caller = Bookinfo.component("productpage", Tier.cloud);
        fixture.wish(
                ComponentSpec.builder("productpage", 1, Bookinfo.REQUEST)
                        .connectivity(List.of(TestRecords.dependency("reviews", "reviews", 9080)))
                        .manifests(caller.manifests())
                        .build(),
                Bookinfo.component("reviews", Tier.fog),
                Bookinfo.component("details", Tier.fog));

        assertThat(fixture.links("a", CALLER, "reviews@b:Serving", "details@b:Serving")
                        .routes())
                .extracting(ServiceRoute::service)
                .containsExactly("reviews");
    }

    @Test
    void leavesPlaceholdersAlone() {
        fixture.wish(Bookinfo.components().toArray(ComponentSpec[]::new));

        assertThat(fixture.links("a", CALLER, "reviews@b:Serving").objects()).isEmpty();
        assertThat(fixture.links("b", CALLER, "reviews@b:Serving").objects()).isEmpty();
    }

    @Test
    void opensNothingOfStandInToOutside() {
        fixture.wish(Bookinfo.component("productpage", Tier.cloud), reviews(spec -> {
            spec.put("type", "LoadBalancer");
            ((ObjectNode) spec.at("/ports/0")).put("nodePort", 30001);
        }));

        assertThat(object(fixture.links("a", CALLER, "reviews@b:Serving"), "Service")
                        .toString())
                .doesNotContain("LoadBalancer", "nodePort");
    }

    @Test
    void namesPodsOfHeadlessService() {
        fixture.wish(Bookinfo.component("productpage", Tier.cloud), reviews(spec -> spec.put("clusterIP", "None")));

        Links links = fixture.links("a", CALLER, "reviews@b:Serving");

        assertThat(object(links, "Service").at("/spec/clusterIP").asText()).isEqualTo("None");
        assertThat(object(links, "EndpointSlice").at("/endpoints/0/hostname").asText())
                .isEqualTo("reviews-0");
    }

    @Test
    void ignoresAddressesOfCallersOwnMachine() {
        for (String address : List.of("127.0.0.1", "169.254.0.9", "::1", "fe80::1", "example.org", "0.0.0.0")) {
            fixture.reports("b", "reviews", pod(address, address));
            assertThat(addresses(fixture.links("a", CALLER, "reviews@b:Serving")))
                    .as(address)
                    .isEmpty();
        }
    }

    @Test
    void shortensLongNames() {
        ComponentSpec reviews = Bookinfo.component("r".repeat(63), Tier.fog);

        assertThat(DnsLabel.is(
                        ProvidedService.of(reviews, reviews.manifests().get(1)).linkName()))
                .isTrue();
    }
}
