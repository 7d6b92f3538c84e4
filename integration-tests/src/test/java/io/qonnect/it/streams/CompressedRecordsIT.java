package io.qonnect.it.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.connections.kafka.topics.SizeLimitedConsumer;
import io.qonnect.kb.topic.Topics;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompressedRecordsIT {
    private static final int MIB = 1024 * 1024;

    private static Streams streams;

    @BeforeAll
    static void start(@TempDir Path folder) {
        streams = new Streams(folder);
    }

    @AfterAll
    static void stop() {
        streams.close();
    }

    @Test
    void pollEndsAfterLargeKeyValueOrHeaderAndSkipsNothing() throws Exception {
        byte[] large = new byte[9 * MIB];
        byte[] small = {1};
        List<ProducerRecord<byte[], byte[]>> records = List.of(
                new ProducerRecord<>(Topics.SPECS, large, small),
                new ProducerRecord<>(Topics.SPECS, small, small),
                new ProducerRecord<>(Topics.SPECS, small, large),
                new ProducerRecord<>(Topics.SPECS, 0, small, small, List.of(new RecordHeader("large", large))),
                new ProducerRecord<>(Topics.SPECS, small, null),
                new ProducerRecord<>(Topics.SPECS, small));
        for (var record : records) {
            streams.producer.send(record).get();
        }
        TopicPartition partition = new TopicPartition(Topics.SPECS, 0);
        try (var consumer = new SizeLimitedConsumer(Map.of("bootstrap.servers", streams.broker.bootstrapServers()))) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            for (List<Long> offsets : List.of(List.of(0L), List.of(1L, 2L), List.of(3L), List.of(4L, 5L))) {
                assertThat(consumer.poll(Duration.ofMinutes(1)).records(partition))
                        .extracting(record -> record.offset())
                        .isEqualTo(offsets);
                assertThat(consumer.position(partition)).isEqualTo(offsets.getLast() + 1);
            }
        }
    }

    /** The setting that docs/reference/errors.md recommends for untrusted producers. */
    @Test
    void brokerLimitsUncompressedSizeOfUncompressedTopic() throws Exception {
        NewTopic topic = new NewTopic("plain", 1, (short) 1)
                .configs(Map.of("compression.type", "uncompressed", "max.message.bytes", Integer.toString(MIB)));
        try (var admin = streams.broker.admin()) {
            admin.createTopics(List.of(topic)).all().get();
        }
        streams.producer
                .send(new ProducerRecord<>(topic.name(), new byte[MIB / 2]))
                .get();
        assertThatThrownBy(() -> streams.producer
                        .send(new ProducerRecord<>(topic.name(), new byte[2 * MIB]))
                        .get())
                .hasCauseInstanceOf(RecordTooLargeException.class);
    }
}
