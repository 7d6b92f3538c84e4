package io.qonnect.client.analysis.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.decision.CopyBuilder;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.MeasuredTraffic;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.reading.TrafficDirection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A core costs 0.10 EUR/h in east and 0.15 in west. Each GB out costs 0.02 in east and 0.09 in west. */
class WhatIfTrafficTest {
    private static final WhatIfQuestion EAST_DOUBLES =
            WhatIfQuestion.of(new WhatIfQuestion.Value("east", "price", 2.0, null));

    private final SettledFederation federation = new SettledFederation()
            .cluster("east", 10, "price=1 EUR/h", "egress=0.02 EUR/GB")
            .cluster("west", 10, "price=1.5 EUR/h", "egress=0.09 EUR/GB");

    /** Places web, which calls db, which must run in east. Each has one core. */
    private void shop(String call) {
        String service = "{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {ports: [{port: 80}]}},";
        String web = SettledFederation.component("shop", "web", 1000, "")
                .replaceFirst("manifests", "connectivity: [{target: db" + call + "}], manifests");
        String db = SettledFederation.component("shop", "db", 1000, service)
                .replaceFirst("manifests", "placement: {clusterAffinity: {clusterNames: [east]}}, manifests");
        federation
                .application("shop", "qos: {weights: {cost: 1}}", List.of(web, db))
                .settle();
    }

    private WhatIfAnswer ask(WhatIfQuestion question) {
        return WhatIfEvaluator.answer(federation.state(), question, SettledFederation.NOW);
    }

    @Test
    void theSumsIncludeTheTrafficThatAMoveCauses() {
        shop(", traffic: {requests: 0.1 GB/h, responses: 1 GB/h}");

        WhatIfAnswer answer = ask(EAST_DOUBLES);

        assertThat(answer.moves()).extracting(WhatIfAnswer.Move::to).containsExactly("west");
        assertThat(answer.before().money()).isEqualTo(Map.of("EUR", 0.2));
        assertThat(answer.after().money()).isEqualTo(Map.of("EUR", 0.379));
        assertThat(answer.change().money()).isEqualTo(Map.of("EUR", 0.179));
        assertThat(answer.remarks()).singleElement().asString().containsSubsequence("none", "1.10 GB/h", "0.029 EUR/h");
    }

    @Test
    void theCopiesOfASpreadCallerShareItsTraffic() {
        shop(", traffic: {requests: 2 GB/h}");
        AppKey shop = AppKey.parse("shop");
        ApplicationSpec spec = Objects.requireNonNull(
                        federation.state().situation().wishes().get(shop))
                .wanted()
                .orElseThrow();
        federation
                .publish(
                        shop,
                        spec.withComponents(spec.components().stream()
                                .map(one -> one.name().equals("web") ? one.withSpread(Spread.over(2, null)) : one)
                                .toList()))
                .settle();

        // three cores, and the half of the requests that comes from west
        assertThat(ask(WhatIfQuestion.cordoning("west")).before().money()).isEqualTo(Map.of("EUR", 0.44));
    }

    @Test
    void aMoveWhoseGainTheTrafficEatsIsNotPredicted() {
        shop(", traffic: {requests: 1 GB/h}");
        assertThat(ask(EAST_DOUBLES).moves()).isEmpty();
    }

    @Test
    void measuredTrafficHoldsForTheWholeDryRun() {
        shop("");
        assertThat(ask(EAST_DOUBLES).moves()).hasSize(1);

        federation.decided(
                "shop",
                decision -> decision.traffic(
                        List.of(new MeasuredTraffic("web", "db", TrafficDirection.requests, 1e6, 1e6, 60))));

        assertThat(ask(EAST_DOUBLES).moves()).isEmpty();
    }

    @Test
    void aPriceOfTrafficCanBeAskedAbout() {
        federation.set("east", "price=2 EUR/h");
        shop(", traffic: {responses: 1 GB/h}");

        WhatIfAnswer answer =
                ask(WhatIfQuestion.of(new WhatIfQuestion.Value("east", "cost.egress.west", null, "0.20 EUR/GB")));

        assertThat(answer.moves()).extracting(WhatIfAnswer.Move::to).containsExactly("east");
        assertThat(answer.change().money()).isEqualTo(Map.of("EUR", 0.03));
    }

    @Test
    void trafficWithoutAPriceIsNamedAndNotCountedAsFree() {
        federation.cluster("west", 10, "price=1.5 EUR/h").cluster("east", 1, "price=1 EUR/h", "egress=0.02 EUR/GB");
        shop(", traffic: 2 GB/h");

        WhatIfAnswer answer = ask(WhatIfQuestion.of(new WhatIfQuestion.Value("east", "egress", 2.0, null)));

        assertThat(answer.change().money()).isEqualTo(Map.of("EUR", 0.0));
        assertThat(answer.remarks())
                .anySatisfy(remark -> assertThat(remark).containsSubsequence("1 connection", "cost.egress", "west"));
    }

    @Test
    void theRankingSaysThatTrafficHoldsAComponent() {
        federation.set("east", "price=2 EUR/h");
        shop(", traffic: {requests: 1 GB/h}");

        CurrentClusterRanking ranking = CurrentClusterRanking.of(
                federation.state(), AppKey.parse("shop").component("web"), SettledFederation.NOW);

        assertThat(ranking.candidates().get(0).why())
                .containsSubsequence("traffic", "0.09 EUR/h more", "pods", "0.05 EUR/h less");
    }

    @Test
    void theSumsCountThePodsThatRun() {
        federation.application("shop", 1, "").settle();
        scale(5);

        WhatIfAnswer answer = ask(WhatIfQuestion.ofLostClusters("east"));

        assertThat(answer.before().money()).isEqualTo(Map.of("EUR", 0.5));
        assertThat(answer.after().money()).isEqualTo(Map.of("EUR", 0.75));
    }

    @Test
    void aSleepingComponentCostsNothingAndHasNoTraffic() {
        federation.set("east", "price=2 EUR/h");
        shop(", traffic: {responses: 1 GB/h}");
        scale(0);

        assertThat(ask(EAST_DOUBLES).before().money()).isEqualTo(Map.of("EUR", 0.2));
    }

    @Test
    void sumsThatRestOnAnAssumedPowerAreMarked() {
        federation.set("east", "carbon=100 g/kWh").application("shop", 1, "").settle();

        assertThat(ask(EAST_DOUBLES).remarks())
                .anySatisfy(remark -> assertThat(remark).containsSubsequence("1 component", "carbon", "estimates"));
    }

    private void scale(int pods) {
        Decision decision = Objects.requireNonNull(
                federation.state().situation().decisions().get(AppKey.parse("shop")));
        federation.decided(
                "shop",
                next -> next.copies(decision.copies().stream()
                        .map(copy -> copy.component().equals("web")
                                ? new CopyBuilder()
                                        .from(copy)
                                        .scaled(copy.request().times(pods))
                                        .build()
                                : copy)
                        .toList()));
    }

    @Test
    void anAutoscaledComponentOutweighsTrafficThatOnePodWouldNot() {
        shop(", traffic: {requests: 1 GB/h}");
        scale(5);

        assertThat(ask(EAST_DOUBLES).moves()).extracting(WhatIfAnswer.Move::to).containsExactly("west");
    }
}
