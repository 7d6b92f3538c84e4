package io.qonnect.planner.connectivity;

import static io.qonnect.planner.connectivity.MeshFixture.STRICT;
import static io.qonnect.planner.connectivity.MeshFixture.application;
import static io.qonnect.planner.connectivity.MeshFixture.component;
import static io.qonnect.planner.connectivity.MeshFixture.object;
import static io.qonnect.planner.connectivity.MeshFixture.ofEarlierRelease;
import static io.qonnect.planner.connectivity.MeshFixture.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.admission.change.ChangeAdmission;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ComponentSpec;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests where the objects of a mesh go, and which calls they imply. */
class MeshObjectScopeTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
    AuthorizationPolicy   | action: ALLOW                                                      | productpage reviews ratings
    AuthorizationPolicy   | selector: {matchLabels: {app: reviews}}                            | reviews
    RequestAuthentication | selector: {matchLabels: {service.istio.io/canonical-name: reviews}} | productpage reviews ratings
    Sidecar               | workloadSelector: {labels: {app: ratings}}                         | ratings
    ServiceEntry          | hosts: [example.org]                                               | productpage reviews ratings
    DestinationRule       | host: reviews.shop.svc.cluster.local                               | productpage reviews
    DestinationRule       | host: '*.shop.svc.cluster.local'                                   | productpage reviews ratings
    VirtualService        | hosts: [ratings]                                                   | ratings
    VirtualService        | hosts: [reviews], gateways: [public, mesh]                         | productpage reviews
    VirtualService        | hosts: [reviews], gateways: [public]                               | ""
    HTTPRoute             | parentRefs: [{kind: Service, name: reviews}]                       | productpage reviews
    HTTPRoute             | parentRefs: [{name: reviews}]                                      | ""
    """)
    void objectGoesWhereItTakesEffect(String kind, String spec, String components) {
        assertThat(sharing(application("", object(kind, spec)), kind)).isEqualTo(components);
    }

    @Test
    void podsThatRefuseTheProxyGetNoPolicy() {
        assertThat(sharing(application("sidecar.istio.io/inject: 'false'", STRICT), "Peer"))
                .isEmpty();
    }

    @Test
    void routeToAnotherServiceIsACall() {
        Application routed = application(
                "",
                object("VirtualService", "hosts: [reviews], http: [{route: [{destination: {host: ratings}}]}]"),
                object("DestinationRule", "host: ratings"));
        CallGraph graph = new CallGraph(routed.spec());

        assertThat(graph.isKnownToCall("productpage", graph.service("ratings").orElseThrow()))
                .isTrue();
        assertThat(sharing(routed, "DestinationRule")).contains("productpage");
    }

    @Test
    void routeAndSubsetsGoToTheirGateway() {
        Application entered = read("components: "
                + List.of(
                        component("front", "", "entry: Stays", object("Gateway", "")),
                        component(
                                "back",
                                "",
                                "",
                                object(
                                        "VirtualService",
                                        "hosts: [shop.test], gateways: [x], http: [{route: [{destination: {host: back}}]}]"),
                                object("DestinationRule", "host: back"))));

        assertThat(sharing(entered, "VirtualService")).isEqualTo("front-entry");
        assertThat(sharing(entered, "DestinationRule")).isEqualTo("front front-entry");
    }

    @Test
    void publishingAgainRenewsAVersionThatLeavesPoliciesBehind() {
        Application now = application("", STRICT);

        assertThat(ChangeAdmission.isSameVersion(ofEarlierRelease(now).wish(1), now.wish(2)))
                .isFalse();
        assertThat(ChangeAdmission.isSameVersion(now.wish(1), now.wish(2))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pod-security.kubernetes.io/enforce: privileged",
                "istio-injection: 'true'",
                "istio.io/rev: 'a b'"
            })
    void namespaceGetsOnlyIstiosLabels(String label) {
        assertThatThrownBy(
                        () -> read("namespaceLabels: {" + label + "}, components: [" + component("web", "", "") + "]"))
                .hasMessageContaining("namespaceLabels");
    }

    private static String sharing(Application application, String kind) {
        return application.spec().components().stream()
                .filter(component -> component.shared().stream().anyMatch(id -> id.startsWith(kind)))
                .map(ComponentSpec::name)
                .collect(Collectors.joining(" "));
    }
}
