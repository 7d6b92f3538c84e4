package io.qonnect.testbed.command.federation;

import io.qonnect.kb.record.Json;
import io.qonnect.testbed.federation.ClusterKind;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.FederationOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** Writes the context file, which tells commands how to reach a running federation. */
final class ContextFileWriter {
    private ContextFileWriter() {}

    /** Writes the federation's addresses, kubeconfig paths and process ids as JSON, replacing the file atomically. */
    static void write(
            Path file,
            String name,
            FederationOptions options,
            String sources,
            boolean camelK,
            String istio,
            Federation federation) {
        Map<String, Object> content = new LinkedHashMap<>();
        content.put("name", name);
        content.put("bootstrapServers", federation.bootstrapServers());
        content.put("etcdEndpoints", federation.etcdEndpoints());
        Map<String, String> kubeconfigs = new LinkedHashMap<>();
        federation
                .clusterNames()
                .forEach(cluster -> kubeconfigs.put(
                        cluster, federation.member(cluster).kubeconfig().toString()));
        content.put("kubeconfigs", kubeconfigs);
        content.put("rung", federation.clusterKind().name());
        if (federation.clusterKind() == ClusterKind.real) {
            content.put("network", federation.real().namespace());
        }
        content.put("profile", options.profile());
        ExampleMark.read(options.folder()).ifPresent(example -> content.put("example", example));
        if (options.cloudEstimates()) {
            content.put("cloudEstimates", true);
        }
        if (options.requireDeclaredLabels()) {
            content.put("requireDeclaredLabels", true);
        }
        if (options.sealing()) {
            content.put("keysFile", options.keysFile().toString());
        }
        if (!sources.isEmpty()) {
            content.put("signals", sources);
        }
        if (!istio.isEmpty()) {
            content.put("istio", istio);
        }
        if (camelK) {
            content.put("camelK", true);
        }
        federation
                .hub()
                .ifPresent(hub -> content.put("hub", hub.cluster().kubeconfig().toString()));
        federation.store().ifPresent(store -> content.put("storeSecret", store.secretManifest("store")));
        federation.gateway().ifPresent(gateway -> content.put("gateway", gateway.contextEntry()));
        Map<String, String> metrics = federation.metricsAddresses();
        metrics.replaceAll((process, address) -> "http://" + address + "/metrics");
        content.put("metrics", metrics);
        content.put("keeper", supervisor());
        Map<String, Long> pids = new TreeMap<>();
        Map<String, String> logs = new TreeMap<>();
        federation.parts().forEach((part, process) -> {
            pids.put(part, process.pid());
            logs.put(part, process.log().toString());
        });
        content.put("pids", pids);
        content.put("logs", logs);
        replace(file, content);
    }

    private static Map<String, Object> supervisor() {
        ProcessHandle self = ProcessHandle.current();
        Map<String, Object> supervisor = new LinkedHashMap<>();
        supervisor.put("pid", self.pid());
        supervisor.put("since", self.info().startInstant().orElse(Instant.EPOCH).toString());
        return supervisor;
    }

    private static void replace(Path file, Map<String, Object> content) {
        Path next = file.resolveSibling(file.getFileName() + ".next");
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.writeString(next, Json.mapper().valueToTree(content).toPrettyString() + "\n");
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
