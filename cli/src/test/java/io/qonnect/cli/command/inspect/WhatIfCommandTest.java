package io.qonnect.cli.command.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.cli.page.WhatIfAnswerFormatter;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.analysis.whatif.WhatIfAnswer;
import io.qonnect.client.analysis.whatif.WhatIfQuestion;
import io.qonnect.client.changes.input.PlacementChange;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.quantity.EstimatedConsumption;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class WhatIfCommandTest {
    private static final AppKey SHOP = AppKey.parse("shop");

    @Test
    void readsEveryKindOfChange() {
        assertThat(
                        question(
                                "--lost a,cluster/b --drain c --cordoned d --add e --add f --like a --weights shop:carbon=2,pricing=1"))
                .isEqualTo(WhatIfQuestion.builder()
                        .lost(List.of("a", "b"))
                        .drained(List.of("c"))
                        .cordoned(List.of("d"))
                        .added(List.of(
                                new WhatIfQuestion.AddedCluster("e", "a"), new WhatIfQuestion.AddedCluster("f", "a")))
                        .weights(List.of(new WhatIfQuestion.Weights("shop/shop", Map.of("carbon", 2.0, "cost", 1.0))))
                        .build());
    }

    @ParameterizedTest
    @CsvSource({
        "x2, 2,",
        "0.5x, 0.5,",
        "*3, 3,",
        "+20%, 1.2,",
        "-50%, 0.5,",
        "0.2EUR/h, , 0.2EUR/h",
        "-4EUR/MWh, , -4EUR/MWh"
    })
    void tellsFactorsFromValues(String text, Double factor, String value) {
        assertThat(question("--set a:price=" + text).values())
                .containsExactly(new WhatIfQuestion.Value("a", "price", factor, value));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--all | Say what changes",
                "--add e | --add and --like go together",
                "--tier shop | it must be APP[:COMPONENT,...]=TIER",
                "--no-constraint shop | it must be APP:METRIC",
                "--like a | --add and --like go together",
                "--set price=x2 | it must be CLUSTER:METRIC=VALUE",
                "--weights carbon=1 | it must be APP:OBJECTIVE=WEIGHT",
                "--weights shop:speed=1 | Objective is",
                "--weights shop:cost=1,cost=2 | twice"
            })
    void refusesBadOptionsBeforeItReadsKafka(String arguments, String message) {
        assertThatThrownBy(() -> question(arguments))
                .isInstanceOf(RequestFailed.class)
                .hasMessageContaining(message);
    }

    @Test
    void printsTroublesFirstAndThenMovesAndSums() {
        WhatIfAnswer answer = new WhatIfAnswer(
                List.of(new WhatIfAnswer.Move(SHOP, "web", "a", "b", "a is drained.", null)),
                List.of(new WhatIfAnswer.Unplaced(SHOP, "cache", "c", "cache fits nowhere now.", null, List.of())),
                List.of(new WhatIfAnswer.Blocked(SHOP, "db", "a", "its data is there")),
                List.of(),
                new EstimatedConsumption(Map.of("EUR", 2.0), 2000.0, null),
                new EstimatedConsumption(Map.of("EUR", 2.5), 1500.0, null),
                new EstimatedConsumption(Map.of("EUR", 0.5), -500.0, null),
                List.of("A remark."),
                List.of(),
                null,
                List.of());

        assertThat(WhatIfAnswerFormatter.text(answer, false)).isEqualTo("""
                1 component would move. 1 component would find no place. 1 component would hold up the drain.

                No place
                  shop cache, from c
                    cache fits nowhere now.

                Holds up the drain
                  shop db, in a
                    its data is there

                Moves
                  shop web: a -> b
                    a is drained.

                PER HOUR   WITHOUT   WITH      CHANGE
                money      2 EUR     2.5 EUR   +0.5 EUR (+25.0 %)
                energy     2 kWh     1.5 kWh   -500 Wh (-25.0 %)
                carbon     unknown   unknown   unknown

                A remark.
                """);
    }

    @Test
    void countsManyMovesAndKeepsLinesShort() {
        List<WhatIfAnswer.Move> moves = IntStream.range(0, 30)
                .mapToObj(i -> new WhatIfAnswer.Move(
                        SHOP, "c" + i, "a", i < 21 ? "b" : "c", "A long \u001b reason. ".repeat(20), null))
                .toList();
        WhatIfAnswer answer = new WhatIfAnswer(
                moves,
                List.of(),
                List.of(),
                List.of(),
                EstimatedConsumption.NONE,
                EstimatedConsumption.NONE,
                EstimatedConsumption.NONE,
                List.of(),
                List.of(),
                null,
                List.of());

        String text = WhatIfAnswerFormatter.text(answer, false);

        assertThat(text)
                .contains("a      b    21", "and 10 more; --all lists them")
                .doesNotContain("c29", "\u001b");
        assertThat(text.lines()).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(100));
        assertThat(WhatIfAnswerFormatter.text(answer, true)).contains("shop c29: a -> c");
    }

    private static WhatIfQuestion question(String arguments) {
        WhatIfCommand command = new WhatIfCommand();
        new CommandLine(command).parseArgs(arguments.split(" ", -1));
        return command.whatIfOptions.question();
    }

    @Test
    void readsChangesOfPlacementRules() {
        WhatIfQuestion question = question(
                "--uncordon a --tier shop:web,api=fog,cloud --tier shop=any --no-affinity shop:web --no-constraint shop:latency");

        assertThat(question.uncordoned()).containsExactly("a");
        assertThat(question.placements())
                .containsExactly(
                        PlacementChange.ofTiers(SHOP, List.of("web", "api"), List.of("fog", "cloud")),
                                PlacementChange.ofTiers(SHOP, List.of(), List.of("any")),
                        PlacementChange.withoutAffinity(SHOP, List.of("web")),
                                PlacementChange.withoutConstraint(SHOP, "latency"));
    }
}
