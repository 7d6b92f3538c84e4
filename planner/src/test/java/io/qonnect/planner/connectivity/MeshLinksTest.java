package io.qonnect.planner.connectivity;

import static io.qonnect.planner.connectivity.MeshFixture.INJECT;
import static io.qonnect.planner.connectivity.MeshFixture.STRICT;
import static io.qonnect.planner.connectivity.MeshFixture.application;
import static io.qonnect.planner.connectivity.MeshFixture.object;
import static io.qonnect.planner.connectivity.MeshFixture.ofEarlierRelease;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.link.Endpoint;
import io.qonnect.kb.link.LinkLabels;
import io.qonnect.kb.link.LinkObjectKind;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.link.ServiceExposureMode;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.LinkReport;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the links of clusters with Istio. Each cluster is a network of its own, unless a test says otherwise. */
class MeshLinksTest {

    private static final String CALLER = "productpage@a:Serving";
    private static final String PROVIDER = "reviews@b:Serving";
    private static final ServiceEndpoints POD = LinkFixture.pod("10.2.0.5", "192.0.2.2");

    private final LinkFixture fixture = new LinkFixture();

    @BeforeEach
    void start() {
        use(ConnectivityDriverType.ISTIO);
        publish(application(INJECT));
        fixture.reports("b", "reviews", POD);
        fixture.reports("c", "reviews", LinkFixture.pod("10.3.0.5", "192.0.2.3"));
    }

    private void use(ConnectivityDriverType driver) {
        List.of("a", "b", "c")
                .forEach(name -> fixture.cluster(name, driver, name, ServiceExposureMode.NODES, "198.51.100.1"));
    }

    private void publish(Application application) {
        fixture.wish(application.spec().components().toArray(ComponentSpec[]::new));
    }

    @ParameterizedTest
    @EnumSource(names = {"ISTIO", "ISTIO_MULTICLUSTER"})
    void callersSwitchOnlyWhenTheNewClusterHasConfirmed(ConnectivityDriverType driver) {
        use(driver);
        fixture.reports("b", "reviews", POD.onStandby());
        assertThat(fixture.links("a", CALLER, "reviews@c:Serving", PROVIDER).routes())
                .map(ServiceRoute::cluster)
                .containsExactly("c");

        fixture.reports("b", "reviews", POD);
        assertThat(fixture.links("a", CALLER, "reviews@c:Serving", PROVIDER).routes())
                .map(ServiceRoute::cluster)
                .containsExactly("b");
    }

    @ParameterizedTest
    @CsvSource({"Preparing, false", "Serving, true", "Draining, true", "Retired, false"})
    void gatewayReachesACopyBesideAStandIn(String state, boolean reached) {
        Links links = fixture.links("b", CALLER, "productpage#2@b:Serving", "reviews@b:" + state, "reviews@c:Serving");

        assertThat(links.objects().stream()
                        .filter(LinkObjectKind.WORKLOAD_ENTRY::isKindOf)
                        .map(entry -> entry.at("/spec/address").asText() + "*"
                                + entry.at("/spec/weight").asInt(1)))
                .isEqualTo(reached ? List.of("10.3.0.5*10000", "10.2.0.5*1") : List.of("10.3.0.5*10000"));
    }

    @ParameterizedTest
    @CsvSource({"reviews, Serving", "reviews, Draining", "ratings, Draining", "productpage, Draining"})
    void gatewayReachesALeavingCopyWhenAnotherComponentOfItsServiceArrives(String lister, String state) {
        publishSharedService(lister);
        fixture.reports("c", "all", ServiceEndpoints.of(List.of(podOf("ratings", "10.3.0.6")), List.of()));

        Links links = fixture.links(
                "b", CALLER, "productpage#2@b:Serving", "reviews@b:Serving", "ratings@b:" + state, "ratings@c:Serving");

        assertThat(entryAddresses(links)).containsOnlyOnce("10.2.0.6");
        assertThat(links.objects()).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({"ISTIO, Draining, true", "ISTIO, Retired, false", "ISTIO_MULTICLUSTER, Draining, false"})
    void gatewayReachesALeavingCopyWhoseLocalCallersHaveGone(
            ConnectivityDriverType driver, String state, boolean hasEntry) {
        use(driver);

        Links links = fixture.links("b", CALLER, "reviews@b:" + state, "reviews@c:Serving");

        assertThat(entryAddresses(links).contains("10.2.0.5")).isEqualTo(hasEntry);
    }

    @Test
    void copyThatStaysNeedsNoEntryInItsOwnCluster() {
        assertThat(entryAddresses(fixture.links("b", CALLER, PROVIDER))).doesNotContain("10.2.0.5");
    }

    @Test
    void nodePortOpensOnlyForPodsThatMayLackAProxy() {
        assertThat(LinkFixture.object(fixture.links("b", CALLER, PROVIDER), "Service")
                        .at("/spec/type")
                        .asText())
                .isEqualTo("ClusterIP");

        publish(application(""));
        Links links = fixture.links("a", CALLER, PROVIDER);
        assertThat(LinkFixture.object(fixture.links("b", CALLER, PROVIDER), "Service")
                        .at("/spec/type")
                        .asText())
                .isEqualTo("NodePort");
        assertThat(LinkFixture.addresses(links)).containsExactly("192.0.2.2:30080");
        assertThat(LinkFixture.object(links, "EndpointSlice")
                        .at("/metadata/labels")
                        .has(LinkLabels.HIDDEN_FROM_ISTIO))
                .isTrue();
    }

    @Test
    void providerWithoutAProxyIsNotCalledThroughTheGateway() {
        publish(application(""));
        fixture.reports(
                "b",
                "reviews",
                ServiceEndpoints.of(List.of(Endpoint.of("10.2.0.5", Map.of("http", 9080))), POD.exposed()));

        assertThat(fixture.links("a", CALLER, PROVIDER).routes())
                .map(ServiceRoute::way)
                .containsExactly("node ports");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
    PeerAuthentication  | mtls: {mode: STRICT}                                                         | false
    PeerAuthentication  | mtls: {mode: STRICT}, selector: {matchLabels: {app: ratings}}                | true
    PeerAuthentication  | mtls: {mode: PERMISSIVE}                                                     | true
    AuthorizationPolicy | action: DENY, rules: [{from: [{source: {namespaces: [shop]}}]}]              | false
    AuthorizationPolicy | rules: [{when: [{key: source.principal, values: [x]}]}]                      | false
    AuthorizationPolicy | rules: [{from: [{source: {requestPrincipals: ['*']}}]}]                      | true
    VirtualService      | hosts: [reviews], tcp: [{route: [{destination: {host: reviews, subset: a}}]}] | false
    """)
    void pathOutsideTheMeshExistsOnlyIfItChangesNoAnswer(String kind, String spec, boolean linked) {
        fixture.flat(ConnectivityDriverType.SERVICE);
        publish(application(INJECT, object(kind, spec)));

        assertThat(fixture.links("a", CALLER, PROVIDER).routes()).hasSize(linked ? 1 : 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"reviews", "reviews.shop.svc.example.org", "*.shop.svc.cluster.local", "*.local"})
    void noDefaultRuleCoversAHostOfTheUsersRule(String host) {
        publish(application(INJECT, object("DestinationRule", "host: '" + host + "'")));

        assertThat(LinkFixture.names(fixture.links("a", CALLER, PROVIDER)))
                .noneMatch(name -> name.startsWith("DestinationRule"));
    }

    @Test
    void linksCopyTheRoutesThatNoCommandBrings() {
        Application routed = application(INJECT, object("VirtualService", "hosts: [reviews]"));
        String copy = "VirtualService/reviews-qonnect";
        publish(routed);
        fixture.guests.add(new CrossAppCaller(AppKey.parse("till"), "c", "reviews", false));
        assertThat(LinkFixture.names(fixture.links("a", CALLER, PROVIDER))).doesNotContain(copy);
        assertThat(LinkFixture.names(fixture.links("c", CALLER, PROVIDER))).contains(copy);

        publish(ofEarlierRelease(routed));
        assertThat(LinkFixture.names(fixture.links("a", CALLER, PROVIDER))).contains(copy);
    }

    @Test
    void callsAvoidALostClusterAndKeepTheUsersSettings() {
        use(ConnectivityDriverType.ISTIO_MULTICLUSTER);
        publish(application(
                INJECT,
                object(
                        "DestinationRule",
                        "host: reviews, trafficPolicy: {loadBalancer: {simple: RANDOM}}, subsets: [{name: v1}]")));
        String[] copies = {CALLER, "reviews@b:Retired", "reviews@a:Serving"};

        assertThat(LinkFixture.object(fixture.links("a", copies), "DestinationRule")
                        .toString())
                .contains("RANDOM", "subsets", "outlierDetection", "topology.istio.io/network=a");
        fixture.reports("b", "reviews", POD.onStandby());
        assertThat(LinkFixture.names(fixture.links("a", copies))).isEmpty();
    }

    @Test
    void routesOutlastAnAgentThatRestartsWhileIstiodIsAway() {
        ReportedLinks reported = new ReportedLinks();
        AppKey shop = AppKey.parse("shop");
        List<ServiceRoute> routes = fixture.links("a", CALLER, PROVIDER).routes();

        reported.put("a", new LinkReport(shop, routes, Map.of(), null));
        reported.put("a", new LinkReport(shop, List.of(), Map.of(), "istiod has no ready pod"));

        assertThat(reported.routes("a", shop)).isNotEmpty().isEqualTo(routes);
    }

    @Test
    void linkStaysWhileThePolicyMayHaveNoEffect() {
        fixture.flat(ConnectivityDriverType.SERVICE);

        for (Application unsure : List.of(application("", STRICT), ofEarlierRelease(application(INJECT, STRICT)))) {
            publish(unsure);
            assertThat(fixture.links("a", CALLER, PROVIDER).routes()).hasSize(1);
        }
    }

    /** The Service {@code all} selects the pods of both reviews and ratings. A wrong entry of it would also get the calls to {@code reviews}. */
    @ParameterizedTest
    @CsvSource({
        "Preparing, true, false",
        "Serving, true, false",
        "Serving, false, true",
        "Draining, true, false",
        "Retired, false, false"
    })
    void serviceOfSeveralComponentsLeadsOnlyToCopiesThatTakeCalls(String state, boolean standby, boolean called) {
        publishSharedService("reviews");
        fixture.reports("b", "reviews", standby ? POD.onStandby() : POD);
        List.of("all", "reviews")
                .forEach(service -> fixture.reports("a", service, LinkFixture.pod("10.1.0.5", "192.0.2.1")));

        Links links = fixture.links("a", CALLER, "ratings@b:Serving", "reviews@a:Serving", "reviews@b:" + state);

        List<String> addresses = entryAddresses(links);
        assertThat(addresses).contains("10.2.0.6");
        assertThat(addresses.contains("10.2.0.5")).isEqualTo(called);
    }

    /** Publishes the Service {@code all} as part of a component, and reports a pod of reviews and of ratings in cluster b. */
    private void publishSharedService(String lister) {
        String all =
                "{apiVersion: v1, kind: Service, metadata: {name: all}, spec: {selector: {role: api}, ports: [{name: http, port: 9080}]}}";
        publish(MeshFixture.read("components: "
                + Stream.of("productpage", "reviews", "ratings")
                        .map(name -> MeshFixture.component(
                                name,
                                name.equals("productpage") ? INJECT : "role: api",
                                "",
                                name.equals(lister) ? new String[] {all} : new String[0]))
                        .toList()));
        fixture.reports(
                "b",
                "all",
                ServiceEndpoints.of(List.of(podOf("reviews", "10.2.0.5"), podOf("ratings", "10.2.0.6")), List.of()));
    }

    private static List<String> entryAddresses(Links links) {
        return links.objects().stream()
                .filter(LinkObjectKind.WORKLOAD_ENTRY::isKindOf)
                .map(entry -> entry.at("/spec/address").asText())
                .toList();
    }

    private static Endpoint podOf(String component, String address) {
        return new Endpoint(
                address, Map.of("http", 9080), null, "default", Map.of(), Map.of("qonnect.io/component", component));
    }
}
