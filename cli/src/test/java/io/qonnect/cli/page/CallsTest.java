package io.qonnect.cli.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.calls.ServiceCallLister;
import io.qonnect.client.status.component.AppState;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.CrossAppServiceRef;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionInputs;
import io.qonnect.kb.decision.DecisionTrigger;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.Endpoint;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.link.ServiceExposureMode;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.LinkReport;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests how {@code get} and {@code describe} show calls. Clusters a and b are in different networks and expose load
 * balancers.
 */
class CallsTest {
    private static final AppKey SHOP = AppKey.parse("shop");
    private static final ServiceRoute TO_B = TestRecords.route("api", "api", "b", "load balancer");
    private static final List<Endpoint> SOME = List.of(Endpoint.of("192.0.2.7", Map.of("http", 9080)));
    private static final ComponentSpec API = Bookinfo.component("api", Tier.fog);

    private final FederationView view = new FederationView();
    private long offset;
    private long seq;

    @BeforeEach
    void twoClusters() {
        declare("a", ServiceExposureMode.LOAD_BALANCER);
        declare("b", ServiceExposureMode.LOAD_BALANCER);
        put(Topics.DECISIONS, "", Decision.barrier(new Stamp(5, 0), "t", "s", Instant.EPOCH, "lead-1"));
    }

    private void put(String topic, String key, Object value) {
        view.accept(TopicRecord.withoutHeaders(topic, 0, offset++, 0, key, Json.bytes(value)));
    }

    private void declare(String cluster, @Nullable ServiceExposureMode expose) {
        put(
                Topics.CLUSTERS,
                cluster,
                ClusterRegistration.open(cluster, Tier.fog, null, null, Map.of(), Map.of())
                        .withConnectivity(TestRecords.connectivity(null, null, expose, Map.of())));
    }

    private static ComponentSpec caller(String url) {
        ComponentSpec caller = Bookinfo.component("front", Tier.fog);
        ObjectNode pods = (ObjectNode) caller.manifests().get(2);
        ((ObjectNode) pods.at("/spec/template/spec/containers/0"))
                .putArray("args")
                .add(url);
        return caller.withManifests(List.of(pods));
    }

    /** Adds an application whose components are Serving, each in the given cluster. */
    private void serve(AppKey key, Map<String, ComponentSpec> byCluster) {
        put(
                Topics.APPLICATIONS,
                key.toString(),
                new SpecBuilder().components(List.copyOf(byCluster.values())).wish(key, 1));
        Stamp stamp = new Stamp(5, ++seq);
        List<Copy> copies = new ArrayList<>();
        List<ClusterChoice> choices = new ArrayList<>();
        byCluster.forEach((cluster, component) -> {
            copies.add(Copy.builder(component.name(), cluster, CopyState.Serving, stamp)
                    .generation(1)
                    .replicas(1)
                    .request(Resources.ZERO)
                    .reason("")
                    .build());
            choices.add(TestRecords.choice(component.name(), cluster, null, 0, List.of()));
            ComponentReport report = ComponentReport.builder(
                            key.component(component.name()), stamp, 1, CopyCondition.Available)
                    .podsScheduled(true)
                    .readyReplicas(1)
                    .wantedReplicas(1)
                    .build();
            put(Topics.reports(cluster), "component/" + report.component(), Report.of("i", offset, report));
        });
        put(
                Topics.DECISIONS,
                key.toString(),
                Decision.change(stamp, "t", "s", Instant.EPOCH, "lead-1")
                        .application(key)
                        .generation(1)
                        .copies(copies)
                        .choices(choices)
                        .trigger(new DecisionTrigger("WishChanged", "generation 1"))
                        .cited(new DecisionInputs(1, 1, Map.of()))
                        .build());
    }

    private void links(
            String cluster,
            List<ServiceRoute> routes,
            Map<String, ServiceEndpoints> exports,
            @Nullable String problem) {
        put(
                Topics.reports(cluster),
                Report.LINKS_KEY + Bookinfo.KEY,
                Report.of("i", offset, new LinkReport(Bookinfo.KEY, routes, exports, problem)));
    }

    private AppState state(AppKey key) {
        return AppStatus.of(view, key).state();
    }

    @Test
    void showsQuotaUntilCallsArrive() {
        serve(Bookinfo.KEY, Map.of("a", caller("http://api"), "b", API));
        links("a", List.of(new ServiceRoute("api", "api", "b", "load balancer", true, false, null)), Map.of(), null);
        links("b", List.of(), Map.of(), "exceeded quota");
        assertThat(state(Bookinfo.KEY)).isEqualTo(AppState.Disconnected);
        assertThat(AppStatus.of(view, Bookinfo.KEY).troubles())
                .singleElement()
                .asString()
                .contains("in b", "exceeded quota");

        links("b", List.of(), Map.of("api", ServiceEndpoints.of(SOME, List.of())), null);
        assertThat(state(Bookinfo.KEY)).isEqualTo(AppState.Disconnected);
        assertThat(ServiceCallLister.obstacles(view, Bookinfo.KEY))
                .singleElement()
                .asString()
                .contains("has no address");

        links("b", List.of(), Map.of("api", ServiceEndpoints.of(SOME, SOME)), null);
        links("a", List.of(TO_B), Map.of(), null);
        assertThat(state(Bookinfo.KEY)).isEqualTo(AppState.Serving);
        assertThat(ServiceCallLister.obstacles(view, Bookinfo.KEY)).isEmpty();
    }

    @Test
    void callThatMayNeverBeMadeChangesNoState() {
        declare("b", null);
        serve(Bookinfo.KEY, Map.of("a", caller("--verbose"), "b", API));

        assertThat(state(Bookinfo.KEY)).isEqualTo(AppState.Serving);
        assertThat(ServiceCallLister.obstacles(view, Bookinfo.KEY))
                .singleElement()
                .asString()
                .contains("have no network path to b");
    }

    @Test
    void serviceWithoutItsPodsFailsEvenWithoutDrivers() {
        declare("a", null);
        declare("b", null);
        serve(
                Bookinfo.KEY,
                Map.of(
                        "a",
                                Bookinfo.component("door", Tier.fog)
                                        .withManifests(API.manifests().subList(1, 2)),
                        "b", API.withManifests(API.manifests().subList(2, 3))));

        assertThat(state(Bookinfo.KEY)).isEqualTo(AppState.Disconnected);
    }

    @Test
    void showsUnnamedCallToOtherApplicationOnceTheTwoAreApart() {
        serve(Bookinfo.KEY, Map.of("b", API));
        serve(SHOP, Map.of("b", caller("http://api.bookinfo.svc")));
        assertThat(state(SHOP)).isEqualTo(AppState.Serving);

        serve(SHOP, Map.of("a", caller("http://api.bookinfo.svc")));
        assertThat(state(SHOP)).isEqualTo(AppState.Disconnected);
        assertThat(ServiceCallLister.obstacles(view, SHOP))
                .singleElement()
                .asString()
                .contains("Add {application: bookinfo, service: api}");
    }

    @Test
    void showsNamedCallInBothApplications() {
        serve(Bookinfo.KEY, Map.of("b", API));
        serve(
                SHOP,
                Map.of(
                        "a",
                        caller("http://api.bookinfo.svc")
                                .withForeignServices(List.of(new CrossAppServiceRef(Bookinfo.KEY, "api")))));
        links("b", List.of(), Map.of("api", ServiceEndpoints.of(SOME, SOME)), null);
        links("a", List.of(TO_B), Map.of(), null);

        assertThat(state(SHOP)).isEqualTo(AppState.Serving);
        assertThat(ServiceCallsFormatter.lines(view, SHOP))
                .last()
                .asString()
                .containsSubsequence("front", "api.bookinfo", "load balancer");
        assertThat(ServiceCallsFormatter.lines(view, Bookinfo.KEY))
                .last()
                .asString()
                .startsWith("shop/front");
    }

    /** Adds an application in which front and api have a Serving copy in each of the given slots. */
    private void serveSpread(ComponentSpec front, ComponentSpec api, Map<Slot, String> slots) {
        put(
                Topics.APPLICATIONS,
                Bookinfo.KEY.toString(),
                new SpecBuilder().component(front).component(api).wish(Bookinfo.KEY, 1));
        Stamp stamp = new Stamp(5, ++seq);
        List<Copy> copies = new ArrayList<>();
        new TreeMap<>(slots).forEach((slot, cluster) -> {
            copies.add(Copy.builder(slot.component(), cluster, CopyState.Serving, stamp)
                    .slotId(slot.id())
                    .generation(1)
                    .replicas(1)
                    .build());
            ComponentReport report = ComponentReport.builder(
                            Bookinfo.KEY.component(slot.component()), stamp, 1, CopyCondition.Available)
                    .podsScheduled(true)
                    .readyReplicas(1)
                    .wantedReplicas(1)
                    .build();
            put(Topics.reports(cluster), Report.COMPONENT_KEY + report.component(), Report.of("i", offset, report));
        });
        List<ClusterChoice> choices = copies.stream()
                .filter(copy -> !copy.slot().isSite())
                .map(copy -> TestRecords.choice(copy.component(), copy.cluster(), null, 1, List.of())
                        .forSlot(copy.slot()))
                .toList();
        put(
                Topics.DECISIONS,
                Bookinfo.KEY.toString(),
                Decision.change(stamp, "t", "s", Instant.EPOCH, "lead-1")
                        .application(Bookinfo.KEY)
                        .generation(1)
                        .copies(copies)
                        .choices(choices)
                        .build());
    }

    @Test
    void judgesTheSlotThatARouteUses() {
        declare("c", null);
        serveSpread(
                caller("http://api"),
                API.withSpread(Spread.over(2, null)),
                Map.of(Slot.first("front"), "a", Slot.numbered("api", 1), "c", Slot.numbered("api", 2), "b"));
        links("b", List.of(), Map.of("api", ServiceEndpoints.of(SOME, SOME)), null);
        links("a", List.of(new ServiceRoute("api", "api", "b", "load balancer", false, false, "c")), Map.of(), null);

        assertThat(ServiceCallLister.obstacles(view, Bookinfo.KEY)).isEmpty();
        assertThat(ServiceCallsFormatter.lines(view, Bookinfo.KEY))
                .last()
                .asString()
                .containsSubsequence("front", "b", "load balancer, instead of c");
    }

    @Test
    void sitesCallTheirOwnCopyAndFailWithoutOne() {
        Spread all = Spread.all(List.of());
        declare("c", ServiceExposureMode.LOAD_BALANCER);
        serveSpread(
                caller("http://api").withSpread(all),
                API.withSpread(all),
                Map.of(
                        Slot.site("front", "a"),
                        "a",
                        Slot.site("front", "b"),
                        "b",
                        Slot.site("front", "c"),
                        "c",
                        Slot.site("api", "a"),
                        "a",
                        Slot.site("api", "b"),
                        "b"));

        assertThat(ServiceCallsFormatter.lines(view, Bookinfo.KEY))
                .hasSize(3)
                .element(1)
                .asString()
                .containsSubsequence("2 sites", "each site");
        assertThat(AppStatus.of(view, Bookinfo.KEY).troubles())
                .containsExactly("Calls from c to api do not arrive: api answers only at its own sites.");
    }
}
