package io.qonnect.client.analysis.whatif;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.kb.name.AppKey;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CurrentClusterRankingTest {
    private final SettledFederation federation =
            new SettledFederation().cluster("home", 10, "price=1 EUR/h").cluster("other", 10, "price=2 EUR/h");

    @Test
    void listsEveryClusterWithItsTermsBeyondTheLimitsOfASheet() {
        IntStream.range(0, 40).forEach(i -> federation.cluster("open-" + i, 10, "price=" + (3 + i) + " EUR/h"));
        IntStream.range(0, 12).forEach(i -> federation.cluster("small-" + i, 1, "price=1 EUR/h"));
        federation.application("shop", 2, "").settle();

        CurrentClusterRanking ranking = rank("web");

        assertThat(ranking.cluster()).isEqualTo("home");
        assertThat(ranking.candidates())
                .hasSize(42)
                .allSatisfy(one -> assertThat(one.terms()).hasSize(1));
        assertThat(ranking.candidates().get(0).why()).startsWith("It runs here. Cost decides");
        assertThat(ranking.candidates().get(41).why())
                .startsWith("home ranks higher. Cost decides")
                .contains("open-39");
        assertThat(ranking.rejected())
                .hasSize(12)
                .allSatisfy(one -> assertThat(one.why()).contains("has no room"));
    }

    @Test
    void saysWhyABetterClusterIsNotTaken() {
        federation
                .application("shop", 2, "rescheduling: {cooldown: 3h, minImprovementPercent: 10}")
                .settle();

        federation.set("other", "price=0.95 EUR/h");
        assertThat(rank("web").candidates().get(0).why()).containsSubsequence("5.0 %", "10 %");

        federation.set("other", "price=0.5 EUR/h");
        assertThat(rank("web").candidates().get(0).why()).containsSubsequence("cooldown", "web", "2");
    }

    @Test
    void refusesAnUnknownComponent() {
        federation.application("shop", 2, "").settle();

        assertThatThrownBy(() -> rank("db")).hasMessage("shop/shop has no component db.");
    }

    private CurrentClusterRanking rank(String component) {
        return CurrentClusterRanking.of(
                federation.state(), AppKey.parse("shop").component(component), SettledFederation.NOW);
    }
}
