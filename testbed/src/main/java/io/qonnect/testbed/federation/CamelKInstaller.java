package io.qonnect.testbed.federation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.images.CamelBinaries;
import io.qonnect.testbed.images.CamelImages;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.process.HttpProbe;
import io.qonnect.testbed.process.ReadinessWaiter;
import io.qonnect.testbed.process.ServerLocation;
import io.qonnect.testbed.real.RealCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Adds the operators of Camel K and KEDA to clusters with real nodes, and one registry that all clusters share. KEDA
 * runs without its metrics adapter, so it scales between zero and one pod only.
 */
final class CamelKInstaller {
    /** Namespace of the operator. Integrations in all namespaces can use the Kamelets in this namespace. */
    static final String NAMESPACE = "camel-k";

    private static final String KEDA = "keda";
    private static final int REGISTRY_PORT = 5000;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final int POLL_MILLIS = 1_000;

    private final CamelImages images;
    private final Helm helm;
    private final Path folder;
    private final String address;
    private final ChildProcess registry;

    /** Starts the registry, which stops when the federation's network is removed. */
    CamelKInstaller(CamelImages images, Helm helm, ServerLocation core, Path folder) {
        this.images = images;
        this.helm = helm;
        this.folder = folder;
        this.address = core.address() + ":" + REGISTRY_PORT;
        Folders.delete(folder);
        Path configuration = folder.resolve("registry.yaml");
        Folders.write(configuration, """
                version: 0.1
                log: {level: warn, accesslog: {disabled: true}}
                storage: {filesystem: {rootdirectory: "%s"}}
                http: {addr: "%s"}
                """.formatted(folder.resolve("registry"), address));
        List<String> command = List.of(images.programs().registry().toString(), "serve", configuration.toString());
        registry = ChildProcess.start(core.enter()
                .apply(new ChildProcessSpec("registry", command, Map.of(), folder.resolve("registry.log"), false)));
        ReadinessWaiter.await(registry, TIMEOUT, () -> HttpProbe.answers("http://" + address + "/v2/", "{}"));
        images.pushBase(address + "/local/java:1");
        writeCamelValues();
        writeKedaChart();
    }

    /** Installs both operators; returns when they work. */
    void install(RealCluster cluster) {
        cluster.nodes().forEach(node -> node.trustRegistry(address));
        images.archives().forEach(cluster::importImage);
        ClusterApiClient view = cluster.view();
        view.create(ApiResource.NAMESPACES, null, named(NAMESPACE));
        ObjectNode settings = named("maven");
        settings.putObject("data").put("settings.xml", CamelBinaries.settingsWithout("*"));
        view.create(ApiResource.CONFIG_MAPS, NAMESPACE, settings);
        helm.install(
                images.programs().camelChart(),
                "camel-k",
                NAMESPACE,
                cluster.kubeconfig(),
                List.of("--values", folder.resolve("camel-k.yaml").toString()));
        helm.install(folder.resolve(KEDA), KEDA, KEDA, cluster.kubeconfig(), List.of());
        CamelPlatform platform = new CamelPlatform(view, NAMESPACE);
        await(cluster, "Camel K", () -> {
            platform.resetIfFailed();
            return platform.hasCatalog();
        });
        await(
                cluster,
                "KEDA",
                () -> view.list(ApiResource.DEPLOYMENTS, KEDA, null).stream()
                        .anyMatch(
                                operator -> operator.at("/status/readyReplicas").asInt() > 0));
    }

    private void await(RealCluster cluster, String operator, BooleanSupplier ready) {
        try {
            ReadinessWaiter.await(registry, TIMEOUT, POLL_MILLIS, ready);
        } catch (TestbedException late) {
            throw new TestbedException(
                    operator + " does not work in " + cluster.name() + "; see `kubectl --kubeconfig "
                            + cluster.kubeconfig() + " get pods -A`",
                    late);
        }
    }

    private static ObjectNode named(String name) {
        ObjectNode object = Json.mapper().createObjectNode();
        object.putObject("metadata").put("name", name);
        return object;
    }

    private void writeCamelValues() {
        Folders.write(
                folder.resolve("camel-k.yaml"),
                Folders.resource(CamelKInstaller.class, "camel-k-values.yaml")
                        .replace("@OPERATOR@", CamelImages.OPERATOR)
                        .replace("@REGISTRY@", address)
                        .replace("@QUARKUS@", CamelBinaries.QUARKUS));
    }

    /** Builds a Helm chart from the manifests in KEDA's Go module, which contains no chart. */
    private void writeKedaChart() {
        Path manifests = images.programs().kedaManifests();
        Path chart = folder.resolve(KEDA);
        Folders.write(chart.resolve("Chart.yaml"), "{apiVersion: v2, name: keda, version: 1.0.0}\n");
        try (Stream<Path> definitions = Files.list(manifests.resolve("crd/bases"))) {
            definitions.forEach(file -> Folders.write(chart.resolve("crds/" + file.getFileName()), Folders.read(file)));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        for (String file :
                List.of("service_account/service_account.yaml", "rbac/role.yaml", "rbac/role_binding.yaml")) {
            Folders.write(chart.resolve("templates").resolve(file), Folders.read(manifests.resolve(file)));
        }
        Folders.write(
                chart.resolve("templates/operator.yaml"),
                Folders.read(manifests.resolve("manager/manager.yaml"))
                        .replaceFirst("image: .*", "image: " + CamelImages.KEDA)
                        .replace("imagePullPolicy: Always", "imagePullPolicy: IfNotPresent")
                        .replaceFirst(
                                "( +- )--leader-elect",
                                "$1--enable-webhook-patching=false\n$1--enable-apiservice-patching=false"));
    }
}
