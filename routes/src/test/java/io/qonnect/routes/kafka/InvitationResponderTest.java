package io.qonnect.routes.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.invite.InvitationRecord;
import io.qonnect.kb.invite.InvitationSealer;
import io.qonnect.kb.invite.InvitationToken;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealingKey;
import io.qonnect.kb.topic.Topics;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class InvitationResponderTest {
    private static final Instant NOW = Instant.parse("2026-05-04T10:00:00Z");
    private static final TopicPartition PARTITION = new TopicPartition(Topics.INVITATIONS, 0);

    private final Keyring keys = Keyring.generate();
    private final SealingKey agent = SealingKey.generate();
    private final InvitationToken token =
            InvitationToken.generate("edge-7", NOW, URI.create("https://q.example.org"), new byte[0]);
    private final MockConsumer<byte[], byte[]> kafka = new MockConsumer<>("earliest");
    private final List<MockProducer<byte[], byte[]>> producers = new ArrayList<>();
    private boolean leads = true;
    private boolean hasKeys = true;
    private boolean mayWrite = true;
    private long offset;
    private final InvitationResponder responder = new InvitationResponder(
            kafka,
            this::producer,
            "lead-1",
            () -> leads,
            claimed ->
                    InvitationSealer.answer(claimed, Optional.of(keys).filter(any -> hasKeys), "default", "qonnect"));

    private MockProducer<byte[], byte[]> producer() {
        MockProducer<byte[], byte[]> producer =
                new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer());
        if (!mayWrite) {
            producer.sendException = new TopicAuthorizationException(Set.of(Topics.INVITATIONS));
        }
        producers.add(producer);
        return producer;
    }

    @BeforeEach
    void claim() throws Exception {
        responder.respond(NOW);
        assertThat(kafka.assignment()).as("while the topic is missing").isEmpty();
        kafka.updatePartitions(Topics.INVITATIONS, List.of(new PartitionInfo(Topics.INVITATIONS, 0, null, null, null)));
        kafka.updateBeginningOffsets(Map.of(PARTITION, 0L));
        responder.respond(NOW);
        append(InvitationRecord.offer(
                token,
                new InvitationRecord.Offer(
                        60, "kafka:9093", InvitationSealer.sealOffer(token, Map.of("a", "b"), keys.newest()))));
        append(InvitationRecord.claim(token, agent.publicKey()));
    }

    private void append(InvitationRecord step) {
        kafka.addRecord(new ConsumerRecord<>(
                Topics.INVITATIONS,
                0,
                offset++,
                NOW.toEpochMilli(),
                TimestampType.LOG_APPEND_TIME,
                0,
                0,
                new byte[0],
                Json.bytes(step),
                new org.apache.kafka.common.header.internals.RecordHeaders(),
                Optional.empty()));
    }

    private List<ProducerRecord<byte[], byte[]>> answers(Instant now) throws InterruptedException {
        responder.respond(now);
        return producers.stream()
                .flatMap(producer -> producer.history().stream())
                .toList();
    }

    @Test
    void answersOnceAsSoonAsItLeadsAndHasKeyAndPermission() throws Exception {
        leads = false;
        assertThat(answers(NOW)).isEmpty();
        leads = true;
        hasKeys = false;
        assertThat(answers(NOW)).isEmpty();
        hasKeys = true;
        mayWrite = false;
        assertThat(answers(NOW)).isEmpty();
        mayWrite = true;
        String answer = Objects.requireNonNull(
                Json.read(answers(NOW).get(0).value(), InvitationRecord.class).answer());

        assertThat(InvitationSealer.openAnswer(token, answer, agent).security()).containsEntry("a", "b");
        assertThat(answers(NOW)).hasSize(1);
    }

    @Test
    void leavesAnExpiredClaimUnanswered() throws InterruptedException {
        assertThat(answers(NOW.plusSeconds(60))).isEmpty();
    }
}
