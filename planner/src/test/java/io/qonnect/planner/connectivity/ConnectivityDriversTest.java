package io.qonnect.planner.connectivity;

import static io.qonnect.planner.connectivity.LinkFixture.names;
import static io.qonnect.planner.connectivity.LinkFixture.object;
import static io.qonnect.planner.connectivity.LinkFixture.pod;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.link.Connectivity;
import io.qonnect.kb.link.Driver;
import io.qonnect.kb.link.Exposure;
import io.qonnect.kb.link.LinkKind;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.Peers;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.connectivity.values.PlaceholderHosts;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ConnectivityDriversTest {
    private static final String CALLER = "productpage@a:Serving";
    private static final String EXPORT = "ServiceExport/reviews";
    private final LinkFixture world = new LinkFixture();

    @BeforeEach
    void reviewsHasPodInB() {
        world.reports("b", "reviews", pod("10.2.0.5", "192.0.2.2"));
    }

    @ParameterizedTest
    @EnumSource(names = "VALUES", mode = EnumSource.Mode.EXCLUDE)
    void writesOnlyKindsThatItHasRightsFor(Driver driver) {
        world.cluster("a", driver, "one", Exposure.NODES, "192.0.2.1");
        world.cluster("b", driver, "two", Exposure.NODES, "192.0.2.2");

        List<String> kinds = Stream.of("a", "b")
                .flatMap(cluster -> world.links(cluster, CALLER, "reviews@b:Serving").objects().stream())
                .map(object -> object.path("kind").asText())
                .filter(kind -> !kind.equals("Service"))
                .distinct()
                .toList();

        assertThat(kinds)
                .containsExactlyInAnyOrderElementsOf(
                        driver.kinds().stream().map(LinkKind::kind).toList());
    }

    @Test
    void istioKeepsMutualTls() {
        world.flat(Driver.ISTIO);

        JsonNode entry = object(world.links("a", CALLER, "reviews@b:Serving"), "WorkloadEntry")
                .path("spec");

        assertThat(entry.path("address").asText()).isEqualTo("10.2.0.5");
        assertThat(entry.path("serviceAccount").asText()).isEqualTo("bookinfo-reviews");
        assertThat(entry.path("labels").path("security.istio.io/tlsMode").asText())
                .isEqualTo("istio");
        assertThat(entry.has("network")).isFalse();
    }

    @Test
    void istioCrossesNetworksByGateway() {
        world.cluster("a", Driver.ISTIO, "one", null, null);
        world.cluster("b", Driver.ISTIO, "two", null, "198.51.100.7");

        Links links = world.links("a", CALLER, "reviews@b:Serving");

        assertThat(object(links, "WorkloadEntry").at("/spec/network").asText()).isEqualTo("two");
        assertThat(object(links, "Gateway").at("/spec/addresses/0/value").asText())
                .isEqualTo("198.51.100.7");
    }

    @ParameterizedTest
    @EnumSource(names = {"MCS", "ISTIO_MULTICLUSTER"})
    void exportsFromServingToDraining(Driver driver) {
        world.flat(driver);

        assertThat(names(world.links("c", CALLER, "reviews@b:Serving", "reviews@c:Preparing")))
                .doesNotContain(EXPORT);
        assertThat(names(world.links("c", CALLER, "reviews@b:Serving", "reviews@c:Serving")))
                .contains(EXPORT);
        assertThat(names(world.links("b", CALLER, "reviews@b:Serving", "reviews@c:Serving")))
                .contains(EXPORT);
        assertThat(names(world.links("b", CALLER, "reviews@b:Draining", "reviews@c:Serving")))
                .doesNotContain(EXPORT);
    }

    @Test
    void mcsMakesServiceAnAliasOfImport() {
        world.flat(Driver.MCS);

        assertThat(object(world.links("a", CALLER, "reviews@b:Serving"), "Service")
                        .at("/spec/externalName")
                        .asText())
                .isEqualTo("reviews.bookinfo.svc.clusterset.local");
    }

    @Test
    void saysWhyThereIsNoWay() {
        world.cluster("a", Driver.SERVICE, "one", null, null);
        world.cluster("b", Driver.SERVICE, "two", null, null);
        world.cluster("c", Driver.MCS, "one", null, null);

        assertThat(Stream.of("b", "c", "d"))
                .allMatch(to -> ConnectivityDrivers.way(world.network("a"), world.network(to))
                        .isEmpty())
                .extracting(to -> ConnectivityDrivers.whyNoWay(world.network("a"), world.network(to)))
                .containsExactly(
                        "the two are not in one network, and b declares no expose",
                        "a has the driver service, and c has mcs",
                        "d declares neither network nor expose");
    }

    @Test
    void probesPeersOnTheWayOfCalls() {
        world.cluster("a", Driver.SERVICE, "one", null, null);
        world.cluster("b", Driver.SERVICE, "one", Exposure.NODES, null);
        world.cluster("c", Driver.SERVICE, "two", Exposure.NODES, null);
        List<ClusterNetwork> all =
                Stream.of("a", "b", "c", "d").map(world::network).toList();

        assertThat(PeerPlanner.plan(world.network("a"), all, to -> pod("10.2.0.5", "192.0.2.2"), List.of())
                        .orElseThrow()
                        .peers())
                .containsExactly(
                        new Peers.Peer("b", "pod addresses", "10.2.0.5", 9080),
                        new Peers.Peer("c", "node ports", "192.0.2.2", 30080));
    }

    @Test
    void placeholderIsLocalNameElseGatewayElseClusterSet() {
        ClusterNetwork edge = ClusterNetwork.unknown("edge");
        ClusterNetwork cloud = new ClusterNetwork("cloud", "cloud.example.org", Connectivity.NONE);

        assertThat(PlaceholderHosts.host("shop", "db", cloud, cloud)).isEqualTo("db.shop.svc");
        assertThat(PlaceholderHosts.host("shop", "db", edge, cloud)).isEqualTo("cloud.example.org");
        assertThat(PlaceholderHosts.host("shop", "db", cloud, edge)).isEqualTo("db.shop.svc.clusterset.local");
        assertThat(PlaceholderHosts.host("shop", "db", cloud, null)).matches(PlaceholderHosts::leadsToAll);
    }
}
