package io.qonnect.testbed.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.testbed.NodeSpec;
import io.qonnect.testbed.kubernetes.Credentials.User;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.process.PortAllocator;
import io.qonnect.testbed.process.ReadinessWaiter;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * A real control plane (API server, controller manager, scheduler) with fake kubelets, on loopback ports. Several
 * clusters share one etcd, each with its own key prefix. Processes are ended by SIGKILL only, since an API server holds
 * its port for a minute after SIGTERM.
 */
public final class KubeCluster implements MemberCluster {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    /**
     * Interval between readiness requests. Each request makes the starting API server run all its checks, so polling
     * has a cost.
     */
    private static final int POLL_MILLIS = 100;

    private static final String NODE_LEASES = "kube-node-lease";

    private final ControlPlaneCommandLines plane;
    private final ChildProcess apiServer;
    private final ClusterApiClient view;
    private final ChildProcess controllerManager;
    private final ChildProcess scheduler;
    private final ChildProcess kubelets;

    private KubeCluster(
            ControlPlaneCommandLines plane, ChildProcess apiServer, ClusterApiClient view, List<ChildProcess> others) {
        this.plane = plane;
        this.apiServer = apiServer;
        this.view = view;
        this.controllerManager = others.get(0);
        this.scheduler = others.get(1);
        this.kubelets = others.get(2);
    }

    /**
     * Starts a cluster with its node; returns when its API answers. The node becomes Ready a moment later.
     *
     * @param index number of the cluster, distinct within the etcd; determines its address ranges
     * @param etcdEndpoint client URL of the etcd for the cluster's objects
     * @param folder folder for keys, kubeconfigs and logs
     */
    public static KubeCluster start(
            String name,
            int index,
            NodeSpec node,
            String etcdEndpoint,
            ExternalToolProvider.Kubernetes binaries,
            Path folder,
            KubeOptions options) {
        Folders.create(folder);
        ControlPlaneCommandLines plane = new ControlPlaneCommandLines(
                name,
                index,
                PortAllocator.free(),
                PortAllocator.free(),
                etcdEndpoint,
                folder,
                Credentials.create(folder),
                binaries,
                options);
        write(plane.stages(), options.pods().fill(resource("stages.yaml")));
        write(plane.auditPolicy(), resource("audit-policy.yaml"));
        plane.credentials().writeKubeconfigs(name, plane.apiUrl(), plane.certificate());

        ChildProcess apiServer = ChildProcess.start(plane.apiServer());
        try {
            ClusterApiClient view = awaitApi(plane, apiServer);
            NodeObjectWriter.put(view, node);
            List<ChildProcess> others = List.of(
                    ChildProcess.start(plane.controllerManager()),
                    ChildProcess.start(plane.scheduler()),
                    ChildProcess.start(plane.kubelets()));
            return new KubeCluster(plane, apiServer, view, others);
        } catch (RuntimeException failed) {
            apiServer.kill();
            throw failed;
        }
    }

    private static ClusterApiClient awaitApi(ControlPlaneCommandLines plane, ChildProcess apiServer) {
        ReadinessWaiter.await(
                apiServer, TIMEOUT, () -> Files.exists(plane.certificate()) && PortAllocator.isListening(plane.port()));
        ClusterApiClient view = new ClusterApiClient(
                plane.name(), plane.apiUrl(), plane.credentials().token(User.ADMIN), plane.certificate());
        ReadinessWaiter.await(apiServer, TIMEOUT, POLL_MILLIS, view::isReady);
        return view;
    }

    private static String resource(String name) {
        try (InputStream in = Objects.requireNonNull(KubeCluster.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public ClusterApiClient view() {
        return view;
    }

    /**
     * Returns the audit log of all writes, one JSON event per line. The log is written only if
     * {@link KubeOptions#audit()} is set.
     */
    public Path auditLog() {
        return plane.auditLog();
    }

    /** Returns the processes, the API server first. */
    @Override
    public List<ChildProcess> processes() {
        return List.of(apiServer, controllerManager, scheduler, kubelets);
    }

    @Override
    public String name() {
        return plane.name();
    }

    @Override
    public Path kubeconfig() {
        return plane.credentials().kubeconfig(User.ADMIN);
    }

    @Override
    public Path agentKubeconfig() {
        return plane.credentials().kubeconfig(User.AGENT);
    }

    @Override
    public String apiUrl() {
        return plane.apiUrl();
    }

    @Override
    public String token() {
        return plane.credentials().token(User.ADMIN);
    }

    @Override
    public boolean alive() {
        return processes().stream().allMatch(ChildProcess::alive);
    }

    @Override
    public synchronized void kill() {
        processes().forEach(ChildProcess::kill);
    }

    @Override
    public synchronized void restart() {
        if (!apiServer.alive()) {
            apiServer.restart();
        }
        ReadinessWaiter.await(apiServer, TIMEOUT, POLL_MILLIS, view::isReady);
        List.of(controllerManager, scheduler).stream()
                .filter(proc -> !proc.alive())
                .forEach(ChildProcess::restart);
        if (!kubelets.alive()) {
            restartKubelets();
        }
    }

    /**
     * Restarts the fake kubelets. The node's Lease is deleted first, because a new kubelet would otherwise not manage
     * the node until the old Lease expires.
     */
    private void restartKubelets() {
        kubelets.kill();
        for (JsonNode lease : view.list(ApiResource.LEASES, NODE_LEASES, null)) {
            view.delete(
                    ApiResource.LEASES, NODE_LEASES, lease.at("/metadata/name").asText());
        }
        kubelets.restart();
    }

    @Override
    public void pauseApi() {
        apiServer.pause();
    }

    @Override
    public void resumeApi() {
        apiServer.resume();
    }

    @Override
    public void setNode(NodeSpec node) {
        NodeObjectWriter.put(view, node);
    }

    @Override
    public void close() {
        kill();
    }
}
