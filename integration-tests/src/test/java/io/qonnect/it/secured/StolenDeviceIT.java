package io.qonnect.it.secured;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.cli.console.ExitCode;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.it.operations.Operator;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plays a stolen cluster with its own Kafka user, and follows the advice of docs/concepts/security.md#which-clusters-get-a-secret and docs/reference/credentials.md. */
@NeedsTools
@Tag("slow")
class StolenDeviceIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String CLUSTER = SecuredFederation.CLUSTER;
    private static final String SPEC = """
      apiVersion: qonnect.io/v1alpha1
      kind: Application
      metadata: {name: %s}
      spec:
        components:
        - name: db
          %s
          manifests:
          - {apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: %s}}
          - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
          - apiVersion: apps/v1
            kind: Deployment
            metadata: {name: db}
            spec:
              selector: {matchLabels: {app: db}}
              template:
                metadata: {labels: {app: db}}
                spec: {containers: [{name: db, image: "example.com/db:1", envFrom: [{secretRef: {name: db}}]}]}
      """;

    @TempDir
    Path folder;

    @Test
    void getsNoSecretByAReportAndNoNewPasswordOnceItIsForgotten() throws Exception {
        try (SecuredFederation federation = new SecuredFederation(folder)) {
            run(federation, "join", CLUSTER, "--tier", "edge");
            List.of(
                            federation.startLead("lead-1", federation.etcdEnvironment()),
                            federation.startStreams("streams-1", federation.users.clientFile("qonnect-streams")),
                            federation.startAgent("agent", federation.users.clientFile(CLUSTER)))
                    .forEach(federation::awaitReady);
            claimToRun(federation, "mine");
            claimToRun(federation, "foreign");
            // the lead reads the reports of a cluster in order, so it knows the claims once this application serves
            run(federation, "publish", "-f", file("shop", "", "first-password"), "--wait");

            run(federation, "publish", "-f", file("mine", "tier: fog", "password-of-mine"));
            run(federation, "publish", "-f", file("foreign", "tier: cloud", "foreign-password"));
            eventually(
                    () -> assertThat(attempt(federation, "doctor", "--details").out())
                            .contains("mine/db", "foreign/db", "edge-7 reports a copy of db"));
            assertThat(commands(federation))
                    .contains("first-password")
                    .doesNotContain("password-of-mine", "foreign-password");

            run(federation, "set", "cluster", CLUSTER, "tier=fog");
            eventually(() -> assertThat(commands(federation)).contains("password-of-mine"));

            // a drain leaves components with data where they are
            assertThat(attempt(federation, "drain", CLUSTER, "--wait").out()).contains("shop db can go nowhere now");
            run(federation, "publish", "-f", file("shop", "", "second-password"));
            eventually(() -> assertThat(commands(federation)).contains("second-password"));

            revokePermissions(federation);
            // the command marks the cluster as gone, but cannot finish here, because no other cluster takes the
            // components
            eventually(() -> {
                attempt(federation, "remove", CLUSTER, "--forget", "--yes-i-mean", CLUSTER, "--timeout", "2s");
                assertThat(attempt(federation, "doctor", "--details").out())
                        .contains("foreign")
                        .doesNotContain("reports a copy");
            });
            Operator.Result published =
                    attempt(federation, "publish", "-f", file("shop", "", "third-password"), "--wait");
            assertThat(published.code())
                    .as("the version is decided, and fits nowhere: %s", published)
                    .isEqualTo(ExitCode.UNKNOWN);

            assertThat(commands(federation)).doesNotContain("third-password", "foreign-password");
        }
    }

    @Test
    void getsNothingOnceItIsRevokedAlthoughItKeepsItsPermissions() throws Exception {
        try (SecuredFederation federation = new SecuredFederation(folder)) {
            run(federation, "join", CLUSTER, "--tier", "edge");
            var first = federation.startLead("lead-1", federation.etcdEnvironment());
            List.of(
                            first,
                            federation.startStreams("streams-1", federation.users.clientFile("qonnect-streams")),
                            federation.startAgent("agent", federation.users.clientFile(CLUSTER)))
                    .forEach(federation::awaitReady);
            // until the cluster is scored, the application fits nowhere
            eventually(() -> run(federation, "publish", "-f", file("former", "", "former-password"), "--wait"));
            run(federation, "delete", "app", "former", "--wait");
            run(federation, "publish", "-f", file("shop", "", "first-password"), "--wait");
            eventually(() -> assertThat(valuesOf(federation, Topics.SENT_SECRETS))
                    .contains("former", "shop")
                    .doesNotContain("password"));

            assertThat(run(federation, "revoke", CLUSTER))
                    .containsPattern("former +Secret/db +no")
                    .containsPattern("shop +Secret/db +yes")
                    .contains("The list is complete since");

            String sent = commands(federation);
            first.close();
            assertThat(attempt(federation, "revoke", CLUSTER, "--timeout", "1s").code())
                    .as("no lead confirms")
                    .isEqualTo(ExitCode.UNKNOWN);
            federation.awaitReady(federation.startLead("lead-2", federation.etcdEnvironment()));
            attempt(federation, "publish", "-f", file("shop", "", "second-password"), "--wait", "--timeout", "10s");
            run(federation, "revoke", CLUSTER);
            assertThat(attempt(federation, "uncordon", CLUSTER).code()).isEqualTo(ExitCode.REFUSED);
            assertThat(run(federation, "get", "clusters")).contains("Revoked");
            assertThat(attempt(federation, "doctor").out())
                    .contains("is revoked")
                    .doesNotContain("Bring");

            run(federation, "delete", "app", "shop");
            eventually(() -> run(federation, "remove", CLUSTER, "--forget", "--yes-i-mean", CLUSTER));

            assertThat(attempt(federation, "get", "clusters").out()).doesNotContain(CLUSTER);
            assertThat(attempt(federation, "join", CLUSTER, "--tier", "edge").code())
                    .isNotEqualTo(ExitCode.OK);
            assertThat(run(federation, "revoke", CLUSTER, "--dry-run")).containsPattern("shop +Secret/db +no");
            assertThat(commands(federation)).isEqualTo(sent);
        }
    }

    private String file(String name, String tier, String password) throws IOException {
        return Files.writeString(folder.resolve(name + ".yaml"), SPEC.formatted(name, tier, password))
                .toString();
    }

    private static void claimToRun(SecuredFederation federation, String application) throws Exception {
        ComponentKey key = AppKey.parse(application).component("db");
        Report report = Report.of(
                "thief-" + application,
                1,
                ComponentReport.builder(key, new Stamp(0, 1), 0, CopyCondition.Available)
                        .podsScheduled(true)
                        .readyReplicas(1)
                        .wantedReplicas(1)
                        .build());
        try (var producer = new KafkaProducer<>(
                access(federation, CLUSTER).client(Map.of()), new StringSerializer(), new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>(Topics.reports(CLUSTER), Report.COMPONENT_KEY + key, Json.bytes(report)))
                    .get();
        }
    }

    private static void revokePermissions(SecuredFederation federation) throws Exception {
        AccessControlEntryFilter ofAgent =
                new AccessControlEntryFilter("User:" + CLUSTER, null, AclOperation.ANY, AclPermissionType.ANY);
        try (var admin = federation.broker.admin()) {
            admin.deleteAcls(List.of(new AclBindingFilter(ResourcePatternFilter.ANY, ofAgent)))
                    .all()
                    .get();
        }
    }

    /** Returns all that was ever written to the cluster's commands, whether its agent could read it or not. */
    private static String commands(SecuredFederation federation) {
        return valuesOf(federation, Topics.commands(CLUSTER));
    }

    private static String valuesOf(SecuredFederation federation, String topic) {
        StringBuilder text = new StringBuilder();
        try (var consumer = new KafkaConsumer<>(
                access(federation, "operator").client(Map.of()), new StringDeserializer(), new StringDeserializer())) {
            TopicPartition partition = new TopicPartition(topic, 0);
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = Objects.requireNonNull(
                    consumer.endOffsets(List.of(partition)).get(partition));
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> text.append(record.value()));
            }
        }
        return text.toString();
    }

    private static KafkaConnectionSettings access(SecuredFederation federation, String user) {
        return federation.users.access(federation.broker.bootstrapServers(), user);
    }

    private static Operator.Result attempt(SecuredFederation federation, String... command) {
        return new Operator(federation.broker.bootstrapServers()).attempt(asOperator(federation, command));
    }

    private static String run(SecuredFederation federation, String... command) {
        return new Operator(federation.broker.bootstrapServers()).run(asOperator(federation, command));
    }

    private static String[] asOperator(SecuredFederation federation, String... command) {
        return Stream.concat(
                        Stream.of(command),
                        Stream.of(
                                "--kafka-config",
                                federation.users.clientFile("operator").toString()))
                .toArray(String[]::new);
    }

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).untilAsserted(assertion);
    }
}
