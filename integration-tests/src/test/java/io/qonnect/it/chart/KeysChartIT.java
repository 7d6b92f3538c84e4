package io.qonnect.it.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.cli.Main;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.kafka.RecordSender;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.NodeSpec;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.etcd.Etcd;
import io.qonnect.testbed.kafka.Broker;
import io.qonnect.testbed.kafka.FederationTopicInitializer;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.KubeCluster;
import io.qonnect.testbed.kubernetes.KubeOptions;
import io.qonnect.testbed.kubernetes.Kubeconfig;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Installs the chart with sealing on a real control plane that admits only restricted pods. Its kubelets are fake, so the
 * test runs the Job's command itself, with the environment of its pod and the token of its service account.
 */
@NeedsTools
@Tag("slow")
class KeysChartIT {
    private static final ApiResource SECRETS = new ApiResource("v1", "secrets");
    private static final String KEYS = "qonnect-keys";
    private static final Deque<AutoCloseable> STARTED = new ArrayDeque<>();

    private static Broker broker;
    private static KubeCluster cluster;

    @TempDir
    private Path folder;

    private record Result(int code, String output) {}

    @BeforeAll
    static void startServers(@TempDir Path data) {
        ExternalToolProvider.Kubernetes programs = ExternalToolProvider.ofUser().kubernetes(ProgressListener.SILENT);
        Etcd etcd = Etcd.start("etcd", programs.etcd(), data.resolve("etcd"), Etcd.Options.TEST);
        STARTED.push(etcd);
        cluster = KubeCluster.start(
                "centre",
                0,
                new NodeSpec("centre", "8", "16Gi", "10Gi", Map.of()),
                etcd.endpoint(),
                programs,
                data.resolve("cluster"),
                KubeOptions.TEST);
        STARTED.push(cluster);
        broker = Broker.start("broker", data.resolve("broker"), false);
        STARTED.push(broker);
    }

    @AfterAll
    static void stopServers() throws Exception {
        while (!STARTED.isEmpty()) {
            STARTED.pop().close();
        }
    }

    @Test
    void threeRoundsOfTemplateAndApplyKeepOneKey() throws Exception {
        String namespace = restricted("applied");
        Set<JsonNode> secrets = new HashSet<>();
        // the last round is an upgrade, which brings a second Job
        for (String version : List.of("v1", "v1", "v2")) {
            List<JsonNode> objects = Chart.CONTROL.render("qonnect", namespace, values(version));
            Path manifests = Files.write(
                    folder.resolve("manifests.json"),
                    Json.bytes(Map.of("apiVersion", "v1", "kind", "List", "items", objects)));
            succeeds(kubectl("apply", "--filename", manifests.toString()));
            succeeds(runJob(namespace, version));
            secrets.add(secret(namespace).orElseThrow());
        }

        assertThat(secrets).singleElement().satisfies(secret -> {
            assertThat(secret.path("metadata").has("labels"))
                    .as("Argo CD prunes by a label")
                    .isFalse();
            assertThat(secret.path("metadata").has("ownerReferences")).isFalse();
        });
        assertThat(keys(namespace, "list").output().lines().skip(1)).hasSize(1);
        assertThat(cluster.view().list(new ApiResource("batch/v1", "jobs"), namespace, null))
                .hasSize(2);
        String account = "--as=system:serviceaccount:" + namespace + ":" + KEYS;
        for (String request : List.of(
                "get secret/other",
                "list secrets",
                "update secret/" + KEYS,
                "patch secret/" + KEYS,
                "delete secret/" + KEYS)) {
            String[] words = request.split(" ", 2);
            assertThat(kubectl("auth", "can-i", words[0], words[1], "--namespace", namespace, account)
                            .output())
                    .as(request)
                    .startsWith("no");
        }
    }

    @Test
    void keysOutliveTheReleaseAndLostOnesAreNotReplaced() throws Exception {
        String namespace = restricted("installed");
        Chart.CONTROL.install("qonnect", namespace, cluster.kubeconfig(), values("v1"));
        succeeds(runJob(namespace, "v1"));
        succeeds(keys(namespace, "rotate"));
        JsonNode rotated = secret(namespace).orElseThrow();
        Chart.CONTROL.upgrade("qonnect", namespace, cluster.kubeconfig(), Map.of("image.tag", "v2"));
        succeeds(runJob(namespace, "v2"));
        Chart.uninstall("qonnect", namespace, cluster.kubeconfig());
        assertThat(secret(namespace)).contains(rotated);

        Path copy = folder.resolve("keys-backup.json");
        succeeds(keys(namespace, "export", "--to", copy.toString()));
        Keyring saved = Keyring.parse(Files.readString(copy));
        assertThat(saved.keyIds()).hasSize(2);
        cluster.view().delete(SECRETS, namespace, KEYS);
        Chart.CONTROL.install("qonnect", namespace, cluster.kubeconfig(), values("v3"));
        try {
            announce(saved, false);
            Result refused = runJob(namespace, "v3");
            assertThat(refused.code()).as(refused.output()).isEqualTo(ExitCode.REFUSED);
            assertThat(refused.output()).contains(saved.newest().id(), "keys import");
            assertThat(secret(namespace)).isEmpty();

            succeeds(keys(namespace, "import", "--from", copy.toString()));
            succeeds(runJob(namespace, "v3"));
            assertThat(secret(namespace).orElseThrow().path("data")).isEqualTo(rotated.path("data"));
        } finally {
            // undone sealing allows a new key, which the other test needs
            announce(saved, true);
        }
        cluster.view().delete(SECRETS, namespace, KEYS);
        succeeds(runJob(namespace, "v3"));
        assertThat(keys(namespace, "list").output()).contains("Seals").doesNotContain(saved.keyIds());
    }

    private static void announce(Keyring keys, boolean undone) {
        FederationTopicInitializer.prepare(broker.bootstrapServers(), List.of());
        try (RecordSender sender = new RecordSender(broker.access())) {
            sender.send(
                    Topics.KEYS,
                    "io.qonnect.keys.v1",
                    SealingStatus.KEY,
                    Json.bytes(TestRecords.sealingStatus(keys.newest(), keys.keyIds(), false, undone)));
        }
    }

    private static Map<String, String> values(String version) {
        return Map.of(
                "kafka.bootstrapServers",
                broker.bootstrapServers(),
                "etcd.endpoints",
                "http://etcd:2379",
                "image.repository",
                "qonnect-control",
                "image.tag",
                version,
                "sealing.enabled",
                "true",
                "lead.replicas",
                "1",
                "streams.replicas",
                "1");
    }

    private static String restricted(String name) {
        ObjectNode namespace =
                Json.mapper().createObjectNode().put("apiVersion", "v1").put("kind", "Namespace");
        namespace
                .putObject("metadata")
                .put("name", name)
                .putObject("labels")
                .put("pod-security.kubernetes.io/enforce", "restricted");
        cluster.view().create(ApiResource.NAMESPACES, null, namespace);
        return name;
    }

    private static Optional<JsonNode> secret(String namespace) {
        return cluster.view().get(SECRETS, namespace, KEYS);
    }

    /** Runs the command of the Job's pod that has an image with this tag. The pod's existence shows that it was admitted. */
    private Result runJob(String namespace, String version) throws IOException, InterruptedException {
        JsonNode spec = await("the pod of the Job")
                .atMost(Duration.ofMinutes(2))
                .until(
                        () ->
                                cluster
                                        .view()
                                        .list(ApiResource.PODS, namespace, "app.kubernetes.io/component=keys")
                                        .stream()
                                        .map(pod -> pod.path("spec"))
                                        .filter(pod -> pod.at("/containers/0/image")
                                                .asText()
                                                .endsWith(":" + version))
                                        .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
        Kubeconfig access = Kubeconfig.read(cluster.kubeconfig());
        ObjectNode request = Json.mapper()
                .createObjectNode()
                .put("apiVersion", "authentication.k8s.io/v1")
                .put("kind", "TokenRequest");
        ApiResource tokens = new ApiResource(
                "v1", "serviceaccounts/" + spec.path("serviceAccountName").asText() + "/token");
        Path account = Folders.create(folder.resolve("kubernetes"));
        Files.writeString(
                account.resolve("token"),
                cluster.view()
                        .create(tokens, namespace, request)
                        .at("/status/token")
                        .asText());
        Files.writeString(account.resolve("ca.crt"), Files.readString(access.authority()));
        Files.writeString(account.resolve("namespace"), namespace);

        PodSpec pod = new PodSpec(spec);
        List<String> command = new ArrayList<>(
                List.of(Path.of("..", pod.command()).toAbsolutePath().toString()));
        command.addAll(pod.arguments(folder));
        ProcessBuilder job = new ProcessBuilder(command);
        URI server = URI.create(access.server());
        job.environment().putAll(pod.environment("keys", folder));
        job.environment()
                .putAll(Map.of(
                        "KUBERNETES_SERVICE_HOST",
                        server.getHost(),
                        "KUBERNETES_SERVICE_PORT",
                        Integer.toString(server.getPort()),
                        "QONNECT_SKIP_BUILD",
                        "1"));
        return run(job);
    }

    /** Runs a subcommand of {@code keys} on the Secret, as an administrator with kubectl does. */
    private static Result keys(String namespace, String... arguments) {
        StringWriter output = new StringWriter();
        String[] line = Stream.of(
                        Stream.of("keys"),
                        Stream.of(arguments),
                        Stream.of(
                                "--secret",
                                KEYS,
                                "-n",
                                namespace,
                                "--kubeconfig",
                                cluster.kubeconfig().toString()))
                .flatMap(words -> words)
                .toArray(String[]::new);
        int code = Main.run(new PrintWriter(output), new PrintWriter(output), line);
        return new Result(code, output.toString());
    }

    private static Result kubectl(String... arguments) throws IOException, InterruptedException {
        return run(new ProcessBuilder(Stream.concat(
                        Stream.of(
                                "kubectl", "--kubeconfig", cluster.kubeconfig().toString()),
                        Stream.of(arguments))
                .toList()));
    }

    private static Result run(ProcessBuilder program) throws IOException, InterruptedException {
        Process process = program.redirectErrorStream(true).start();
        try {
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Result(process.waitFor(), output);
        } finally {
            process.destroy();
        }
    }

    private static void succeeds(Result result) {
        assertThat(result.code()).as(result.output()).isZero();
    }
}
