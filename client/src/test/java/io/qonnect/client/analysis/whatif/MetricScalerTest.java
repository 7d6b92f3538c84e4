package io.qonnect.client.analysis.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricScalerTest {
    @ParameterizedTest
    @CsvSource({
        "price, cost, core-price=0.03 EUR/h, memory-price=0.004 EUR/h",
        "power, energy, idle-power=80 W, core-power=10 W"
    })
    void aFactorOnANodeHoldsForItsParts(String metric, String objective, String one, String other) {
        SettledFederation federation = new SettledFederation()
                .cluster("a", 4, one, other)
                .cluster("b", 4, one, other)
                .application(
                        "shop",
                        "qos: {algorithm: Proportional, weights: {" + objective + ": 1}}",
                        List.of(SettledFederation.component("shop", "web", 1000, "")))
                .settle();
        WhatIfQuestion question = WhatIfQuestion.builder()
                .values(List.of(new WhatIfQuestion.Value("a", metric, 2.0, null)))
                .build();

        WhatIfAnswer answer = WhatIfEvaluator.answer(federation.state(), question, SettledFederation.NOW);

        assertThat(answer.moves()).extracting(WhatIfAnswer.Move::to).containsExactly("b");
    }
}
