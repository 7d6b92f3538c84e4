package io.qonnect.client.select;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.client.RequestFailed;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LabelSelectorTest {
    private static final Map<String, String> LABELS =
            Map.of("team", "retail", "app.kubernetes.io/version", "12", "empty", "", "in", "notin");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "team",
                "!env",
                "team=retail",
                "team == retail",
                "team!=ml",
                "env!=prod",
                "team in (ml, retail)",
                "team in(retail)",
                "team notin (ml)",
                "env notin (prod)",
                "empty=",
                "empty in ()",
                "empty in (a,)",
                "empty=,team",
                "app.kubernetes.io/version>9",
                "app.kubernetes.io/version<13",
                "in in (notin)",
                "team=retail, !env ,empty"
            })
    void matches(String selector) {
        assertThat(LabelSelector.parse(selector).matches(LABELS)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "env",
                "!team",
                "team=ml",
                "team=Retail",
                "team!=retail",
                "team in (ml)",
                "env in (prod)",
                "env=",
                "team notin (ml,retail)",
                "team=",
                "app.kubernetes.io/version>12",
                "team>1",
                "env<1",
                "team=retail,env"
            })
    void doesNotMatch(String selector) {
        assertThat(LabelSelector.parse(selector).matches(LABELS)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ",",
                "team,",
                "=retail",
                "!",
                "!team=retail",
                "team retail",
                "team in ml",
                "team in (ml",
                "team in (a b)",
                "team=ret*",
                "team=a=b",
                "team>many",
                "team>",
                "te$m",
                "team=(a)",
                "team:retail",
                "team>99999999999999999999"
            })
    void refusesWhatKubernetesRefuses(String selector) {
        assertThatThrownBy(() -> LabelSelector.parse(selector))
                .isInstanceOf(RequestFailed.class)
                .hasMessageContaining("must stand");
    }

    @Test
    void refusesAnOversizedSelector() {
        assertThatThrownBy(() -> LabelSelector.parse("a,".repeat(5000))).hasMessageContaining("at most 4096");
    }
}
