package io.qonnect.client.analysis.whatif;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.qonnect.client.analysis.advice.Advice;
import io.qonnect.client.analysis.advice.AdviceReport;
import io.qonnect.client.analysis.advice.Advisor;
import io.qonnect.client.changes.dryrun.SiteChanges;
import io.qonnect.client.store.values.ValueHistory;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.qos.explain.RejectionKind;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SpreadWhatIfTest {
    private static final String TWO_ZONES = "tier: fog, spread: {clusters: 2, across: zone}";
    private static final String ALL_SITES =
            "tier: edge, spread: {clusters: All, overrides: [{matchLabels: {size: large}, replicas: 3}]}";

    private final SettledFederation federation = SpreadFederation.withSites(SpreadFederation.zones(), 4);

    private void run(String componentFields) {
        SpreadFederation.publish(federation, componentFields, "").settle();
    }

    private WhatIfAnswer ask(WhatIfQuestion question) {
        WhatIfAnswer answer = WhatIfEvaluator.answer(federation.state(), question, SettledFederation.NOW);
        assertThat(answer.remarks()).noneMatch(remark -> remark.contains("did not come to rest"));
        return answer;
    }

    @Test
    void movesOnlyTheSlotOfALostCluster() {
        run(TWO_ZONES);

        WhatIfAnswer answer = ask(WhatIfQuestion.ofLostClusters("b1"));

        assertThat(answer.moves())
                .extracting(WhatIfAnswer.Move::slot, WhatIfAnswer.Move::from, WhatIfAnswer.Move::to)
                .containsExactly(tuple("2", "b1", "b2"));
        assertThat(answer.before().money()).containsEntry("EUR", 0.4);
        assertThat(answer.change().money()).containsEntry("EUR", 0.1);
    }

    @Test
    void aDrainMovesEverySlotInTurn() {
        run(TWO_ZONES);

        WhatIfAnswer answer = ask(WhatIfQuestion.draining("a1", "b1"));

        assertThat(answer.moves()).extracting(WhatIfAnswer.Move::to).containsExactlyInAnyOrder("a2", "b2");
        assertThat(answer.countMovingComponents()).isEqualTo(1);
        assertThat(answer.blocked()).isEmpty();
    }

    @Test
    void aSlotFollowsAPriceWithinWhatItsSiblingLeavesOpen() {
        run(TWO_ZONES);

        WhatIfAnswer answer = ask(WhatIfQuestion.of(new WhatIfQuestion.Value("b1", "price", 10.0, null)));

        assertThat(answer.moves())
                .extracting(WhatIfAnswer.Move::from, WhatIfAnswer.Move::to)
                .containsExactly(tuple("b1", "b2"));
    }

    @Test
    void aSlotWithoutAPlaceNamesTheClustersThatRemain() {
        run("tier: fog, spread: {clusters: 3, across: zone}");

        WhatIfAnswer answer = ask(WhatIfQuestion.ofLostClusters("c1"));

        assertThat(answer.moves()).isEmpty();
        assertThat(answer.unplaced())
                .extracting(WhatIfAnswer.Unplaced::from, WhatIfAnswer.Unplaced::remaining)
                .containsExactly(tuple("c1", List.of("a1", "b1")));
    }

    @Test
    void aLostSiteIsCountedAndNotReplaced() {
        run(ALL_SITES);

        WhatIfAnswer answer = ask(WhatIfQuestion.ofLostClusters("shop-1"));

        assertThat(answer.moves()).isEmpty();
        assertThat(answer.unplaced()).isEmpty();
        assertThat(answer.sites()).singleElement().satisfies(one -> {
            assertThat(one.sites().after()).isEqualTo(3);
            assertThat(one.sites().clusters(SiteChanges.Kind.Offline)).containsExactly("shop-1");
        });
        assertThat(answer.change().money()).containsEntry("EUR", 0.0);
    }

    @Test
    void sitesThatComeAndGoCostByTheirOwnReplicas() {
        run(ALL_SITES);

        WhatIfAnswer answer = ask(WhatIfQuestion.draining("shop-1")
                .withAdded(List.of(new WhatIfQuestion.AddedCluster("shop-9", "shop-0"))));

        assertThat(answer.sites().get(0).sites().exceptions())
                .extracting(SiteChanges.Group::kind, SiteChanges.Group::clusters)
                .containsExactly(
                        tuple(SiteChanges.Kind.Starts, List.of("shop-9")),
                        tuple(SiteChanges.Kind.Stops, List.of("shop-1")));
        assertThat(answer.blocked()).isEmpty();
        assertThat(answer.before().money()).containsEntry("EUR", 0.6);
        assertThat(answer.change().money()).containsEntry("EUR", 0.2);
    }

    @ParameterizedTest
    @EnumSource(names = {"Progressing", "Halted", "RolledBack"})
    void answersInTheMiddleOfARollout(Rollout.State state) {
        SpreadFederation.publish(federation, ALL_SITES, "rollout: {}").settle();
        SpreadFederation.publish(federation, ALL_SITES + ", replicas: 2", "rollout: {}")
                .decided(
                        "shop",
                        decision -> decision.generation(2)
                                .rollout(new Rollout(state, 1L, 2, 1, 3, List.of("web"), null, Map.of(), List.of())));

        WhatIfAnswer answer = ask(WhatIfQuestion.of(new WhatIfQuestion.AddedCluster("shop-9", "shop-1")));

        assertThat(answer.sites())
                .singleElement()
                .satisfies(one -> assertThat(one.sites().after()).isEqualTo(5));
    }

    @Test
    void anEntryFollowsEachSlot() {
        String ingress =
                "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: LoadBalancer, selector: {app: shop-web}, ports: [{port: 80}]}},";
        String web = SettledFederation.component("shop", "web", 1000, ingress)
                .replaceFirst("manifests", TWO_ZONES + ", entry: Follows, manifests");
        federation
                .application("shop", "qos: {weights: {cost: 1}}", List.of(web))
                .settle();

        assertThat(ask(WhatIfQuestion.ofLostClusters("b1")).moves())
                .extracting(WhatIfAnswer.Move::component, WhatIfAnswer.Move::to)
                .containsExactly(tuple("web", "b2"), tuple("web-entry", "b2"));
    }

    @Test
    void aChangeElsewhereListsNoSites() {
        run(ALL_SITES);

        assertThat(ask(WhatIfQuestion.draining("a1")).sites()).isEmpty();
    }

    @Test
    void theRankingSaysWhichSlotAClusterIsComparedWith() {
        federation.cluster("plain", 10, "price=9 EUR/h");
        run(TWO_ZONES);

        CurrentClusterRanking ranking = CurrentClusterRanking.of(
                federation.state(), SpreadFederation.SHOP.component("web"), SettledFederation.NOW);

        assertThat(ranking.clusters()).containsExactly("a1", "b1");
        assertThat(ranking.candidates())
                .extracting(CurrentClusterRanking.Ranked::why)
                .satisfiesExactly(
                        a1 -> assertThat(a1).startsWith("Slot 1: It runs here."),
                        a2 -> assertThat(a2)
                                .startsWith(
                                        "Only slot 1 could come here, because its cluster a1 has the same zone. a1 ranks higher."),
                        b1 -> assertThat(b1).startsWith("Slot 2: It runs here."),
                        b2 -> assertThat(b2).startsWith("Only slot 2"),
                        c1 -> assertThat(c1).startsWith("Slot 2: b1 ranks higher."),
                        plain -> assertThat(plain).startsWith("It has no label zone"));
    }

    @Test
    void theRankingOfSitesIgnoresRoomAndScores() {
        federation.cluster("tiny", Tier.edge, 0);
        run(ALL_SITES);

        CurrentClusterRanking ranking = CurrentClusterRanking.of(
                federation.state(), SpreadFederation.SHOP.component("web"), SettledFederation.NOW);

        assertThat(ranking.sites()).isEqualTo(5);
        assertThat(ranking.ruledOut())
                .extracting(
                        CurrentClusterRanking.RuledOut::code,
                        group -> group.clusters().size())
                .containsExactly(tuple(RejectionKind.TIER_MISMATCH.code(), 5));
    }

    @ParameterizedTest
    @ValueSource(strings = {ALL_SITES, "tier: fog, spread: {clusters: 3, across: zone}"})
    void adviceSeesNoOutageWhileOtherCopiesRun(String componentFields) {
        run(componentFields);
        Advisor advisor = new Advisor();
        advisor.plan(federation.state(), ValueHistory.constantSince(Instant.EPOCH), any -> true, SettledFederation.NOW);
        while (advisor.hasWork()) {
            advisor.examineNext();
        }

        AdviceReport report = advisor.report(any -> true);

        assertThat(report.items()).extracting(Advice::kind).doesNotContain(Advice.Kind.ClusterLoss);
        assertThat(report.examined()).isEqualTo(componentFields.equals(ALL_SITES) ? 1 : 5);
    }
}
