package io.qonnect.it.federation;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.federation.LocalHubCluster;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.process.PortAllocator;
import io.qonnect.testbed.process.ReadinessWaiter;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** Flux's real source-controller and kustomize-controller for one cluster, on the loopback interface. {@code .ci/flux} builds them. */
final class FluxControllers implements AutoCloseable {
    static final String NAMESPACE = "flux-system";
    static final ApiResource REPOSITORIES = new ApiResource("source.toolkit.fluxcd.io/v1", "gitrepositories");
    static final ApiResource KUSTOMIZATIONS = new ApiResource("kustomize.toolkit.fluxcd.io/v1", "kustomizations");

    private static final Path HOME = ExternalToolProvider.userCache().resolve("flux");
    private static final String SOURCE = "source-controller";
    private static final String KUSTOMIZE = "kustomize-controller";

    private final TestHub hub;
    private final Path folder;
    private final List<ChildProcess> processes = new ArrayList<>();

    FluxControllers(TestHub hub, Path folder) {
        this.hub = hub;
        this.folder = folder;
    }

    static boolean isBuilt() {
        return Stream.of(SOURCE, KUSTOMIZE).allMatch(name -> Files.exists(HOME.resolve(name + ".yaml")));
    }

    void start() throws IOException {
        hub.createNamespace(NAMESPACE);
        define(SOURCE);
        define(KUSTOMIZE);
        String storage = "127.0.0.1:" + PortAllocator.free();
        start(
                SOURCE,
                "--storage-path=" + Files.createDirectories(folder.resolve("artifacts")),
                "--storage-addr=" + storage,
                "--storage-adv-addr=" + storage);
        start(KUSTOMIZE, "--no-remote-bases");
    }

    private void define(String controller) throws IOException {
        for (JsonNode definition : TestHub.documents(HOME.resolve(controller + ".yaml"))) {
            String name = hub.api
                    .create(LocalHubCluster.DEFINITIONS, null, definition)
                    .at("/metadata/name")
                    .asText();
            await(name + " is served")
                    .atMost(Fleet.PATIENCE)
                    .until(() -> isTrue(
                            hub.api.get(LocalHubCluster.DEFINITIONS, null, name).orElseThrow(), "Established"));
        }
    }

    private void start(String controller, String... flags) {
        int health = PortAllocator.free();
        List<String> command = new ArrayList<>(
                List.of(HOME.resolve(controller).toString(), "--metrics-addr=0", "--health-addr=127.0.0.1:" + health));
        command.addAll(List.of(flags));
        // Go uses a proxy for every address but the loopback interface, and nothing listens at this one
        String nowhere = "http://127.0.0.1:" + PortAllocator.free();
        Map<String, String> environment = Map.of(
                "KUBECONFIG",
                hub.local.cluster().kubeconfig().toString(),
                "RUNTIME_NAMESPACE",
                NAMESPACE,
                "HTTP_PROXY",
                nowhere,
                "HTTPS_PROXY",
                nowhere,
                "NO_PROXY",
                "127.0.0.1");
        ChildProcess process = ChildProcess.start(
                new ChildProcessSpec(controller, command, environment, folder.resolve(controller + ".log"), false));
        processes.add(process);
        ReadinessWaiter.await(process, Fleet.PATIENCE, () -> PortAllocator.isListening(health));
    }

    /** Has a controller look at an object now, as {@code flux reconcile} does. Returns the object when the controller has finished. */
    JsonNode reconcile(ApiResource kind, String name) {
        String token = UUID.randomUUID().toString();
        hub.api.patch(
                kind,
                NAMESPACE,
                name,
                TestHub.yaml("{metadata: {annotations: {reconcile.fluxcd.io/requestedAt: '" + token + "'}}}"));
        return await(name + " is reconciled")
                .atMost(Fleet.PATIENCE)
                .until(
                        () -> hub.api.get(kind, NAMESPACE, name).orElseThrow(),
                        object -> object.at("/status/lastHandledReconcileAt")
                                        .asText()
                                        .equals(token)
                                && !condition(object, "Ready")
                                        .path("status")
                                        .asText()
                                        .equals("Unknown"));
    }

    /** Returns the log of kustomize-controller, one JSON object for each line. */
    List<JsonNode> log() throws IOException {
        return Files.readAllLines(folder.resolve(KUSTOMIZE + ".log")).stream()
                .flatMap(line -> Json.tryRead(line.getBytes(StandardCharsets.UTF_8), JsonNode.class).stream())
                .toList();
    }

    static JsonNode condition(JsonNode object, String type) {
        return object.at("/status/conditions")
                .valueStream()
                .filter(condition -> condition.path("type").asText().equals(type))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    static boolean isTrue(JsonNode object, String type) {
        return condition(object, type).path("status").asText().equals("True");
    }

    @Override
    public void close() {
        processes.forEach(ChildProcess::close);
    }
}
