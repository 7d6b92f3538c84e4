package io.qonnect.kb.topic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ApplicationTopicPartitionCountTest {
    @Test
    void takesTheNumberThatMostTopicsHave() {
        Map<String, Integer> existing =
                Map.of(Topics.APPLICATIONS, 1, Topics.SCORE_SHEETS, 24, Topics.PLACEMENTS, 24, Topics.RESCORE, 24);

        assertThat(ApplicationTopicPartitionCount.inUse(existing)).contains(24);
    }

    @Test
    void aSingleTopicDoesNotDecide() {
        assertThat(ApplicationTopicPartitionCount.inUse(
                        Map.of(Topics.APPLICATIONS, 1, Topics.SPECS, 1, Topics.EVENTS, 1)))
                .isEmpty();
    }

    @Test
    void theSettingChangesEveryTopicWithSeveralPartitions() {
        assertThat(Topics.shared(24)).extracting(TopicSpec::partitions).containsOnly(1, 24);
    }
}
