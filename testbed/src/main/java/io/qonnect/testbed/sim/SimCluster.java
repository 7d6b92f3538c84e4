package io.qonnect.testbed.sim;

import io.qonnect.kb.record.Json;
import io.qonnect.testbed.NodeSpec;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.kubernetes.Credentials;
import io.qonnect.testbed.kubernetes.Credentials.User;
import io.qonnect.testbed.kubernetes.MemberCluster;
import io.qonnect.testbed.kubernetes.NodeObjectWriter;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.sim.api.ApiFault;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A simulated cluster that runs in another process. Killing the cluster keeps its stored objects, and the process keeps
 * running.
 */
public final class SimCluster implements MemberCluster {
    private static final byte[] NOTHING = new byte[0];

    private final SimClusterProcess process;
    private final SimClusterProcessConfig.Member member;
    private final Credentials credentials;
    private final ClusterApiClient view;
    private volatile boolean killed;
    private final Map<String, NodeSpec> nodes = new ConcurrentHashMap<>();

    private SimCluster(
            SimClusterProcess process,
            SimClusterProcessConfig.Member member,
            Credentials credentials,
            Path certificate) {
        this.process = process;
        this.member = member;
        this.credentials = credentials;
        this.view = new ClusterApiClient(member.name(), apiUrl(), token(), certificate);
    }

    static SimCluster of(
            SimClusterProcess process,
            SimClusterProcessConfig.Member member,
            Credentials credentials,
            Path certificate) {
        SimCluster cluster = new SimCluster(process, member, credentials, certificate);
        credentials.writeKubeconfigs(member.name(), cluster.apiUrl(), certificate);
        return cluster;
    }

    @Override
    public String name() {
        return member.name();
    }

    @Override
    public Path kubeconfig() {
        return credentials.kubeconfig(User.ADMIN);
    }

    @Override
    public Path agentKubeconfig() {
        return credentials.kubeconfig(User.AGENT);
    }

    @Override
    public String apiUrl() {
        return "https://127.0.0.1:" + member.port();
    }

    @Override
    public String token() {
        return credentials.token(User.ADMIN);
    }

    @Override
    public ClusterApiClient view() {
        return view;
    }

    /** Returns an empty list, because all simulated clusters share one process. */
    @Override
    public List<ChildProcess> processes() {
        return List.of();
    }

    @Override
    public boolean alive() {
        return !killed && process.alive();
    }

    @Override
    public void kill() {
        process.sendCommand(name(), "kill", NOTHING);
        killed = true;
    }

    @Override
    public void restart() {
        process.sendCommand(name(), "start", NOTHING);
        killed = false;
    }

    @Override
    public void pauseApi() {
        process.sendCommand(name(), "pause", NOTHING);
    }

    @Override
    public void resumeApi() {
        process.sendCommand(name(), "resume", NOTHING);
    }

    /** Replaces the active faults. */
    public void setFaults(ApiFault... present) {
        process.sendCommand(name(), "faults", Json.bytes(List.of(present)));
    }

    /** Resets every connection once. */
    public void dropConnections() {
        process.sendCommand(name(), "drop", NOTHING);
    }

    /** Discards the change history, so that watches from older resource versions are refused with 410. */
    public void compact() {
        process.sendCommand(name(), "compact", NOTHING);
    }

    @Override
    public void setNode(NodeSpec spec) {
        NodeObjectWriter.put(view, spec);
        nodes.put(spec.name(), spec);
    }

    /** Creates the cluster's Node objects again, because a restart of the process loses all objects. */
    void processRestarted() {
        killed = false;
        nodes.values().forEach(node -> NodeObjectWriter.put(view, node));
    }

    /**
     * Marks the cluster as closed. The cluster keeps running until the process that hosts all simulated clusters ends.
     */
    @Override
    public void close() {
        killed = true;
    }
}
