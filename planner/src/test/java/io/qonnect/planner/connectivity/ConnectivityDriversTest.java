package io.qonnect.planner.connectivity;

import static io.qonnect.planner.connectivity.LinkFixture.names;
import static io.qonnect.planner.connectivity.LinkFixture.object;
import static io.qonnect.planner.connectivity.LinkFixture.pod;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.AddressRange;
import io.qonnect.kb.link.Connectivity;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.link.LinkObjectKind;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ServiceExposureMode;
import io.qonnect.kb.report.NetworkReport;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import io.qonnect.planner.connectivity.driver.NetworkPath;
import io.qonnect.planner.connectivity.values.PlaceholderHostResolver;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ConnectivityDriversTest {
    private static final String CALLER = "productpage@a:Serving";
    private static final String EXPORT = "ServiceExport/reviews";
    private final LinkFixture fixture = new LinkFixture();

    @BeforeEach
    void reviewsHasPodInB() {
        fixture.reports("b", "reviews", pod("10.2.0.5", "192.0.2.2"));
    }

    @ParameterizedTest
    @EnumSource(names = "VALUES", mode = EnumSource.Mode.EXCLUDE)
    void writesOnlyKindsThatItHasRightsFor(ConnectivityDriverType driver) {
        fixture.cluster("a", driver, "one", ServiceExposureMode.NODES, "192.0.2.1");
        fixture.cluster("b", driver, "two", ServiceExposureMode.NODES, "192.0.2.2");

        fixture.cluster("c", ConnectivityDriverType.ISTIO, "three", null, "192.0.2.3");
        fixture.reports("c", "details", pod("10.3.0.5", "192.0.2.3"));

        List<String> kinds = Stream.of("a", "b")
                .flatMap(cluster ->
                        fixture.links(cluster, CALLER, "reviews@b:Serving", "details@c:Serving").objects().stream())
                .map(object -> object.path("kind").asText())
                .filter(kind -> !kind.equals("Service"))
                .distinct()
                .toList();

        assertThat(kinds)
                .containsExactlyInAnyOrderElementsOf(
                        driver.kinds().stream().map(LinkObjectKind::kind).toList());
    }

    @Test
    void istioKeepsMutualTls() {
        fixture.flat(ConnectivityDriverType.ISTIO);

        JsonNode entry = object(fixture.links("a", CALLER, "reviews@b:Serving"), "WorkloadEntry")
                .path("spec");

        assertThat(entry.path("address").asText()).isEqualTo("10.2.0.5");
        assertThat(entry.path("serviceAccount").asText()).isEqualTo("bookinfo-reviews");
        assertThat(entry.path("labels").path("security.istio.io/tlsMode").asText())
                .isEqualTo("istio");
        assertThat(entry.has("network")).isFalse();
    }

    @Test
    void istioCrossesNetworksByGateway() {
        fixture.cluster("a", ConnectivityDriverType.ISTIO, "one", null, null);
        fixture.cluster("b", ConnectivityDriverType.ISTIO, "two", null, "198.51.100.7");

        Links links = fixture.links("a", CALLER, "reviews@b:Serving");

        assertThat(object(links, "WorkloadEntry").at("/spec/network").asText()).isEqualTo("two");
        assertThat(object(links, "Gateway").at("/spec/addresses/0/value").asText())
                .isEqualTo("198.51.100.7");
    }

    @ParameterizedTest
    @EnumSource(names = {"MCS", "ISTIO_MULTICLUSTER"})
    void exportsFromServingToDraining(ConnectivityDriverType driver) {
        fixture.flat(driver);

        assertThat(names(fixture.links("c", CALLER, "reviews@b:Serving", "reviews@c:Preparing")))
                .doesNotContain(EXPORT);
        assertThat(names(fixture.links("c", CALLER, "reviews@b:Serving", "reviews@c:Serving")))
                .contains(EXPORT);
        assertThat(names(fixture.links("b", CALLER, "reviews@b:Serving", "reviews@c:Serving")))
                .contains(EXPORT);
        assertThat(names(fixture.links("b", CALLER, "reviews@b:Draining", "reviews@c:Serving")))
                .doesNotContain(EXPORT);
    }

    @Test
    void mcsMakesServiceAnAliasOfImport() {
        fixture.flat(ConnectivityDriverType.MCS);

        assertThat(object(fixture.links("a", CALLER, "reviews@b:Serving"), "Service")
                        .at("/spec/externalName")
                        .asText())
                .isEqualTo("reviews.bookinfo.svc.clusterset.local");
    }

    @Test
    void saysWhyThereIsNoWay() {
        fixture.cluster("a", ConnectivityDriverType.SERVICE, "one", null, null);
        fixture.cluster("b", ConnectivityDriverType.SERVICE, "two", null, null);
        fixture.cluster("c", ConnectivityDriverType.MCS, "one", null, null);

        assertThat(Stream.of("b", "c", "d"))
                .allMatch(to -> ConnectivityDrivers.pathBetween(fixture.network("a"), fixture.network(to))
                        .isEmpty())
                .extracting(to -> ConnectivityDrivers.whyNoPath(fixture.network("a"), fixture.network(to)))
                .containsExactly(
                        "the two are not in one network, and b declares no expose",
                        "a has the driver service, and c has mcs",
                        "d declares neither network nor expose");
    }

    @Test
    void probesPeersOnTheWayOfCalls() {
        fixture.cluster("a", ConnectivityDriverType.SERVICE, "one", null, null);
        fixture.cluster("b", ConnectivityDriverType.SERVICE, "one", ServiceExposureMode.NODES, null);
        fixture.cluster("c", ConnectivityDriverType.SERVICE, "two", ServiceExposureMode.NODES, null);
        List<ClusterNetwork> all =
                Stream.of("a", "b", "c", "d").map(fixture::network).toList();

        assertThat(ProbePeerPlanner.plan(fixture.network("a"), all, to -> pod("10.2.0.5", "192.0.2.2"), List.of())
                        .orElseThrow()
                        .peers())
                .containsExactly(
                        TestRecords.peer("b", "pod addresses", "10.2.0.5", 9080),
                        TestRecords.peer("c", "node ports", "192.0.2.2", 30080));
    }

    @Test
    void placeholderIsLocalNameElseGatewayElseClusterSet() {
        ClusterNetwork edge = ClusterNetwork.unknown("edge");
        ClusterNetwork cloud = new ClusterNetwork("cloud", "cloud.example.org", Connectivity.NONE, List.of(), false);

        assertThat(PlaceholderHostResolver.host("shop", "db", cloud, cloud)).isEqualTo("db.shop.svc");
        assertThat(PlaceholderHostResolver.host("shop", "db", edge, cloud)).isEqualTo("cloud.example.org");
        assertThat(PlaceholderHostResolver.host("shop", "db", cloud, edge)).isEqualTo("db.shop.svc.clusterset.local");
        assertThat(PlaceholderHostResolver.host("shop", "db", cloud, null))
                .matches(PlaceholderHostResolver::isClusterSetHost);
    }

    /** Calico, for one, gives pods addresses outside the ranges of their nodes. */
    @ParameterizedTest
    @CsvSource({"10.42.0.7, NODE_PORTS", "192.168.3.7, PODS"})
    void avoidsPodAddressesThatBothClustersUse(String agent, NetworkPath expected) {
        Stream.of("a", "b")
                .forEach(name ->
                        fixture.cluster(name, ConnectivityDriverType.SERVICE, "one", ServiceExposureMode.NODES, null));
        List<AddressRange> ranges =
                new NetworkReport(pod(agent, "192.0.2.2"), List.of("10.42.0.0/24"), List.of()).usedPodRanges();

        assertThat(ConnectivityDrivers.pathBetween(
                        fixture.network("a").withPodRanges(ranges),
                        fixture.network("b").withPodRanges(ranges)))
                .contains(expected);
    }
}
