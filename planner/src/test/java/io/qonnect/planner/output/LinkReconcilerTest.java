package io.qonnect.planner.output;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.CrossAppServiceRef;
import io.qonnect.kb.application.ExternalEndpoint;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.ProbePeers;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.LinkReport;
import io.qonnect.kb.report.Report;
import io.qonnect.planner.connectivity.LinkFixture;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LinkReconcilerTest {
    private static final String KEY = "links:bookinfo/bookinfo";
    private final LinkReconciler links = new LinkReconciler();

    @BeforeEach
    void callerInAAndProviderInB() {
        join(links);
        links.onWish(new SpecBuilder().components(Bookinfo.unconnected()).wish(Bookinfo.KEY, 1));
        links.onDecision(LinkFixture.decision("productpage@a:Serving", "reviews@b:Serving"));
        reviewsAt("10.2.0.5");
    }

    private static void join(LinkReconciler links) {
        for (String cluster : List.of("a", "b")) {
            links.onRegistration(
                    cluster,
                    ClusterRegistration.open(cluster, Tier.fog, null, null, Map.of(), Map.of())
                            .withConnectivity(TestRecords.connectivity(null, "flat", null, Map.of())));
            links.report(cluster, heartbeat(true));
            links.onCaughtUp(cluster);
        }
    }

    private static Report heartbeat(boolean takesLinks) {
        return Report.of("i", 1, Heartbeat.builder(1000).takesLinks(takesLinks).build());
    }

    private void heartbeat(String cluster, boolean takesLinks) {
        links.report(cluster, heartbeat(takesLinks));
    }

    private void reviewsAt(String address) {
        links.report(
                "b",
                Report.of(
                        "i",
                        2,
                        new LinkReport(
                                Bookinfo.KEY,
                                List.of(),
                                Map.of("reviews", LinkFixture.pod(address, "192.0.2.2")),
                                null)));
    }

    private List<NetworkingOutputRecord> next() {
        return links.next(100).stream()
                .filter(record -> record.recordKey().equals(KEY))
                .toList();
    }

    private static String text(NetworkingOutputRecord record) {
        return record.cluster() + " "
                + (record.value() == null ? "tombstone" : new String(record.value(), StandardCharsets.UTF_8));
    }

    private void readBack(List<NetworkingOutputRecord> records) {
        records.forEach(record -> links.onTail(record.cluster(), record.recordKey(), record.value()));
    }

    @Test
    void followsPodWithoutDecision() {
        readBack(next());
        assertThat(next()).isEmpty();

        reviewsAt("10.2.0.6");

        assertThat(next())
                .extracting(LinkReconcilerTest::text)
                .singleElement()
                .asString()
                .startsWith("a ")
                .contains("10.2.0.6");
    }

    @Test
    void sendsNothingAgainWhenOwnRecordsComeBackLate() {
        List<NetworkingOutputRecord> first = next();
        reviewsAt("10.2.0.6");
        List<NetworkingOutputRecord> second = next();

        readBack(first);
        readBack(second);

        assertThat(next()).isEmpty();
    }

    @Test
    void overwritesLateRecordOfFormerLead() {
        List<NetworkingOutputRecord> old = next();
        readBack(old);
        reviewsAt("10.2.0.6");
        readBack(next());

        readBack(old);

        assertThat(next())
                .extracting(LinkReconcilerTest::text)
                .singleElement()
                .asString()
                .contains("10.2.0.6");
    }

    @Test
    void keepsLinksWhileTheDecidedWishIsCompactedAway() {
        List<NetworkingOutputRecord> sent = next();
        LinkReconciler restarted = new LinkReconciler();
        join(restarted);
        sent.forEach(record -> restarted.onTail(record.cluster(), record.recordKey(), record.value()));

        restarted.onWish(new SpecBuilder()
                .components(Bookinfo.unconnected().subList(0, 1))
                .wish(Bookinfo.KEY, 2));
        restarted.onDecision(LinkFixture.decision("productpage@a:Serving", "reviews@b:Serving"));

        assertThat(restarted.next(100))
                .extracting(NetworkingOutputRecord::recordKey)
                .doesNotContain(KEY);
    }

    @Test
    void keepsLinksUntilADeletionThatReplacedTheDecidedWishIsDecided() {
        List<NetworkingOutputRecord> sent = next();
        LinkReconciler restarted = new LinkReconciler();
        join(restarted);
        sent.forEach(record -> restarted.onTail(record.cluster(), record.recordKey(), record.value()));

        restarted.onWish(Wish.builder(Bookinfo.KEY, 2, ApplicationSpecHasher.DELETED)
                .deleted(true)
                .build());
        restarted.onDecision(LinkFixture.decision("productpage@a:Serving", "reviews@b:Serving"));

        assertThat(restarted.next(100))
                .extracting(NetworkingOutputRecord::recordKey)
                .doesNotContain(KEY);
    }

    @Test
    void sendsFailedRecordAgain() {
        links.onSendFailed(next().get(0));

        assertThat(next()).extracting(NetworkingOutputRecord::cluster).containsExactly("a");
    }

    @Test
    void waitsForReportsInNewTerm() {
        links.startTerm();
        links.onCaughtUp("a");
        assertThat(next()).isEmpty();

        links.onCaughtUp("b");
        assertThat(next()).hasSize(2);
    }

    @Test
    void sendsNothingToOlderAgent() {
        heartbeat("a", false);

        assertThat(links.next(100)).extracting(NetworkingOutputRecord::cluster).doesNotContain("a");
    }

    @Test
    void exportsOldCopyWithItsOwnSelector() {
        readBack(next());
        List<ComponentSpec> changed = Bookinfo.unconnected();
        ((ObjectNode) changed.get(2).manifests().get(1).at("/spec/selector")).put("app", "green");

        links.onWish(new SpecBuilder().components(changed).wish(Bookinfo.KEY, 2));

        assertThat(next()).isEmpty();
    }

    @Test
    void removesLinksOfClusterWithoutCopy() {
        readBack(next());

        links.onDecision(LinkFixture.decision("productpage@b:Serving", "reviews@b:Serving"));

        assertThat(next()).extracting(LinkReconcilerTest::text).contains("a tombstone");
    }

    @Test
    void waitsForLastReportOfSilentClusterInNewTerm() {
        readBack(next());
        links.onDecision(LinkFixture.decision("productpage@a:Serving", "reviews@b:Stranded"));
        links.startTerm();
        links.onForgotten("b", Bookinfo.KEY);
        links.onCaughtUp("a");

        assertThat(next()).isEmpty();
    }

    /** Runs the application shop in cluster a. The application calls the Service reviews. */
    private Wish shopCallsReviews() {
        AppKey shop = AppKey.parse("shop");
        links.onDecision(LinkFixture.decision("reviews@b:Serving"));
        ObjectNode decision = Json.mapper().valueToTree(LinkFixture.decision("till@a:Serving"));
        decision.put("application", shop.toString());
        links.onDecision(Json.tryRead(Json.bytes(decision), Decision.class).orElseThrow());
        return new SpecBuilder()
                .component(Bookinfo.component("till", Tier.fog)
                        .withForeignServices(List.of(new CrossAppServiceRef(Bookinfo.KEY, "reviews"))))
                .wish(shop, 1);
    }

    @Test
    void linksClusterOfAnotherApplicationWhileThatCalls() {
        Wish shop = shopCallsReviews();
        readBack(next());

        links.onWish(shop);
        List<NetworkingOutputRecord> linked = next();
        assertThat(linked)
                .extracting(LinkReconcilerTest::text)
                .anyMatch(text -> text.startsWith("a ") && text.contains("10.2.0.5"));

        readBack(linked);
        links.onWish(new SpecBuilder()
                .component(Bookinfo.component("till", Tier.fog))
                .wish(shop.application(), 2));
        ObjectNode next = Json.mapper().valueToTree(LinkFixture.decision("till@a:Serving"));
        next.put("application", "shop/shop").put("generation", 2);
        ((ObjectNode) next.at("/copies/0")).put("generation", 2);
        links.onDecision(Json.tryRead(Json.bytes(next), Decision.class).orElseThrow());
        assertThat(next()).extracting(LinkReconcilerTest::text).containsExactly("a tombstone", "b tombstone");
    }

    @Test
    void keepsLinksOfAnotherApplicationWhoseWishIsUnread() {
        links.onTail("a", KEY, "{}".getBytes(StandardCharsets.UTF_8));
        ServiceRoute route = new ServiceRoute("reviews", "reviews", "b", "pod addresses", false, true, null);
        links.report("a", Report.of("i", 3, new LinkReport(Bookinfo.KEY, List.of(route), Map.of(), null)));
        Wish shop = shopCallsReviews();
        assertThat(next()).isEmpty();

        links.onWish(shop);
        assertThat(next())
                .extracting(LinkReconcilerTest::text)
                .hasSize(2)
                .noneMatch(text -> text.endsWith("tombstone"));
    }

    @Test
    void tellsAlsoAClusterWithoutDriverWhichAddressesToMeasure() throws UnreadableRecordException {
        links.onRegistration("c", ClusterRegistration.open("c", Tier.fog, null, null, Map.of(), Map.of()));
        links.onCaughtUp("c");
        AppKey key = AppKey.parse("sensors");
        ComponentSpec filter = Bookinfo.component("filter", Tier.fog)
                .withAddresses(List.of(new ExternalEndpoint("broker:9092", null)));

        links.onWish(new SpecBuilder().component(filter).wish(key, 2));
        assertThat(Json.read(Objects.requireNonNull(peersOf("c")), ProbePeers.class))
                .isEqualTo(new ProbePeers(List.of(ProbePeers.Peer.at("broker:9092")), true));

        links.onWish(SpecBuilder.deleted(key, 3));
        assertThat(peersOf("c")).isNull();
    }

    private byte @Nullable [] peersOf(String cluster) {
        return links.next(100).stream()
                .filter(record ->
                        record.cluster().equals(cluster) && record.recordKey().equals(ProbePeers.KEY))
                .findFirst()
                .orElseThrow()
                .value();
    }

    @Test
    void linksNothingForACallThatNeedsConsentAndHasNone() {
        Wish shop = shopCallsReviews();
        readBack(next());

        links.onWish(shop.withSpec(shop.wanted().orElseThrow().withCallsNeedingConsent(List.of("reviews.bookinfo"))));

        assertThat(next()).isEmpty();
    }

    @Test
    void leadsNoCallToARevokedClusterWhateverItReports() {
        readBack(next());

        links.onRegistration(
                "b",
                ClusterRegistration.open("b", Tier.fog, null, null, Map.of(), Map.of())
                        .withConnectivity(TestRecords.connectivity(null, "flat", null, Map.of()))
                        .asRevoked());
        reviewsAt("10.2.0.6");

        assertThat(next())
                .filteredOn(record -> record.cluster().equals("a"))
                .extracting(LinkReconcilerTest::text)
                .singleElement()
                .asString()
                .doesNotContain("10.2.0.");
    }
}
