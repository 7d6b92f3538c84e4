package io.qonnect.client.analysis.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.cluster.NodeLabels;
import java.util.List;
import org.junit.jupiter.api.Test;

class CloudEstimatesQuestionTest {
    private static final WhatIfQuestion QUESTION = WhatIfQuestion.NONE.withCloudEstimates(true);

    @Test
    void showsWhatTheSettingWouldMove() {
        SettledFederation federation = new SettledFederation()
                .cluster("frankfurt", 4, aws("eu-central-1"))
                .cluster("stockholm", 4, aws("eu-north-1"))
                .application(
                        "shop",
                        "qos: {weights: {carbon: 1}}",
                        List.of(SettledFederation.component("shop", "web", 1000, "")))
                .settle();

        WhatIfAnswer answer = WhatIfEvaluator.answer(federation.state(), QUESTION, SettledFederation.NOW);
        assertThat(answer.moves())
                .singleElement()
                .satisfies(move -> assertThat(move.why()).contains("(estimate)", "in frankfurt"));
        assertThat(answer.remarks()).anyMatch(remark -> remark.contains("QONNECT_CLOUD_ESTIMATES=true"));
    }

    @Test
    void saysSoIfNoClusterIsInACloud() {
        SettledFederation federation = new SettledFederation()
                .cluster("cellar", 4, "price=1 EUR/h")
                .application("shop", 1, "")
                .settle();

        WhatIfAnswer answer = WhatIfEvaluator.answer(federation.state(), QUESTION, SettledFederation.NOW);

        assertThat(answer.moves()).isEmpty();
        assertThat(answer.remarks()).anyMatch(remark -> remark.startsWith("Cloud estimates change nothing"));
    }

    private static String[] aws(String region) {
        return new String[] {
            "label." + NodeLabels.INSTANCE_TYPE + "=m5.xlarge", "label." + NodeLabels.REGION + "=" + region
        };
    }
}
