package io.qonnect.planner.connectivity;

import static io.qonnect.planner.connectivity.LinkFixture.pod;
import static io.qonnect.planner.connectivity.Parts.component;
import static io.qonnect.planner.connectivity.Parts.pods;
import static io.qonnect.planner.connectivity.Parts.service;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.CrossAppServiceRef;
import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests links of Services whose pods belong to a different component than the Service, or move between components. */
class ServiceLinkPlannerTest {
    private static final String CALLER = "productpage@a:Serving";
    private static final ComponentSpec FRONT = component("productpage", pods("productpage", "productpage"));
    private static final AppKey SHOP = AppKey.parse("shop");

    private final LinkFixture fixture = new LinkFixture();

    @BeforeEach
    void threeClustersInOneNetwork() {
        fixture.flat(ConnectivityDriverType.SERVICE);
        fixture.reports("a", "reviews", pod("10.1.0.5", "192.0.2.1"));
        fixture.reports("b", "reviews", pod("10.2.0.5", "192.0.2.2"));
        fixture.reports("c", "reviews", pod("10.3.0.5", "192.0.2.3"));
    }

    private static List<String> addresses(Links links) {
        return links.objects().stream()
                .flatMap(object -> object.path("endpoints").valueStream())
                .map(endpoint -> endpoint.at("/addresses/0").asText())
                .toList();
    }

    private static Optional<JsonNode> named(Links links, String name) {
        return links.objects().stream()
                .filter(object -> object.at("/metadata/name").asText().equals(name))
                .findFirst();
    }

    @ParameterizedTest
    @CsvSource({
        "Save,    2, a, b, Retired,   LoadBalancer",
        "Start,   2, a, b, Preparing, LoadBalancer",
        "Restore, 0, b, a, Retired,   LoadBalancer",
        "Restore, 2, b, a, Retired,   ''"
    })
    void aMoveWithDataKeepsStandInsAndTheLoadBalancerOfItsOrigin(
            String step, int round, String source, String destination, String stateInB, String type) {
        ObjectNode service = service("reviews");
        service.withObject("/spec").put("type", "LoadBalancer");
        fixture.wish(FRONT, component("db", service, pods("reviews", "v1")));
        ObjectNode written =
                Json.mapper().valueToTree(LinkFixture.decision("db@a:Retired", "db@b:" + stateInB, CALLER));
        written.withObject("/data/db/transfer")
                .put("id", "move")
                .put("source", source)
                .put("destination", destination)
                .put("step", step)
                .put("round", round)
                .put("cause", "a drain")
                .putPOJO("why", List.of())
                .put("startedAt", "2026-01-01T00:00:00Z");
        Decision decision = Json.tryRead(Json.bytes(written), Decision.class).orElseThrow();

        Links ofCaller = new LinkPlanner(decision, fixture).plan("a").orElseThrow();

        assertThat(named(ofCaller, "reviews").orElseThrow().at("/spec/type").asText())
                .isEqualTo(type);
    }

    @Test
    void leadsServiceToPodsOfAnotherComponent() {
        ObjectNode service = service("reviews");
        service.withObject("/spec").put("type", "LoadBalancer");
        fixture.wish(component("door", service), component("pods", pods("reviews", "v1")));
        String[] copies = {"door@a:Serving", "pods@b:Serving"};

        Links door = fixture.links("a", copies);
        assertThat(addresses(door)).containsExactly("10.2.0.5");
        assertThat(named(door, "reviews").orElseThrow().at("/spec/type").asText())
                .isEqualTo("LoadBalancer");

        Links pods = fixture.links("b", copies);
        assertThat(named(pods, "reviews-qonnect")).isPresent();
        assertThat(named(pods, "reviews").orElseThrow().path("spec").toString())
                .contains("\"selector\":{\"app\":\"reviews\"}")
                .doesNotContain("LoadBalancer");
        assertThat(fixture.links("a", "door@a:Serving", "pods@a:Serving").objects())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "traefik.ingress.kubernetes.io/service.serversscheme",
                "konghq.com/protocol",
                "cloud.google.com/app-protocols",
                "projectcontour.io/upstream-protocol.h2c"
            })
    void standInBesideAnIngressKeepsTheAnnotationsForItsController(String annotation) {
        ObjectNode service = service("reviews");
        service.withObject("/metadata/annotations")
                .put(annotation, "h2c")
                .put("external-dns.alpha.kubernetes.io/hostname", "reviews.example.org");
        ObjectNode ingress = Json.mapper()
                .createObjectNode()
                .put("apiVersion", "networking.k8s.io/v1")
                .put("kind", "Ingress");
        ingress.withObject("/metadata").put("name", "door");
        ingress.withObject("/spec/defaultBackend/service").put("name", "reviews");
        fixture.wish(FRONT, component("door", ingress), component("reviews", service, pods("reviews", "v1")));
        String[] copies = {CALLER, "reviews@b:Serving", "door@c:Serving"};

        assertThat(named(fixture.links("c", copies), "reviews")
                        .orElseThrow()
                        .at("/metadata/annotations")
                        .fieldNames())
                .toIterable()
                .containsExactly(annotation);
        assertThat(named(fixture.links("a", copies), "reviews").orElseThrow().at("/metadata/annotations"))
                .isEmpty();
    }

    @Test
    void givesCallsToPodsOfAllComponents() {
        fixture.wish(
                FRONT,
                component("stable", service("reviews"), pods("reviews", "v1")),
                component("canary", pods("reviews", "v2")));
        String[] copies = {CALLER, "stable@b:Serving", "canary@c:Serving"};

        assertThat(addresses(fixture.links("a", copies))).containsExactlyInAnyOrder("10.2.0.5", "10.3.0.5");
        // the pods in cluster b need no linked address, because the component's own Service selects them
        assertThat(addresses(fixture.links("b", copies))).containsExactly("10.3.0.5");
        assertThat(named(fixture.links("b", copies), "reviews")).isEmpty();
        assertThat(addresses(fixture.links("c", copies))).containsExactly("10.2.0.5");
        assertThat(addresses(fixture.links("a", CALLER, "stable@b:Serving", "canary@b:Serving")))
                .containsExactly("10.2.0.5");
    }

    @Test
    void keepsServicesOfOneNameApart() {
        fixture.wish(
                component("east", service("reviews"), pods("reviews", "v1")),
                component("west", service("reviews"), pods("reviews", "v1")));

        assertThat(fixture.links("b", "east@b:Serving", "west@c:Serving").objects())
                .isEmpty();
        assertThat(fixture.links("c", "east@b:Serving", "west@c:Serving").objects())
                .isEmpty();
    }

    @Test
    void linksBackendOfIngressThatConnectivityDoesNotName() {
        ObjectNode ingress = Json.mapper()
                .createObjectNode()
                .put("apiVersion", "networking.k8s.io/v1")
                .put("kind", "Ingress");
        ingress.withObject("/spec/defaultBackend/service").put("name", "reviews");
        fixture.wish(
                component("productpage", List.of(TestRecords.dependency("details", "details", 9080)), ingress),
                component("details", service("details")),
                component("reviews", service("reviews"), pods("reviews", "v1")));

        assertThat(addresses(fixture.links("a", CALLER, "reviews@b:Serving"))).containsExactly("10.2.0.5");
    }

    @Test
    void keepsEndpointsWhileComponentIsRenamed() {
        fixture.wish(FRONT, component("site", service("reviews"), pods("reviews", "v1")));
        fixture.nextWish(FRONT, component("web", service("reviews"), pods("reviews", "v1")));

        for (String site : List.of("site@b:Serving/old", "site@b:Retired/old")) {
            for (String web : List.of("web@b:Preparing", "web@b:Serving")) {
                assertThat(addresses(fixture.links("a", CALLER, site, web))).containsExactly("10.2.0.5");
                assertThat(named(fixture.links("b", CALLER, site, web), "reviews-qonnect"))
                        .isPresent();
                assertThat(fixture.links("b", "productpage@b:Serving", site, web)
                                .objects())
                        .isEmpty();
            }
        }
    }

    @Test
    void leavesOldComponentOnceNewOneServesWithEndpoints() {
        fixture.wish(FRONT, component("site", service("reviews"), pods("reviews", "v1")));
        fixture.nextWish(FRONT, component("web", service("reviews"), pods("reviews", "v1")));

        assertThat(addresses(fixture.links("a", CALLER, "site@b:Serving/old", "web@c:Preparing")))
                .containsExactly("10.2.0.5");
        assertThat(fixture.links("a", CALLER, "site@b:Serving/old", "web@c:Serving")
                        .routes())
                .containsExactly(TestRecords.route("reviews", "web", "c", "pod addresses"));

        fixture.reports("c", "reviews", ServiceEndpoints.NONE);
        assertThat(addresses(fixture.links("a", CALLER, "site@b:Serving/old", "web@c:Serving")))
                .containsExactly("10.2.0.5");
    }

    @Test
    void leadsToPodsThatAreHeldForAnotherComponent() {
        fixture.wish(
                FRONT,
                component("rest", pods("other", "other")),
                component("web", service("reviews"), pods("reviews", "v1")));
        ObjectNode written =
                Json.mapper().valueToTree(LinkFixture.decision(CALLER, "rest@b:Serving", "web@c:Preparing"));
        written.putArray("objects")
                .addPOJO(new CopyObjects(
                        "rest", "b", List.of(), List.of("Deployment/v1", "Service/reviews"), List.of(), false));
        Decision decision = Json.tryRead(Json.bytes(written), Decision.class).orElseThrow();

        assertThat(addresses(new LinkPlanner(decision, fixture).plan("a").orElseThrow()))
                .containsExactly("10.2.0.5");
        assertThat(named(new LinkPlanner(decision, fixture).plan("b").orElseThrow(), "reviews-qonnect"))
                .isPresent();
    }

    @Test
    void linksOtherApplicationOnlyToServiceThatItNames() {
        fixture.guests.add(new CrossAppCaller(SHOP, "c", "reviews", false));

        Links links = fixture.links("c", "reviews@b:Serving", "details@b:Serving");

        assertThat(links.guests()).containsExactly(SHOP);
        assertThat(links.routes())
                .containsExactly(new ServiceRoute("reviews", "reviews", "b", "pod addresses", false, true, null));
        assertThat(addresses(links)).containsExactly("10.2.0.5");
    }

    @Test
    void opensNothingForApplicationThatServiceDoesNotAdmit() {
        ObjectNode service = service("reviews");
        service.withObject("/metadata/annotations").put(CrossAppServiceRef.CALLERS, "billing, sales/shop");
        fixture.wish(component("reviews", service, pods("reviews", "v1")));
        fixture.guests.add(new CrossAppCaller(SHOP, "c", "reviews", false));

        assertThat(fixture.links("b", "reviews@b:Serving").objects()).isEmpty();
        assertThat(fixture.links("c", "reviews@b:Serving").objects()).isEmpty();

        fixture.guests.add(new CrossAppCaller(AppKey.parse("sales/shop"), "c", "reviews", false));
        assertThat(addresses(fixture.links("c", "reviews@b:Serving"))).containsExactly("10.2.0.5");
    }

    @Test
    void leadsNotToJobThatOnlySharesLabels() {
        ObjectNode job =
                pods("reviews", "migrate").put("apiVersion", "batch/v1").put("kind", "Job");
        fixture.wish(FRONT, component("reviews", service("reviews"), pods("reviews", "v1")), component("migrate", job));

        assertThat(fixture.links("a", CALLER, "reviews@b:Serving", "migrate@c:Serving")
                        .routes())
                .extracting(ServiceRoute::component)
                .containsExactly("reviews");
    }

    /**
     * A new lead reads only the newest wish, which assigns the old copy's pods to another component. The links must
     * still lead to the old copy's pods.
     */
    @Test
    void leadsToPodsOfACopyWhoseWishIsCompactedAway() {
        fixture.wish(FRONT, component("web", service("reviews"), pods("reviews", "v1")));
        ObjectNode written = Json.mapper().valueToTree(LinkFixture.decision(CALLER, "site@b:Stranded/old"));
        written.putArray("objects")
                .addPOJO(new CopyObjects(
                        "site", "b", List.of("Deployment/v1", "Service/reviews"), List.of(), List.of(), false));
        Decision decision = Json.tryRead(Json.bytes(written), Decision.class).orElseThrow();

        assertThat(addresses(new LinkPlanner(decision, fixture).plan("a").orElseThrow()))
                .containsExactly("10.2.0.5");
        Links ofProvider = new LinkPlanner(decision, fixture).plan("b").orElseThrow();
        assertThat(named(ofProvider, "reviews-qonnect")).isPresent();
        assertThat(named(ofProvider, "reviews")).isEmpty();
    }

    @Test
    void keepsTheCallsOfAnOldCopyThatGetsTheServiceOnlyByTheNewestWish() {
        fixture.wish(FRONT, component("web", service("reviews"), pods("reviews", "v1"), pods("other", "other")));
        ObjectNode written =
                Json.mapper().valueToTree(LinkFixture.decision("site@b:Stranded/old", "web@a:Serving/old"));
        written.putArray("objects")
                .addPOJO(new CopyObjects(
                        "site", "b", List.of("Deployment/v1", "Service/reviews"), List.of(), List.of(), false))
                .addPOJO(new CopyObjects("web", "a", List.of("Deployment/other"), List.of(), List.of(), false));
        Decision decision = Json.tryRead(Json.bytes(written), Decision.class).orElseThrow();

        assertThat(addresses(new LinkPlanner(decision, fixture).plan("a").orElseThrow()))
                .containsExactly("10.2.0.5");
    }

    @Test
    void opensNothingForAnotherTenantUnlessTheOwnerAllowsIt() {
        fixture.guests.add(new CrossAppCaller(SHOP, "c", "reviews", true));

        assertThat(fixture.links("b", "reviews@b:Serving").objects()).isEmpty();
        assertThat(fixture.links("c", "reviews@b:Serving").objects()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "shop, true",
        "shop/shop, true",
        "shop/*, true",
        "*, true",
        "'', false",
        "shop/till, false",
        "sales/*, false"
    })
    void linksAnotherTenantThatTheOwnerNames(String callers, boolean linked) {
        ObjectNode service = service("reviews");
        service.withObject("/metadata/annotations").put(CrossAppServiceRef.CALLERS, callers);
        fixture.wish(component("reviews", service, pods("reviews", "v1")));
        fixture.guests.add(new CrossAppCaller(SHOP, "c", "reviews", true));

        assertThat(fixture.links("c", "reviews@b:Serving").objects().isEmpty()).isNotEqualTo(linked);
    }
}
