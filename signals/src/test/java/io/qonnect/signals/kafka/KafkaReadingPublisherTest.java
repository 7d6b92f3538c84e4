package io.qonnect.signals.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.qonnect.kb.topic.Topics;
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
            assertThatIOException().isThrownBy(() -> writer.write("prices", "{}"));
            assertThat(writer.isFailing()).isTrue();

            kafka.sendException = null;
            writer.write("prices", "{}");
            assertThat(writer.isFailing()).isFalse();
            assertThat(kafka.history())
                    .extracting(record -> record.topic() + " " + record.key() + " " + record.value())
                    .containsExactly("qonnect.readings.v1 prices {}");
        }
    }
}
