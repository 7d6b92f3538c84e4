package io.qonnect.testbed.federation;

import io.qonnect.connections.KeyringFile;
import io.qonnect.signals.config.MetricSourceFileReader;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.process.PortAllocator;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Starts the QONNECT processes with their launchers and settings.
 *
 * @param distribution checkout with the launchers
 * @param folder folder of the federation
 * @param common environment variables that all processes share
 * @param metrics whether each process serves its metrics at a free port
 */
record ProductLauncher(Distribution distribution, Path folder, Map<String, String> common, boolean metrics) {
    /**
     * Creates a launcher from the options of a federation.
     *
     * @param kafka settings of the Kafka connection
     */
    ProductLauncher(
            Distribution distribution, FederationOptions options, Map<String, String> kafka, String etcdEndpoints) {
        this(distribution, options.folder(), common(options, kafka, etcdEndpoints), options.metrics());
    }

    private static Map<String, String> common(
            FederationOptions options, Map<String, String> kafka, String etcdEndpoints) {
        Map<String, String> settings = new TreeMap<>(Map.of(
                "QONNECT_ETCD_ENDPOINTS",
                etcdEndpoints,
                "QONNECT_PROFILE",
                options.profile(),
                "QONNECT_SYSTEM_ID",
                "qonnect",
                // set to empty values, so that the processes do not inherit settings for another federation from this
                // JVM's environment
                "QONNECT_KAFKA_CONFIG",
                "",
                "QONNECT_ETCD_CA",
                "",
                "QONNECT_ETCD_CERT",
                "",
                "QONNECT_ETCD_KEY",
                "",
                "QONNECT_ETCD_USER",
                "",
                "QONNECT_ETCD_PASSWORD_FILE",
                ""));
        settings.put("QONNECT_CLOUD_ESTIMATES", Boolean.toString(options.cloudEstimates()));
        settings.put("QONNECT_REQUIRE_DECLARED_LABELS", Boolean.toString(options.requireDeclaredLabels()));
        settings.put("QONNECT_SEALING", Boolean.toString(options.sealing()));
        settings.put("QONNECT_REFUSE_CLEAR_SECRETS", "false");
        settings.put(
                KeyringFile.VARIABLE, options.sealing() ? options.keysFile().toString() : "");
        settings.putAll(kafka);
        return settings;
    }

    /** Returns a launcher for another version, with some environment variables changed. */
    ProductLauncher with(Distribution version, Map<String, String> changes) {
        Map<String, String> settings = new TreeMap<>(common);
        settings.putAll(changes);
        return new ProductLauncher(version, folder, settings, metrics);
    }

    ProductProcess lead(String name) {
        return start(name, distribution.lead(), Map.of());
    }

    ProductProcess streams(String name) {
        return start(name, distribution.streams(), Map.of());
    }

    ProductProcess agent(String cluster, Path kubeconfig) {
        return agent("agent-" + cluster, cluster, kubeconfig);
    }

    ProductProcess agent(String name, String cluster, Path kubeconfig) {
        return start(
                name,
                distribution.agent(),
                Map.of("QONNECT_CLUSTER", cluster, "QONNECT_KUBECONFIG", kubeconfig.toString()));
    }

    ProductProcess signals(Path sources) {
        return start(
                "signals",
                distribution.signals(),
                Map.of(MetricSourceFileReader.VARIABLE, sources.toAbsolutePath().toString()));
    }

    ProductProcess gateway(LocalGateway gateway) {
        return start("gateway", distribution.gateway(), gateway.environment());
    }

    /** Starts one watchdog for several clusters. */
    ProductProcess watchdog(List<Path> kubeconfigs) {
        String all = kubeconfigs.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        return start("watchdog", distribution.watchdog(), Map.of("QONNECT_KUBECONFIG", all));
    }

    private ProductProcess start(String name, List<String> command, Map<String, String> own) {
        Path state = Folders.create(folder.resolve(name));
        Path ready = state.resolve("ready");
        Map<String, String> environment = new TreeMap<>(common);
        environment.put("QONNECT_NAME", name);
        environment.put("QONNECT_STATE_DIR", state.toString());
        environment.put("QONNECT_READY_FILE", ready.toString());
        environment.put(ProductProcess.METRICS, metrics ? "127.0.0.1:" + PortAllocator.free() : "");
        if (!command.equals(distribution.lead()) && !command.equals(distribution.streams())) {
            environment.put(KeyringFile.VARIABLE, "");
        }
        environment.putAll(own);
        return ProductProcess.start(
                new ChildProcessSpec(
                        name, command, environment, folder.resolve("logs").resolve(name + ".log"), false),
                ready);
    }
}
