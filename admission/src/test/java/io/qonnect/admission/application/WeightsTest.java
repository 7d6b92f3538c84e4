package io.qonnect.admission.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Objective;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WeightsTest {
    /**
     * Weights must not change when they are written and read again. Otherwise a wish that is exported and applied again
     * unchanged would count as a new wish, and might move components.
     */
    @Test
    void areTheSameWhenTheyAreReadAgain() {
        List<String> changed = new ArrayList<>();
        for (int all = 1; all < 11 * 11 * 11; all++) {
            Map<Objective, Integer> written =
                    Map.of(Objective.energy, all % 11, Objective.cost, all / 11 % 11, Objective.performance, all / 121);
            Map<Objective, Double> once = read(written);
            Map<Objective, Double> twice = read(once);
            if (!twice.equals(once)) {
                changed.add(written + ": " + once + ", then " + twice);
            }
        }
        assertThat(changed).isEmpty();
    }

    @Test
    void haveTheSumOne() {
        assertThat(read(Map.of(Objective.energy, 3, Objective.cost, 1)))
                .isEqualTo(Map.of(Objective.energy, 0.75, Objective.cost, 0.25, Objective.performance, 0.0));
        assertThat(read(Map.of(Objective.energy, 0.5, Objective.cost, 0.499)).get(Objective.energy))
                .isGreaterThan(0.5);
    }

    private static Map<Objective, Double> read(Map<Objective, ?> weights) {
        String written = weights.toString().replace("=", ": ");
        String text = Texts.minimal().replace("#spec", "qos: {weights: " + written + "}");
        return ApplicationReader.read(Texts.bytes(text))
                .orElseThrow()
                .spec()
                .qos()
                .weights();
    }
}
