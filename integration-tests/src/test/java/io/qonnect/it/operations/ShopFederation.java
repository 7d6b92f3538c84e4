package io.qonnect.it.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.testbed.NodeSpec;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.access.CertificateAuthority;
import io.qonnect.testbed.access.KafkaUsers;
import io.qonnect.testbed.etcd.Etcd;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.kafka.Broker;
import io.qonnect.testbed.kafka.FederationTopicInitializer;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.PodBehaviour;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.process.ServerLocation;
import io.qonnect.testbed.sim.SimCluster;
import io.qonnect.testbed.sim.SimClusterProcess;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Simulated sites with a real lead and Streams, the default timeouts, and a broker with TLS. The test starts the agents. */
final class ShopFederation implements AutoCloseable {
    final Broker broker;
    final ChildProcess streams;
    final List<String> sites;
    private final Path folder;
    private final Path clientFile;
    private final Etcd etcd;
    private final SimClusterProcess members;
    private final List<ChildProcess> processes = new ArrayList<>();

    ShopFederation(Path folder, List<String> sites, ServerLocation kafka) {
        this.folder = folder;
        this.sites = sites;
        KafkaUsers users = new KafkaUsers(
                folder, CertificateAuthority.create("authority", folder.resolve("certificates")), List.of());
        members = SimClusterProcess.start(sites, folder.resolve("members"), PodBehaviour.DEFAULT, false);
        etcd = Etcd.start(
                "etcd",
                ExternalToolProvider.ofUser().etcd(ProgressListener.SILENT),
                folder.resolve("etcd"),
                Etcd.Options.TEST);
        broker = Broker.start("broker", folder.resolve("broker"), users, kafka);
        clientFile = users.clientFile(KafkaUsers.ADMIN);
        FederationTopicInitializer.prepare(
                broker.access(),
                sites.stream()
                        .map(site ->
                                ClusterRegistration.builder(site, Tier.edge).build())
                        .toList());
        start(
                "lead",
                Distribution.find().lead(),
                Map.of("QONNECT_NAME", "lead", "QONNECT_ETCD_ENDPOINTS", etcd.endpoint()));
        streams = start(
                "streams",
                Distribution.find().streams(),
                Map.of(
                        "QONNECT_NAME",
                        "streams",
                        "QONNECT_STATE_DIR",
                        folder.resolve("streams").toString()));
        sites.forEach(site -> member(site).setNode(new NodeSpec("worker", "8", "16Gi", "10Gi", Map.of())));
    }

    static List<String> names(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(number -> "s" + number).toList();
    }

    SimCluster member(String site) {
        return members.cluster(site);
    }

    /** Returns the environment of a site's agent. */
    Map<String, String> agentSettings(String site, String heartbeatInterval) {
        return withKafka(Map.of(
                "QONNECT_CLUSTER",
                site,
                "QONNECT_KUBECONFIG",
                member(site).agentKubeconfig().toString(),
                "QONNECT_HEARTBEAT_INTERVAL",
                heartbeatInterval));
    }

    private Map<String, String> withKafka(Map<String, String> own) {
        Map<String, String> all = new TreeMap<>(own);
        all.put(KafkaConnectionSettings.SERVERS, broker.bootstrapServers());
        all.put(KafkaConnectionSettings.FILE, clientFile.toString());
        return all;
    }

    ChildProcess start(String name, List<String> command, Map<String, String> settings) {
        ChildProcess process = ChildProcess.start(
                new ChildProcessSpec(name, command, withKafka(settings), folder.resolve(name + ".log"), false));
        processes.add(process);
        return process;
    }

    Operator.Result attempt(String command) {
        return new Operator(broker.bootstrapServers())
                .attempt((command + " --kafka-config " + clientFile).split(" ", -1));
    }

    /** Runs a command that must succeed, and returns both of its outputs. */
    String run(String command) {
        Operator.Result result = attempt(command);
        assertThat(result.code()).as("%s: %s", command, result).isZero();
        return result.out() + result.err();
    }

    void awaitReady() {
        Operator.eventually(() -> assertThat(run("get clusters").lines())
                .filteredOn(line -> line.contains(" Ready "))
                .hasSameSizeAs(sites));
    }

    /** Returns an application with a till at every site, which mounts a ConfigMap and reads a Secret. */
    static String till(String name, int version) {
        return """
        apiVersion: qonnect.io/v1alpha1
        kind: Application
        metadata: {name: %s}
        spec:
          components:
          - name: till
            spread: {clusters: All}
            manifests:
            - {apiVersion: v1, kind: ConfigMap, metadata: {name: conf}, data: {file: first-file}}
            - {apiVersion: v1, kind: Secret, metadata: {name: key}, stringData: {KEY: first-key}}
            - {apiVersion: apps/v1, kind: Deployment, metadata: {name: till}, spec: {selector: {matchLabels: {app: till}},
              template: {metadata: {labels: {app: till}}, spec: {volumes: [{name: conf, configMap: {name: conf}}],
                containers: [{name: till, image: "till:%d", envFrom: [{secretRef: {name: key}}],
                  volumeMounts: [{name: conf, mountPath: /conf}], resources: {requests: {cpu: 10m, memory: 8Mi}}}]}}}}
        """.formatted(name, version);
    }

    /** Returns the command that publishes a document. */
    String publishing(String document) throws IOException {
        return "publish -f " + Files.writeString(folder.resolve("application.yaml"), document);
    }

    String serve(String document) throws IOException {
        return run(publishing(document) + " --wait --timeout 5m");
    }

    /** Returns a field of the running pods of a namespace, or of all if that is null. */
    List<String> pods(List<String> clusters, @Nullable String namespace, String field) {
        return clusters.stream()
                .flatMap(site -> member(site).view().list(ApiResource.PODS, namespace, null).stream())
                .filter(pod -> pod.at("/status/phase").asText().equals("Running"))
                .map(pod -> pod.at(field).asText())
                .toList();
    }

    List<String> images(String namespace) {
        return pods(sites, namespace, "/spec/containers/0/image");
    }

    List<String> uids(String namespace) {
        return pods(sites, namespace, "/metadata/uid");
    }

    @Override
    public void close() {
        processes.forEach(ChildProcess::kill);
        members.close();
        etcd.close();
        broker.close();
    }
}
