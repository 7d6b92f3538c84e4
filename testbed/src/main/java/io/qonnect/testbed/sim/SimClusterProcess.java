package io.qonnect.testbed.sim;

import io.qonnect.kb.record.Json;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.kubernetes.Credentials;
import io.qonnect.testbed.kubernetes.Credentials.User;
import io.qonnect.testbed.kubernetes.PodBehaviour;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.process.JvmCommand;
import io.qonnect.testbed.process.ManagedChildProcess;
import io.qonnect.testbed.process.PortAllocator;
import io.qonnect.testbed.process.ReadinessWaiter;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A JVM with all simulated clusters of a federation. Their objects are lost when the process ends. */
public final class SimClusterProcess extends ManagedChildProcess {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final SimClusterProcessConfig config;
    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(3))
            .build();
    private final Map<String, SimCluster> clusters = new LinkedHashMap<>();

    private SimClusterProcess(ChildProcess proc, SimClusterProcessConfig config) {
        super(proc);
        this.config = config;
    }

    /**
     * Starts the process and returns when its clusters answer. The clusters have no nodes yet.
     *
     * @param names names of the clusters
     * @param folder directory for keys, kubeconfigs and the log
     * @param audit whether the agents' writes are logged to {@link #auditLog}
     */
    public static SimClusterProcess start(List<String> names, Path folder, PodBehaviour pods, boolean audit) {
        Folders.create(folder);
        Path certificate = folder.resolve("ca.crt");
        Map<String, Credentials> credentials = new LinkedHashMap<>();
        List<SimClusterProcessConfig.Member> members = new ArrayList<>();
        for (String name : names) {
            Credentials own = Credentials.create(Folders.create(folder.resolve(name)));
            credentials.put(name, own);
            String log = audit ? auditLog(folder, name).toString() : null;
            members.add(new SimClusterProcessConfig.Member(
                    name, PortAllocator.free(), own.tokens(), own.token(User.AGENT), log));
        }
        SimClusterProcessConfig config = new SimClusterProcessConfig(
                PortAllocator.free(),
                token(),
                certificate.toString(),
                members,
                pods.startMin().toMillis(),
                pods.startMax().toMillis(),
                pods.stop().toMillis());
        SimClusterProcess process =
                new SimClusterProcess(ChildProcess.start(spec(config, folder, names.size())), config);
        ReadinessWaiter.awaitOrKill(process.proc(), TIMEOUT, process::isReady);
        for (SimClusterProcessConfig.Member member : members) {
            Credentials own = Objects.requireNonNull(credentials.get(member.name()));
            process.clusters.put(member.name(), SimCluster.of(process, member, own, certificate));
        }
        return process;
    }

    /** Returns the audit log of a cluster's agent: one {@code audit.k8s.io/v1} event per line. */
    public static Path auditLog(Path folder, String cluster) {
        return folder.resolve(cluster).resolve("audit.log");
    }

    private static ChildProcessSpec spec(SimClusterProcessConfig config, Path folder, int clusters) {
        Path file = folder.resolve("plan.json");
        try {
            Files.deleteIfExists(file);
            Files.createFile(file, Credentials.PRIVATE);
            Files.write(file, Json.bytes(config));
        } catch (IOException failed) {
            throw new TestbedException("cannot write " + file, failed);
        }
        return new ChildProcessSpec(
                "sim",
                // The JSON trees of stored objects are softly referenced. Let the JVM drop trees that are unused for
                // some seconds; otherwise the trees would fill the heap.
                JvmCommand.of(
                                "-Xms128m",
                                "-Xmn96m",
                                "-Xmx" + (1024 + 16 * clusters) + "m",
                                "-XX:SoftRefLRUPolicyMSPerMB=5")
                        .process(SimMain.class, file.toString()),
                Map.of(),
                folder.resolve("sim.log"),
                false);
    }

    private static String token() {
        byte[] bytes = new byte[16];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private boolean isReady() {
        try {
            return send("ready", new byte[0]).statusCode() == 200;
        } catch (TestbedException notYet) {
            return false;
        }
    }

    /** Sends a command to one of the clusters. */
    void sendCommand(String cluster, String what, byte[] body) {
        HttpResponse<String> answer = send(cluster + "/" + what, body);
        if (answer.statusCode() != 200) {
            throw new TestbedException(cluster + " did not " + what + ": " + answer.body());
        }
    }

    private HttpResponse<String> send(String path, byte[] body) {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + config.controlPort() + "/" + path))
                .header("Authorization", "Bearer " + config.controlToken())
                .timeout(Duration.ofSeconds(10))
                .POST(BodyPublishers.ofByteArray(body))
                .build();
        try {
            return client.send(request, BodyHandlers.ofString());
        } catch (IOException failed) {
            throw new TestbedException("the process of the simulated clusters does not answer: " + failed, failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new TestbedException("interrupted while telling the simulated clusters", interrupted);
        }
    }

    public SimCluster cluster(String name) {
        SimCluster found = clusters.get(name);
        if (found == null) {
            throw new TestbedException("there is no simulated cluster " + name);
        }
        return found;
    }

    /**
     * Starts a new process with the same ports, tokens, certificate and nodes as the previous process. All Kubernetes
     * objects other than the nodes are lost.
     */
    @Override
    public void restart() {
        proc().restart();
        ReadinessWaiter.await(proc(), TIMEOUT, this::isReady);
        clusters.values().forEach(SimCluster::processRestarted);
    }
}
