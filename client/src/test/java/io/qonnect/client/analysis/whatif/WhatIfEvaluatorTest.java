package io.qonnect.client.analysis.whatif;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.dryrun.simulation.DryRunInput;
import io.qonnect.client.changes.input.ClusterRegistrationEditor;
import io.qonnect.client.store.ClusterRecords;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.kb.record.Json;
import io.qonnect.planner.capacity.FitFixture;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WhatIfEvaluatorTest {
    private static final String CLAIM = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},"
            + " spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}},";
    private static final String JOB = "{apiVersion: batch/v1, kind: Job, metadata: {name: import}, spec: {template:"
            + " {spec: {restartPolicy: Never, containers: [{name: main, image: import}]}}}},";
    private static final String BY_COST = "qos: {weights: {cost: 1}}";

    private final SettledFederation federation = new SettledFederation()
            .cluster("cheap", 10, "price=1 EUR/h", "power=200 W", "carbon=500 g/kWh")
            .cluster("middle", 10, "price=1.5 EUR/h", "power=150 W", "carbon=400 g/kWh")
            .cluster("dear", 10, "price=4 EUR/h", "power=100 W", "carbon=100 g/kWh");

    @Test
    void lostClusterMovesItsComponentsAndChangesTheSums() {
        federation.application("shop", 1, "").settle();

        WhatIfAnswer answer = ask(WhatIfQuestion.ofLostClusters("cheap"));

        assertThat(moves(answer)).containsExactly("shop cheap>middle");
        assertThat(answer.moves().get(0).why()).containsSubsequence("cheap", "lost", "middle", "cost");
        assertThat(answer.before()).isEqualTo(new EstimatedConsumption(Map.of("EUR", 0.1), 20.0, 10.0));
        assertThat(answer.after()).isEqualTo(new EstimatedConsumption(Map.of("EUR", 0.15), 15.0, 6.0));
        assertThat(answer.change()).isEqualTo(new EstimatedConsumption(Map.of("EUR", 0.05), -5.0, -4.0));
    }

    @Test
    void drainGoesOnBeyondThePacedFirstMovesAndFillsClusters() {
        federation.cluster("cheap", 30, "price=1 EUR/h");
        IntStream.range(0, 23).forEach(i -> federation.application("app-" + i, 1, ""));
        federation.settle();

        WhatIfAnswer answer = ask(WhatIfQuestion.draining("cheap"));

        assertThat(answer.moves().stream().collect(Collectors.groupingBy(WhatIfAnswer.Move::to, Collectors.counting())))
                .isEqualTo(Map.of("middle", 10L, "dear", 10L));
        assertThat(answer.blocked())
                .extracting(WhatIfAnswer.Blocked::cluster)
                .containsExactly("cheap", "cheap", "cheap");
        assertThat(answer.commands()).containsExactly("./qonnect drain cheap");
    }

    @Test
    void saysWhenTheLastRoomIsARace() {
        federation.application("first", 4, "").application("second", 4, "").settle();
        WhatIfQuestion dearer = WhatIfQuestion.of(factor("cheap", "price", 2));
        assertThat(ask(dearer).contested()).isEmpty();

        federation
                .application("resident", BY_COST, List.of(onlyIn("middle", "resident", 4000)))
                .settle();
        WhatIfAnswer answer = ask(dearer);

        assertThat(moves(answer)).containsExactly("first cheap>middle");
        assertThat(answer.contested()).containsExactly("middle");
        assertThat(answer.remarks()).singleElement().asString().containsSubsequence("middle");
        assertThat(answer.only(key -> key.name().equals("resident")).contested())
                .isEmpty();
    }

    @Test
    void roomThatAMoveFreesGoesToAComponentThatWaits() {
        federation.application("first", 8, "").settle();
        federation
                .application("second", BY_COST, List.of(onlyIn("cheap", "second", 8000)))
                .settle();

        assertThat(moves(ask(WhatIfQuestion.of(factor("cheap", "price", 2)))))
                .containsExactly("first cheap>middle", "second null>cheap");
    }

    @Test
    void namesWhatFitsNowhereAndCountsNoSavingForIt() {
        federation
                .application("shop", BY_COST, List.of(onlyIn("cheap", "shop", 1000)))
                .settle();

        WhatIfAnswer answer = ask(WhatIfQuestion.ofLostClusters("cheap"));

        assertThat(answer.moves()).isEmpty();
        assertThat(answer.unplaced()).singleElement().satisfies(one -> {
            assertThat(one.from()).isEqualTo("cheap");
            assertThat(one.why()).contains("fits nowhere");
        });
        assertThat(answer.change().money()).containsEntry("EUR", 0.0);
    }

    @Test
    void dataAndRunningJobsHoldUpADrain() {
        federation
                .application("db", BY_COST, List.of(SettledFederation.component("db", "web", 100, CLAIM)))
                .application("batch", BY_COST, List.of(SettledFederation.component("batch", "web", 100, JOB)))
                .settle()
                .runningJob("batch", "web");

        WhatIfAnswer answer = ask(WhatIfQuestion.draining("cheap"));

        assertThat(answer.moves()).isEmpty();
        assertThat(answer.unplaced()).isEmpty();
        assertThat(answer.blocked())
                .extracting(WhatIfAnswer.Blocked::why)
                .satisfiesExactly(
                        why -> assertThat(why).contains("Job import"),
                        why -> assertThat(why).contains("data of web"));
    }

    @Test
    void exclusiveComponentMovesOnceItHasSurelyStopped() {
        federation.application("ledger", 1, "failover: {fencing: Strict}").settle();

        assertThat(moves(ask(WhatIfQuestion.ofLostClusters("cheap")))).containsExactly("ledger cheap>middle");
        assertThat(moves(ask(WhatIfQuestion.draining("cheap")))).containsExactly("ledger cheap>middle");
    }

    @Test
    void cronJobIsHandedOverInADrain() {
        String cronJob =
                "{apiVersion: batch/v1, kind: CronJob, metadata: {name: nightly}, spec: {schedule: '0 3 * * *',"
                        + " jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: job}]}}}}}},";
        federation
                .application("shop", BY_COST, List.of(SettledFederation.component("shop", "web", 100, cronJob)))
                .settle()
                .scheduled("shop", "web", "nightly");

        WhatIfAnswer answer = ask(WhatIfQuestion.draining("cheap"));

        assertThat(moves(answer)).containsExactly("shop cheap>middle");
        assertThat(answer.blocked()).isEmpty();
    }

    @Test
    void callerStaysWithinItsDistanceAndAnAddedClusterHasThoseOfItsModel() {
        String service =
                "{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {selector: {app: shop-db}, ports: [{port: 80}]}},";
        String db = SettledFederation.component("shop", "db", 10_000, service)
                .replaceFirst("manifests:", "placement: {clusterAffinity: {clusterNames: [dear]}}, manifests:");
        String web = SettledFederation.component("shop", "web", 100, "")
                .replaceFirst(
                        "manifests:",
                        "connectivity: [{target: db, service: db, port: 80, maxLatency: 20 ms}], manifests:");
        Stream.of("cheap", "middle", "dear").forEach(cluster -> federation.set(cluster, "network=one"));
        federation.set("dear", "distance.cheap=10 ms", "distance.middle=50 ms");
        federation.application("shop", BY_COST, List.of(web, db)).settle();

        assertThat(ask(WhatIfQuestion.draining("cheap")).blocked())
                .extracting(WhatIfAnswer.Blocked::component)
                .containsExactly("web");

        WhatIfAnswer replaced = ask(WhatIfQuestion.builder()
                .drained(List.of("cheap"))
                .added(List.of(new WhatIfQuestion.AddedCluster("next", "cheap")))
                .build());
        assertThat(moves(replaced)).containsExactly("shop cheap>next");
        assertThat(replaced.blocked()).isEmpty();
    }

    @Test
    void factorAlsoMultipliesTheCalendarOfAReading() {
        DryRunInput declared =
                federation.application("shop", 1, "").settle().state().situation();
        ClusterRecords cheap = Objects.requireNonNull(declared.clusters().get("cheap"));
        ValueTrend.Range one = ValueTrend.Range.of(1);
        ValueTrend trend = new ValueTrend(
                SettledFederation.NOW.plusSeconds(7200),
                one,
                one,
                null,
                ValueTrend.Outlook.Calendar,
                List.of(new ValueTrend.Step(SettledFederation.NOW.plusSeconds(10), 1.1)),
                null);
        Map<String, Fact> facts = new TreeMap<>(cheap.facts());
        facts.put(
                Metric.COST.id(),
                Fact.builder(1.0, "EUR/h", FactState.Fresh, "market")
                        .observedAt(SettledFederation.NOW)
                        .course(trend)
                        .build());
        DryRunSnapshot state = new DryRunSnapshot(
                declared.with(cheap.with(Objects.requireNonNull(cheap.registration()), facts)), Map.of(), true);

        WhatIfAnswer answer =
                WhatIfEvaluator.answer(state, WhatIfQuestion.of(factor("cheap", "price", 2)), SettledFederation.NOW);

        assertThat(moves(answer)).containsExactly("shop cheap>middle");
        assertThat(answer.remarks()).singleElement().asString().containsSubsequence("market");
    }

    @Test
    void waitsOutCooldownAndToleration() {
        federation
                .application("shop", 1, "rescheduling: {cooldown: 3h}, failover: {cluster: {tolerationSeconds: 900}}")
                .settle();

        assertThat(ask(WhatIfQuestion.of(factor("cheap", "price", 2))).moves())
                .singleElement()
                .satisfies(move -> assertThat(move.why()).contains("after its cooldown"));
        assertThat(moves(ask(WhatIfQuestion.ofLostClusters("cheap")))).containsExactly("shop cheap>middle");
    }

    @Test
    void priceThatGainsTooLittleMovesNothingButCostsMore() {
        federation.application("shop", 1, "").settle();

        WhatIfAnswer answer = ask(WhatIfQuestion.of(new WhatIfQuestion.Value("cheap", "price", null, "1.52 EUR/h")));

        assertThat(answer.moves()).isEmpty();
        assertThat(answer.change().money()).containsEntry("EUR", 0.052);
        assertThat(answer.commands()).containsExactly("./qonnect set cluster cheap 'price=1.52 EUR/h'");
    }

    @Test
    void brokenLimitIsTheReasonOfAMove() {
        federation
                .application(
                        "shop",
                        "qos: {weights: {cost: 1}, constraints: [{metric: carbon.intensity, op: lt, value: 600 g/kWh}]}",
                        List.of(SettledFederation.component("shop", "web", 100, "")))
                .settle();

        assertThat(ask(WhatIfQuestion.of(factor("cheap", "carbon", 2))).moves())
                .singleElement()
                .satisfies(move -> assertThat(move.why()).contains("carbon.intensity", "1000"));
    }

    @Test
    void addedClusterIsEmptyAndTakesValuesOfItsOwn() {
        federation.application("big", 9, "").application("next", 9, "").settle();
        WhatIfQuestion.AddedCluster twin = new WhatIfQuestion.AddedCluster("cheap-2", "cheap");

        assertThat(moves(ask(WhatIfQuestion.of(twin)))).containsExactly("next middle>cheap-2");
        assertThat(ask(WhatIfQuestion.builder()
                                .values(List.of(factor("cheap-2", "price", 9)))
                                .added(List.of(twin))
                                .build())
                        .moves())
                .isEmpty();
    }

    @Test
    void elasticClusterGrowsUpToItsLimit() {
        federation.cluster("cheap", 40, "price=1 EUR/h").set("middle", "max-cpu=20", "max-memory=1Ti");
        IntStream.range(0, 3).forEach(i -> federation.application("app-" + i, 9, ""));
        federation.settle();

        assertThat(ask(WhatIfQuestion.ofLostClusters("cheap")).moves())
                .extracting(WhatIfAnswer.Move::to)
                .containsExactly("middle", "dear", "middle");
    }

    @Test
    void weightsMoveOnlyTheirApplication() {
        federation.application("shop", 1, "").application("other", 1, "").settle();

        WhatIfAnswer answer = ask(WhatIfQuestion.of(new WhatIfQuestion.Weights("shop/shop", Map.of("carbon", 1.0))));

        assertThat(moves(answer)).containsExactly("shop cheap>dear");
        assertThat(answer.commands()).containsExactly("./qonnect set qos shop carbon=1");
    }

    @Test
    void doesNotBlameWhatWouldMoveAnyway() {
        federation.application("shop", 1, "").settle().set("cheap", "price=3 EUR/h");

        WhatIfAnswer unrelated = ask(WhatIfQuestion.cordoning("dear"));
        WhatIfAnswer prevents = ask(WhatIfQuestion.cordoning("middle"));

        assertThat(unrelated.moves()).isEmpty();
        assertThat(unrelated.change().money()).containsEntry("EUR", 0.0);
        assertThat(unrelated.remarks()).singleElement().asString().containsSubsequence("1 component");
        assertThat(prevents.moves())
                .singleElement()
                .returns("cheap", WhatIfAnswer.Move::to)
                .extracting(WhatIfAnswer.Move::why)
                .asString()
                .containsSubsequence("cheap", "middle");
    }

    @Test
    void saysThatAMassFailureWaitsForAnOperator() {
        federation.application("shop", 1, "").settle();

        WhatIfAnswer answer = ask(WhatIfQuestion.ofLostClusters("cheap", "middle"));

        assertThat(moves(answer)).containsExactly("shop cheap>dear");
        assertThat(answer.remarks()).singleElement().asString().contains("resume");
    }

    @Test
    void unknownAmountIsNoSaving() {
        federation.set("middle", "power=").application("shop", 1, "").settle();

        WhatIfAnswer answer = ask(WhatIfQuestion.draining("cheap"));

        assertThat(answer.change().wattHours()).isNull();
        assertThat(answer.remarks()).first().asString().contains("known only before or only after");
    }

    @Test
    void filteredAnswerEqualsThatOfAFederationWithoutTheOthers() throws IOException {
        WhatIfAnswer alone = WhatIfEvaluator.answer(
                federation.application("a/shop", 1, "").settle().state(),
                WhatIfQuestion.ofLostClusters("cheap"),
                SettledFederation.NOW);
        federation
                .application("b/secret", BY_COST, List.of(onlyIn("cheap", "secret", 1000)))
                .settle();

        WhatIfAnswer all = ask(WhatIfQuestion.ofLostClusters("cheap"));

        assertThat(all.unplaced()).hasSize(1);
        assertThat(DisplayFormatter.json(all.only(key -> key.namespace().equals("a"))))
                .isEqualTo(DisplayFormatter.json(alone));
        assertThat(Json.mapper()
                        .readValue(DisplayFormatter.json(all), WhatIfAnswer.class)
                        .moves())
                .isEqualTo(all.moves());
    }

    @Test
    void answersForAnotherRegistration() {
        DryRunSnapshot state = federation.application("shop", 1, "").settle().state();
        ClusterRegistration middle = Optional.ofNullable(state.members().get("middle"))
                .map(ClusterRecords::registration)
                .orElseThrow();
        ClusterRegistration cheaper = ClusterRegistrationEditor.apply(middle, Map.of("price", "0.1 EUR/h"));

        assertThat(moves(WhatIfEvaluator.ifRegistered(state, cheaper, SettledFederation.NOW)))
                .containsExactly("shop cheap>middle");
        assertThat(moves(WhatIfEvaluator.ifRegistered(state, cheaper.asCordoned(), SettledFederation.NOW)))
                .isEmpty();
    }

    @Test
    void refusesABadQuestionWithEveryProblem() throws IOException {
        federation.application("shop", 1, "").settle();
        WhatIfQuestion question = Json.mapper().readValue("""
                {"lost": ["chaep"], "added": [{"name": "dear", "like": "cheap"}, {"like": "cheap"}],
                 "values": [{"cluster": "dear", "metric": "prize", "factor": 2}, {"cluster": "dear", "metric": "price"},
                   {"cluster": "dear", "metric": "power", "factor": -1}, {"cluster": "dear", "metric": "latency", "factor": 2},
                   {"cluster": "dear", "metric": "carbon", "value": "much"}, {"metric": "price", "factor": 2}],
                 "weights": [{"application": "shop", "weights": {"speed": 1}}, {"application": "gone/away"}]}
                """, WhatIfQuestion.class);

        assertThatThrownBy(() -> ask(question))
                .isInstanceOfSatisfying(
                        RequestFailed.class,
                        failed -> assertThat(failed.sentences()).hasSize(11))
                .hasMessageContainingAll(
                        "Did you mean cheap?", "dear exists already", "either a factor or a value", "speed");
        assertThatThrownBy(() -> ask(WhatIfQuestion.NONE)).hasMessageContaining("names 0 changes");
    }

    private static String onlyIn(String cluster, String application, int millicores) {
        return SettledFederation.component(application, "web", millicores, "")
                .replaceFirst(
                        "manifests:", "placement: {clusterAffinity: {clusterNames: [" + cluster + "]}}, manifests:");
    }

    private static WhatIfQuestion.Value factor(String cluster, String metric, double factor) {
        return new WhatIfQuestion.Value(cluster, metric, factor, null);
    }

    private WhatIfAnswer ask(WhatIfQuestion question) {
        return WhatIfEvaluator.answer(federation.state(), question, SettledFederation.NOW);
    }

    private static List<String> moves(WhatIfAnswer answer) {
        return answer.moves().stream()
                .map(move -> move.application().name() + " " + move.from() + ">" + move.to())
                .toList();
    }

    @Test
    void namesWhatGivesWayToAHigherPriority() {
        String critical = FitFixture.deployment("web", 1, "cpu: 8", "priorityClassName: critical");
        federation
                .withClasses(FitFixture.CLASSES)
                .application("analytics", 8, "")
                .application(
                        "payments",
                        BY_COST,
                        List.of("{name: web, placement: {clusterAffinity: {exclude: [dear]}}, manifests: [" + critical
                                + "]}"))
                .settle();

        WhatIfAnswer answer = ask(WhatIfQuestion.ofLostClusters("cheap"));

        assertThat(moves(answer)).containsExactlyInAnyOrder("payments cheap>middle", "analytics middle>dear");
        assertThat(answer.remarks()).anyMatch(remark -> remark.startsWith("analytics/web would give way in middle"));
    }
}
