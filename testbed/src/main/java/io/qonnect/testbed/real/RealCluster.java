package io.qonnect.testbed.real;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.NodeSpec;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.kubernetes.Credentials;
import io.qonnect.testbed.kubernetes.Credentials.User;
import io.qonnect.testbed.kubernetes.MemberCluster;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.process.ParallelTaskRunner;
import io.qonnect.testbed.process.ReadinessWaiter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A cluster with real nodes that run pods. Each node runs on its own simulated machine; the control plane with its etcd
 * and DNS server runs on another.
 */
public final class RealCluster implements MemberCluster {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /**
     * Interval between readiness requests. Each request makes the starting API server run all its checks, so polling
     * has a cost.
     */
    private static final int POLL_MILLIS = 100;

    private final VirtualNodeNetwork network;
    private final ClusterMachines machines;
    private final RealControlPlaneCommandLines control;
    private final ClusterApiClient view;
    private final List<RealNode> nodes;
    private final ChildProcess etcd;
    private final ChildProcess apiServer;
    private final List<ChildProcess> clients;
    private boolean powerCut;

    private RealCluster(
            VirtualNodeNetwork network,
            ClusterMachines machines,
            RealControlPlaneCommandLines control,
            ClusterApiClient view,
            List<RealNode> nodes,
            List<ChildProcess> processes) {
        this.network = network;
        this.machines = machines;
        this.control = control;
        this.view = view;
        this.nodes = List.copyOf(nodes);
        this.etcd = processes.get(0);
        this.apiServer = processes.get(1);
        this.clients = processes.subList(2, processes.size());
    }

    /**
     * Starts a cluster; returns when all nodes are Ready.
     *
     * @param images image archives for all nodes; {@value NodeConfigFiles#PAUSE_IMAGE} must be among the images
     * @param folder folder for keys, kubeconfigs, data and logs
     */
    public static RealCluster start(
            VirtualNodeNetwork network, String name, List<NodeSpec> nodes, List<Path> images, Path folder) {
        ClusterMachines machines = network.join(name);
        try {
            return start(network, machines, name, nodes, images, Folders.create(folder.toAbsolutePath()));
        } catch (RuntimeException failed) {
            machines.remove();
            network.leave(name);
            throw failed;
        }
    }

    private static RealCluster start(
            VirtualNodeNetwork network,
            ClusterMachines machines,
            String name,
            List<NodeSpec> specs,
            List<Path> images,
            Path folder) {
        String apiUrl = RealControlPlaneCommandLines.apiUrl(machines.addresses());
        Path certificate = RealControlPlaneCommandLines.certificate(folder);
        Credentials credentials = Credentials.create(folder);
        credentials.writeKubeconfigs(name, apiUrl, certificate);
        KubernetesClientCertificates clientCertificates =
                new KubernetesClientCertificates(folder.resolve("pki"), name, apiUrl, certificate);
        RealControlPlaneCommandLines control = new RealControlPlaneCommandLines(
                name,
                folder,
                machines.control(),
                machines.addresses(),
                credentials,
                clientCertificates,
                network.programs());

        ChildProcess etcd = ChildProcess.start(control.etcd());
        ChildProcess apiServer = ChildProcess.start(control.apiServer());
        Path proxy = clientCertificates.proxy();
        List<RealNode> nodes = new ArrayList<>();
        List<Runnable> steps = new ArrayList<>();
        for (NodeSpec spec : specs) {
            RealNode node = node(name, spec.name(), nodes.size(), machines, control, proxy);
            node.resize(spec);
            nodes.add(node);
            steps.add(() -> {
                network.images().copy(images, node.images());
                node.startRuntime();
            });
        }
        steps.add(() -> ReadinessWaiter.await(apiServer, TIMEOUT, () -> Files.exists(certificate)));
        ParallelTaskRunner.run(steps);

        ClusterApiClient view = new ClusterApiClient(name, apiUrl, credentials.token(User.ADMIN), certificate);
        ReadinessWaiter.await(apiServer, TIMEOUT, POLL_MILLIS, view::isReady);
        CoreDnsConfig.allow(view);
        network.names().add(view, machines.addresses().control());
        List<ChildProcess> processes = new ArrayList<>(List.of(etcd, apiServer));
        for (var client : List.of(
                control.controllerManager(),
                control.scheduler(),
                control.dns(network.names().of(name)))) {
            processes.add(ChildProcess.start(client));
        }
        nodes.forEach(RealNode::startAgents);
        LocalVolumeProvisioner.createClass(view);
        nodes.forEach(node -> LocalVolumeProvisioner.create(view, node.name()));
        RealCluster cluster = new RealCluster(network, machines, control, view, nodes, processes);
        specs.forEach(cluster::setNode);
        nodes.forEach(cluster::awaitReady);
        return cluster;
    }

    private static RealNode node(
            String cluster,
            String name,
            int index,
            ClusterMachines machines,
            RealControlPlaneCommandLines control,
            Path proxy) {
        NetworkLink link = machines.addNode(index, name);
        ClusterAddresses addresses = machines.addresses();
        NodeConfigFiles files = new NodeConfigFiles(
                Folders.create(control.folder().resolve("nodes").resolve(name)),
                addresses.node(index),
                addresses.pods(index),
                addresses.control(),
                link.lower().group(),
                control.identities().authority());
        return new RealNode(
                cluster,
                name,
                files,
                link,
                control.programs(),
                control.identities().kubelet(name),
                proxy);
    }

    private void awaitReady(RealNode node) {
        ReadinessWaiter.await(apiServer, TIMEOUT, POLL_MILLIS, () -> isReady(node));
    }

    private boolean isReady(RealNode node) {
        JsonNode conditions = view.get(ApiResource.NODES, null, node.name())
                .map(object -> object.at("/status/conditions"))
                .orElseThrow(() -> new TestbedException("node " + node.name() + " of " + name() + " is gone"));
        return Stream.iterate(0, i -> i < conditions.size(), i -> i + 1)
                .map(conditions::get)
                .anyMatch(condition -> condition.path("type").asText().equals("Ready")
                        && condition.path("status").asText().equals("True"));
    }

    public List<RealNode> nodes() {
        return nodes;
    }

    public RealNode node(String name) {
        return nodes.stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new TestbedException("cluster " + name() + " has no node " + name));
    }

    /** Imports the images of a {@code docker save} archive on all nodes. */
    public void importImage(Path archive) {
        ParallelTaskRunner.run(nodes.stream()
                .<Runnable>map(node -> () -> node.importImage(archive))
                .toList());
    }

    /**
     * Cuts the cluster's network link: all packets to and from other machines are dropped silently. The cluster itself
     * keeps running.
     */
    public void cutOff() {
        machines.uplink().cut();
    }

    /** Restores the cluster's network link after {@link #cutOff()}. */
    public void reconnect() {
        machines.uplink().restore();
    }

    /** Evicts all pods of a node as fast as their disruption budgets allow; returns when they are gone. */
    public void drain(String node) {
        new NodeDrainer(view, node).run(TIMEOUT);
    }

    /** Allows pods on a drained node again. */
    public void uncordon(String node) {
        new NodeDrainer(view, node).undo();
    }

    @Override
    public String name() {
        return control.cluster();
    }

    @Override
    public Path kubeconfig() {
        return control.credentials().kubeconfig(User.ADMIN);
    }

    @Override
    public Path agentKubeconfig() {
        return control.credentials().kubeconfig(User.AGENT);
    }

    @Override
    public String apiUrl() {
        return RealControlPlaneCommandLines.apiUrl(machines.addresses());
    }

    @Override
    public String token() {
        return control.credentials().token(User.ADMIN);
    }

    @Override
    public ClusterApiClient view() {
        return view;
    }

    /** Returns all processes, the API server first. */
    @Override
    public List<ChildProcess> processes() {
        List<ChildProcess> all = new ArrayList<>(List.of(apiServer, etcd));
        all.addAll(clients);
        nodes.forEach(node -> all.addAll(node.processes()));
        return all;
    }

    @Override
    public boolean alive() {
        return processes().stream().allMatch(ChildProcess::alive);
    }

    /**
     * Kills the nodes, and then the control plane. A pod that outlived the DNS server would answer its clients with
     * errors, which cannot happen in a power cut.
     */
    @Override
    public synchronized void kill() {
        powerCut = true;
        ParallelTaskRunner.run(nodes.stream().<Runnable>map(node -> node::kill).toList());
        machines.control().kill();
        processes().forEach(ChildProcess::kill);
    }

    /**
     * Starts the processes that are not running. After {@link #kill}, this method also waits until the kubelets have
     * reported their pods. Service names do not resolve to this cluster during that wait.
     */
    @Override
    public synchronized void restart() {
        Instant startedAt = Instant.now();
        if (powerCut) {
            network.names().exclude(name());
        }
        Stream.of(etcd, apiServer).filter(proc -> !proc.alive()).forEach(ChildProcess::restart);
        List<Runnable> steps = new ArrayList<>();
        steps.add(() -> ReadinessWaiter.await(apiServer, TIMEOUT, POLL_MILLIS, view::isReady));
        nodes.forEach(node -> steps.add(node::startRuntime));
        ParallelTaskRunner.run(steps);
        clients.stream().filter(proc -> !proc.alive()).forEach(ChildProcess::restart);
        nodes.forEach(RealNode::startAgents);
        if (powerCut) {
            ReadinessWaiter.await(apiServer, TIMEOUT, POLL_MILLIS, () -> hasReportedSince(startedAt));
            network.names().include(name());
            powerCut = false;
        }
    }

    private boolean hasReportedSince(Instant returned) {
        return StaleEndpointDetector.areRenewed(
                view.list(ClusterSetDnsPublisher.SLICES, null, null),
                view.list(ApiResource.PODS, null, null),
                returned);
    }

    @Override
    public void pauseApi() {
        apiServer.pause();
    }

    @Override
    public void resumeApi() {
        apiServer.resume();
    }

    /** Sets labels, processors and memory of a node. Waits until the node's kubelet has created the Node object. */
    @Override
    public void setNode(NodeSpec node) {
        node(node.name()).resize(node);
        ReadinessWaiter.await(
                apiServer,
                TIMEOUT,
                POLL_MILLIS,
                () -> view.get(ApiResource.NODES, null, node.name()).isPresent());
        ObjectNode change = Json.mapper().createObjectNode();
        ObjectNode labels = change.putObject("metadata").putObject("labels");
        node.labels().forEach(labels::put);
        view.patch(ApiResource.NODES, null, node.name(), change);
    }

    @Override
    public synchronized void close() {
        kill();
        machines.remove();
        network.leave(name());
    }
}
