package io.qonnect.signals.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.qonnect.kb.reading.Reading;
import io.qonnect.kb.topic.Topics;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

class KafkaReadingPublisherTest {
    @Test
    void failsUntilKafkaTakesAReading() throws Exception {
        MockProducer<String, String> kafka =
                new MockProducer<>(true, null, new StringSerializer(), new StringSerializer());
        try (KafkaReadingPublisher writer = new KafkaReadingPublisher(kafka)) {
            kafka.sendException = new TopicAuthorizationException(Set.of(Topics.READINGS));
            assertThatIOException().isThrownBy(() -> writer.write("prices", "{}", null));
            assertThat(writer.isFailing()).isTrue();

            kafka.sendException = null;
            writer.write("prices", "{}", null);
            assertThat(writer.isFailing()).isFalse();
            assertThat(kafka.history())
                    .extracting(record -> record.topic() + " " + record.key() + " " + record.value())
                    .containsExactly("qonnect.readings.v1 prices {}");
        }
    }

    @Test
    void writesTheKindOfCarbonAsAHeader() throws Exception {
        MockProducer<String, String> kafka =
                new MockProducer<>(true, null, new StringSerializer(), new StringSerializer());
        try (KafkaReadingPublisher writer = new KafkaReadingPublisher(kafka)) {
            writer.write("grid", "{}", "direct");
            assertThat(kafka.history()
                            .get(0)
                            .headers()
                            .lastHeader(Reading.KIND_HEADER)
                            .value())
                    .asString(StandardCharsets.UTF_8)
                    .isEqualTo("direct");
        }
    }
}
