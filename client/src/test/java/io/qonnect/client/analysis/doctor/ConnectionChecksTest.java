package io.qonnect.client.analysis.doctor;

import static io.qonnect.client.analysis.doctor.ExpectedFinding.ok;
import static io.qonnect.client.analysis.doctor.ExpectedFinding.problem;
import static io.qonnect.client.analysis.doctor.ExpectedFinding.warning;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.client.analysis.doctor.Finding.Area;
import io.qonnect.client.changes.input.ClusterRegistrationEditor;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.CrossAppServiceRef;
import io.qonnect.kb.application.SharedObjectFinder;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.ProbePeers;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.LinkReport;
import io.qonnect.kb.report.NetworkReport;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionChecksTest {
    private static final String FOG = "fog-cost";
    private static final String EDGE = "edge-cost";
    private final Fixture fixture = Fixture.healthy();

    @BeforeEach
    void twoClustersInOneNetwork() {
        declare(FOG, "flat");
        declare(EDGE, "flat");
        report(FOG, "10.1.0.0/24", EDGE, null);
        report(EDGE, "10.2.0.0/24", FOG, null);
    }

    private void declare(String cluster, String network) {
        fixture.put(
                Topics.CLUSTERS,
                cluster,
                ClusterRegistration.open(cluster, Tier.fog, null, null, Map.of(), Map.of())
                        .withConnectivity(TestRecords.connectivity(null, network, null, Map.of())));
        fixture.put(
                Topics.reports(cluster),
                Report.HEARTBEAT_KEY,
                Report.of("i", 2, Heartbeat.builder(1000).takesLinks(true).build()));
    }

    private void report(String cluster, String pods, String to, @Nullable String failure) {
        ProbePeers.Peer peer = TestRecords.peer(to, "pod addresses", "10.2.0.9", 7946);
        List<NetworkReport.Connection> connections =
                List.of(new NetworkReport.Connection(peer, failure == null ? 1.5 : null, 0, failure));
        fixture.put(
                Topics.reports(cluster),
                Report.NETWORK_KEY,
                Report.of("i", 3, new NetworkReport(ServiceEndpoints.NONE, List.of(pods), connections)));
    }

    @Test
    void countsWorkingConnections() {
        assertThat(fixture.complaints()).isEmpty();
        assertThat(fixture.diagnosis().findings()).anySatisfy(ok(Area.connections, "2 of 2", "1.5 to 1.5 ms"));
    }

    @ParameterizedTest
    @CsvSource({
        "load-balancer.class, '', true",
        "load-balancer.source-ranges, 0.0.0.0/0, true",
        "load-balancer.annotation.example.com/scheme, internet-facing, true",
        "load-balancer.annotation.example.com/internal, false, true",
        "load-balancer.annotation.example.com/internal, true, false",
        "load-balancer.annotation.example.com/type, Internal, false",
        "load-balancer.annotation.service.beta.kubernetes.io/aws-load-balancer-scheme, internal, true",
        "load-balancer.source-ranges, 203.0.113.0/24, false"
    })
    void warnsOfLoadBalancersThatAnybodyCanReach(String field, String value, boolean warned) {
        fixture.put(
                Topics.CLUSTERS,
                FOG,
                ClusterRegistrationEditor.apply(
                        ClusterRegistration.open(FOG, Tier.fog, null, null, Map.of(), Map.of()),
                        Map.of("network", "flat", "expose", "load-balancer", field, value)));

        assertThat(fixture.complaints())
                .hasSize(warned ? 1 : 0)
                .allSatisfy(warning(Area.connections, RunbookEntry.OPEN_LOAD_BALANCERS, FOG));
    }

    @ParameterizedTest
    @CsvSource({
        "istio-multicluster, apps/v1, ServiceExport of multicluster.x-k8s.io/v1alpha1",
        "istio, apps/v1, Gateway of gateway.networking.k8s.io/v1",
        "mcs, net.gke.io/v1, ''"
    })
    void namesTheDefinitionsThatADriverLacks(String driver, String served, String missing) {
        for (String cluster : List.of(FOG, EDGE)) {
            ClusterRegistration open =
                    ClusterRegistration.open(cluster, Tier.fog, null, "192.0.2.1", Map.of(), Map.of());
            fixture.put(
                    Topics.CLUSTERS,
                    cluster,
                    ClusterRegistrationEditor.apply(open, Map.of("connectivity", driver, "network", cluster)));
        }
        ServedApi api = TestRecords.servedApi("v1.33.0", Map.of(served, List.of("ServiceExport")));
        fixture.put(
                Topics.reports(FOG),
                Report.HEARTBEAT_KEY,
                Report.of("i", 4, Heartbeat.builder(1000).takesLinks(true).build(), api));

        assertThat(fixture.complaints())
                .hasSize(missing.isEmpty() ? 0 : 1)
                .allSatisfy(finding -> assertThat(finding.found()).containsSubsequence(FOG, driver, missing));
    }

    @Test
    void namesClosedPort() {
        report(FOG, "10.1.0.0/24", EDGE, "no answer within 2 s");

        assertThat(fixture.complaints())
                .satisfiesExactly(
                        problem(Area.connections, RunbookEntry.NOT_CONNECTED, FOG, EDGE, "10.2.0.9", "7946", "2 s"));
    }

    @Test
    void namesOverlappingPodNetworks() {
        report(EDGE, "10.0.0.0/14", FOG, null);

        assertThat(fixture.complaints())
                .map(Finding::found)
                .singleElement()
                .asString()
                .contains("overlap: 10.0.0.0/14 and 10.1.0.0/24.");
    }

    @Test
    void comparesIpv6Ranges() {
        report(FOG, "fd00:10:1::/64", EDGE, null);
        report(EDGE, "fd00:10:2::/64", FOG, null);
        assertThat(fixture.complaints()).isEmpty();

        report(EDGE, "fd00:10::/32", FOG, null);
        assertThat(fixture.complaints())
                .map(Finding::found)
                .singleElement()
                .asString()
                .contains("overlap");
    }

    @Test
    void namesAgentWithoutDrivers() {
        fixture.put(
                Topics.reports(EDGE),
                Report.HEARTBEAT_KEY,
                Report.of("old", 1, Heartbeat.builder(1000).build()));

        assertThat(fixture.complaints())
                .satisfiesExactly(problem(Area.connections, RunbookEntry.NOT_CONNECTED, EDGE, "service", "version"));
    }

    @Test
    void namesCallsWithoutWay() {
        declare(EDGE, "island");
        placeDetailsInFogAndRatingsInEdge(Bookinfo.unconnected());

        assertThat(fixture.complaints())
                .anySatisfy(warning(Area.connections, RunbookEntry.NOT_CONNECTED, FOG, "ratings", EDGE, "expose"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    ratings | {"podSelector": {}}                                                      | edge-cost
                    ratings | {"podSelector": {}, "ingress": [{"from": [{"podSelector": {}}]}]}        | edge-cost
                    ratings | {"podSelector": {"matchLabels": {"app": "ratings"}}}                     | edge-cost
                    details | {"podSelector": {}, "policyTypes": ["Egress"]}                           | fog-cost
                    ratings | {"podSelector": {"matchLabels": {"app": "other"}}}                       |
                    ratings | {"podSelector": {}, "ingress": [{}]}                                     |
                    ratings | {"podSelector": {}, "ingress": [{"from": [{"ipBlock": {"cidr": "x"}}]}]} |
                    ratings | {"podSelector": {}, "policyTypes": ["Egress"]}                           |
                    details | {"podSelector": {}}                                                      |
                    """)
    void namesNetworkPolicyThatDropsCalls(String owner, String spec, @Nullable String dropsIn) throws IOException {
        ObjectNode policy = Json.mapper().createObjectNode().put("kind", "NetworkPolicy");
        policy.putObject("metadata").put("name", "closed");
        policy.set("spec", Json.mapper().readTree(spec));
        placeDetailsInFogAndRatingsInEdge(Bookinfo.unconnected().stream()
                .map(one -> one.name().equals(owner) ? with(one, policy) : one)
                .toList());

        assertThat(fixture.complaints())
                .filteredOn(Finding::area, Area.connections)
                .hasSize(dropsIn == null ? 0 : 1)
                .allSatisfy(warning(
                        Area.connections,
                        RunbookEntry.NOT_CONNECTED,
                        FOG,
                        "ratings",
                        "NetworkPolicy closed",
                        String.valueOf(dropsIn)));
    }

    @Test
    void namesNetworkPolicyThatGoesWithThePodsOfAnotherComponent() {
        ObjectNode policy = Json.mapper().createObjectNode().put("kind", "NetworkPolicy");
        policy.putObject("metadata").put("name", "closed");
        policy.putObject("spec").putObject("podSelector");
        placeDetailsInFogAndRatingsInEdge(SharedObjectFinder.resolve(Bookinfo.unconnected().stream()
                .map(one -> one.name().equals("details") ? with(one, policy) : one)
                .toList()));

        assertThat(fixture.complaints())
                .anySatisfy(warning(Area.connections, RunbookEntry.NOT_CONNECTED, "NetworkPolicy closed", EDGE));
    }

    private static ComponentSpec with(ComponentSpec component, JsonNode object) {
        List<JsonNode> manifests = new ArrayList<>(component.manifests());
        manifests.add(object);
        return ComponentSpec.builder(component.name(), 1, Bookinfo.REQUEST)
                .tiers(component.tiers())
                .manifests(manifests)
                .build();
    }

    private void placeDetailsInFogAndRatingsInEdge(List<ComponentSpec> components) {
        fixture.put(
                Topics.APPLICATIONS,
                Bookinfo.KEY.toString(),
                new SpecBuilder().components(components).wish(Bookinfo.KEY, 3));
        ObjectNode decision = Json.mapper().valueToTree(Bookinfo.decision(Fixture.copy("details", CopyState.Serving)));
        decision.put("seq", 2).put("generation", 3).put("term", "t5");
        decision.withArray("choices")
                .addObject()
                .put("component", "ratings")
                .put("cluster", EDGE)
                .putArray("why");
        fixture.put(Topics.DECISIONS, Bookinfo.KEY.toString(), decision);
    }

    @ParameterizedTest
    @CsvSource({"bank, false, true", "bookinfo, false, true", "bank, true, false", "elsewhere, false, false"})
    void namesALinkBetweenTenantsThatNeedsNoConsent(String tenant, boolean needsConsent, boolean named) {
        fixture.put(Topics.TENANTS, tenant, Tenant.builder(tenant, 1).build());
        ComponentSpec caller = Bookinfo.unconnected()
                .get(0)
                .withForeignServices(List.of(new CrossAppServiceRef(new AppKey("bank", "ledger"), "db")));
        Wish wish = new SpecBuilder().component(caller).wish(Bookinfo.KEY, 3);
        fixture.put(
                Topics.APPLICATIONS,
                Bookinfo.KEY.toString(),
                wish.withSpec(wish.wanted()
                        .orElseThrow()
                        .withCallsNeedingConsent(needsConsent ? List.of("db.bank") : List.of())));

        assertThat(fixture.complaints())
                .filteredOn(Finding::runbook, RunbookEntry.LINK_KEPT)
                .hasSize(named ? 1 : 0)
                .allSatisfy(warning(Area.connections, RunbookEntry.LINK_KEPT, "bookinfo", "db.bank"));
    }

    @Test
    void sitesThatDoNotReachAClusterAreOneFinding() {
        List<Copy> copies = new ArrayList<>(List.of(Fixture.copy("details", CopyState.Serving)));
        for (String site : List.of(EDGE, "edge-energy")) {
            declare(site, "flat");
            report(site, "10.2.0.0/24", FOG, "no answer within 2 s");
            copies.add(Copy.builder("ratings", site, CopyState.Serving, new Stamp(Fixture.EPOCH, 1))
                    .slotId(Slot.site("ratings", site).id())
                    .build());
        }
        fixture.decide(copies, List.of());

        assertThat(fixture.complaints())
                .filteredOn(Finding::area, Area.connections)
                .satisfiesExactly(problem(
                        Area.connections,
                        RunbookEntry.NOT_CONNECTED,
                        FOG,
                        "edge-cost, edge-energy",
                        "10.2.0.9",
                        "7946"));
    }

    @Test
    void callsThatGoToTheRunnerUpAreOneFinding() {
        ServiceRoute switched =
                new ServiceRoute("details", "details", "fog-energy", "pod addresses", false, false, FOG);
        for (String caller : List.of(EDGE, "edge-energy", FOG)) {
            fixture.put(
                    Topics.reports(caller),
                    Report.LINKS_KEY + Bookinfo.KEY,
                    Report.of("i", 4, new LinkReport(Bookinfo.KEY, List.of(switched), Map.of(), null)));
        }

        assertThat(fixture.complaints())
                .filteredOn(Finding::area, Area.connections)
                .satisfiesExactly(warning(Area.connections, RunbookEntry.NOT_CONNECTED, "edge-cost, edge-energy", FOG));
    }
}
