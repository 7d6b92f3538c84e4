package io.qonnect.client.analysis.advice;

import static io.qonnect.client.analysis.whatif.SettledFederation.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import io.qonnect.client.analysis.whatif.ConsumptionEstimator;
import io.qonnect.client.analysis.whatif.SettledFederation;
import io.qonnect.client.analysis.whatif.WhatIfAnswer;
import io.qonnect.client.analysis.whatif.WhatIfEvaluator;
import io.qonnect.client.analysis.whatif.WhatIfQuestion;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.input.PlacementChange;
import io.qonnect.client.store.usage.MonthlyRate;
import io.qonnect.client.store.values.ValueHistory;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.quantity.EstimatedConsumption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AdvisorTest {
    private static final String COST = "qos: {weights: {cost: 1}}";
    private static final AppKey SHOP = AppKey.parse("team/shop");

    /** Two dear fog clusters, and a cloud cluster at half their price. A core costs 73 EUR a month in the fog. */
    private final SettledFederation federation = new SettledFederation()
            .cluster("fog-1", Tier.fog, 10, "price=1 EUR/h", "power=100 W", "carbon=100 g/kWh", "latency=5 ms")
            .cluster("fog-2", Tier.fog, 10, "price=1.01 EUR/h", "power=100 W", "carbon=100 g/kWh", "latency=5 ms")
            .cluster("cloud-1", Tier.cloud, 10, "price=0.5 EUR/h", "power=100 W", "carbon=400 g/kWh", "latency=50 ms");

    private static String component(String application, String name, int millicores, String fields) {
        return SettledFederation.component(application, name, millicores, "")
                .replaceFirst("\\{", "{" + fields + (fields.isEmpty() ? "" : ", "));
    }

    private void run(String application, String qos, int millicores, String fields) {
        federation
                .application(application, qos, List.of(component(application, "web", millicores, fields)))
                .settle();
    }

    private AdviceReport report(Predicate<AppKey> reader) {
        Advisor advisor = new Advisor();
        examineAll(advisor, NOW);
        return advisor.report(reader);
    }

    private int examineAll(Advisor advisor, Instant at) {
        advisor.plan(federation.state(), ValueHistory.constantSince(Instant.EPOCH), any -> true, at);
        int count = 0;
        for (; advisor.hasWork(); count++) {
            advisor.examineNext();
        }
        return count;
    }

    private List<Advice> advice() {
        return report(any -> true).items();
    }

    private Advice only(Advice.Kind kind) {
        List<Advice> found = advice().stream().filter(one -> one.kind() == kind).toList();
        assertThat(found).hasSize(1);
        return found.get(0);
    }

    private double euros() {
        return Objects.requireNonNull(
                MonthlyRate.ofHour(new ConsumptionEstimator(federation.state().situation(), NOW).perHour(SHOP))
                        .money()
                        .get("EUR"));
    }

    /** Makes the placement change of a piece of advice, and checks that the promised money is saved. */
    private void assertComesTrue(Advice advice) {
        double before = euros();
        DryRunSnapshot state = federation.state();
        PlacementChange change =
                Objects.requireNonNull(advice.question()).placements().get(0);
        federation
                .publish(
                        SHOP,
                        change.applyTo(state.written(Objects.requireNonNull(
                                state.situation().wishes().get(SHOP)))))
                .settle();
        assertThat(before - euros())
                .isCloseTo(
                        Objects.requireNonNull(advice.saving())
                                .perMonth()
                                .money()
                                .get("EUR"),
                        within(0.01));
        assertThat(advice()).noneMatch(one -> one.kind() == advice.kind());
    }

    @Test
    void aTierThatCostsMuchIsAdvisedWithItsSavingAndWhatItAdds() {
        run("team/shop", COST, 2000, "tier: fog");

        Advice advice = only(Advice.Kind.Tier);

        assertThat(advice.title())
                .matches(
                        "Allowing the tier cloud saves 50 % of the cost of team/shop, but adds [0-9.]+ kg of carbon a month");
        assertThat(advice.detail())
                .startsWith("1 component would move to cloud-1.")
                .contains(" EUR a month, and adds ", " kg of carbon");
        assertThat(advice.commands())
                .singleElement()
                .asString()
                .endsWith("set placement team/shop --component web --tier any");
        assertComesTrue(advice);
    }

    @Test
    void aComponentThatWouldStayKeepsItsRule() {
        federation
                .application(
                        "team/shop",
                        COST,
                        List.of(
                                component("team/shop", "web", 2000, "tier: fog"),
                                component("team/shop", "store", 1000, "tier: cloud")))
                .settle();

        assertThat(only(Advice.Kind.Tier).change()).contains("`tier`", "web").doesNotContain("store");
    }

    @Test
    void anAffinityThatCostsMuchIsAdvised() {
        run("team/shop", COST, 2000, "placement: {clusterAffinity: {exclude: [cloud-1]}}");

        assertComesTrue(only(Advice.Kind.Affinity));
    }

    @Test
    void ofTwoConstraintsOnlyTheCostlyOneIsAdvised() {
        run(
                "team/shop",
                "qos: {weights: {cost: 1}, constraints: [{metric: network.latency, op: lte, value: 20 ms}, {metric: power.node, op: lt, value: 500 W}]}",
                2000,
                "");

        Advice advice = only(Advice.Kind.Constraint);

        assertThat(advice.title()).containsSubsequence("network.latency", "20 ms", "50 %");
        assertComesTrue(advice);
    }

    @Test
    void aRuleThatLeavesNoPlaceIsAdvisedHoweverSmallTheComponent() {
        run("team/shop", COST, 1, "tier: edge");

        assertThat(only(Advice.Kind.Tier).title()).containsSubsequence("cloud", "1 component", "team/shop");
    }

    @Test
    void aCordonedClusterIsAdvisedButNotOneThatIsDrained() {
        federation.register("cloud-1", ClusterRegistration::asCordoned);
        run("team/shop", COST, 2000, "");

        Advice advice = only(Advice.Kind.Uncordon);
        double before = euros();

        assertThat(advice.commands()).singleElement().asString().endsWith("uncordon cloud-1");
        federation.register("cloud-1", ClusterRegistration::asDraining);
        assertThat(advice()).isEmpty();
        federation.register("cloud-1", ClusterRegistration::asOpen).settle();
        assertThat(before - euros())
                .isCloseTo(
                        Objects.requireNonNull(advice.saving())
                                .perMonth()
                                .money()
                                .get("EUR"),
                        within(0.01));
    }

    @Test
    void triflesAreNotAdvised() {
        run("team/tiny", COST, 100, "tier: fog");
        assertThat(advice()).isEmpty();

        federation.set("cloud-1", "price=0.99 EUR/h");
        run("team/shop", COST + ", rescheduling: {minImprovementPercent: 0}", 9000, "tier: fog");
        assertThat(advice()).noneMatch(one -> one.saving() != null);
    }

    @Test
    void aSavingThatTheApplicationDoesNotWeighIsNotAdvised() {
        federation.set("cloud-1", "latency=1 ms");
        run("team/shop", "qos: {weights: {latency: 1}}", 2000, "tier: fog");

        assertThat(advice()).isEmpty();
    }

    @Test
    void aClusterWithoutRoomIsNotAdvised() {
        run("other/big", COST, 9000, "");
        run("team/shop", COST, 2000, "tier: fog");

        assertThat(report(SHOP::equals).items()).isEmpty();
    }

    @Test
    void aClusterThatTheTenantMayNotUseIsNotAdvised() {
        federation.tenant("team", "fog-1", "fog-2");
        run("team/shop", COST, 2000, "tier: fog, placement: {clusterAffinity: {exclude: [fog-9]}}");
        run("team/free", COST, 2000, "");

        assertThat(advice()).isEmpty();
    }

    @Test
    void aLimitThatCameAfterTheVersionHoldsToo() {
        run("team/shop", COST, 2000, "tier: fog");
        federation.tenant("team", "fog-1", "fog-2");

        assertThat(advice()).isEmpty();
    }

    @Test
    void aQuestionOnWeightsKeepsTheTenantsClusters() {
        federation.tenant("team", "fog-1", "fog-2");
        run("team/shop", "qos: {weights: {carbon: 1}}", 2000, "");

        assertThat(WhatIfEvaluator.answer(
                                federation.state(),
                                WhatIfQuestion.of(new WhatIfQuestion.Weights("team/shop", Map.of("cost", 1.0))),
                                NOW)
                        .moves())
                .noneMatch(move -> move.to().equals("cloud-1"));
    }

    @Test
    void anApplicationOfAHubGetsNoCommand() {
        run("team/shop", COST, 2000, "tier: fog");
        federation.ownedBy("team/shop", "hub");

        assertThat(only(Advice.Kind.Tier).commands()).isEmpty();
    }

    @Test
    void aSinglePointOfFailureComesWithTheTierThatHelps() {
        run("team/shop", COST, 2000, "tier: cloud");

        Advice advice = only(Advice.Kind.ClusterLoss);

        assertThat(advice.title()).isEqualTo("Losing cloud-1 takes down 1 component of team/shop");
        assertThat(advice.commands()).singleElement().asString().endsWith("--component web --tier cloud,fog");
        run("team/shop", COST, 2000, "tier: [cloud, fog]");
        assertThat(advice()).isEmpty();
    }

    @Test
    void aLossForWantOfRoomComesWithASecondCluster() {
        Stream.of("a", "b", "c").forEach(name -> run("team/" + name, COST, 8000, ""));

        assertThat(advice())
                .hasSize(3)
                .allSatisfy(one -> assertThat(one.commands())
                        .singleElement()
                        .asString()
                        .contains("join " + one.cluster() + "-2 "));
    }

    @Test
    void noRemedyIsAdvisedThatTheTenantForbids() {
        federation.tenant("team", "cloud-1");
        run("team/shop", COST, 2000, "tier: cloud");

        assertThat(only(Advice.Kind.ClusterLoss).commands()).isEmpty();
    }

    @Test
    void aWeightWithoutValuesIsAdvisedUntilAClusterHasOne() {
        run("team/shop", "qos: {weights: {cost: 3, water.usage: 1}}", 2000, "");

        Advice advice = only(Advice.Kind.IdleWeight);

        assertThat(advice.title()).containsSubsequence("water.usage", "team/shop");
        assertThat(advice.preview().moves()).isEmpty();
        assertThat(advice.commands()).singleElement().asString().endsWith("set qos team/shop cost=0.75");
        federation.set("fog-1", "water.usage=2 l/h");
        assertThat(advice()).isEmpty();
    }

    @Test
    void theLargestComesFirstAndATeamSeesOnlyItsOwn() {
        federation.set("cloud-1", "carbon=100 g/kWh");
        String idle = "qos: {weights: {cost: 1, water.usage: 1}}";
        run("team/shop", idle, 1000, "tier: fog");
        run("other/telltale", idle, 4000, "tier: fog");
        run("other/telltale-db", COST, 10, "tier: cloud");
        run("team/db", COST, 10, "tier: cloud");

        assertThat(advice())
                .extracting(Advice::kind, Advice::components)
                .containsExactly(
                        tuple(Advice.Kind.ClusterLoss, 2),
                        tuple(Advice.Kind.Tier, 1),
                        tuple(Advice.Kind.Tier, 1),
                        tuple(Advice.Kind.IdleWeight, 2));
        assertThat(advice().get(1).applications()).containsExactly(AppKey.parse("other/telltale"));
        AdviceReport own = report(key -> key.namespace().equals("team"));
        assertThat(own.items()).hasSize(3).allMatch(one -> one.components() == 1);
        assertThat(DisplayFormatter.json(own)).doesNotContain("telltale");
    }

    @Test
    void aPreviewIsTheAnswerOfTheWholeFederation() {
        run("other/big", COST, 6000, "");
        run("team/shop", COST, 3000, "tier: fog");
        run("team/db", COST, 500, "tier: cloud");

        assertThat(advice()).hasSize(2).allSatisfy(one -> {
            WhatIfAnswer whole =
                    WhatIfEvaluator.answer(federation.state(), Objects.requireNonNull(one.question()), NOW);
            assertThat(one.preview().moves()).isEqualTo(whole.moves());
            assertThat(one.preview().unplaced()).isEqualTo(whole.unplaced());
            assertThat(one.preview().change()).isEqualTo(whole.change());
        });
    }

    @Test
    void theReportSaysWhatIsNotExaminedAndHowOldTheRestIs() {
        run("team/shop", COST, 2000, "tier: fog");
        Advisor advisor = new Advisor();
        advisor.plan(federation.state(), ValueHistory.constantSince(Instant.EPOCH), any -> true, NOW);
        advisor.examineNext();

        assertThat(advisor.report(any -> true).remarks())
                .singleElement()
                .asString()
                .containsSubsequence("fog-1", "team/shop");
        assertThat(advisor.report(any -> true).notExamined())
                .extracting(AdviceReport.NotExamined::kind)
                .containsExactly(Advice.Kind.ClusterLoss, Advice.Kind.Tier);
        assertThat(advisor.report(key -> false).remarks()).isEmpty();
        examineAll(advisor, NOW.plusSeconds(10));
        assertThat(advisor.report(any -> true).notExamined()).isEmpty();
        assertThat(advisor.report(any -> true).oldest()).isEqualTo(NOW);
    }

    @Test
    void anAnswerIsRenewedWhenItIsOldAndEndsWithItsVersion() {
        run("team/shop", COST, 2000, "tier: fog");
        Advisor advisor = new Advisor();
        int questions = examineAll(advisor, NOW);

        assertThat(examineAll(advisor, NOW.plusSeconds(10))).isZero();
        assertThat(examineAll(advisor, NOW.plus(Advisor.RENEW_AFTER))).isEqualTo(questions);
        run("team/shop", COST, 2000, "");
        advisor.plan(
                federation.state(),
                ValueHistory.constantSince(Instant.EPOCH),
                any -> true,
                NOW.plus(Advisor.RENEW_AFTER));
        assertThat(advisor.report(any -> true).items()).isEmpty();
    }

    @Test
    void aLossThatACordonCausesComesWithTheUncordon() {
        federation.register("fog-2", ClusterRegistration::asCordoned);
        run("team/shop", COST, 2000, "tier: fog");

        assertThat(only(Advice.Kind.ClusterLoss).commands())
                .singleElement()
                .asString()
                .endsWith("uncordon fog-2");
    }

    @Test
    void aMoveToAnotherCurrencyIsNoSavingOfTheWholePrice() {
        WhatIfAnswer answer = new WhatIfAnswer(
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                EstimatedConsumption.of("EUR", 1),
                EstimatedConsumption.of("USD", 2),
                EstimatedConsumption.of("USD", 2).minus(EstimatedConsumption.of("EUR", 1)),
                List.of(),
                List.of(),
                null,
                List.of());

        assertThat(Saving.of(answer, 7, any -> true)).isEmpty();
    }

    @Test
    void aTradeOffRanksByWhatIsLeftOfItsSaving() {
        federation
                .cluster("edge-1", Tier.edge, 10, "price=20 EUR/h", "power=100 W", "carbon=5 g/kWh")
                .register("edge-1", ClusterRegistration::asCordoned)
                .set("cloud-1", "carbon=100 g/kWh");
        run("team/green", "qos: {weights: {carbon: 1}}", 4000, "");
        run("team/shop", COST, 1000, "tier: fog");

        assertThat(advice()).extracting(Advice::kind).containsSubsequence(Advice.Kind.Tier, Advice.Kind.Uncordon);
        assertThat(only(Advice.Kind.Uncordon).title()).containsSubsequence("edge-1", "95 %", "team/green");
        assertThat(only(Advice.Kind.Uncordon).saving())
                .returns("g", Saving::unit)
                .returns("EUR", Saving::tradeOff);
    }

    @Test
    void aTitleOnPlacesCountsNoApplicationThatMerelyMoves() {
        federation.register("cloud-1", ClusterRegistration::asCordoned);
        run("team/free", COST, 2000, "");
        run("team/shop", COST, 2000, "tier: cloud");

        assertThat(only(Advice.Kind.Uncordon).title())
                .containsSubsequence("cloud-1", "1 component", "team/shop")
                .doesNotContain("team/free");
        assertThat(only(Advice.Kind.Uncordon).preview().moves()).hasSize(2);
    }

    @Test
    void adviceSaysThatItListsOnlySomeOfItsCommandsAndComponents() {
        runInTheCloud(Advice.MAX_LISTED);
        assertThat(only(Advice.Kind.ClusterLoss).change()).endsWith("Then nothing stays down.");
        assertThat(only(Advice.Kind.ClusterLoss).preview().remarks()).noneMatch(remark -> remark.contains("listed"));

        runInTheCloud(Advice.MAX_LISTED + 3);

        assertThat(List.of(only(Advice.Kind.ClusterLoss), only(Advice.Kind.IdleWeight)))
                .allSatisfy(advice -> {
                    assertThat(advice.commands()).hasSize(20);
                    assertThat(advice.change())
                            .endsWith(
                                    "These are the first 20 of 23 commands. Run them, and the advice lists the next.");
                });
        assertThat(only(Advice.Kind.ClusterLoss).preview().remarks())
                .contains("Of 23 components that would find no place, the first 20 are listed.");
    }

    private void runInTheCloud(int applications) {
        for (int i = 0; i < applications; i++) {
            String name = "team/app-" + i;
            federation.application(
                    name,
                    "qos: {weights: {cost: 3, water.usage: 1}}",
                    List.of(component(name, "web", 10, "tier: cloud"), component(name, "worker", 10, "")));
        }
        federation.settle();
    }

    @Test
    void aRuleIsNotBlamedForAClusterThatHasFailed() {
        federation.set("fog-2", "price=0.4 EUR/h");
        run("team/shop", COST, 2000, "tier: fog, placement: {clusterAffinity: {exclude: [cloud-1]}}");
        federation
                .decided("team/shop", decision -> decision.failures(Map.of("web", Map.of("fog-1", "its pods crashed"))))
                .set("fog-1", "price=0.1 EUR/h");

        assertThat(advice()).extracting(Advice::kind).doesNotContain(Advice.Kind.Tier, Advice.Kind.Affinity);
    }

    @Test
    void givesNoMonthlyFigureOnTheFirstDay() {
        run("team/shop", COST, 2000, "tier: fog");
        Advisor advisor = new Advisor();
        advisor.plan(federation.state(), ValueHistory.constantSince(NOW.minus(Duration.ofHours(20))), any -> true, NOW);
        while (advisor.hasWork()) {
            advisor.examineNext();
        }

        assertThat(advisor.report(any -> true).items())
                .filteredOn(advice -> advice.saving() != null)
                .singleElement()
                .satisfies(advice -> assertThat(advice.title() + advice.detail())
                        .contains("EUR an hour")
                        .doesNotContain("month"));
    }
}
