package io.qonnect.planner.lead;

import static io.qonnect.planner.lead.TrafficFixture.byCost;
import static io.qonnect.planner.lead.TrafficFixture.calling;
import static io.qonnect.planner.lead.TrafficFixture.component;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.qos.traffic.TrafficExplainer;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A core costs 0.25 EUR/h in a and 0.15 in b. A GB out costs 0.10, so moving one core to b pays for 1 GB/h. */
class TrafficChoiceTest {
    private static final String EGRESS = "cost.egress=0.10 EUR/GB";
    private static final ComponentSpec DB = component("db", 1000);
    private static final ComponentSpec DB_IN_A = component("db", 1000, "a");

    private final TrafficFixture shop =
            new TrafficFixture().cluster("a", "cost.node=1 EUR/h", EGRESS).cluster("b", "cost.node=0.6 EUR/h", EGRESS);

    private static ComponentSpec web(@Nullable String traffic) {
        return calling(component("web", 1000), "db", traffic);
    }

    @ParameterizedTest
    @CsvSource({
        "Proportional, 1.05 GB/h, a",
        "Proportional, 0.95 GB/h, b",
        "Borda, 1.05 GB/h, a",
        "Borda, 0.95 GB/h, b",
        "TOPSIS, 1.05 GB/h, a",
        "WeightedSum, 0.95 GB/h, b",
        "Proportional, 10 TB/s, a",
        "Proportional, 0 B/s, b"
    })
    void firstPlacementHasTheLowestBill(RankingAlgorithm algorithm, String traffic, String cluster) {
        shop.publish(byCost(web(traffic), DB_IN_A).algorithm(algorithm));
        assertThat(shop.history()).containsExactly("db@a web@" + cluster);
    }

    @Test
    void saysWhenTrafficDecided() {
        shop.publish(byCost(web("48 GB/day"), DB_IN_A));
        assertThat(shop.why("web"))
                .startsWith(
                        "web -> a: placed by its own cost and its traffic with db, in one choice for the whole application.",
                        "The traffic with db, 48 GB/day, stays within a and costs nothing.",
                        "Not b, which is better for web alone: its traffic would cost 0.2 EUR/h more, and its pods 0.1 EUR/h less.");
    }

    @Test
    void trafficCountsOnlyInCost() {
        shop.cluster("a", "power.node=200 W").cluster("b", "power.node=100 W");
        shop.publish(byCost(web("1 TB/h"), DB_IN_A).only(Objective.energy));
        assertThat(shop.places()).isEqualTo("db@a web@b");
    }

    @ParameterizedTest
    @CsvSource({"0.1 GB/h, b", "10 GB/h, a"})
    void otherObjectivesAreWeighedAgainstTraffic(String traffic, String cluster) {
        shop.cluster("a", "power.node=200 W").cluster("b", "cost.node=1 EUR/h", "power.node=200 W");
        shop.publish(byCost(web(traffic), DB_IN_A).weight(Objective.energy, 1));
        shop.cluster("b", "power.node=100 W").settle();
        assertThat(shop.places()).isEqualTo("db@a web@" + cluster);
    }

    @ParameterizedTest
    @CsvSource({"0.9 GB/h, a", "0.8 GB/h, b"})
    void aMoveMustGainTheMinimumAfterItsTraffic(String traffic, String cluster) {
        shop.cluster("b", "cost.node=2 EUR/h").publish(byCost(web(traffic), DB_IN_A));
        shop.cluster("b", "cost.node=0.6 EUR/h").settle();
        assertThat(shop.places()).isEqualTo("db@a web@" + cluster);
    }

    @Test
    void chattyComponentsFollowAPriceTogether() {
        shop.publish(byCost(web("100 GB/h"), DB));
        shop.cluster("a", "cost.node=0.58 EUR/h").settle();
        assertThat(shop.places()).isEqualTo("db@b web@b");

        shop.cluster("a", "cost.node=0.4 EUR/h").settle();

        assertThat(shop.history()).containsExactly("db@b web@b", "db@a web@a");
        assertThat(shop.why("web"))
                .contains(
                        "web -> a: it leaves b because the application is better off with web in a, db in a, at a cost of 0.2 EUR/h instead of 0.3 EUR/h, traffic included.");
    }

    @Test
    void aSmallComponentsLargeGainDoesNotOutweighALargeOnesLoss() {
        ComponentSpec small =
                calling(component("web", 0).withRequest(new Resources(1, 256L << 20, 0, 1)), "db", "100 GB/h");
        shop.cluster("a", "cost.core=0.10 EUR/h", "cost.memory=0.04 EUR/h")
                .cluster("b", "cost.core=0.11 EUR/h", "cost.memory=0.04 EUR/h");
        shop.publish(byCost(small, component("db", 3000)));

        shop.cluster("b", "cost.memory=0.004 EUR/h").settle();

        assertThat(shop.history()).containsExactly("db@a web@a");
    }

    @Test
    void aDearerEgressBringsComponentsTogether() {
        shop.publish(byCost(web("0.5 GB/h"), DB_IN_A));
        shop.cluster("a", "cost.egress.b=1 EUR/GB").settle();
        assertThat(shop.history()).containsExactly("db@a web@b", "db@a web@a");
    }

    @Test
    void aChainStaysTogetherAndLeavesItsQuietEndFree() {
        ComponentSpec front = calling(component("front", 1000), "web", "5 GB/h");
        shop.publish(byCost(calling(component("batch", 1000), "front", "1 MB/h"), front, web("5 GB/h"), DB_IN_A));
        assertThat(shop.history()).containsExactly("batch@b db@a front@a web@a");
    }

    @Test
    void roomLimitsWhatStaysTogether() {
        shop.publish(byCost(calling(component("web", 3000), "db", "100 GB/h"), component("db", 2000)));
        Decision first = shop.lead.log.stream()
                .filter(decision -> !decision.choices().isEmpty())
                .findFirst()
                .orElseThrow();
        assertThat(first.choices()).extracting(ClusterChoice::cluster).containsExactly("a", "b");
        assertThat(first.choices().get(1).why())
                .contains("The traffic with db, 2400 GB/day, crosses to a and costs 10.00 EUR/h.");
    }

    @Test
    void aFailoverGoesWhereTheTrafficIsCheapest() {
        shop.cluster("c", "cost.node=0.7 EUR/h", EGRESS)
                .cluster("d", "cost.node=0.9 EUR/h", "cost.egress=0.01 EUR/GB")
                .cluster("a", "cost.egress.b=0 EUR/GB", "cost.egress.d=0.01 EUR/GB")
                .cluster("b", "cost.egress=0 EUR/GB");
        shop.publish(byCost(calling(component("web", 1000, "b", "c", "d"), "db", "2 GB/h"), DB_IN_A));

        shop.lead.silence("b");
        shop.lead.pass(Duration.ofSeconds(10));

        assertThat(shop.history()).containsExactly("db@a web@b", "db@a web@d");
    }

    @Test
    void aFailoverKeepsAPairTogetherThoughOneHasACheaperCluster() {
        shop.cluster("c", "cost.node=0.7 EUR/h", EGRESS);
        shop.publish(byCost(web("2 GB/h"), component("db", 1000, "a", "b")));

        shop.lead.silence("b");
        shop.lead.pass(Duration.ofSeconds(10));

        assertThat(shop.history()).containsExactly("db@b web@b", "db@a web@a");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "cost.node=0.01 EUR/h | c has no cost.egress",
                "cost.egress=0.001 USD/GB | no exchange.rate turns USD into EUR"
            })
    void anUnknownPriceOfTrafficNeverWins(String value, String why) {
        shop.cluster("c", "cost.node=0.01 EUR/h", value);
        shop.publish(byCost(web("1 B/s"), DB_IN_A));
        assertThat(shop.history()).containsExactly("db@a web@b");
        assertThat(shop.why("web"))
                .contains(
                        "Not c, which is better for web alone: the price of its traffic with db would be unknown, because "
                                + why + ".");
    }

    @Test
    void anUnknownNodePriceDoesNotWinByFreeTraffic() {
        shop.cluster("c", EGRESS);
        shop.publish(byCost(web("100 GB/h"), component("db", 1000, "c")));
        assertThat(shop.history()).containsExactly("db@c web@b");
    }

    @Test
    void aPriceThatIsUnknownForEveryCandidateLeavesTheChoiceToTheKnownOnes() {
        shop.cluster("edge", "cost.node=1 EUR/h");
        shop.publish(byCost(calling(component("web", 1000, "a", "b"), "db", "1 GB/h"), component("db", 1000, "edge")));
        shop.cluster("a", "cost.node=0.3 EUR/h").settle();
        assertThat(shop.history()).containsExactly("db@edge web@b", "db@edge web@a");
    }

    @Test
    void trafficIsLeftOutWhileNoClusterPricesIt() {
        TrafficFixture free =
                new TrafficFixture().cluster("a", "cost.node=1 EUR/h").cluster("b", "cost.node=0.6 EUR/h");
        free.publish(byCost(web("100 GB/h"), DB_IN_A));
        assertThat(free.places()).isEqualTo("db@a web@b");

        free.cluster("a", EGRESS).cluster("b", EGRESS).settle();

        assertThat(free.places()).isEqualTo("db@a web@a");
    }

    @Test
    void trafficAloneDecidesWhereNodesHaveNoPrice() {
        TrafficFixture owned = new TrafficFixture().cluster("a", EGRESS).cluster("b", EGRESS);
        owned.publish(byCost(web("1 kB/s"), component("db", 1000, "b")));
        assertThat(owned.history()).containsExactly("db@b web@b");
    }

    @Test
    void aComponentJoinsAPartnerWhoseClusterIsNotAmongItsBest32() {
        IntStream.range(0, 40).forEach(i -> shop.cluster("k" + i, "cost.node=0.7 EUR/h", EGRESS));
        shop.publish(byCost(web("100 GB/h"), DB_IN_A));
        assertThat(shop.places()).isEqualTo("db@a web@a");
    }

    @ParameterizedTest
    @CsvSource({"120, b", "3000, a", "7200, a"})
    void aPairMovesOnlyIfTheAnnouncedPriceLasts(int seconds, String cluster) {
        shop.publish(byCost(web("100 GB/h"), DB));
        ValueTrend.Range low = ValueTrend.Range.of(0.4);
        ValueTrend calendar = new ValueTrend(
                Instant.EPOCH.plus(Duration.ofDays(1)),
                low,
                low,
                null,
                ValueTrend.Outlook.Calendar,
                List.of(new ValueTrend.Step(Instant.EPOCH.plusSeconds(seconds), 0.7)),
                null);

        shop.fact(
                "a",
                "cost.node",
                Fact.builder(0.4, "EUR/h", FactState.Fresh, "spot")
                        .observedAt(Instant.EPOCH)
                        .course(calendar)
                        .build());
        shop.settle();

        assertThat(shop.places()).isEqualTo("db@" + cluster + " web@" + cluster);
    }

    @ParameterizedTest
    @CsvSource({"0.9, b", "0.45, a"})
    void aPairDoesNotFollowAPriceThatSwings(double recentHigh, String cluster) {
        shop.publish(byCost(web("100 GB/h"), DB));
        ValueTrend.Range recent = new ValueTrend.Range(0.4, recentHigh);
        ValueTrend trend = new ValueTrend(
                Instant.EPOCH.plus(Duration.ofDays(1)), recent, recent, null, ValueTrend.Outlook.None, List.of(), null);

        shop.fact(
                "a",
                "cost.node",
                Fact.builder(0.4, "EUR/h", FactState.Fresh, "spot")
                        .observedAt(Instant.EPOCH)
                        .course(trend)
                        .build());
        shop.settle();

        assertThat(shop.places()).isEqualTo("db@" + cluster + " web@" + cluster);
    }

    /** Compares with a bill that is summed here, over all placements of four components in three clusters. */
    @Test
    void randomApplicationsStartAtTheLowestBillAndEveryLaterMoveLowersIt() {
        for (int seed = 0; seed < 25; seed++) {
            RandomBill bill = new RandomBill(new Random(seed));
            TrafficFixture federation = new TrafficFixture();
            bill.drawPrices(federation);
            federation.publish(byCost(bill.components()));
            assertThat(federation.history()).as("seed %d", seed).hasSize(1);
            assertThat(bill.of(federation.places())).as("seed %d", seed).isCloseTo(bill.lowest(), within(1e-4));

            bill.drawPrices(federation);
            federation.settle();

            List<Double> bills = federation.history().stream().map(bill::of).toList();
            assertThat(bills)
                    .as("seed %d", seed)
                    .isSortedAccordingTo(Comparator.reverseOrder())
                    .doesNotHaveDuplicates();
            assertThat(bills.getLast() * 0.95).as("seed %d", seed).isLessThan(bill.lowest() + 1e-4);
        }
    }

    /** Four components in a chain, with random sizes and traffic, and the prices of the clusters k0 to k2. */
    private static final class RandomBill {
        private final Random random;
        private final int[] millicores;
        private final int[] megabytesPerHour;
        private int[] nodeCents = {};
        private int[] egressCents = {};

        RandomBill(Random random) {
            this.random = random;
            millicores = random.ints(4, 50, 1000).toArray();
            megabytesPerHour = random.ints(3, 1, 2000).toArray();
        }

        void drawPrices(TrafficFixture federation) {
            nodeCents = random.ints(3, 20, 100).toArray();
            egressCents = random.ints(3, 1, 10).toArray();
            for (int k = 0; k < 3; k++) {
                federation.cluster(
                        "k" + k, "cost.node=" + nodeCents[k] + " ct/h", "cost.egress=" + egressCents[k] + " ct/GB");
            }
        }

        /** Returns the components, of which the first must run in k0 and the last must not. */
        ComponentSpec[] components() {
            return IntStream.range(0, 4)
                    .mapToObj(i -> i == 3
                            ? component("c3", millicores[3], "k1", "k2")
                            : calling(
                                    i == 0 ? component("c0", millicores[0], "k0") : component("c" + i, millicores[i]),
                                    "c" + (i + 1),
                                    megabytesPerHour[i] + " MB/h"))
                    .toArray(ComponentSpec[]::new);
        }

        double of(String places) {
            return of(Arrays.stream(places.split(" ", -1))
                    .mapToInt(place -> place.charAt(place.length() - 1) - '0')
                    .toArray());
        }

        double lowest() {
            return IntStream.range(0, 81)
                    .mapToObj(n -> new int[] {n % 3, n / 3 % 3, n / 9 % 3, n / 27})
                    .filter(at -> at[0] == 0 && at[3] != 0)
                    .mapToDouble(this::of)
                    .min()
                    .orElseThrow();
        }

        private double of(int[] at) {
            double cents = 0;
            for (int i = 0; i < 4; i++) {
                cents += nodeCents[at[i]] * millicores[i] / 4000.0;
                cents += i < 3 && at[i] != at[i + 1]
                        ? megabytesPerHour[i] / 2000.0 * (egressCents[at[i]] + egressCents[at[i + 1]])
                        : 0;
            }
            return cents / 100;
        }
    }

    @Test
    void aComponentThatMayRestartSmallerIsNotMovedBackBeforeItCanGrow() {
        List<JsonNode> manifests = Stream.of(
                        "apps/v1 Deployment one",
                        "apps/v1 Deployment two",
                        "autoscaling/v2 HorizontalPodAutoscaler one")
                .map(object -> object.split(" ", -1))
                .<JsonNode>map(parts -> {
                    ObjectNode object = JsonNodeFactory.instance
                            .objectNode()
                            .put("apiVersion", parts[0])
                            .put("kind", parts[1]);
                    object.putObject("metadata").put("name", parts[2]);
                    return object;
                })
                .toList();
        shop.cluster("b", "cost.node=2 EUR/h").publish(byCost(web("0.5 GB/h").withManifests(manifests), DB_IN_A));
        shop.cluster("b", "cost.node=0.6 EUR/h").settle();

        shop.cluster("b", "cost.node=1 EUR/h").settle();
        assertThat(shop.places()).isEqualTo("db@a web@b");

        shop.lead.pass(Duration.ofMinutes(10));
        assertThat(shop.history()).containsExactly("db@a web@a", "db@a web@b", "db@a web@a");
    }

    @Test
    void explainsWhyALaterPriceMovedNothing() {
        SpecBuilder spec = byCost(web("48 GB/day"), DB_IN_A);
        shop.cluster("b", "cost.node=2 EUR/h").publish(spec);
        shop.cluster("b", "cost.node=0.6 EUR/h").settle();

        ScoreSheet sheet = shop.sheet();
        Decision decision = shop.lead.decision();
        assertThat(TrafficExplainer.of(spec.build(), sheet, decision)
                        .orElseThrow()
                        .remarks(sheet.component("web").orElseThrow(), Objects.requireNonNull(decision.choice("web"))))
                .containsExactly(
                        "Now: Not b, which is better for web alone: its traffic would cost 0.2 EUR/h more, and its pods 0.1 EUR/h less.");
    }

    @Test
    void aDrainMovesAPairToOneCluster() {
        shop.cluster("c", "cost.node=0.7 EUR/h", EGRESS);
        shop.publish(byCost(web("2 GB/h"), component("db", 1000, "a", "b")));

        shop.lead.declare("b", ClusterRegistration::asDraining);
        shop.settle();

        assertThat(shop.history()).containsExactly("db@b web@b", "db@a web@a");
    }

    @Test
    void anExclusivePairFollowsAPriceWithoutTurningBack() {
        shop.lead.watch(3000, "a", "b");
        shop.publish(byCost(web("100 GB/h"), DB).exclusive());

        shop.cluster("a", "cost.node=0.4 EUR/h").settle();

        assertThat(shop.history()).containsExactly("db@b web@b", "db@a web@a");
        assertThat(shop.lead.states()).containsExactly("db@a:Serving", "web@a:Serving");
    }

    @Test
    void aComponentReturnsToAPartnerThatCouldNotFollow() {
        shop.publish(byCost(web("100 GB/h"), DB));
        shop.cluster("a", "cost.node=0.4 EUR/h").rescore();

        shop.lead.refuses("db", "a", "the quota is used up");
        shop.lead.pass(Duration.ofSeconds(1));
        shop.settle();

        assertThat(shop.history()).contains("db@a web@a").endsWith("db@b web@b");
    }
}
