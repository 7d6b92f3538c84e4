package io.qonnect.testbed.history.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.topic.Topics;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopicRecorderTest {
    @ParameterizedTest
    @CsvSource({"heartbeat, true", "component/default/shop/web, true", "node/worker, false"})
    void recordsTheReportsThatChecksRead(String key, boolean recorded) {
        assertThat(TopicRecorder.isRecorded(Topics.reports("edge"), key)).isEqualTo(recorded);
    }
}
