package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Dependency;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.application.UnknownValuePolicy;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.link.ServiceExposureMode;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.RescoreRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests applications whose components are placed in one joint choice that considers the distances between the
 * components.
 */
class JointChoiceTest {
    private static final Dependency.Limit REQUIRED = new Dependency.Limit(20, "20 ms", false);
    private static final Dependency.Limit PREFERRED = new Dependency.Limit(20, "20 ms", true);

    /**
     * Scores with which the component front is best in cluster a, the component back is best in b, and both are nearly
     * as good in c.
     */
    private static final String[] APART = {"front a=1 c=0.9 b=0.1", "back b=1 c=0.9 a=0.1"};

    private static final String[] ONLY_APART = {"front a=1", "back b=1"};

    private LeadFixture lead = new LeadFixture();

    @BeforeEach
    void clusters() {
        List.of("a", "b", "c", "d").forEach(lead::cluster);
    }

    @Test
    void placesTogetherWhereNeitherIsBestAndSaysWhy() {
        declare("a", Map.of("b", "50 ms", "c", "30 ms"));
        start(limited(REQUIRED), APART);

        assertThat(places()).containsExactly("back@c", "front@c");
        assertThat(lead.decision().choices().get(1).why())
                .startsWith(
                        "front -> c: placed together with back, in one choice for the whole application.",
                        "front calls back within c, which keeps maxLatency 20 ms (Required).",
                        "Not a, which is better for front alone: front in a calls back in c over 30.00 ms, which"
                                + " breaks maxLatency 20 ms (Required).");
    }

    @Test
    void avoidsClusterThatCallersCannotReach() {
        expose("a", ServiceExposureMode.NODES);
        expose("b", null);
        expose("c", ServiceExposureMode.NODES);
        start(limited(null), "front a=1", "back b=1 c=0.5");

        assertThat(places()).containsExactly("back@c", "front@a");
        assertThat(lead.decision().choices().get(0).why())
                .contains(
                        "Not b, which is better for back alone: front in a has no network path to back in b: the two are not in"
                                + " one network, and b declares no expose.");
    }

    @Test
    void placesCallerInClusterThatNobodyReaches() {
        expose("a", null);
        expose("b", ServiceExposureMode.NODES);
        start(limited(null), APART);
        assertThat(places()).containsExactly("back@b", "front@a");
    }

    @Test
    void leavesTheWayToClustersWithoutDriverToTheirOperator() {
        expose("a", ServiceExposureMode.NODES);
        start(limited(null), APART);
        assertThat(places()).containsExactly("back@b", "front@a");
    }

    @Test
    void waitsForAWay() {
        expose("a", null);
        expose("b", null);
        start(limited(null), ONLY_APART);
        assertThat(lead.decision().pending()).singleElement().satisfies(pending -> {
            assertThat(pending.reasons())
                    .containsKey(PendingComponent.NO_NETWORK_PATH)
                    .doesNotContainKey(PendingComponent.TOO_FAR);
            assertThat(pending.message()).contains("front in a has no network path to back in b");
        });

        expose("b", ServiceExposureMode.NODES);
        assertThat(places()).containsExactly("back@b", "front@a");
        assertThat(lead.decision().pending()).isEmpty();
    }

    @Test
    void movesProviderWhoseClusterIsNoLongerReached() {
        List.of("a", "b", "c").forEach(cluster -> expose(cluster, ServiceExposureMode.NODES));
        start(limited(null), "front a=1", "back b=1 c=0.5");

        expose("b", null);
        assertThat(places()).containsExactly("back@c", "front@a");
    }

    @Test
    void leavesApartWhatIsCloseEnough() {
        declare("b", Map.of("a", "20 ms"));
        start(limited(REQUIRED), APART);
        assertThat(places()).containsExactly("back@b", "front@a");
    }

    @Test
    void weightOfLatencyChangesNothingWithoutDistances() {
        start(weighed().whenUnknown(UnknownValuePolicy.Exclude), APART);
        assertThat(places()).containsExactly("back@b", "front@a");
        assertThat(lead.decision().choices()).noneMatch(ClusterChoice::byDistance);
    }

    @Test
    void distancesChangeNothingWithoutWeightOrLimit() {
        declare("a", Map.of("b", "500 ms"));
        start(limited(null), APART);
        assertThat(places()).containsExactly("back@b", "front@a");
    }

    @Test
    void unknownDistanceNeverBeatsAKnownOne() {
        declare("a", Map.of("c", "50 ms"));
        start(weighed().whenUnknown(UnknownValuePolicy.Ignore), "front a=1", "back b=1 c=1");
        assertThat(places()).containsExactly("back@c", "front@a");
    }

    @Test
    void excludeForbidsUnknownDistances() {
        declare("a", Map.of("c", "50 ms"));
        start(weighed().whenUnknown(UnknownValuePolicy.Exclude), "front a=1", "back b=1 c=0");
        assertThat(places()).containsExactly("back@c", "front@a");
    }

    @Test
    void sharesNoRoomThatIsNotThere() {
        lead.node("c", new Resources(1_500, 8L << 30, 0, 110), Resources.ZERO);
        declare("c", Map.of("b", "5 ms"));
        lead.wish(ShopWishes.wish(limited(REQUIRED), 1));
        lead.sheet("front c=1", "back c=1 a=0.9 b=0.1");
        assertThat(places()).containsExactly("back@b", "front@c");
    }

    @Test
    void leavesRoomToTheComponentThatHasNoOtherCluster() {
        lead.node("c", new Resources(1_500, 8L << 30, 0, 110), Resources.ZERO);
        lead.wish(ShopWishes.wish(limited(PREFERRED), 1));
        lead.sheet("front c=1 a=0.1", "back c=1");
        assertThat(places()).containsExactly("back@c", "front@a");
    }

    @Test
    void waitsForADistanceThatKeepsTheLimit() {
        declare("a", Map.of("b", "50 ms"));
        start(limited(REQUIRED), ONLY_APART);
        assertThat(lead.decision().pending()).singleElement().satisfies(pending -> {
            assertThat(pending.reasons()).containsEntry(PendingComponent.TOO_FAR, 1);
            assertThat(pending.message()).contains("front in a calls back in b over 50.00 ms, which breaks maxLatency");
        });

        declare("a", Map.of("b", "15 ms"));
        assertThat(places()).containsExactly("back@b", "front@a");
        assertThat(lead.decision().pending()).isEmpty();
    }

    @Test
    void asksForFurtherClustersAndAgainForOneThatCameClose() {
        declare("a", Map.of("b", "50 ms", "c", "50 ms"));
        lead.wish(ShopWishes.wish(limited(REQUIRED), 1));
        page(1, "b", 2);
        assertThat(lead.rescores).last().extracting(RescoreRequest::full).isEqualTo(Map.of("back", List.of("b")));
        page(2, "c", 1);
        assertThat(lead.rescores).hasSize(1);

        declare("a", Map.of("b", "5 ms", "c", "50 ms"));
        assertThat(lead.rescores).last().extracting(RescoreRequest::full).isEqualTo(Map.of("back", List.of("c")));
    }

    /** Delivers a sheet that lists only one of the feasible clusters of the component back. */
    private void page(long offset, String listed, int feasible) {
        List<ComponentScores> scores = List.of(
                ComponentScores.withoutOffers(
                        "front", List.of(TestRecords.candidate("a", 1, 0, List.of())), 1, Map.of(), List.of()),
                ComponentScores.withoutOffers(
                        "back",
                        List.of(TestRecords.candidate(listed, 0.5, 0, List.of())),
                        feasible,
                        Map.of(),
                        List.of()));
        lead.give(new LeadInput.SheetRead(
                TestRecords.sheet(LeadFixture.APP, 1, offset, RankingAlgorithm.Borda, false, scores)));
        lead.drain();
    }

    @Test
    void breaksPreferredLimitOnlyIfNoPlaceKeepsIt() {
        start(limited(PREFERRED), ONLY_APART);
        assertThat(places()).containsExactly("back@b", "front@a");
        assertThat(lead.decision().pending()).isEmpty();

        lead.sheet("front a=1", "back b=1 a=0");
        assertThat(places()).containsExactly("back@a", "front@a");
    }

    @Test
    void movesAtOnceWhenARequiredLimitBreaks() {
        measure(10.0);
        start(limited(REQUIRED).cooldownSeconds(3600), "front a=1 b=0.1", "back b=1 a=0.5");

        measure(30.0);
        assertThat(places()).containsExactly("back@a", "front@a");
        assertThat(lead.decision().trigger()).asString().contains("ConstraintBroken", "over 30.00 ms");
    }

    @Test
    void servesOnAndSaysSoWhenNothingMendsALimit() {
        measure(10.0);
        start(limited(REQUIRED), ONLY_APART);

        measure(30.0);
        assertThat(lead.states()).containsExactly("back@b:Serving", "front@a:Serving");
        assertThat(lead.decision().pending())
                .extracting(PendingComponent::message)
                .containsExactly("front in a calls back in b over 30.00 ms, which breaks maxLatency 20 ms (Required);"
                        + " no other cluster can take it now");

        measure(10.0);
        assertThat(lead.decision().pending()).isEmpty();
    }

    @Test
    void distanceThatSwingsAroundTheLimitMovesOnce() {
        measure(18.5);
        start(limited(REQUIRED), "front a=1", "back b=1 a=0.5");
        measure(22.0);
        lead.settle();
        int decisions = lead.log.size();

        for (double millis : new double[] {18.5, 22, 19, 23, 18.5}) {
            measure(millis);
        }
        assertThat(lead.log).hasSize(decisions);

        measure(12.0);
        assertThat(places()).containsExactly("back@b", "front@a");
    }

    @Test
    void failoverChoosesNextToWhatStays() {
        declare("a", Map.of("b", "10 ms", "c", "50 ms", "d", "10 ms"));
        start(limited(REQUIRED), "front a=1 c=0.99", "back b=1 c=0.9 d=0.2");

        lead.silence("b");
        assertThat(places()).containsExactly("back@d", "front@a");
    }

    @Test
    void failoverTakesThePartnerAlongIfNothingIsCloseToIt() {
        declare("a", Map.of("b", "10 ms"));
        start(limited(REQUIRED), "front a=1 c=0.1", "back b=1 c=0.1");

        lead.silence("b");
        assertThat(places()).containsExactly("back@c", "front@c");
        lead.settle();
        assertThat(lead.decision().pending()).isEmpty();
    }

    @Test
    void drainMovesBoth() {
        start(limited(REQUIRED), "front d=1 a=0.9 c=0.8", "back d=1 b=0.9 c=0.8");

        lead.declare("d", ClusterRegistration::asDraining);
        lead.settle();
        assertThat(lead.states()).containsExactly("back@c:Serving", "front@c:Serving");
    }

    @Test
    void componentWithDataStaysAndTheOtherComes() {
        JsonNode claim = JsonNodeFactory.instance.objectNode().put("kind", "PersistentVolumeClaim");
        measure(10.0);
        start(
                new SpecBuilder().component(front(REQUIRED)).component(component("back", List.of(), claim)),
                "front a=1 b=0.1",
                "back b=1 a=0.99");

        measure(30.0);
        assertThat(places()).containsExactly("back@b", "front@b");
    }

    @Test
    void exclusiveComponentsArriveTogether() {
        lead.watch(8_000, "a", "b", "c", "d");
        start(limited(REQUIRED).exclusive(), "front d=1 a=0.9 c=0.8", "back d=1 b=0.9 c=0.8");

        lead.declare("d", ClusterRegistration::asDraining);
        lead.says("front", "d", CopyCondition.Gone);
        assertThat(lead.states()).containsExactly("back@d:Retired", "front@c:Preparing");
        lead.settle();
        assertThat(lead.states()).containsExactly("back@c:Serving", "front@c:Serving");
    }

    @Test
    void avoidsTheClusterWhereOneFailed() {
        lead.wish(ShopWishes.wish(limited(REQUIRED), 1));
        lead.sheet("front c=1 a=0.9 d=0.5", "back c=1 b=0.9 d=0.5");

        lead.says("back", "c", CopyCondition.Failed);
        assertThat(places()).containsExactly("back@d", "front@d");
    }

    @Test
    void changedWishBringsThemTogether() {
        start(limited(null), APART);

        lead.wish(ShopWishes.wish(limited(REQUIRED), 2));
        lead.sheet(APART);
        assertThat(places()).containsExactly("back@c", "front@c");
    }

    @Test
    void offerMustGainEnoughForTheWholeAndWaitsForTheCooldown() {
        measure(50.0);
        start(weighed().cooldownSeconds(20), "front a=0.5", "back a=0.5");

        lead.sheet("front b=0.9 a=0.5", "back a=0.5 b=0.1");
        lead.pass(Duration.ofSeconds(21));
        lead.sheet("front b=0.54 a=0.5", "back b=0.54 a=0.5");
        assertThat(places()).containsExactly("back@a", "front@a");

        lead.sheet("front b=0.9 a=0.5", "back a=0.5 b=0.4");
        assertThat(places()).containsExactly("back@b", "front@b");
        assertThat(lead.decision().trigger()).asString().contains("BetterOffer", "for a gain of 30.0 %");

        lead.settle();
        lead.sheet("front a=0.9 b=0.5", "back a=0.9 b=0.5");
        assertThat(places()).containsExactly("back@b", "front@b");
        lead.pass(Duration.ofSeconds(20));
        assertThat(places()).containsExactly("back@a", "front@a");
    }

    @Test
    void staysTogetherWhenTheDistanceIsForgottenAndUnderANewLead() {
        measure(50.0);
        start(weighed(), APART);
        assertThat(places()).containsExactly("back@c", "front@c");

        lead = new LeadFixture(lead);
        lead.measures("a", RoundTripTimeStoreTest.towards("b", 50.0, 299_000));
        lead.pass(Duration.ofSeconds(3));
        lead.settle();
        lead.sheet(APART);
        assertThat(lead.states()).containsExactly("back@c:Serving", "front@c:Serving");
    }

    @Test
    void oldDistanceBreaksARequiredLimit() {
        measure(10.0);
        start(limited(REQUIRED), "front a=1", "back b=1 a=0.5");

        lead.measures("a", RoundTripTimeStoreTest.towards("b", 10.0, 299_000));
        assertThat(places()).containsExactly("back@b", "front@a");
        lead.pass(Duration.ofSeconds(2));
        assertThat(places()).containsExactly("back@a", "front@a");
    }

    /** After any sequence of events the decisions converge, and a limit that is still violated is reported. */
    @Test
    void restsAfterAnyHistory() {
        for (int seed = 0; seed < 25; seed++) {
            lead = new LeadFixture();
            clusters();
            lead.watch(1_000, "a", "b", "c", "d");
            Random random = new Random(seed * 0x9E3779B97F4A7C15L);
            SpecBuilder spec = limited(REQUIRED).weight(Objective.latency, 1);
            declare("a", Map.of("b", "10 ms"));
            declare("c", Map.of("d", "10 ms", "a", "50 ms"));
            start(seed % 3 == 0 ? spec.exclusive() : spec, anySheet(random));
            for (int step = 0; step < 10; step++) {
                anyEvent(random, spec);
            }
            lead.settle();

            String history = "seed " + seed + ": " + lead.states();
            assertThat(lead.eventCodes()).as(history).doesNotContain("DecisionsDoNotRest");
            if (lead.decision().pending().isEmpty()) {
                assertThat(String.join(" ", places())).as(history).matches("back@[ab] front@[ab]|back@[cd] front@[cd]");
            }
        }
    }

    private void anyEvent(Random random, SpecBuilder spec) {
        String cluster = String.valueOf("abcd".charAt(random.nextInt(4)));
        List<Copy> copies = lead.decision().copies();
        Copy copy = copies.isEmpty() ? null : copies.get(random.nextInt(copies.size()));
        switch (random.nextInt(7)) {
            case 0 -> lead.sheet(anySheet(random));
            case 1 -> lead.silence(cluster);
            case 2 -> lead.heal(cluster);
            case 3 -> lead.declare(cluster, ClusterRegistration::asDraining);
            case 4 -> {
                lead.wish(ShopWishes.wish(spec, lead.generation() + 1));
                lead.sheet(anySheet(random));
            }
            case 5 -> {
                if (copy != null && copy.state().runs()) {
                    lead.says(copy.component(), copy.cluster(), CopyCondition.Failed);
                }
            }
            default -> lead.settle();
        }
    }

    private static String[] anySheet(Random random) {
        String[] lines = {"front", "back"};
        for (int i = 0; i < lines.length; i++) {
            List<String> clusters = new ArrayList<>(List.of("a", "b", "c", "d"));
            Collections.shuffle(clusters, random);
            for (int rank = 0; rank < clusters.size(); rank++) {
                lines[i] += " " + clusters.get(rank) + "=" + (random.nextInt(5) == 0 ? "TierMismatch" : 1 - rank / 4.0);
            }
        }
        return lines;
    }

    private void start(SpecBuilder spec, String... sheet) {
        lead.wish(ShopWishes.wish(spec, 1));
        lead.sheet(sheet);
        lead.settle();
    }

    private void declare(String cluster, Map<String, String> distances) {
        lead.declare(cluster, open -> open.withConnectivity(TestRecords.connectivity(null, null, null, distances)));
    }

    /**
     * Gives a cluster the driver {@code service} with the given exposure. With a null exposure, no other cluster can
     * reach the cluster.
     */
    private void expose(String cluster, @Nullable ServiceExposureMode exposure) {
        lead.declare(
                cluster,
                open -> open.withConnectivity(
                        TestRecords.connectivity(ConnectivityDriverType.SERVICE, null, exposure, Map.of())));
    }

    /** Reports the distance from a to b. */
    private void measure(double millis) {
        lead.measures("a", RoundTripTimeStoreTest.towards("b", millis, 0));
    }

    private List<String> places() {
        return lead.decision().choices().stream()
                .map(c -> c.component() + "@" + c.cluster())
                .toList();
    }

    private static SpecBuilder weighed() {
        return limited(null).weight(Objective.latency, 1);
    }

    private static SpecBuilder limited(Dependency.@Nullable Limit limit) {
        return new SpecBuilder()
                .component(front(limit))
                .component(component("back", List.of()))
                .only(Objective.energy);
    }

    private static ComponentSpec front(Dependency.@Nullable Limit limit) {
        return component("front", List.of(new Dependency("back", "back", 9080, limit, null)));
    }

    private static ComponentSpec component(String name, List<Dependency> dependencies, JsonNode... more) {
        List<JsonNode> manifests =
                new ArrayList<>(Bookinfo.component(name, Tier.edge).manifests());
        manifests.addAll(List.of(more));
        return ComponentSpec.builder(name, 1, new Resources(1_000, 0, 0, 1))
                .tiers(List.of(Tier.edge))
                .connectivity(dependencies)
                .manifests(manifests)
                .build();
    }
}
