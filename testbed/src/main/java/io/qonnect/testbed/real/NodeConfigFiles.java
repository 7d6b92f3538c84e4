package io.qonnect.testbed.real;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.testbed.process.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The configuration files of one node.
 *
 * @param folder folder of the node
 * @param address address of the node
 * @param pods address range of its pods
 * @param dns address of the cluster's DNS server
 * @param group control group under which the kubelet creates the groups of its pods
 * @param authority CA of the client certificates that the kubelet accepts
 */
record NodeConfigFiles(Path folder, String address, Subnet pods, String dns, String group, Path authority) {
    /** Pause image, which holds the namespaces of a pod. It must be among the images that a node starts with. */
    static final String PAUSE_IMAGE = "localhost/pause:1";

    /** Bridge interface to which all pods of a node are connected. */
    static final String BRIDGE = "cni0";

    /**
     * Mount point of the node's own disk, which holds the volumes and logs of pods. The path is the kubelet's default
     * root folder.
     */
    static final String DISK = "/var/lib/kubelet";

    private static final String NETWORK_PLUGINS = "cni-bin";

    static final String SOCKET = "/run/containerd/containerd.sock";

    /**
     * Registry configuration that sends all pulls to a closed port of the node itself, so that pulls fail at once and
     * without a DNS lookup. The {@code host} table is required: without that table, containerd 1.6 ignores the file and
     * contacts the real registry.
     */
    private static final String NO_REGISTRY = """
            server = "http://127.0.0.1:1"
            [host]
            """;

    Path containerd() {
        return folder.resolve("containerd.toml");
    }

    Path kubelet() {
        return folder.resolve("kubelet.yaml");
    }

    FakeHardware hardware() {
        return new FakeHardware(folder.resolve("hardware"));
    }

    void write() {
        List.of("cni", "plugins", "hardware/node").forEach(part -> Folders.create(folder.resolve(part)));
        ConfigFiles.write(containerd(), containerd(folder));
        Stream.of("bridge", "host-local", "loopback", "portmap")
                .map(HostRequirements.networkPlugins()::resolve)
                .forEach(this::linkPlugin);
        ConfigFiles.write(folder.resolve("cni/10-bridge.conflist"), bridgeText(""));
        ConfigFiles.write(Folders.create(folder.resolve("registries/_default")).resolve("hosts.toml"), NO_REGISTRY);
        ConfigFiles.write(folder.resolve("resolv.conf"), "nameserver " + dns + "\n");
        ConfigFiles.write(kubelet(), kubeletText());
    }

    /**
     * Writes a configuration file that lets containerd pull from one registry over plain HTTP. containerd reads the
     * file at each pull.
     */
    void trust(String registry) {
        ConfigFiles.write(
                Folders.create(folder.resolve("registries").resolve(registry)).resolve("hosts.toml"),
                "server = \"http://" + registry + "\"\n[host]\n");
    }

    /** Returns the folder in which containerd keeps images and containers. */
    Path containers() {
        return folder.resolve("containerd");
    }

    /**
     * Returns the configuration of a containerd with its data in the given folder. Without
     * {@code restrict_oom_score_adj}, runc could not start pods on machines that forbid lowering the OOM score.
     */
    static String containerd(Path folder) {
        return """
            version = 2
            root = "%1$s/containerd"
            state = "/run/containerd"
            disabled_plugins = ["io.containerd.snapshotter.v1.btrfs", "io.containerd.snapshotter.v1.aufs",
              "io.containerd.snapshotter.v1.zfs", "io.containerd.snapshotter.v1.devmapper"]
            [grpc]
              address = "%2$s"
            [plugins."io.containerd.grpc.v1.cri"]
              enable_unprivileged_ports = true
              sandbox_image = "%3$s"
              disable_apparmor = true
              restrict_oom_score_adj = true
              [plugins."io.containerd.grpc.v1.cri".cni]
                bin_dir = "%4$s"
                conf_dir = "%1$s/cni"
              [plugins."io.containerd.grpc.v1.cri".registry]
                config_path = "%1$s/registries"
            """.formatted(folder, SOCKET, PAUSE_IMAGE, folder.resolve(NETWORK_PLUGINS));
    }

    /** Appends a plugin to the pods' network, in a file that takes precedence and outlasts restarts of the node. */
    void chain(Path plugin, JsonNode settings) {
        linkPlugin(plugin);
        Folders.write(folder.resolve("cni/05-chained.conflist"), bridgeText(", " + settings));
    }

    private void linkPlugin(Path plugin) {
        Path link = Folders.create(folder.resolve(NETWORK_PLUGINS)).resolve(plugin.getFileName());
        try {
            Files.deleteIfExists(link);
            Files.createSymbolicLink(link, plugin);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private String bridgeText(String morePlugins) {
        return """
            {"cniVersion": "1.0.0", "name": "pods", "plugins": [
              {"type": "bridge", "bridge": "%s", "isGateway": true, "hairpinMode": true,
                "ipam": {"type": "host-local", "dataDir": "/run/cni", "ranges": [[{"subnet": "%s"}]], "routes": [{"dst": "0.0.0.0/0"}]}},
              {"type": "portmap", "capabilities": {"portMappings": true}}%s]}
            """.formatted(BRIDGE, pods, morePlugins);
    }

    private String kubeletText() {
        return """
            apiVersion: kubelet.config.k8s.io/v1beta1
            kind: KubeletConfiguration
            address: %2$s
            authentication: {anonymous: {enabled: false}, webhook: {enabled: true}, x509: {clientCAFile: "%6$s"}}
            authorization: {mode: Webhook}
            cgroupDriver: cgroupfs
            cgroupRoot: /%5$s
            failSwapOn: false
            failCgroupV1: false
            containerRuntimeEndpoint: unix://%3$s
            clusterDNS: ["%4$s"]
            clusterDomain: cluster.local
            resolvConf: "%1$s/resolv.conf"
            volumePluginDir: "%1$s/plugins"
            readOnlyPort: 0
            healthzBindAddress: 127.0.0.1
            imageGCHighThresholdPercent: 100
            evictionPressureTransitionPeriod: 30s
            evictionHard: {nodefs.available: "10%%"}
            """.formatted(folder, address, SOCKET, dns, group, authority);
    }
}
