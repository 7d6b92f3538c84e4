package io.qonnect.planner.output;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.CrossAppServiceRef;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ProbePeers;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.LinkReport;
import io.qonnect.kb.report.NetworkReport;
import io.qonnect.kb.report.Report;
import io.qonnect.planner.connectivity.LinkFixture;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Over a hundred sites call a provider in the clusters {@code east} and {@code west}. */
class SiteLinksTest {
    private static final String KEY = Links.KEY + Bookinfo.KEY;
    private static final List<String> PROVIDERS = List.of("east", "west");
    private static final List<String> SITES =
            IntStream.range(0, 110).mapToObj(number -> "shop-" + number).toList();
    private static final String SITE = SITES.get(0);

    /** The newest record of each cluster and key. */
    private final Map<List<String>, NetworkingOutputRecord> topics = new HashMap<>();

    private LinkReconciler links = lead(List.of());

    @BeforeEach
    void firstPlacement() {
        written();
    }

    /** Returns a lead that has read everything, except the reports of some clusters. */
    private LinkReconciler lead(List<String> unread) {
        LinkReconciler lead = new LinkReconciler();
        topics.values().forEach(record -> lead.onTail(record.cluster(), record.recordKey(), record.value()));
        Stream.of(PROVIDERS, SITES, List.of("spare")).flatMap(List::stream).forEach(cluster -> {
            lead.onRegistration(cluster, registration(cluster, Map.of()));
            if (!unread.contains(cluster)) {
                lead.report(
                        cluster,
                        Report.of(
                                "i", 1, Heartbeat.builder(1000).takesLinks(true).build()));
                lead.report(cluster, network());
                lead.onCaughtUp(cluster);
            }
        });
        PROVIDERS.forEach(cluster -> lead.report(cluster, exports("10.2.0." + (1 + PROVIDERS.indexOf(cluster)))));
        lead.onWish(new SpecBuilder()
                .component(Bookinfo.component("productpage", Tier.edge).withSpread(Spread.all(List.of())))
                .component(Bookinfo.component("reviews", Tier.cloud).withSpread(Spread.over(2, null)))
                .wish(Bookinfo.KEY, 1));
        lead.onDecision(decision(new Stamp(5, 1), new Stamp(5, 1)));
        return lead;
    }

    private static ClusterRegistration registration(String cluster, Map<String, String> distances) {
        return ClusterRegistration.open(cluster, Tier.edge, null, null, Map.of(), Map.of())
                .withConnectivity(TestRecords.connectivity(null, "flat", null, distances));
    }

    private static Decision decision(Stamp stamp, Stamp ofCommands) {
        Decision decision = LinkFixture.decision(Stream.concat(
                        Stream.of("reviews@east:Serving", "reviews#2@west:Serving"),
                        SITES.stream().map(site -> "productpage#site@" + site + ":Serving"))
                .toArray(String[]::new));
        ObjectNode json = Json.mapper().valueToTree(decision);
        json.put("epoch", stamp.epoch()).put("seq", stamp.seq());
        json.withObject("/copies/0").set("stamp", Json.mapper().valueToTree(ofCommands));
        return Json.tryRead(Json.bytes(json), Decision.class).orElseThrow();
    }

    private static Report exports(String address) {
        return Report.of(
                "i",
                2,
                new LinkReport(
                        Bookinfo.KEY, List.of(), Map.of("reviews", LinkFixture.pod(address, "192.0.2.2")), null));
    }

    /** Returns a report with the round-trip times to the providers; a negative time is a failure. */
    private static Report network(double... millis) {
        List<NetworkReport.Connection> connections = IntStream.range(0, millis.length)
                .mapToObj(i -> new NetworkReport.Connection(
                        TestRecords.peer(PROVIDERS.get(i), "pod addresses", "10.9.0.1", 7946),
                        millis[i] < 0 ? null : millis[i],
                        0,
                        millis[i] < 0 ? "no answer" : null))
                .toList();
        return Report.of("i", 3, new NetworkReport(LinkFixture.pod("10.9.0.1", "192.0.2.9"), List.of(), connections));
    }

    /** Writes all pending records to the topics, and returns them. */
    private List<NetworkingOutputRecord> written() {
        List<NetworkingOutputRecord> records = links.next(Integer.MAX_VALUE);
        for (NetworkingOutputRecord record : records) {
            topics.put(List.of(record.cluster(), record.recordKey()), record);
            links.onTail(record.cluster(), record.recordKey(), record.value());
        }
        return records;
    }

    private <T> T read(String cluster, String key, Class<T> type) {
        return Json.tryRead(
                        Objects.requireNonNull(Objects.requireNonNull(topics.get(List.of(cluster, key)))
                                .value()),
                        type)
                .orElseThrow();
    }

    private String target(String site) {
        return read(site, KEY, Links.class).routes().get(0).cluster();
    }

    private String targetAfter(double... millis) {
        links.report(SITE, network(millis));
        assertThat(written()).allMatch(record -> record.cluster().equals(SITE));
        return target(SITE);
    }

    @Test
    void dividesCallersBetweenEquallyNearProviders() {
        SITES.forEach(site -> links.report(site, network(0.3, 1.4)));

        assertThat(written()).isEmpty();
        assertThat(SITES.stream().filter(site -> target(site).equals("east")).count())
                .isBetween(40L, 70L);
    }

    @Test
    void rewritesNothingAfterADecisionThatChangesNoLink() {
        links.onDecision(decision(new Stamp(5, 2), new Stamp(5, 2)));

        assertThat(written()).isEmpty();
    }

    @Test
    void stampsAChangedRecordWithTheNewestDecision() {
        links.onDecision(decision(new Stamp(5, 2), new Stamp(5, 1)));
        links.report("west", exports("10.2.0.9"));

        assertThat(written()).hasSameSizeAs(SITES);
        assertThat(read(SITE, KEY, Links.class).stamp()).isEqualTo(new Stamp(5, 2));
    }

    @Test
    void newLeadRewritesNothingUntilItStartsOrStopsAProvider() {
        links = lead(List.of());
        links.onDecision(decision(new Stamp(6, 1), new Stamp(5, 1)));
        assertThat(written()).isEmpty();

        links.onDecision(decision(new Stamp(6, 2), new Stamp(6, 2)));
        written();
        assertThat(read(SITE, KEY, Links.class).stamp()).isEqualTo(new Stamp(6, 2));
    }

    @Test
    void doesNotTrustARecordThatTheAgentHasDroppedAsStale() {
        Links stale = read(SITE, KEY, Links.class);
        links.onDecision(decision(new Stamp(5, 2), new Stamp(5, 1)));
        links.report("west", exports("10.2.0.9"));
        written();

        links.onTail(SITE, KEY, Json.bytes(stale));
        links.report("west", exports("10.2.0.2"));
        written();

        assertThat(read(SITE, KEY, Links.class)).isEqualTo(stale.withStamp(new Stamp(5, 2)));
    }

    @Test
    void followsARealChangeOfDistanceButNoNoise() {
        assertThat(targetAfter(20, 60)).isEqualTo("east");
        assertThat(targetAfter(60, 20)).isEqualTo("west");
        // whichever cluster the hash prefers, one of these rounds straddles the tolerance in its favour
        for (boolean eastIsNearer : List.of(true, false)) {
            targetAfter(eastIsNearer ? 20 : 60, eastIsNearer ? 60 : 20);
            for (double other : List.of(23.0, 28.0, 23.0, 28.0)) {
                assertThat(targetAfter(eastIsNearer ? 20 : other, eastIsNearer ? other : 20))
                        .isEqualTo(eastIsNearer ? "east" : "west");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"20, 60, 20, 24", "60, 20, 24, 20", "20, 60, -1, 60", "60, 20, 60, -1"})
    void newLeadKeepsTheChoiceOfTheLastOne(double east, double west, double eastNow, double westNow) {
        targetAfter(east, west);

        links = lead(List.of());
        links.report(SITE, network(eastNow, westNow));

        assertThat(written()).isEmpty();
    }

    @Test
    void followsADeclaredDistance() {
        assertThat(targetAfter(20, 60)).isEqualTo("east");

        links.onRegistration("west", registration("west", Map.of(SITE, "1 ms")));
        written();

        assertThat(target(SITE)).isEqualTo("west");
    }

    @Test
    void plansNothingWhenASiteConfirmsItsRoutes() {
        links.report(
                SITE,
                Report.of(
                        "i",
                        4,
                        new LinkReport(
                                Bookinfo.KEY, read(SITE, KEY, Links.class).routes(), Map.of(), null)));

        assertThat(links.hasPendingWork()).isFalse();
    }

    @Test
    void siteWithUnreadReportsKeepsItsRecordAndHoldsUpNoOther() {
        links = lead(List.of(SITE));
        links.report("west", exports("10.2.0.9"));

        assertThat(written())
                .extracting(NetworkingOutputRecord::cluster)
                .containsExactlyInAnyOrderElementsOf(SITES.subList(1, SITES.size()));
    }

    @Test
    void providersKeepTheirExportsWhileNoSiteIsRead() {
        links = lead(SITES);

        assertThat(written()).isEmpty();
    }

    @Test
    void sitesProbeOnlyProvidersAndMoreSlowlyWhenMany() {
        assertThat(read(SITE, ProbePeers.KEY, ProbePeers.class).peers())
                .extracting(ProbePeers.Peer::cluster)
                .isEqualTo(PROVIDERS);
        assertThat(read("east", ProbePeers.KEY, ProbePeers.class).peers())
                .extracting(ProbePeers.Peer::cluster)
                .containsExactly("spare", "west");
        assertThat(read(SITE, KEY, Links.class).runnersUp().get(0).probeSeconds())
                .isEqualTo(2);
    }

    @Test
    void siteThatGetsAnotherComponentIsProbedAgain() {
        links.onDecision(LinkFixture.decision(Stream.concat(
                        Stream.of("reviews@east:Serving", "reviews#2@" + SITE + ":Serving"),
                        SITES.stream().map(site -> "productpage#site@" + site + ":Serving"))
                .toArray(String[]::new)));
        written();

        assertThat(read(SITES.get(1), ProbePeers.KEY, ProbePeers.class).peers())
                .extracting(ProbePeers.Peer::cluster)
                .containsExactly("east", SITE);
    }

    @Test
    void sitesProbeTheProvidersThatOnlyTheirBaselineCalls() {
        AppKey stock = AppKey.parse("stock");
        ObjectNode placed = Json.mapper().valueToTree(LinkFixture.decision("ratings@spare:Serving"));
        placed.put("application", stock.toString());
        links.onDecision(Json.tryRead(Json.bytes(placed), Decision.class).orElseThrow());
        written();

        links.onBaseline(
                Bookinfo.KEY,
                new SpecBuilder()
                        .component(Bookinfo.component("productpage", Tier.edge)
                                .withSpread(Spread.all(List.of()))
                                .withForeignServices(List.of(new CrossAppServiceRef(stock, "ratings"))))
                        .wish(Bookinfo.KEY, 0));
        written();
        assertThat(read(SITE, ProbePeers.KEY, ProbePeers.class).peers())
                .extracting(ProbePeers.Peer::cluster)
                .containsExactly("east", "spare", "west");

        links.onBaseline(Bookinfo.KEY, null);
        written();
        assertThat(read(SITE, ProbePeers.KEY, ProbePeers.class).peers())
                .extracting(ProbePeers.Peer::cluster)
                .isEqualTo(PROVIDERS);
    }
}
