package io.qonnect.qos.objective;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Objective;
import io.qonnect.kb.fixture.Bookinfo;
import org.junit.jupiter.api.Test;

class ObjectiveCalculatorsTest {
    @Test
    void everyObjectiveComparesMetrics() {
        assertThat(Objective.byName().values())
                .allSatisfy(objective -> assertThat(ObjectiveCalculators.of(
                                        objective, Bookinfo.spec().build().qos())
                                .metrics())
                        .isNotEmpty());
    }
}
