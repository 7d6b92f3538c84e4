package io.qonnect.routes.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.reading.ServiceReading;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.planner.lead.LeadInput;
import io.qonnect.routes.process.LeadLoopMessage;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;

class ServiceLevelFeedTest {
    private static final ServiceReading READING = new ServiceReading(
            AppKey.parse("shop").component("front"), "edge-1", ServiceReading.LATENCY, 350, 30, "istio");

    private final MockConsumer<byte[], byte[]> kafka = new MockConsumer<>("latest");
    private final List<LeadLoopMessage> given = new ArrayList<>();
    private final ServiceLevelFeed feed = new ServiceLevelFeed(kafka, given::addAll);

    @Test
    void readsTheTopicOnceItExists() throws InterruptedException {
        feed.read();
        assertThat(kafka.assignment()).isEmpty();

        createTopic();
        feed.read();
        write(7, Json.bytes(READING));
        feed.read();

        assertThat(inputs()).containsExactly(new LeadInput.ServiceLevelRead(READING));
    }

    @Test
    void goesOnAfterARefusal() throws InterruptedException {
        createTopic();
        kafka.setPollException(new TopicAuthorizationException(Set.of(Topics.SERVICE_LEVELS)));

        feed.read();
        feed.read();
        write(7, Json.bytes(READING));
        feed.read();

        assertThat(inputs()).containsExactly(new LeadInput.ServiceLevelRead(READING));
    }

    @Test
    void skipsUnreadableRecords() throws InterruptedException {
        createTopic();
        feed.read();

        write(7, "slow".getBytes(StandardCharsets.UTF_8));
        write(8, "{}".getBytes(StandardCharsets.UTF_8));
        write(9, Json.bytes(READING));
        feed.read();

        assertThat(inputs()).containsExactly(new LeadInput.ServiceLevelRead(READING));
    }

    private void createTopic() {
        kafka.updatePartitions(
                Topics.SERVICE_LEVELS, List.of(new PartitionInfo(Topics.SERVICE_LEVELS, 0, null, null, null)));
        kafka.updateEndOffsets(Map.of(new TopicPartition(Topics.SERVICE_LEVELS, 0), 7L));
    }

    private void write(long offset, byte[] value) {
        kafka.addRecord(new ConsumerRecord<>(Topics.SERVICE_LEVELS, 0, offset, new byte[0], value));
    }

    private List<LeadInput> inputs() {
        return given.stream()
                .map(item -> ((LeadLoopMessage.CoreInput) item).input())
                .toList();
    }
}
