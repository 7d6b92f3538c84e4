package io.qonnect.client.analysis.whatif;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.qonnect.kb.name.AppKey;
import io.qonnect.qos.explain.RejectionKind;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeclaredLabelsQuestionTest {
    private final SettledFederation federation = new SettledFederation()
            .cluster("declared", 4, "price=2 EUR/h", "label.jurisdiction=eu")
            .cluster("cheap", 4, "price=1 EUR/h")
            .reporting("cheap", "jurisdiction", "eu")
            .application(
                    "shop",
                    "qos: {weights: {cost: 1}}, placement: {clusterAffinity: {labelSelector: {matchLabels: {jurisdiction: eu}}}}",
                    List.of(SettledFederation.component(
                            "shop",
                            "web",
                            1000,
                            "{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: x}},")))
            .settle();

    @Test
    void ranksOnlyTheClusterWithTheDeclaredLabel() {
        CurrentClusterRanking ranking = CurrentClusterRanking.of(
                federation.state(), AppKey.parse("shop").component("web"), SettledFederation.NOW);

        assertThat(ranking.rejected())
                .extracting(CurrentClusterRanking.Rejected::cluster, CurrentClusterRanking.Rejected::code)
                .containsExactly(tuple("cheap", RejectionKind.LABEL_NOT_DECLARED.code()));
    }

    @Test
    void failsOverToNoClusterThatOnlyReportsTheLabel() {
        WhatIfAnswer answer = WhatIfEvaluator.answer(
                federation.state(), WhatIfQuestion.ofLostClusters("declared"), SettledFederation.NOW);

        assertThat(answer.moves()).isEmpty();
        assertThat(answer.unplaced())
                .map(WhatIfAnswer.Unplaced::why)
                .singleElement()
                .asString()
                .containsSubsequence("cheap", "jurisdiction=eu");
    }
}
