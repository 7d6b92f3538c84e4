package io.qonnect.planner.lead;

import static io.qonnect.planner.lead.SpreadLead.component;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.report.LinkReport;
import io.qonnect.kb.report.Report;
import io.qonnect.planner.connectivity.LinkFixture;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how moves wait for the calls to spread components. All clusters are in one network, and {@code a} is the only site. */
class SpreadCallsTest {
    private static final String AT_SHOPS =
            "spread: {clusters: All}, placement: {clusterAffinity: {labelSelector: {matchLabels: {kind: shop}}}}";
    private static final String TILL = component("till", AT_SHOPS, "till:1");
    private static final ServiceEndpoints READY = LinkFixture.pod("10.0.0.5", "192.0.2.1");

    private final SpreadLead shop = new SpreadLead();
    private final LeadFixture lead = shop.lead();

    @BeforeEach
    void join() {
        shop.join("a", "kind=shop");
        List.of("b", "c", "d").forEach(shop::join);
        List.of("a", "b", "c", "d").forEach(cluster -> shop.declare(cluster, SpreadCallsTest::linked));
    }

    private static ClusterRegistration linked(ClusterRegistration cluster) {
        return cluster.withConnectivity(TestRecords.connectivity(null, "flat", null, Map.of()));
    }

    private void links(String cluster, Map<String, ServiceEndpoints> exports, ServiceRoute... routes) {
        lead.report(
                cluster,
                Report.of(
                        lead.incarnation(cluster),
                        lead.next(cluster),
                        new LinkReport(LeadFixture.APP, List.of(routes), exports, null)));
        lead.drain();
    }

    private void allLast() {
        shop.allAvailable();
        lead.pass(lead.steadyFor().multipliedBy(2));
    }

    private void drain(String cluster) {
        shop.declare(cluster, open -> linked(open).withCordoned(true).withDraining(true));
        allLast();
    }

    private static ServiceRoute runnerUp(String cluster) {
        return new ServiceRoute("api", "api", cluster, "pod addresses", false, false, "b");
    }

    @Test
    void runnerUpInUseDrainsOnlyAfterItsCallersHaveLeft() {
        shop.publish("", List.of(TILL, component("api", "spread: {clusters: 2}", "api:1")), "api b=0.9 c=0.8 d=0.7");
        lead.pass(Duration.ofSeconds(31));
        allLast();
        List.of("b", "c", "d").forEach(cluster -> links(cluster, Map.of("api", READY)));
        links("a", Map.of(), runnerUp("c"));

        drain("c");
        assertThat(lead.states()).contains("api@c:Serving", "api@d:Serving");

        links("a", Map.of(), runnerUp("d"));
        assertThat(lead.states()).contains("api@b:Serving", "api@c:Draining", "api@d:Serving");
    }

    @Test
    void moveAwayFromASiteDoesNotWaitForAServiceThatItOnlyMightCall() {
        shop.publish("", List.of(TILL, component("backend", "", "backend:1")), "backend a=0.9 b=0.8");
        allLast();
        links("a", Map.of(), TestRecords.route("till", "till", "a", ServiceRoute.LOCAL));

        lead.sheet("backend b=0.9 a=0.1");
        allLast();

        assertThat(lead.states()).contains("backend@b:Serving");
    }

    @Test
    void copyFromBeforeTheSitesStaysWhileASiteCallsIt() {
        apiMovesToTheSiteThatCallsIt();
        assertThat(lead.states()).contains("api@a:Serving", "api@b:Serving");

        links("a", Map.of(), TestRecords.route("api", "api", "a", ServiceRoute.LOCAL));
        assertThat(lead.states()).contains("api@a:Serving").doesNotContain("api@b:Serving");
    }

    @Test
    void drainEndsTheCopyFromBeforeTheSitesAlthoughASiteCallsIt() {
        apiMovesToTheSiteThatCallsIt();

        drain("b");

        assertThat(lead.states()).contains("api@a:Serving").doesNotContain("api@b:Serving");
    }

    private void apiMovesToTheSiteThatCallsIt() {
        shop.publish("", List.of(TILL, component("api", "", "api:1")), "api b=0.9");
        allLast();
        links("b", Map.of("api", READY));
        links("a", Map.of(), TestRecords.route("api", "api", "b", "pod addresses"));

        shop.publish("", List.of(TILL, component("api", AT_SHOPS, "api:1")), "api b=0.9");
        lead.pass(Duration.ofSeconds(31));
        allLast();
    }

    @ParameterizedTest
    @ValueSource(strings = {"b", "c"})
    void copyTakesOverASlotOnlyOnceCallersCanSwitchToIt(String called) {
        shop.publish("", List.of(TILL, component("api", "spread: {clusters: 2}", "api:1")), "api b=0.9 c=0.8 d=0.7");
        lead.pass(Duration.ofSeconds(31));
        allLast();
        List.of("b", "c").forEach(cluster -> links(cluster, Map.of("api", READY)));
        links("a", Map.of(), TestRecords.route("api", "api", called, "pod addresses"));

        drain("c");
        assertThat(lead.states()).contains("api@c:Serving", "api@d:Preparing");

        links("d", Map.of("api", READY));
        assertThat(lead.states()).contains("api@d:Serving");
    }

    @Test
    void moveDoesNotWaitForACallerThatUsesAnotherSlotAndHasNoPathToTheNewCopy() {
        shop.publish("", List.of(TILL, component("api", "spread: {clusters: 2}", "api:1")), "api b=0.9 c=0.8 d=0.7");
        shop.declare("d", open -> open.withConnectivity(TestRecords.connectivity(null, "other", null, Map.of())));
        lead.pass(Duration.ofSeconds(31));
        allLast();
        List.of("b", "c").forEach(cluster -> links(cluster, Map.of("api", READY)));
        links("a", Map.of(), TestRecords.route("api", "api", "b", "pod addresses"));

        drain("c");

        assertThat(lead.states()).contains("api@d:Serving");
    }
}
