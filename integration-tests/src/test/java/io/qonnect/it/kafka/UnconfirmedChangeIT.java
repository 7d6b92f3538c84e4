package io.qonnect.it.kafka;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.kafka.RecordSender;
import io.qonnect.gateway.api.ApiError;
import io.qonnect.gateway.kafka.KafkaUserChangeWriter;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.kafka.Broker;
import io.qonnect.testbed.process.ServerLocation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A change that Kafka does not confirm ends with an error, whenever Kafka fails. */
@Tag("slow")
@Timeout(value = 4, unit = TimeUnit.MINUTES)
class UnconfirmedChangeIT {
    private final List<Broker> brokers = new ArrayList<>();

    @TempDir
    Path folder;

    @AfterEach
    void stop() {
        brokers.forEach(Broker::kill);
    }

    /** A broker without a quorum still describes its topics, but cannot give a producer its id. */
    @Test
    void whenKafkaHasNoQuorumBeforeTheFirstRecord() throws Exception {
        Broker survivor = startBrokers(3);
        brokers.get(1).kill();
        brokers.get(2).kill();

        try (RecordSender sender = new RecordSender(survivor.access())) {
            assertUnconfirmed(sender);
        }
        try (KafkaUserChangeWriter gateway = new KafkaUserChangeWriter(survivor.access())) {
            Callable<Long> deletion = () -> gateway.spec(AppKey.parse("shop"), null, ChangeHeaders.NONE);
            assertThatThrownBy(deletion::call).isInstanceOf(ApiError.class).hasMessageContaining("did not confirm");

            brokers.get(1).restart();

            await().atMost(Duration.ofMinutes(1))
                    .ignoreExceptionsInstanceOf(ApiError.class)
                    .until(deletion, offset -> offset == 0);
        }
    }

    @Test
    void whenTheBrokerFreezesAfterTheFirstRecord() throws Exception {
        Broker broker = startBrokers(1);
        try (RecordSender sender = new RecordSender(broker.access())) {
            delete(sender);
            broker.pause();

            assertUnconfirmed(sender);
        }
    }

    /** Starts the brokers, and returns the first one, which alone stores the topic. */
    private Broker startBrokers(int count) throws Exception {
        Broker first = Broker.start(count, folder, ServerLocation.LOOPBACK, brokers::add)
                .get(0);
        try (Admin admin = first.admin()) {
            admin.createTopics(List.of(new NewTopic(Topics.SPECS, Map.of(0, List.of(1)))))
                    .all()
                    .get();
        }
        return first;
    }

    private static void assertUnconfirmed(RecordSender sender) {
        assertThatThrownBy(() -> delete(sender))
                .isInstanceOf(RequestFailed.class)
                .hasMessageContainingAll("did not confirm in time", "Sending the same again is safe.");
    }

    private static void delete(RecordSender sender) {
        sender.send(Topics.SPECS, RecordSender.SPEC, "shop", null);
    }
}
