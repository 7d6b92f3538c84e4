package io.qonnect.streams.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.event.Event;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.topic.Topics;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

class AuxiliaryRecordWriterTest {
    private static final String LETTERS = Topics.deadLetters(Topics.reports("fog-1"));

    private final Brokers brokers = new Brokers();

    @Test
    void createsMissingTopicWithoutBlocking() throws InterruptedException {
        CountDownLatch mayBeMade = new CountDownLatch(1);
        try (AuxiliaryRecordWriter notes = new AuxiliaryRecordWriter(
                brokers,
                topic -> {
                    await(mayBeMade);
                    brokers.topics.add(topic);
                },
                "streams-7")) {
            notes.write(letter(LETTERS));
            notes.awaitPending(); // simulates a commit, which must return although the topic does not exist yet

            mayBeMade.countDown();

            assertThat(brokers.next().topic()).isEqualTo(LETTERS);
        }
    }

    @Test
    void replacesLetterWithoutTopicByEvent() throws InterruptedException, UnreadableRecordException {
        try (AuxiliaryRecordWriter notes = new AuxiliaryRecordWriter(
                brokers,
                topic -> {
                    throw new IllegalStateException("Kafka does not create topic " + topic + ": no more topics");
                },
                "streams-7")) {
            notes.write(letter(LETTERS));

            ProducerRecord<byte[], byte[]> told = brokers.next();

            assertThat(told.topic()).isEqualTo(Topics.EVENTS);
            Event event = Json.read(told.value(), Event.class);
            assertThat(event.source()).isEqualTo("streams-7");
            assertThat(event.reason()).isEqualTo("RecordNotWritten");
            assertThat(event.message())
                    .isEqualTo("A record of 3 bytes for qonnect.reports.fog-1.v1.dlt was not written: Kafka does not"
                            + " create topic qonnect.reports.fog-1.v1.dlt: no more topics.");
        }
    }

    /** A record must not be committed before its notes are written, as long as the notes can be written. */
    @Test
    void commitWaitsForPendingNotes() {
        try (AuxiliaryRecordWriter notes = new AuxiliaryRecordWriter(brokers, brokers.topics::add, "streams-7")) {
            notes.write(letter(LETTERS));
            notes.awaitPending();
            assertThat(brokers.written).hasSize(1);
        }
    }

    /**
     * A missing permission must be reported only once, and writing must resume when it is granted. This happens after
     * an upgrade, because the ACLs of an older version do not cover the topic {@code history}.
     */
    @Test
    void reportsAMissingRightOnceAndGoesOn() {
        try (AuxiliaryRecordWriter notes = new AuxiliaryRecordWriter(brokers, brokers.topics::add, "streams-7")) {
            brokers.forbidden.add(Topics.HISTORY);
            notes.write(letter(Topics.HISTORY));
            notes.write(letter(Topics.HISTORY));
            brokers.forbidden.clear();
            brokers.topics.add(Topics.HISTORY);
            notes.write(letter(Topics.HISTORY));
            assertThat(brokers.written)
                    .extracting(ProducerRecord::topic)
                    .containsExactly(Topics.EVENTS, Topics.HISTORY);
        }
    }

    @Test
    void doesNotLetARetriedVersionOverwriteANewerOne() throws InterruptedException {
        CountDownLatch waiting = new CountDownLatch(1);
        CountDownLatch overtaken = new CountDownLatch(1);
        byte[] slot = {'s'};
        try (AuxiliaryRecordWriter notes = new AuxiliaryRecordWriter(
                brokers,
                topic -> {
                    waiting.countDown();
                    await(overtaken);
                },
                "streams-7")) {
            notes.write(new ProducerRecord<>(Topics.VERSIONS, slot, new byte[] {1}));
            await(waiting);
            brokers.topics.add(Topics.VERSIONS);
            notes.write(new ProducerRecord<>(Topics.VERSIONS, slot, new byte[] {2}));
            overtaken.countDown();
            notes.awaitPending();
            assertThat(brokers.written).extracting(ProducerRecord::value).containsExactly(new byte[] {2});
        }
    }

    @Test
    void holdsNoMoreVersionsThanItsHeapAllows() {
        try (AuxiliaryRecordWriter notes = new AuxiliaryRecordWriter(brokers, brokers.topics::add, "streams-7")) {
            brokers.topics.add(Topics.VERSIONS);
            ProducerRecord<byte[], byte[]> large =
                    new ProducerRecord<>(Topics.VERSIONS, new byte[1], new byte[4 << 20]);
            IntStream.range(0, 5).forEach(i -> notes.write(large));
            assertThat(brokers.written)
                    .as("confirmed versions do not count")
                    .hasSize(5)
                    .containsOnly(large);

            brokers.written.clear();
            brokers.silent.add(Topics.VERSIONS);
            IntStream.range(0, 5).forEach(i -> notes.write(large));
            assertThat(brokers.written).extracting(ProducerRecord::topic).containsExactly(Topics.EVENTS);
        }
    }

    private static ProducerRecord<byte[], byte[]> letter(String topic) {
        return new ProducerRecord<>(topic, new byte[3]);
    }

    private static void await(CountDownLatch latch) {
        try {
            assertThat(latch.await(30, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** A mock producer that knows only the topics in {@code topics}. Sending to any other topic does not block. */
    private static final class Brokers extends MockProducer<byte[], byte[]> {
        private final Set<String> topics = ConcurrentHashMap.newKeySet();
        private final Set<String> silent = ConcurrentHashMap.newKeySet();
        private final Set<String> forbidden = ConcurrentHashMap.newKeySet();
        private final LinkedBlockingQueue<ProducerRecord<byte[], byte[]>> written = new LinkedBlockingQueue<>();

        Brokers() {
            super(true, null, new ByteArraySerializer(), new ByteArraySerializer());
            topics.add(Topics.EVENTS);
        }

        @Override
        public synchronized Future<RecordMetadata> send(ProducerRecord<byte[], byte[]> record, Callback callback) {
            if (forbidden.contains(record.topic())) {
                callback.onCompletion(null, new TopicAuthorizationException(Set.of(record.topic())));
                return new CompletableFuture<>();
            }
            if (silent.contains(record.topic())) {
                return new CompletableFuture<>();
            }
            boolean known = topics.contains(record.topic());
            if (known) {
                written.add(record);
            }
            callback.onCompletion(null, known ? null : new TimeoutException("Topic not present in metadata"));
            return CompletableFuture.completedFuture(null);
        }

        ProducerRecord<byte[], byte[]> next() throws InterruptedException {
            ProducerRecord<byte[], byte[]> next = written.poll(30, TimeUnit.SECONDS);
            assertThat(next).as("nothing was written").isNotNull();
            return next;
        }
    }
}
