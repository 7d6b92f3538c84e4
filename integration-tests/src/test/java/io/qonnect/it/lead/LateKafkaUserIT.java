package io.qonnect.it.lead;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.qonnect.client.kafka.KafkaUserCreator;
import io.qonnect.client.rights.KafkaAcls;
import io.qonnect.connections.TimeoutProfile;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.gateway.api.ApiError;
import io.qonnect.gateway.kafka.KafkaUserChangeWriter;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.topic.Topics;
import io.qonnect.routes.kafka.DecisionLogWriter;
import io.qonnect.routes.kafka.KafkaSettings;
import io.qonnect.routes.process.Mailbox;
import io.qonnect.testbed.access.CertificateAuthority;
import io.qonnect.testbed.access.KafkaUsers;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.kafka.Broker;
import io.qonnect.testbed.kafka.FederationTopicInitializer;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts in the order of {@code install}: first the processes, then the broker, and last their Kafka users. */
@Tag("slow")
class LateKafkaUserIT {
    private static final Duration SILENCE = Duration.ofSeconds(5);
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final TopicPartition LOG = new TopicPartition(Topics.DECISIONS, 0);

    private static Broker broker;

    @BeforeAll
    static void start(@TempDir Path folder) {
        CertificateAuthority authority = CertificateAuthority.create("authority", folder.resolve("certificates"));
        broker = Broker.start("broker", folder.resolve("broker"), new KafkaUsers(folder, authority, List.of()));
        FederationTopicInitializer.prepare(broker.access(), List.of());
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static KafkaUserCreator user(KafkaAcls.Role role) {
        return new KafkaUserCreator(
                broker.access(), role.name(), KafkaUserCreator.newPassword(), KafkaAcls.of(role, ""));
    }

    private static KafkaConnectionSettings accessOf(KafkaUserCreator user) {
        return new KafkaConnectionSettings(broker.bootstrapServers(), user.settings());
    }

    @Test
    void theFirstTermOfALeadWritesItsDecision() {
        KafkaUserCreator user = user(KafkaAcls.Role.control);
        KafkaSettings lead = new KafkaSettings(accessOf(user), "lead", SILENCE, TimeoutProfile.DEFAULT);
        broker.terminate();

        try (Admin admin = Admin.create(lead.admin());
                DecisionLogWriter log = new DecisionLogWriter(lead, new Mailbox(), admin)) {
            assertThatThrownBy(() -> endOfLog(admin)).hasCauseInstanceOf(TimeoutException.class);
            broker.restart();
            await().untilAsserted(() ->
                    assertThatThrownBy(() -> endOfLog(admin)).hasCauseInstanceOf(AuthenticationException.class));
            user.create();
            await().ignoreExceptionsInstanceOf(ExecutionException.class).until(() -> endOfLog(admin) == 0);

            log.beginTerm(1);
            log.append(Decision.barrier(new Stamp(1, 0), "term", "qonnect", Instant.EPOCH, "lead"), null);

            await().untilAsserted(() -> assertThat(endOfLog(admin)).isOne());
        }
    }

    @Test
    void aGatewayWritesAfterItsFirstChangeWasRefused() {
        KafkaUserCreator user = user(KafkaAcls.Role.gateway);
        try (KafkaUserChangeWriter gateway = new KafkaUserChangeWriter(accessOf(user))) {
            Callable<Long> deletion = () -> gateway.spec(AppKey.parse("shop"), null, ChangeHeaders.NONE);
            assertThatThrownBy(deletion::call).isInstanceOf(ApiError.class);

            user.create();

            await().ignoreExceptionsInstanceOf(ApiError.class).until(deletion, offset -> offset == 0);
        }
    }

    @Test
    void streamsWaitsForItsUser(@TempDir Path folder) throws IOException {
        KafkaUserCreator user = controlUser("late-user", KafkaUserCreator.newPassword());

        assertThatStreamsWaitsFor(user, "refuses the credentials", folder);
    }

    /** An administrator may grant the permissions after the user exists, unlike {@code install}. */
    @Test
    void streamsWaitsForItsPermissions(@TempDir Path folder) throws IOException {
        String password = KafkaUserCreator.newPassword();
        new KafkaUserCreator(broker.access(), "late-permissions", password, List.of()).create();

        assertThatStreamsWaitsFor(controlUser("late-permissions", password), "does not allow it", folder);
    }

    private static KafkaUserCreator controlUser(String name, String password) {
        return new KafkaUserCreator(broker.access(), name, password, KafkaAcls.of(KafkaAcls.Role.control, ""));
    }

    /** Starts Streams, sets the user up once the log shows the refusal, and expects that process to become ready. */
    private static void assertThatStreamsWaitsFor(KafkaUserCreator user, String refusal, Path folder)
            throws IOException {
        Path ready = folder.resolve("ready");
        Map<String, String> environment = Map.of(
                "QONNECT_BOOTSTRAP_SERVERS", broker.bootstrapServers(),
                "QONNECT_KAFKA_CONFIG", writeSettings(user, folder).toString(),
                "QONNECT_STATE_DIR", folder.resolve("state").toString(),
                "QONNECT_READY_FILE", ready.toString());

        try (ChildProcess streams = ChildProcess.start(new ChildProcessSpec(
                "streams", Distribution.find().streams(), environment, folder.resolve("streams.log"), false))) {
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(streams.log()).content().contains(refusal));
            user.create();
            await().atMost(PATIENCE).until(() -> Files.exists(ready) || !streams.alive());

            assertThat(streams.alive()).as(Files.readString(streams.log())).isTrue();
        }
    }

    private static Path writeSettings(KafkaUserCreator user, Path folder) throws IOException {
        Properties settings = new Properties();
        settings.putAll(user.settings());
        Path file = folder.resolve("client.properties");
        try (Writer writer = Files.newBufferedWriter(file)) {
            settings.store(writer, null);
        }
        return file;
    }

    private static long endOfLog(Admin admin) throws ExecutionException, InterruptedException {
        return admin.listOffsets(Map.of(LOG, OffsetSpec.latest()))
                .partitionResult(LOG)
                .get()
                .offset();
    }
}
