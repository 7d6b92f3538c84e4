package io.qonnect.qos.sheet;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.record.Json;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScoreSheetSizeEstimatorTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 100})
    void estimateIsAnUpperBound(int broken) {
        ScoredCluster scored = new ScoredCluster("fog-1", 2, broken, 0.333333, 0.5, List.of());
        int comma = 1;
        assertThat(Json.bytes(scored.candidate(false)).length + comma)
                .isLessThanOrEqualTo(ScoreSheetSizeEstimator.of(scored));
    }
}
