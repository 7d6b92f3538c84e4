package io.qonnect.client.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.LeadTermCollector.Term;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;

class TopicFollowerTest {
    private static final TopicPartition LOG = new TopicPartition(Topics.DECISIONS, 0);

    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none");
    private final FederationView view = new FederationView();
    private final TopicFollower follower = new TopicFollower(
            KafkaConnectionSettings.open("kafka:9092"), Topics.DECISIONS::equals, view::accept, consumer);

    /**
     * Records may be trimmed before they are read, for example while a laptop sleeps. The log of decisions then begins
     * with a barrier record from the middle of a term, and the follower has never read the start of that term.
     */
    @Test
    void readsTrimmedLogFromItsNewBeginning() {
        follower.onRecordsLost(view::onRecordsLost);
        consumer.updatePartitions(LOG.topic(), List.of(new PartitionInfo(LOG.topic(), 0, null, null, null)));
        holds(0, 1);
        consumer.schedulePollTask(() -> barrier(0, new Stamp(5, 0)));
        follower.readToEnd();
        assertThat(view.terms()).extracting(Term::epoch).containsExactly(5L);

        holds(40, 42);
        barrier(40, new Stamp(7, 12));
        barrier(41, new Stamp(7, 13));
        follower.pollMore(Duration.ZERO);
        assertThat(view.terms()).extracting(Term::epoch).containsExactly(7L);
        assertThat(view.decisionState().last()).isEqualTo(new Stamp(7, 13));
    }

    private void holds(long begin, long end) {
        consumer.updateBeginningOffsets(Map.of(LOG, begin));
        consumer.updateEndOffsets(Map.of(LOG, end));
    }

    private void barrier(long offset, Stamp stamp) {
        byte[] value = Json.bytes(Decision.barrier(stamp, "t" + stamp.epoch(), "s", Instant.EPOCH, "lead-1"));
        consumer.addRecord(new ConsumerRecord<>(LOG.topic(), 0, offset, new byte[0], value));
    }

    /**
     * Kafka lists only the topics that a user has a right to. Without an error, the federation would look empty to a
     * user who may only write.
     */
    @Test
    void refusesUserWhoMayOnlyWrite() {
        MockConsumer<byte[], byte[]> submitter = new MockConsumer<>("none") {
            @Override
            public synchronized List<PartitionInfo> partitionsFor(String topic) {
                throw new TopicAuthorizationException(Set.of(topic));
            }
        };
        submitter.updatePartitions(Topics.SPECS, List.of(new PartitionInfo(Topics.SPECS, 0, null, null, null)));
        TopicFollower refused = new TopicFollower(
                KafkaConnectionSettings.open("kafka:9092"), Topics.DECISIONS::equals, view::accept, submitter);

        assertThatThrownBy(refused::readToEnd).hasMessageContaining("The role submitter can only run publish");
        assertThat(refused.isReadingForbidden()).isTrue();
    }

    @Test
    void skipsWhatWasWrittenBeforeATime() {
        Instant time = Instant.parse("2026-05-04T10:00:00Z");
        MockConsumer<byte[], byte[]> indexed = new MockConsumer<>("none") {
            @Override
            public synchronized Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(
                    Map<TopicPartition, Long> times) {
                assertThat(times).containsExactly(Map.entry(LOG, time.toEpochMilli()));
                return Map.of(LOG, new OffsetAndTimestamp(2, time.toEpochMilli()));
            }
        };
        indexed.updatePartitions(LOG.topic(), List.of(new PartitionInfo(LOG.topic(), 0, null, null, null)));
        indexed.updateBeginningOffsets(Map.of(LOG, 0L));
        indexed.updateEndOffsets(Map.of(LOG, 4L));
        indexed.schedulePollTask(() -> LongStream.range(0, 4)
                .forEach(offset ->
                        indexed.addRecord(new ConsumerRecord<>(LOG.topic(), 0, offset, new byte[0], new byte[0]))));
        List<Long> read = new ArrayList<>();
        TopicFollower late = new TopicFollower(
                KafkaConnectionSettings.open("kafka:9092"),
                LOG.topic()::equals,
                record -> read.add(record.offset()),
                indexed);
        late.skipBefore(time);
        late.readToEnd();
        assertThat(read).containsExactly(2L, 3L);
    }
}
