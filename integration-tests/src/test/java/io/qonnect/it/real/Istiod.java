package io.qonnect.it.real;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.kubernetes.ClusterView;
import io.qonnect.testbed.kubernetes.Resource;
import io.qonnect.testbed.process.Ports;
import io.qonnect.testbed.process.Proc;
import io.qonnect.testbed.process.ProcSpec;
import io.qonnect.testbed.process.Ready;
import io.qonnect.testbed.tools.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A real istiod for one cluster, on the loopback interface. {@code .ci/istiod} builds it. */
final class Istiod implements AutoCloseable {
    private static final Path HOME = Tools.userCache().resolve("istio");
    private static final Path PROGRAM = HOME.resolve("pilot-discovery");
    private static final Resource DEFINITIONS = new Resource("apiextensions.k8s.io/v1", "customresourcedefinitions");

    private final int xdsPort = Ports.free();
    private final Proc process;

    Istiod(Path kubeconfig, Path log) {
        ObjectNode namespace = Json.mapper().createObjectNode();
        namespace.putObject("metadata").put("name", "istio-system");
        ClusterView.of(kubeconfig).create(Resource.NAMESPACES, null, namespace);
        List<String> command = List.of(
                PROGRAM.toString(),
                "discovery",
                "--kubeconfig=" + kubeconfig,
                "--grpcAddr=127.0.0.1:" + xdsPort,
                "--httpAddr=127.0.0.1:" + Ports.free(),
                "--monitoringAddr=127.0.0.1:" + Ports.free(),
                "--httpsAddr=",
                "--secureGRPCAddr=",
                "--ctrlz_port=0");
        process = Proc.start(new ProcSpec("istiod", command, Map.of(), log, false));
        Ready.awaitOrKill(process, RealFederation.PATIENCE, () -> Ports.isServed(xdsPort));
    }

    static boolean isBuilt() {
        return Files.isExecutable(PROGRAM);
    }

    /** Creates the definitions of Istio's networking kinds in a cluster. */
    static void define(ClusterView cluster) throws IOException {
        try (MappingIterator<JsonNode> all = new YAMLMapper()
                .readerFor(JsonNode.class)
                .readValues(HOME.resolve("crds.yaml").toFile())) {
            all.readAll().stream()
                    .filter(definition -> definition.at("/spec/group").asText().equals("networking.istio.io"))
                    .forEach(definition -> cluster.create(DEFINITIONS, null, definition));
        }
    }

    /** Returns the bootstrap configuration with which gRPC's xDS client asks this istiod. */
    String bootstrap() {
        return """
                {"xds_servers": [
                   {"server_uri": "127.0.0.1:%d", "channel_creds": [{"type": "insecure"}], "server_features": ["xds_v3"]}],
                 "node": {"id": "sidecar~127.0.0.1~caller.default~default.svc.cluster.local",
                          "metadata": {"GENERATOR": "grpc", "NAMESPACE": "default"}}}""".formatted(xdsPort);
    }

    @Override
    public void close() {
        process.close();
    }
}
