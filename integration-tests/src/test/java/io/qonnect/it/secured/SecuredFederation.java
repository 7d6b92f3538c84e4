package io.qonnect.it.secured;

import static org.awaitility.Awaitility.await;

import io.qonnect.client.kafka.KafkaUserCreator;
import io.qonnect.client.rights.KafkaAcls;
import io.qonnect.client.rights.KafkaAcls.Role;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.gateway.Gateway;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.access.CertificateAuthority;
import io.qonnect.testbed.access.KafkaUsers;
import io.qonnect.testbed.etcd.Etcd;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.TestbedClusterSpec;
import io.qonnect.testbed.kafka.Broker;
import io.qonnect.testbed.kubernetes.PodBehaviour;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.process.ReadinessWaiter;
import io.qonnect.testbed.sim.SimCluster;
import io.qonnect.testbed.sim.SimClusterProcess;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.acl.AclBinding;

/**
 * A federation with access control: a broker with TLS, passwords and ACLs, an etcd with client certificates, and a
 * member cluster. Every process has its own user with exactly the rights that {@code acls} prints.
 */
final class SecuredFederation implements AutoCloseable {
    static final String CLUSTER = "edge-7";
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    final KafkaUsers users;
    final Broker broker;
    private final Path folder;
    private final CertificateAuthority authority;
    private final Etcd etcd;
    private final SimClusterProcess members;
    private final List<ChildProcess> processes = new ArrayList<>();

    SecuredFederation(Path folder) throws InterruptedException, ExecutionException {
        this.folder = folder;
        authority = CertificateAuthority.create("authority", folder.resolve("certificates"));
        users = new KafkaUsers(
                folder,
                authority,
                List.of(
                        "qonnect-lead",
                        "qonnect-streams",
                        "qonnect-gateway",
                        "operator",
                        "submitter",
                        "feed",
                        CLUSTER));
        var simulated = CompletableFuture.supplyAsync(
                () -> SimClusterProcess.start(List.of(CLUSTER), folder.resolve("members"), PodBehaviour.DEFAULT, false),
                Thread.ofPlatform().daemon()::start);
        etcd = Etcd.start(
                "etcd",
                ExternalToolProvider.ofUser().etcd(ProgressListener.SILENT),
                folder.resolve("etcd"),
                Etcd.Options.TEST.secured(authority));
        broker = Broker.start("broker", folder.resolve("broker"), users);
        allow("User:qonnect-lead", Role.lead);
        allow("User:qonnect-streams", Role.streams);
        allow("User:qonnect-gateway", Role.gateway);
        allow("User:operator", Role.operator);
        allow("User:submitter", Role.submitter);
        allow("User:feed", Role.feed);
        allow("User:" + CLUSTER, Role.agent);
        members = simulated.get();
        member().setNode(new TestbedClusterSpec(CLUSTER, Tier.edge, TestbedClusterSpec.Profile.energy).node());
    }

    SimCluster member() {
        return members.cluster(CLUSTER);
    }

    private void allow(String principal, Role role) throws InterruptedException, ExecutionException {
        List<AclBinding> rights = KafkaUserCreator.bindings(KafkaAcls.of(role, CLUSTER), principal);
        try (var admin = broker.admin()) {
            admin.createAcls(rights).all().get();
        }
    }

    /** Returns the etcd credentials of a lead and of {@code doctor}. */
    Map<String, String> etcdEnvironment() {
        CertificateAuthority.Identity own = authority.identity("lead");
        return Map.of(
                "QONNECT_ETCD_ENDPOINTS", etcd.endpoint(),
                "QONNECT_ETCD_CA", authority.certificate().toString(),
                "QONNECT_ETCD_CERT", own.certificate().toString(),
                "QONNECT_ETCD_KEY", own.key().toString());
    }

    String etcdEndpoint() {
        return etcd.endpoint();
    }

    ChildProcess startLead(String name, Map<String, String> etcdEnvironment) {
        return start(name, Distribution.find().lead(), users.clientFile("qonnect-lead"), etcdEnvironment);
    }

    ChildProcess startStreams(String name, Path clientFile) {
        return start(
                name,
                Distribution.find().streams(),
                clientFile,
                Map.of("QONNECT_STATE_DIR", folder.resolve(name).toString()));
    }

    /** Starts a gateway in this JVM; returns when it has read the topics. */
    Gateway startGateway(Map<String, String> login) {
        Map<String, String> environment = new TreeMap<>(login);
        environment.putIfAbsent("QONNECT_GATEWAY_ADDRESS", "127.0.0.1:0");
        environment.put(KafkaConnectionSettings.SERVERS, broker.bootstrapServers());
        environment.put(
                KafkaConnectionSettings.FILE,
                users.clientFile("qonnect-gateway").toString());
        Gateway gateway = Gateway.start(environment);
        await().atMost(PATIENCE).until(gateway::isReady);
        return gateway;
    }

    /** Starts an agent for the member cluster. */
    ChildProcess startAgent(String name, Path clientFile) {
        return start(
                name,
                Distribution.find().agent(),
                clientFile,
                Map.of(
                        "QONNECT_CLUSTER",
                        CLUSTER,
                        "QONNECT_KUBECONFIG",
                        member().agentKubeconfig().toString()));
    }

    private ChildProcess start(String name, List<String> command, Path clientFile, Map<String, String> own) {
        Map<String, String> environment = new TreeMap<>(own);
        environment.put(KafkaConnectionSettings.SERVERS, broker.bootstrapServers());
        environment.put(KafkaConnectionSettings.FILE, clientFile.toString());
        environment.put("QONNECT_NAME", name);
        environment.put("QONNECT_PROFILE", "fast");
        environment.put("QONNECT_READY_FILE", ready(name).toString());
        ChildProcess process = ChildProcess.start(
                new ChildProcessSpec(name, command, environment, folder.resolve(name + ".log"), false));
        processes.add(process);
        return process;
    }

    private Path ready(String name) {
        return folder.resolve(name + ".ready");
    }

    void awaitReady(ChildProcess process) {
        ReadinessWaiter.await(process, PATIENCE, () -> Files.exists(ready(process.name())));
    }

    @Override
    public void close() {
        processes.forEach(ChildProcess::close);
        members.close();
        etcd.close();
        broker.close();
    }
}
