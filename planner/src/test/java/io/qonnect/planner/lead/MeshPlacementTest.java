package io.qonnect.planner.lead;

import static io.qonnect.planner.connectivity.MeshFixture.INJECT;
import static io.qonnect.planner.connectivity.MeshFixture.STRICT;
import static io.qonnect.planner.connectivity.MeshFixture.application;
import static io.qonnect.planner.connectivity.MeshFixture.component;
import static io.qonnect.planner.connectivity.MeshFixture.istio;
import static io.qonnect.planner.connectivity.MeshFixture.object;
import static io.qonnect.planner.connectivity.MeshFixture.ofEarlierRelease;
import static io.qonnect.planner.connectivity.MeshFixture.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Application;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.Report;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a whole lead on an application with sidecars. The clusters a and b have Istio, and c has none. */
class MeshPlacementTest {

    private final LeadFixture lead = new LeadFixture(LeadCoreSettings.fast("qonnect", "lead-1"));
    private long generation;

    @BeforeEach
    void join() {
        List.of("a", "b", "c").forEach(lead::cluster);
        serve("a", istio());
        serve("b", istio());
        serve("c", TestRecords.servedApi("v1.34.3", Map.of()));
    }

    private void serve(String cluster, ServedApi api) {

        lead.report(
                cluster,
                Report.of(
                        lead.incarnation(cluster),
                        lead.next(cluster),
                        Heartbeat.builder(250)
                                .takesLinks(true)
                                .takesMeshLinks(!lead.earlierAgents.contains(cluster))
                                .build(),
                        api));
    }

    private void use(ConnectivityDriverType driver) {
        List.of("a", "b")
                .forEach(cluster -> lead.declare(
                        cluster,
                        open -> open.withConnectivity(
                                TestRecords.connectivity(driver, driver.isIstio() ? null : "flat", null, Map.of()))));
    }

    private static Application shop(String labels, String... objects) {
        return read("components: " + List.of(component("front", labels, "", objects), component("api", labels, "")));
    }

    private void publish(Application application, String front, String api) {
        lead.wish(application.wish(++generation));
        lead.sheet("front " + front, "api " + api);
    }

    private void startInA(Application application, boolean proxies) {
        publish(application, "a=1", "a=1");
        lead.settle();
        runs("front", "a", proxies);
        runs("api", "a", proxies);
    }

    private void runs(String component, String cluster, boolean proxy) {
        Copy copy = lead.the(component, cluster);
        lead.report(
                cluster,
                ComponentReport.builder(
                                LeadFixture.APP.component(component),
                                copy.stamp(),
                                copy.generation(),
                                CopyCondition.Available)
                        .readyReplicas(1)
                        .wantedReplicas(1)
                        .podsScheduled(true)
                        .proxies(Map.of("Deployment/" + component, proxy))
                        .build());
        lead.pass(lead.steadyFor());
    }

    @Test
    void clusterThatCannotTakeAPolicyCannotTakeItsPods() {
        publish(shop("", STRICT), "a=1", "c=0.9 b=0.5");

        assertThat(lead.states()).contains("api@b:Preparing");
    }

    @Test
    void trafficRuleKeepsNoPodFromAClusterWithoutIstio() {
        publish(shop("", object("DestinationRule", "host: api")), "a=1", "c=0.9 b=0.5");

        assertThat(lead.states()).contains("api@c:Preparing");
    }

    @ParameterizedTest
    @CsvSource({"true, Serving", "false, Retired"})
    void onlyACopyWithAProxyReplacesOneThatHasIt(boolean proxy, CopyState state) {
        startInA(shop(""), true);
        publish(shop(""), "a=1", "c=1 b=0.9 a=0.1");

        runs("api", "b", proxy);

        assertThat(lead.state("api", "b")).isEqualTo(state);
    }

    @Test
    void failoverTakesAClusterWithoutIstioIfNoOtherIsLeft() {
        startInA(shop(INJECT), true);
        lead.sheet("front a=1 c=0.5", "api a=1 c=0.5");

        lead.silence("a");
        lead.pass(lead.lostAfter().multipliedBy(2));

        assertThat(lead.states()).contains("api@c:Preparing");
    }

    @ParameterizedTest
    @CsvSource({"SERVICE, true", "ISTIO_MULTICLUSTER, false"})
    void componentsStayTogetherIfTheirPodsCannotUseThePath(ConnectivityDriverType driver, boolean proxies) {
        use(driver);
        serve("b", istio(ServedApi.STRICT_MESH));
        startInA(shop(""), proxies);

        publish(shop(""), "a=1", "b=0.9 a=0.1");

        assertThat(lead.decision().choicesOf("api").get(0).why())
                .anyMatch(why -> why.contains(proxies ? "requires mutual TLS" : "has no Istio proxy"));

        assertThat(lead.states()).containsExactlyInAnyOrder("front@a:Serving", "api@a:Serving");
    }

    @Test
    void componentsThatNeedEachOtherLeaveADrainedClusterTogether() {
        use(ConnectivityDriverType.SERVICE);
        startInA(shop(INJECT, STRICT), true);
        lead.sheet("front a=1 b=0.5", "api a=1 b=0.5");

        lead.declare("a", ClusterRegistration::asDraining);
        lead.settle();

        assertThat(lead.states()).containsExactlyInAnyOrder("front@b:Serving", "api@b:Serving");
    }

    @ParameterizedTest
    @CsvSource({"a=1, b=0.9 a=0.1", "b=0.9 a=0.1, a=1"})
    void versionOfAnEarlierReleaseMovesOnlyWhenItIsPublishedAgain(String front, String api) {
        Application now = shop(INJECT, STRICT);
        startInA(ofEarlierRelease(now), true);

        publish(ofEarlierRelease(now), front, api);
        assertThat(lead.states()).containsExactlyInAnyOrder("front@a:Serving", "api@a:Serving");

        publish(now, front, api);
        assertThat(lead.states()).anyMatch(state -> state.endsWith("@b:Preparing"));
    }

    @ParameterizedTest
    @CsvSource({"a, a=1, b=0.9 a=0.1", "a, b=0.9 a=0.1, a=1", "b, a=1, b=0.9 a=0.1"})
    void componentsThatShareAPolicyMoveOnlyBetweenUpgradedAgents(String earlier, String front, String api) {
        lead.earlierAgents.add(earlier);
        startInA(shop(INJECT, STRICT), true);

        publish(shop(INJECT, STRICT), front, api);
        assertThat(lead.states()).containsExactlyInAnyOrder("front@a:Serving", "api@a:Serving");

        lead.earlierAgents.clear();
        lead.pass(lead.steadyFor());

        publish(shop(INJECT, STRICT), front, api);
        assertThat(lead.states()).anyMatch(state -> state.endsWith("@b:Preparing"));
    }

    @Test
    void agentThatWouldNotLabelTheNamespaceIsPassedOver() {
        lead.earlierAgents.add("b");
        serve("b", istio());

        publish(
                read("namespaceLabels: {istio-injection: enabled}, components: "
                        + List.of(component("front", "", ""), component("api", "", ""))),
                "a=1",
                "b=0.9 a=0.1");

        assertThat(lead.states()).contains("api@a:Preparing");
    }
}
