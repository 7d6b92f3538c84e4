package io.qonnect.cli.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.analysis.advice.Advice;
import io.qonnect.client.analysis.advice.AdviceReport;
import io.qonnect.client.analysis.whatif.WhatIfAnswer;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.quantity.EstimatedConsumption;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class AdviceFormatterTest {
    private static final AppKey SHOP = AppKey.parse("shop");

    private static final Advice ADVICE = new Advice(
            Advice.Kind.Uncordon,
            "Uncordoning b saves 50 % of the cost of shop",
            "1 component \u001b would move to b.",
            0.5,
            1,
            List.of(SHOP),
            "b",
            null,
            "Open it.",
            List.of("qonnect uncordon b"),
            null,
            new WhatIfAnswer(
                    List.of(new WhatIfAnswer.Move(SHOP, "web", "a", "b", "Cost decides.", null)),
                    List.of(),
                    List.of(),
                    List.of(),
                    EstimatedConsumption.of("EUR", 2),
                    EstimatedConsumption.of("EUR", 1),
                    EstimatedConsumption.of("EUR", -1),
                    List.of(),
                    List.of(),
                    null,
                    List.of()),
            Instant.EPOCH);

    @Test
    void numbersTheAdviceAndAimsItsCommandsAtTheSameFederation() {
        assertThat(AdviceFormatter.text(List.of(ADVICE), false, " --context test"))
                .isEqualTo("""
        1.  Uncordoning b saves 50 % of the cost of shop.
            1 component \\u001b would move to b.
            Open it.
              qonnect uncordon b --context test
        """);
        assertThat(AdviceFormatter.text(List.of(ADVICE, ADVICE), true, ""))
                .contains("\n\n2.  Uncordoning", "      shop web: a -> b\n", "-1 EUR (-50.0 %)");
    }

    @Test
    void noAdviceIsNoAllClearWhileQuestionsAreOpen() {
        AdviceReport report =
                new AdviceReport(List.of(), 3, Instant.EPOCH, List.of(), List.of("Not examined yet: the loss of a."));

        assertThat(AdviceFormatter.summary(report))
                .isEqualTo("No advice from 3 questions. Not examined yet: the loss of a.");
    }
}
