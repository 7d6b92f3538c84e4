package io.qonnect.it.operations;

import static io.qonnect.it.operations.Operator.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.kafka.RecordSender;
import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.keys.FileKeyringStore;
import io.qonnect.client.keys.KeyringEditor;
import io.qonnect.connections.KeyringFile;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.seal.SealedValue;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.federation.ClusterKind;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.FederationOptions;
import io.qonnect.testbed.federation.ProductProcess;
import io.qonnect.testbed.kubernetes.ApiResource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Turns sealing on in a running federation with real API servers, rotates the key, and puts in the lead, Streams and agents of 0.0.3. Then
 * undoes sealing and goes back to that release. The same pod runs throughout.
 */
@NeedsTools
@Tag("slow")
class SealingUpgradeIT {
    private static final String PASSWORD = "marked-password";
    private static final String NAMESPACE = "shop";
    private static final ApiResource SECRETS = new ApiResource("v1", "secrets");
    private static final String APPLICATION = """
            apiVersion: qonnect.io/v1alpha1
            kind: Application
            metadata: {name: %s}
            spec:
              components:
                - name: main
                  startDeadline: %dm
                  manifests:
                    - {apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: %s}}
                    - apiVersion: apps/v1
                      kind: Deployment
                      metadata: {name: main}
                      spec:
                        selector: {matchLabels: {app: main}}
                        template:
                          metadata: {labels: {app: main}}
                          spec: {containers: [{name: main, image: 'registry.example/main:1', envFrom: [{secretRef: {name: db}}]}]}
            """;

    @TempDir
    Path folder;

    private final Distribution present = Distribution.find();
    private Federation federation;
    private Operator operator;
    private Path keys;
    private List<String> pods = List.of();
    private int deadline = 10;
    private int probes;

    @BeforeEach
    void start() {
        FederationOptions options = Operator.simulated(folder, 2).withClusterKind(ClusterKind.kube);
        federation = Federation.start(options, present, ProgressListener.SILENT);
        operator = new Operator(federation.bootstrapServers());
        keys = options.keysFile();
    }

    @AfterEach
    void stop() {
        federation.close();
    }

    @Test
    void restartsNoPodAndGivesNoneCiphertext() throws Exception {
        Distribution old = new Release(Path.of("../cli/src/test/released/dc45c84b")).build();
        operator.awaitClusters(2);
        publishNewVersion();
        pods = Operator.pods(federation, NAMESPACE);

        turnOn();
        rotateAndReplaceLead();
        loseKey();
        runEarlierProcesses(old);
        goBack(old);
    }

    private void turnOn() throws IOException {
        new KeyringEditor(new FileKeyringStore(keys)).create(Optional::empty);
        replace("lead-1", present, "true");
        replace("streams-1", present, "true");
        awaitCommand(Command.Action.Sealed);
        eventually(() ->
                assertThat(lastRecords()).as("what compaction keeps").noneMatch(value -> value.contains(PASSWORD)));
        assertUntouched("sealing was turned on");
    }

    private void rotateAndReplaceLead() throws IOException {
        long generation = generation();
        KeyringEditor editor = new KeyringEditor(new FileKeyringStore(keys));
        editor.rotate();
        String newest = editor.keys().newest().text();
        eventually(() -> assertThat(lastRecords()).anyMatch(value -> value.contains(newest)));
        operator.run("publish", "-f", file(), "--wait", "--timeout", "2m");
        assertThat(generation()).isEqualTo(generation);
        replace("lead-1", present, "true");
        publishNewVersion();
        assertUntouched("a rotation and a new lead");
    }

    private void loseKey() throws IOException {
        replace("lead-1", present, Map.of());
        eventually(() -> assertThat(operator.run("get", "events")).contains(EventReasons.KEY_MISSING));
        assertUntouched("a lead without the key");
        replace("lead-1", present, "true");
        publishNewVersion();
    }

    private void runEarlierProcesses(Distribution old) throws IOException {
        replace("streams-1", old, Map.of());
        awaitRefusalOfSealedValues();
        assertUntouched("earlier Streams");
        replace("streams-1", present, "true");

        replaceAgents(old);
        eventually(() -> assertThat(operator.run("get", "events")).contains(EventReasons.NO_AGENT_KEY));
        assertUntouched("earlier agents");

        // such a lead passes the sealed values on, and the API server refuses them
        replace("lead-1", old, Map.of());
        awaitCommand(Command.Action.Run);
        eventually(() -> assertThat(operator.run("describe", "app", NAMESPACE)).contains("base64"));
        assertUntouched("an earlier lead and earlier agents");

        replaceAgents(present);
        assertUntouched("an earlier lead");

        replace("lead-1", present, "true");
        awaitCommand(Command.Action.Sealed);
        publishNewVersion();
        assertUntouched("the present release again");
    }

    private void awaitRefusalOfSealedValues() throws IOException {
        deadline++;
        operator.attempt("publish", "-f", file());
        eventually(() -> assertThat(operator.run("get", "events")).contains(EventReasons.SPEC_REFUSED));
    }

    private void goBack(Distribution old) throws IOException {
        replace("streams-1", present, "undo");
        awaitCommand(Command.Action.Run);
        eventually(() -> assertThat(lastRecords()).noneMatch(value -> value.contains(SealedValue.PREFIX)));
        federation.productNames().forEach(name -> replace(name, old, Map.of()));
        publishNewVersion();
        operator.run("rollback", NAMESPACE, "--wait", "--timeout", "2m");
        assertUntouched("going back");
    }

    private void replaceAgents(Distribution version) {
        federation.clusterNames().forEach(cluster -> replace("agent-" + cluster, version, Map.of()));
    }

    private void replace(String name, Distribution version, String sealing) {
        replace(name, version, Map.of("QONNECT_SEALING", sealing, KeyringFile.VARIABLE, keys.toString()));
    }

    private void replace(String name, Distribution version, Map<String, String> settings) {
        ProductProcess before = federation.product(name);
        federation.startSuccessor(name, version, settings).awaitReady();
        before.terminate();
    }

    /** Publishes a version that differs in a field which the pods do not have. */
    private void publishNewVersion() throws IOException {
        deadline++;
        operator.run("publish", "-f", file(), "--wait", "--timeout", "2m");
    }

    private String file() throws IOException {
        return Files.writeString(folder.resolve("shop.yaml"), APPLICATION.formatted(NAMESPACE, deadline, PASSWORD))
                .toString();
    }

    private long generation() {
        return operator.get("apps").stream()
                .filter(app -> app.at("/metadata/name").asText().equals(NAMESPACE))
                .findFirst()
                .orElseThrow()
                .at("/status/generation")
                .asLong();
    }

    /** Checks the pod and its Secret, after the present processes have placed another application, which shows that they have caught up. */
    private void assertUntouched(String after) throws IOException {
        try (RecordSender sender = new RecordSender(federation.broker().access())) {
            String probe = "probe-" + ++probes;
            Operator.publish(sender, probe, Operator.application(probe));
            eventually(
                    () -> assertThat(Operator.pods(federation, probe)).as(after).isNotEmpty());
        }
        assertThat(Operator.pods(federation, NAMESPACE)).as(after).hasSize(1).isEqualTo(pods);
        assertThat(federation.clusterNames().stream()
                        .flatMap(cluster -> federation.member(cluster).view().list(SECRETS, NAMESPACE, null).stream())
                        .map(secret -> new String(
                                Base64.getDecoder()
                                        .decode(secret.at("/data/password").asText()),
                                StandardCharsets.UTF_8)))
                .as(after)
                .containsExactly(PASSWORD);
        System.out.println(Instant.now() + " the pod is untouched after " + after);
    }

    private void awaitCommand(Command.Action action) {
        String topic = Topics.commands(pods.get(0).substring(0, pods.get(0).indexOf(' ')));
        eventually(() -> assertThat(lastRecords(topic::equals))
                .anyMatch(value ->
                        value.contains("\"shop/shop/main\"") && value.contains("\"action\":\"" + action + "\"")));
    }

    /** Returns the last value of each key in the compacted topics. */
    private List<String> lastRecords() {
        return lastRecords(topic -> topic.endsWith("-changelog")
                || Topics.spec(topic)
                        .filter(spec -> "compact".equals(spec.config().get("cleanup.policy")))
                        .isPresent());
    }

    private List<String> lastRecords(Predicate<String> topics) {
        Map<String, String> last = new TreeMap<>();
        try (TopicFollower follower = new TopicFollower(
                federation.broker().access(),
                topics,
                record -> last.put(
                        record.topic() + "/" + record.partition() + "/" + record.key(),
                        record.value() == null ? "" : new String(record.value(), StandardCharsets.UTF_8)))) {
            follower.readToEnd();
        }
        return List.copyOf(last.values());
    }
}
