package io.qonnect.it.secured;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.qonnect.cli.Main;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.etcd.EtcdHttpClient;
import io.qonnect.client.etcd.EtcdInspector;
import io.qonnect.client.kafka.RecordSender;
import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.connections.kafka.topics.TopicAdmin;
import io.qonnect.gateway.Gateway;
import io.qonnect.gateway.vertx.login.LoginFactory;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.DeploymentAvailability;
import io.qonnect.testbed.process.ChildProcess;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsTools
class SecuredIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final String SPEC = """
            apiVersion: qonnect.io/v1alpha1
            kind: Application
            metadata: {name: shop}
            spec:
              qos: {weights: {energy: 1}}
              components:
              - name: web
                tier: edge
                manifests:
                - apiVersion: apps/v1
                  kind: Deployment
                  metadata: {name: web}
                  spec:
                    selector: {matchLabels: {app: web}}
                    template:
                      metadata: {labels: {app: web}}
                      spec:
                        containers:
                        - {name: web, image: "example.com/web:1", resources: {requests: {cpu: 100m, memory: 64Mi}}}
            """;

    @TempDir
    static Path folder;

    private static SecuredFederation guarded;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @BeforeAll
    static void start() throws Exception {
        guarded = new SecuredFederation(folder);
        assertThat(new SecuredIT().runAs("operator", "join", SecuredFederation.CLUSTER, "--tier", "edge"))
                .isZero();
        List<ChildProcess> processes = List.of(
                guarded.startLead("lead-1", guarded.etcdEnvironment()),
                guarded.startStreams("streams-1", guarded.users.clientFile("qonnect-streams")),
                guarded.startAgent("agent", guarded.users.clientFile(SecuredFederation.CLUSTER)));
        processes.forEach(guarded::awaitReady);
    }

    @AfterAll
    static void stop() {
        guarded.close();
    }

    private int runAs(String user, String... command) {
        return run(guarded.users.clientFile(user), command);
    }

    private int run(Path clientFile, String... command) {
        return run(Stream.concat(Arrays.stream(command), Stream.of("--kafka-config", clientFile.toString())));
    }

    private int run(Stream<String> command) {
        return Main.run(
                new PrintWriter(out),
                new PrintWriter(err),
                Stream.concat(command, Stream.of("--bootstrap-servers", guarded.broker.bootstrapServers()))
                        .toArray(String[]::new));
    }

    @Test
    void allProcessesWorkWithPrintedAcls() throws Exception {
        Path spec = Files.writeString(folder.resolve("shop.yaml"), SPEC);

        assertThat(runAs("operator", "publish", "-f", spec.toString(), "--wait"))
                .as(() -> err.toString())
                .isZero();

        assertThat(guarded.member().view().get(ApiResource.DEPLOYMENTS, "shop", "web"))
                .hasValueSatisfying(web ->
                        assertThat(DeploymentAvailability.isAvailable(web)).isTrue());
        assertThat(runAs("operator", "doctor")).as(() -> out.toString()).isZero();
    }

    @Test
    void gatewayReadsAndChangesWithPrintedAcls() throws Exception {
        String token = UUID.randomUUID().toString();
        Path file = Files.writeString(folder.resolve("token"), token);
        GatewayUser user = GatewayUser.withToken(token);

        try (Gateway gateway =
                guarded.startGateway(Map.of(LoginFactory.LOGIN, "token", LoginFactory.TOKEN_FILE, file.toString()))) {
            assertThat(user.publish(gateway, "by-gateway")).isEqualTo(202);
            await().atMost(PATIENCE)
                    .until(() -> user.status(gateway, "GET", "/applications/by-gateway/hello/spec") == 200);
            assertThat(user.status(gateway, "POST", "/clusters/" + SecuredFederation.CLUSTER + "/uncordon"))
                    .isEqualTo(202);
            assertThat(user.status(gateway, "DELETE", "/applications/by-gateway/hello"))
                    .isEqualTo(202);
        }
    }

    @Test
    void submitterPublishesAndReadsNothing() throws Exception {
        String spec = Files.writeString(folder.resolve("blind.yaml"), SPEC.replace("shop", "blind"))
                .toString();

        assertThat(runAs("submitter", "publish", "-f", spec, "--wait")).isEqualTo(ExitCode.NOT_ACCEPTED);
        assertThat(runAs("submitter", "publish", "-f", spec, "--dry-run=server"))
                .isEqualTo(ExitCode.NOT_ACCEPTED);
        assertThat(runAs("submitter", "delete", "app", "blind", "--wait")).isEqualTo(ExitCode.NOT_ACCEPTED);
        assertThat(runAs("submitter", "backup")).isEqualTo(ExitCode.NOT_ACCEPTED);
        assertThat(err.toString().lines().filter(line -> line.contains("The role submitter can only")))
                .hasSize(4);
        assertThat(out.toString()).isEmpty();

        assertThat(runAs("submitter", "publish", "-f", spec))
                .as(() -> err.toString())
                .isZero();
        assertThat(out.toString()).startsWith("blind published");
        KafkaConnectionSettings submitter = guarded.users.access(guarded.broker.bootstrapServers(), "submitter");
        assertThatThrownBy(() -> read(submitter, Topics.SPECS)).isInstanceOf(TopicAuthorizationException.class);
    }

    @Test
    void feedPublishesReadingOfAClusterThatItCannotSee() {
        assertThat(runAs("feed", "publish-reading", "--cluster", SecuredFederation.CLUSTER, "water.usage", "1 l/kWh"))
                .as(() -> err.toString())
                .isZero();
        assertThat(runAs("feed", "get", "clusters")).isEqualTo(ExitCode.NOT_ACCEPTED);
        assertThat(err.toString()).contains("the role feed only publish-reading");
    }

    @Test
    void submitterSealsWithTheOnlyTopicThatItMayRead() throws Exception {
        Path secret = Files.writeString(
                folder.resolve("secret.yaml"),
                "{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: hunter2}}");
        Keyring keys = Keyring.generate();
        KafkaConnectionSettings streams = guarded.users.access(guarded.broker.bootstrapServers(), "qonnect-streams");
        try (RecordSender intake = new RecordSender(streams)) {
            intake.send(
                    Topics.KEYS,
                    "test",
                    SealingStatus.KEY,
                    Json.bytes(TestRecords.sealingStatus(keys.newest(), keys.keyIds(), false, false)));
            int code = runAs("submitter", "publish", "-f", secret.toString(), "--name", "sealed");
            intake.send(Topics.KEYS, "test", SealingStatus.KEY, null);
            assertThat(code).as(() -> err.toString()).isZero();
        }

        List<TopicRecord> specs = new ArrayList<>();
        try (TopicFollower follower = new TopicFollower(streams, Topics.SPECS::equals, specs::add)) {
            follower.readToEnd();
        }
        assertThat(specs)
                .filteredOn(record -> "sealed/sealed".equals(record.key()))
                .singleElement()
                .satisfies(record -> assertThat(record.value())
                        .asString(StandardCharsets.UTF_8)
                        .contains("sealed:")
                        .doesNotContain("hunter2"));
    }

    @Test
    void agentCannotAccessOtherClusters() {
        try (var admin = guarded.broker.admin()) {
            new TopicAdmin(admin, PATIENCE).ensure(Topics.ofCluster("edge-8"));
        }
        KafkaConnectionSettings agent =
                guarded.users.access(guarded.broker.bootstrapServers(), SecuredFederation.CLUSTER);

        for (String topic :
                List.of(Topics.commands("edge-8"), Topics.DECISIONS, Topics.reports(SecuredFederation.CLUSTER))) {
            assertThatThrownBy(() -> read(agent, topic)).isInstanceOf(TopicAuthorizationException.class);
        }
        for (String topic : List.of(
                Topics.reports("edge-8"), Topics.SPECS, Topics.DECISIONS, Topics.commands(SecuredFederation.CLUSTER))) {
            assertThatThrownBy(() -> write(agent, topic)).hasCauseInstanceOf(TopicAuthorizationException.class);
        }
    }

    private static void read(KafkaConnectionSettings access, String topic) {
        try (var consumer = new KafkaConsumer<>(
                access.client(Map.of()), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            TopicPartition partition = new TopicPartition(topic, 0);
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            consumer.poll(Duration.ofSeconds(10));
        }
    }

    private static void write(KafkaConnectionSettings access, String topic) throws Exception {
        try (var producer =
                new KafkaProducer<>(access.client(Map.of()), new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>(topic, new byte[] {1})).get();
        }
    }

    @Test
    void explainsMissingAndWrongCredentials() {
        assertThat(run(Stream.of("get", "apps"))).isEqualTo(1);
        assertThat(err.toString()).contains("speaks TLS").contains("QONNECT_KAFKA_CONFIG");

        assertThat(run(guarded.users.clientFileWithWrongPassword("operator"), "get", "apps"))
                .isEqualTo(3);
        assertThat(err.toString()).contains("Kafka refuses the credentials").doesNotContain("Exception");

        assertThat(run(guarded.users.clientFileWithWrongPassword("operator"), "doctor"))
                .isEqualTo(1);
        assertThat(out.toString()).contains("Kafka refuses the credentials");
    }

    @Test
    void agentRetriesWithWrongPassword() throws Exception {
        ChildProcess agent = guarded.startAgent(
                "strange-agent", guarded.users.clientFileWithWrongPassword(SecuredFederation.CLUSTER));

        await().atMost(PATIENCE).until(() -> log(agent).contains("Kafka refuses the credentials"));

        assertThat(agent.alive()).isTrue();
        assertThat(log(agent)).doesNotContain("\tat ");
        agent.close();
    }

    /**
     * An agent that may not write to Kafka must not take over. Otherwise the cluster would have no reports, because the
     * previous agent would not resume its work.
     */
    @Test
    void agentWithoutWriteAccessDoesNotTakeOver() throws Exception {
        ChildProcess agent = guarded.startAgent("mute-agent", guarded.users.clientFile("operator"));

        await().atMost(PATIENCE).until(() -> log(agent).contains("Kafka does not allow it"));

        assertThat(log(agent))
                .contains(Topics.reports(SecuredFederation.CLUSTER))
                .doesNotContain("acts now", "\tat ");
        agent.close();
    }

    @Test
    void streamsExitsWithWrongPassword() throws Exception {
        ChildProcess streams =
                guarded.startStreams("strange-streams", guarded.users.clientFileWithWrongPassword("qonnect-streams"));

        assertThat(streams.waitExit(PATIENCE)).isTrue();

        assertThat(log(streams)).contains("Kafka refuses the credentials").doesNotContain("\tat ");
    }

    @Test
    void leadReportsMissingEtcdCertificate() throws Exception {
        Map<String, String> nothingToShow = new HashMap<>(guarded.etcdEnvironment());
        nothingToShow.keySet().removeAll(List.of("QONNECT_ETCD_CERT", "QONNECT_ETCD_KEY"));
        ChildProcess lead = guarded.startLead("strange-lead", nothingToShow);

        await().atMost(PATIENCE).until(() -> log(lead).contains("TLS with etcd fails"));

        assertThat(log(lead)).containsIgnoringCase("certificate").doesNotContain("\tat ");
        lead.close();
    }

    private static String log(ChildProcess process) throws Exception {
        return Files.exists(process.log()) ? Files.readString(process.log()) : "";
    }

    @Test
    void etcdRequiresClientCertificate() {
        var known =
                EtcdInspector.inspect(EtcdHttpClient.of(guarded.etcdEnvironment(), guarded.etcdEndpoint()), "qonnect");
        assertThat(known.fault()).isNull();
        assertThat(known.lead()).isNotNull();

        var stranger = EtcdInspector.inspect(
                EtcdHttpClient.of(
                        Map.of("QONNECT_ETCD_CA", guarded.etcdEnvironment().getOrDefault("QONNECT_ETCD_CA", "")),
                        guarded.etcdEndpoint()),
                "qonnect");
        assertThat(stranger.fault()).containsIgnoringCase("certificate");
    }
}
