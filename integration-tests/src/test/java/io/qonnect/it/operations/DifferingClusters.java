package io.qonnect.it.operations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.qonnect.kb.cluster.NodeLabels;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.testbed.NodeSpec;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.kubernetes.ApiErrorResponseException;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.KubeCluster;
import io.qonnect.testbed.kubernetes.KubeOptions;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.process.PortAllocator;
import io.qonnect.testbed.process.ReadinessWaiter;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Starts three real control planes with fake nodes: one with Karpenter, one on kine, and one that is nearly full. */
final class DifferingClusters {
    static final String K3S = "k3s";
    static final String EKS = "eks";
    static final String FULL = "cloud-energy";
    static final Path FILES = Path.of("src/test/resources/differing").toAbsolutePath();
    private static final Path PROGRAMS = ExternalToolProvider.userCache().resolve("differing-clusters");

    private final Path folder;
    private final Federation federation;
    private final int kinePort = PortAllocator.free();
    private final ChildProcess kine;

    /** Adds the other two to a federation that has only {@link #FULL}, and no agent. */
    DifferingClusters(Federation federation, Path folder) throws IOException {
        this.federation = federation;
        this.folder = folder;
        kine = launch(
                "kine",
                Map.of(
                        "KINE_ENDPOINT",
                        "sqlite://" + folder.resolve("kine.db") + "?_journal_mode=WAL&_busy_timeout=30000"),
                "--listen-address=127.0.0.1:" + kinePort,
                "--metrics-bind-address=0");
        awaitKine();
        join(K3S, 1, "http://127.0.0.1:" + kinePort, "k3s");
        join(EKS, 2, federation.membersEtcd().endpoint(), "t3.small");
        try (MappingIterator<JsonNode> definitions = new YAMLMapper()
                .readerFor(JsonNode.class)
                .readValues(PROGRAMS.resolve("karpenter.yaml").toFile())) {
            definitions.forEachRemaining(definition -> create(EKS, definition));
        }
        furnish(K3S, "local-path", "traefik");
        furnish(EKS, "gp3", "alb");
        furnish(FULL, "fast", "nginx");
        launch(
                "karpenter",
                Map.of("KUBECONFIG", federation.member(EKS).kubeconfig().toString()),
                "--disable-leader-election",
                "--metrics-port=0",
                "--health-probe-port=0",
                "--instance-types-file-path=" + FILES.resolve("instance-types.json"));
    }

    static boolean isBuilt() {
        return Files.isExecutable(PROGRAMS.resolve("kine"));
    }

    private ChildProcess launch(String program, Map<String, String> environment, String... arguments) {
        return federation.closeAtEnd(ChildProcess.start(new ChildProcessSpec(
                program,
                Stream.concat(Stream.of(PROGRAMS.resolve(program).toString()), Stream.of(arguments))
                        .toList(),
                environment,
                folder.resolve(program + ".log"),
                false)));
    }

    private void awaitKine() {
        ReadinessWaiter.await(kine, Operator.PATIENCE, () -> PortAllocator.isListening(kinePort));
    }

    private void join(String name, int index, String store, String instanceType) {
        NodeSpec node = new NodeSpec(
                "system",
                "2",
                "2Gi",
                "10Gi",
                Map.of("kubernetes.io/arch", "amd64", NodeLabels.INSTANCE_TYPE, instanceType));
        federation.join(
                KubeCluster.start(
                        name,
                        index,
                        node,
                        store,
                        ExternalToolProvider.ofUser().kubernetes(ProgressListener.SILENT),
                        folder.resolve(name),
                        KubeOptions.TEST.withAudit()),
                Tier.cloud);
    }

    private void furnish(String cluster, String storageClass, String ingressClass) throws IOException {
        new YAMLMapper().readTree(FILES.resolve(cluster + ".yaml").toFile()).forEach(object -> create(cluster, object));
        federation.startSuccessor(
                "agent-" + cluster,
                Distribution.find(),
                Map.of(
                        "QONNECT_API_PATIENCE",
                        "15m",
                        "QONNECT_MAP_STORAGE_CLASSES",
                        "fast=" + storageClass,
                        "QONNECT_MAP_INGRESS_CLASSES",
                        "nginx=" + ingressClass,
                        "QONNECT_MAP_REGISTRIES",
                        "registry.example.org=mirror.example.org/" + cluster));
    }

    /** Creates an object as soon as its kind is served. */
    private void create(String cluster, JsonNode object) {
        String kind = object.path("kind").asText().toLowerCase(Locale.ROOT);
        ApiResource resource =
                new ApiResource(object.path("apiVersion").asText(), kind + (kind.endsWith("s") ? "es" : "s"));
        Awaitility.await()
                .atMost(Operator.PATIENCE)
                .ignoreExceptionsMatching(
                        failure -> failure instanceof ApiErrorResponseException answer && answer.status() == 404)
                .untilAsserted(() -> federation
                        .member(cluster)
                        .view()
                        .create(resource, object.at("/metadata/namespace").textValue(), object));
    }

    /** Ends kine and the control plane of {@link #K3S}, as stopping K3s does. */
    void stopK3s() {
        federation.member(K3S).kill();
        kine.kill();
    }

    void startK3s() {
        kine.restart();
        awaitKine();
        federation.member(K3S).restart();
    }
}
