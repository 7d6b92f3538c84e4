package io.qonnect.it.real;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.images.IstioBinaries;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.kubernetes.Kubeconfig;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.process.PortAllocator;
import io.qonnect.testbed.process.ReadinessWaiter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** A real istiod for one cluster, on the loopback interface.  */
final class Istiod implements AutoCloseable {
    private static final IstioBinaries ISTIO = new IstioBinaries(UserShell::print);
    private static final String NAMESPACE = "istio-system";
    private static final ApiResource SECRETS = new ApiResource("v1", "secrets");
    private static final ApiResource DEFINITIONS =
            new ApiResource("apiextensions.k8s.io/v1", "customresourcedefinitions");

    /** All instances use one port, because gRPC reads its bootstrap configuration once per JVM. */
    private static final int XDS_PORT = PortAllocator.free();

    private final ChildProcess process;

    /**
     * Starts istiod.
     *
     * @param remotes kubeconfigs of the other clusters whose exported Services istiod also reads
     */
    Istiod(Path kubeconfig, Collection<Path> remotes, Path log) throws IOException {
        ObjectNode namespace = Json.mapper().createObjectNode();
        namespace.putObject("metadata").put("name", NAMESPACE);
        ClusterApiClient cluster = ClusterApiClient.of(kubeconfig);
        cluster.create(ApiResource.NAMESPACES, null, namespace);
        for (Path remote : remotes) {
            cluster.create(SECRETS, NAMESPACE, remoteSecret(remote));
        }
        Map<String, String> environment = remotes.isEmpty() ? Map.of() : Map.of("ENABLE_MCS_SERVICE_DISCOVERY", "true");
        List<String> command = List.of(
                ISTIO.istiod().toString(),
                "discovery",
                "--kubeconfig=" + kubeconfig,
                "--grpcAddr=127.0.0.1:" + XDS_PORT,
                "--httpAddr=127.0.0.1:" + PortAllocator.free(),
                "--monitoringAddr=127.0.0.1:" + PortAllocator.free(),
                "--httpsAddr=",
                "--secureGRPCAddr=",
                "--ctrlz_port=0");
        process = ChildProcess.start(new ChildProcessSpec("istiod", command, environment, log, false));
        ReadinessWaiter.awaitOrKill(process, RealFederation.PATIENCE, () -> PortAllocator.isListening(XDS_PORT));
    }

    /**
     * Returns the Secret that {@code istioctl create-remote-secret} would write.
     */
    private static ObjectNode remoteSecret(Path file) {
        Kubeconfig remote = Kubeconfig.read(file);

        ObjectNode secret = Json.mapper().createObjectNode();
        secret.putObject("metadata")
                .put("name", "istio-remote-secret-" + remote.cluster())
                .putObject("labels")
                .put("istio/multiCluster", "true");
        secret.putObject("stringData").put(remote.cluster(), remote.textWith(remote.token()));
        return secret;
    }

    /** Creates the definitions of Istio's networking kinds and of ServiceExport in a cluster. */
    static void define(ClusterApiClient cluster) throws IOException {
        try (MappingIterator<JsonNode> all = new YAMLMapper()
                .readerFor(JsonNode.class)
                .readValues(ISTIO.source("manifests/charts/base/files/crd-all.gen.yaml")
                        .toFile())) {
            all.readAll().stream()
                    .filter(definition -> definition.at("/spec/group").asText().equals("networking.istio.io"))
                    .forEach(definition -> cluster.create(DEFINITIONS, null, definition));
        }
        cluster.create(DEFINITIONS, null, new YAMLMapper().readTree(ISTIO.serviceExportDefinition()));
    }

    /** Returns the bootstrap configuration with which gRPC's xDS client asks this istiod. */
    String bootstrap() {
        return """
                {"xds_servers": [
                   {"server_uri": "127.0.0.1:%d", "channel_creds": [{"type": "insecure"}], "server_features": ["xds_v3"]}],
                 "node": {"id": "sidecar~127.0.0.1~caller.default~default.svc.cluster.local",
                          "metadata": {"GENERATOR": "grpc", "CLUSTER_ID": "Kubernetes", "NAMESPACE": "default"}}}""".formatted(XDS_PORT);
    }

    @Override
    public void close() {
        process.close();
    }

    /** Builds the program unless it is cached. The compiler would starve running clusters. */
    static void build() {
        ISTIO.istiod();
    }
}
