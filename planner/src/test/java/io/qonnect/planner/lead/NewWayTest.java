package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.CrossAppServiceRef;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.ConnectivityDriverType;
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
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests moves that wait until the new route works. The component front runs in cluster a and calls the component back
 * in b, through a load balancer.
 */
class NewWayTest {
    private static final AppKey OTHER = AppKey.parse("other");
    private static final Endpoint POD = Endpoint.of("10.0.0.5", Map.of("http", 9080));
    private static final ServiceEndpoints PENDING = ServiceEndpoints.of(List.of(POD), List.of());
    private static final ServiceEndpoints BALANCED =
            ServiceEndpoints.of(List.of(POD), List.of(Endpoint.of("192.0.2.7", Map.of("http", 20001))));

    private final LeadFixture lead = new LeadFixture();
    private ComponentSpec front = Bookinfo.component("front", Tier.edge);
    private ComponentSpec back = Bookinfo.component("back", Tier.edge);
    private long generation;

    @BeforeEach
    void frontCallsBack() {
        for (String cluster : List.of("a", "b", "c")) {
            lead.cluster(cluster);
            declare(cluster, ConnectivityDriverType.SERVICE, ServiceExposureMode.LOAD_BALANCER);
        }
        place("front a=0.9", "back b=0.9");
        lead.settle();
        links("b", BALANCED);
        links("a", null, route("b", false));
    }

    private void declare(String cluster, ConnectivityDriverType driver, @Nullable ServiceExposureMode expose) {
        lead.declare(cluster, open -> open.withConnectivity(TestRecords.connectivity(driver, null, expose, Map.of())));
    }

    private void place(String... sheet) {
        lead.wish(ShopWishes.wish(
                new SpecBuilder().component(front).component(back).only(Objective.energy), ++generation));
        lead.sheet(sheet);
    }

    /** Chooses other clusters, and lets every copy be Available for long enough to take over. */
    private void move(String... sheet) {
        place(sheet);
        lead.decision().copies().forEach(copy -> lead.says(copy.component(), copy.cluster(), CopyCondition.Available));
        lead.pass(lead.steadyFor().multipliedBy(2));
    }

    private void moveBack() {
        move("front a=0.9", "back c=0.9 b=0.5");
    }

    private void moveFront() {
        move("front c=0.9 a=0.5", "back b=0.9");
    }

    private static ServiceRoute route(String to, boolean empty) {
        return new ServiceRoute("back", "back", to, "load balancer", empty, false, null);
    }

    private void links(String cluster, @Nullable ServiceEndpoints seen, ServiceRoute... routes) {
        report(
                cluster,
                new LinkReport(LeadFixture.APP, List.of(routes), seen == null ? Map.of() : Map.of("back", seen), null));
    }

    private void report(String cluster, LinkReport links) {
        lead.report(cluster, Report.of(lead.incarnation(cluster), lead.next(cluster), links));
        lead.drain();
    }

    private void entry(String cluster, String... addresses) {
        ObjectNode report = Json.mapper()
                .valueToTree(ComponentReport.builder(
                                LeadFixture.APP.component("front"),
                                lead.the("front", cluster).stamp(),
                                generation,
                                CopyCondition.Available)
                        .podsScheduled(true)
                        .readyReplicas(1)
                        .wantedReplicas(1)
                        .build());
        report.putObject("entries").putPOJO("Service/front", List.of(addresses));
        lead.report(
                cluster, Json.tryRead(Json.bytes(report), ComponentReport.class).orElseThrow());
    }

    private void moveFrontWithEntry(String... oldAddresses) {
        links("c", null, route("b", false));
        place("front c=0.9 a=0.5", "back b=0.9");
        entry("a", oldAddresses);
        entry("c");
        lead.pass(lead.steadyFor().multipliedBy(2));
    }

    private void lose(String cluster) {
        lead.silence(cluster);
        lead.pass(lead.lostAfter());
    }

    /** Moves back to c, and loses front's cluster before that cluster has switched. */
    private void loseCallerDuringMove() {
        links("c", BALANCED);
        moveBack();
        lose("a");
    }

    @Test
    void providerWaitsForAddressOfItsLoadBalancer() {
        moveBack();
        links("c", PENDING);
        assertThat(lead.states()).contains("back@b:Serving", "back@c:Preparing");
        assertThat(lead.the("back", "c").reason()).contains("calls from a to back would fail", "in c has no address");

        links("c", BALANCED);
        assertThat(lead.states()).contains("back@b:Serving", "back@c:Serving");

        links("a", null, route("c", false));
        assertThat(lead.states()).contains("back@b:Draining", "back@c:Serving");
    }

    /** The agent may report the lost endpoints before it reports the copy as not Available. */
    @Test
    void providerStillWaitsWhenTheOldPodsLoseTheirEndpointsForAMoment() {
        moveBack();
        links("c", PENDING);

        links("b", ServiceEndpoints.NONE);
        lead.hasReady("back", "b", 0);
        lead.pass(lead.steadyFor());

        assertThat(lead.states()).contains("back@b:Serving", "back@c:Preparing");
    }

    @Test
    void callerStillWaitsWhenItsProviderLosesItsEndpointsForAMoment() {
        moveFront();

        links("b", ServiceEndpoints.NONE);
        links("a", null, route("b", true));
        lead.pass(lead.steadyFor());

        assertThat(lead.states()).contains("front@a:Serving", "front@c:Preparing");
    }

    @Test
    void givesMoveUpAtStartDeadlineWithReason() {
        links("c", PENDING);
        moveBack();
        lead.pass(lead.startDeadline());

        assertThat(lead.states()).contains("back@b:Serving", "back@c:Retired");
        assertThat(lead.the("back", "c").reason()).contains("given up", "in c has no address");
    }

    @Test
    void oldProviderServesUntilLoadBalancerAcceptsCaller() {
        links("b", ServiceEndpoints.of(List.of(POD), List.of(Endpoint.of("192.0.2.6", Map.of("http", 20001)))));
        links("c", BALANCED);
        moveBack();
        links("a", ServiceEndpoints.NONE.withClosed(List.of("192.0.2.7")), route("c", false));
        assertThat(lead.states()).contains("back@b:Serving", "back@c:Serving");

        links("a", null, route("c", false));
        assertThat(lead.states()).contains("back@b:Draining");
    }

    @Test
    void oldProviderServesUntilCallerHasImportedNewOne() {
        List.of("a", "b", "c").forEach(cluster -> declare(cluster, ConnectivityDriverType.MCS, null));
        links("a", ServiceEndpoints.NONE.withClusterSet(List.of("id-b"), null), route("b", false));
        moveBack();
        links("a", ServiceEndpoints.NONE.withClusterSet(List.of("id-b"), null), route("c", false));
        assertThat(lead.states()).contains("back@b:Serving", "back@c:Serving");

        links("a", ServiceEndpoints.NONE.withClusterSet(List.of("id-b", "id-c"), null), route("c", false));
        assertThat(lead.states()).contains("back@b:Draining");
    }

    @Test
    void givesMoveUpIfCallerNeverSwitches() {
        links("c", BALANCED);
        moveBack();
        lead.pass(lead.startDeadline().plusSeconds(1));

        assertThat(lead.states()).contains("back@b:Serving", "back@c:Retired");
        assertThat(lead.the("back", "c").reason()).contains("a has not applied its newest links");
    }

    @Test
    void callerWaitsForEndpointsInItsNewCluster() {
        moveFront();
        assertThat(lead.states()).contains("front@a:Serving", "front@c:Preparing");

        links("c", null, route("b", true));
        assertThat(lead.state("front", "c")).isEqualTo(CopyState.Preparing);

        links("c", null, route("b", false));
        assertThat(lead.states()).contains("front@a:Draining", "front@c:Serving");
    }

    @Test
    void waitsForNothingThatOldCopyLacks() {
        links("b", PENDING);
        links("a", null, route("b", true));
        lead.pass(lead.blip());
        move("front b=0.9 a=0.5", "back c=0.9 b=0.5");

        assertThat(lead.states()).contains("front@b:Serving", "back@c:Serving");
    }

    @Test
    void missingWayHoldsOnlyCallThatIsKnown() {
        declare("c", ConnectivityDriverType.MCS, null);
        moveFront();

        assertThat(lead.state("front", "c")).isEqualTo(CopyState.Serving);
    }

    @Test
    void missingWayHoldsCallThatManifestsMention() {
        ((ObjectNode) front.manifests().get(2).at("/spec/template/spec/containers/0"))
                .putArray("args")
                .add("http://back:9080");
        declare("c", ConnectivityDriverType.MCS, null);
        moveFront();

        assertThat(lead.state("front", "c")).isEqualTo(CopyState.Preparing);
        assertThat(lead.the("front", "c").reason()).contains("c has the driver mcs");
    }

    @Test
    void failoverNeverWaits() {
        lead.sheet("front a=0.9", "back b=0.9 c=0.5");
        lead.silence("b");
        lead.pass(lead.lostAfter());
        lead.says("back", "c", CopyCondition.Available);

        assertThat(lead.state("back", "c")).isEqualTo(CopyState.Serving);
    }

    @Test
    void oldProviderServesALostCallerForOneProgressDeadline() {
        loseCallerDuringMove();
        lead.pass(lead.progressDeadline().dividedBy(2));
        assertThat(lead.states()).contains("front@a:Stranded", "back@b:Serving", "back@c:Serving");

        lead.pass(lead.progressDeadline().dividedBy(2));
        assertThat(lead.states()).contains("back@b:Draining", "back@c:Serving");
    }

    @Test
    void oldProviderServesUntilAReturnedCallerHasSwitched() {
        loseCallerDuringMove();
        lead.heal("a");
        assertThat(lead.states()).contains("front@a:Serving", "back@b:Serving");

        links("a", null, route("c", false));
        assertThat(lead.states()).contains("back@b:Draining", "back@c:Serving");
    }

    @Test
    void oldProviderServesALostCallerOnlyUntilThatIsReplaced() {
        loseCallerDuringMove();
        lead.sheet("front a=0.9 c=0.5", "back c=0.9 b=0.5");
        assertThat(lead.states()).contains("front@c:Preparing", "back@b:Serving");

        lead.says("front", "c", CopyCondition.Available);
        assertThat(lead.states()).contains("front@c:Serving", "back@b:Draining");
    }

    @Test
    void oldProviderServesALostCallerOfAnotherApplicationForOneProgressDeadline() {
        lead.cluster("d");
        links("d", null, new ServiceRoute("back", "back", "b", "load balancer", false, true, null));
        links("c", BALANCED);
        moveBack();
        lose("d");
        links("a", null, route("c", false));
        assertThat(lead.state("back", "b")).isEqualTo(CopyState.Serving);

        lead.pass(lead.progressDeadline());
        assertThat(lead.state("back", "b")).isEqualTo(CopyState.Draining);
    }

    @Test
    void newVersionsDoNotExtendTheWaitForALostCaller() {
        loseCallerDuringMove();
        lead.pass(lead.progressDeadline().dividedBy(2));
        moveBack();
        lead.pass(lead.progressDeadline().dividedBy(2));

        assertThat(lead.state("back", "c")).isEqualTo(CopyState.Serving);
        assertThat(lead.state("back", "b")).isNotEqualTo(CopyState.Serving);
    }

    @Test
    void callerThatWasLostLongAgoHoldsNoMove() {
        lose("a");
        lead.pass(lead.progressDeadline());
        links("c", BALANCED);
        moveBack();

        assertThat(lead.state("back", "c")).isEqualTo(CopyState.Serving);
        assertThat(lead.state("back", "b")).isNotEqualTo(CopyState.Serving);
    }

    @Test
    void entryWaitsForAddress() {
        moveFrontWithEntry("198.51.100.1");
        assertThat(lead.states()).contains("front@a:Serving", "front@c:Preparing");
        assertThat(lead.the("front", "c").reason()).endsWith("Service front has no address in c");

        entry("c", "198.51.100.2");
        assertThat(lead.states()).contains("front@a:Draining", "front@c:Serving");
    }

    @Test
    void entryThatNeverHadAddressDoesNotWait() {
        moveFrontWithEntry();

        assertThat(lead.state("front", "c")).isEqualTo(CopyState.Serving);
    }

    @Test
    void oldProviderServesUntilOtherApplicationHasSwitched() {
        lead.cluster("d");
        declare("d", ConnectivityDriverType.SERVICE, null);
        links("d", null, new ServiceRoute("back", "back", "b", "load balancer", false, true, null));
        links("c", BALANCED);
        moveBack();
        links("a", null, route("c", false));
        assertThat(lead.state("back", "b")).isEqualTo(CopyState.Serving);

        links("d", null, new ServiceRoute("back", "back", "c", "load balancer", false, true, null));
        assertThat(lead.state("back", "b")).isEqualTo(CopyState.Draining);
    }

    @Test
    void callerWaitsForServiceOfOtherApplication() {
        front = front.withForeignServices(List.of(new CrossAppServiceRef(OTHER, "api")));
        LinkReport linked = new LinkReport(
                OTHER,
                List.of(new ServiceRoute("api", "api", "b", "load balancer", false, true, null)),
                Map.of(),
                null);
        report("a", linked);
        links("c", null, route("b", false));
        moveFront();
        assertThat(lead.the("front", "c").reason()).contains("to api.other would fail");

        report("c", linked);
        lead.pass(Duration.ofSeconds(2));
        assertThat(lead.state("front", "c")).isEqualTo(CopyState.Serving);
    }

    @Test
    void lastReportOfRemovedClusterHoldsNoMove() {
        lead.cluster("d");
        links("d", null, new ServiceRoute("back", "back", "b", "load balancer", false, true, null));
        lead.hush("d");
        lead.remove("d");
        links("c", BALANCED);
        moveBack();
        links("a", null, route("c", false));

        assertThat(lead.state("back", "b")).isEqualTo(CopyState.Draining);
    }

    @Test
    void serviceThatNewVersionDropsHoldsNoMove() {
        back = back.withManifests(back.manifests().subList(2, 3));
        moveBack();

        assertThat(lead.state("back", "c")).isEqualTo(CopyState.Serving);
        assertThat(lead.state("back", "b")).isNotEqualTo(CopyState.Serving);
    }

    @Test
    void copyWithoutReplicasWaitsForNoEndpoints() {
        back = ComponentSpec.builder("back", 0, back.request())
                .tiers(back.tiers())
                .affinity(back.affinity())
                .manifests(back.manifests())
                .build();
        moveBack();
        assertThat(lead.state("back", "c")).as("an autoscaler wants a pod").isEqualTo(CopyState.Preparing);

        Stamp stamp = lead.the("back", "c").stamp();
        lead.report(
                "c",
                ComponentReport.builder(LeadFixture.APP.component("back"), stamp, generation, CopyCondition.Available)
                        .podsScheduled(true)
                        .build());

        assertThat(lead.state("back", "c")).isEqualTo(CopyState.Serving);
        assertThat(lead.state("back", "b")).isNotEqualTo(CopyState.Serving);
    }

    @Test
    void reasonOfCallerQuotesNoErrorOfAnotherNamespace() {
        front = front.withForeignServices(List.of(new CrossAppServiceRef(OTHER, "api")));
        report(
                "a",
                new LinkReport(
                        OTHER,
                        List.of(new ServiceRoute("api", "api", "b", "load balancer", false, true, null)),
                        Map.of(),
                        null));
        report("c", new LinkReport(OTHER, List.of(), Map.of(), "Service payroll exceeds the quota"));
        links("c", null, route("b", false));
        moveFront();

        assertThat(lead.the("front", "c").reason())
                .contains("to api.other would fail")
                .doesNotContain("payroll");
    }

    @Test
    void reasonOfProviderNamesNoClusterOfAnotherApplication() {
        lead.cluster("island");
        declare("island", ConnectivityDriverType.MCS, null);
        links("island", null, new ServiceRoute("back", "back", "b", "load balancer", false, true, null));
        links("c", BALANCED);
        moveBack();
        links("a", null, route("c", false));
        lead.pass(Duration.ofMinutes(30));

        assertThat(lead.the("back", "b").reason() + lead.the("back", "c").reason())
                .contains("calls from another application")
                .doesNotContain("island");
    }

    @Test
    void aCopyLeavesASiteWhoseServiceItIsNotKnownToCall() {
        back = back.withSpread(Spread.all(List.of()))
                .withAffinity(ClusterAffinity.of(List.of("a"), Map.of(), List.of()));
        place("front a=0.9", "back");
        lead.settle();
        links("a", null, TestRecords.route("back", "back", "a", ServiceRoute.LOCAL));

        move("front c=0.9 a=0.5", "back");

        assertThat(lead.state("front", "c")).isEqualTo(CopyState.Serving);
    }
}
