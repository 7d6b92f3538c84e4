package io.qonnect.it.secured;

import io.qonnect.client.kafka.KafkaUserCreator;
import io.qonnect.client.kafka.RequiredTopicCreator;
import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.rights.KafkaAcls;
import io.qonnect.client.rights.KafkaAcls.Role;
import io.qonnect.connections.KeyringFile;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.gateway.vertx.login.LoginFactory;
import io.qonnect.it.operations.Operator;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.access.CertificateAuthority;
import io.qonnect.testbed.access.KafkaUsers;
import io.qonnect.testbed.etcd.Etcd;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.kafka.Broker;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.process.JvmCommand;
import io.qonnect.testbed.process.PortAllocator;
import io.qonnect.testbed.process.ReadinessWaiter;
import io.qonnect.testbed.process.ServerLocation;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * A sealing federation without members. Its Kafka has TLS, SCRAM and permissions, and its gateway stands behind TLS of a
 * private authority. Every process has exactly the rights that {@code acls} prints.
 */
public final class InvitingFederation implements AutoCloseable {
    public static final Duration PATIENCE = Duration.ofMinutes(2);

    /** The Kafka user of an agent that exists beforehand, as Strimzi would create it. */
    static final String READY_MADE = "fog-1";

    private static final Map<String, Role> ROLES = Map.of(
            "lead",
            Role.lead,
            "streams",
            Role.streams,
            "gateway",
            Role.gateway,
            "operator",
            Role.operator,
            READY_MADE,
            Role.agent);

    final KafkaUsers users;
    final Broker broker;
    private final Path folder;
    private final CertificateAuthority authority;
    private final Etcd etcd;
    private final String gatewayUrl;
    private final List<ChildProcess> processes = new ArrayList<>();

    /** Starts the federation, with Kafka and the gateway at the given location. */
    public InvitingFederation(Path folder, ServerLocation location) throws Exception {
        this.folder = folder;
        authority = CertificateAuthority.create("authority", folder.resolve("certificates"));
        users = new KafkaUsers(folder, authority, List.copyOf(ROLES.keySet()));
        etcd = Etcd.start(
                "etcd",
                ExternalToolProvider.ofUser().etcd(ProgressListener.SILENT),
                folder.resolve("etcd"),
                Etcd.Options.TEST);
        broker = Broker.start("broker", folder.resolve("broker"), users, location);
        try (var admin = broker.admin()) {
            for (var user : ROLES.entrySet()) {
                admin.createAcls(KafkaUserCreator.bindings(
                                KafkaAcls.of(user.getValue(), READY_MADE), "User:" + user.getKey()))
                        .all()
                        .get();
            }
        }
        RequiredTopicCreator.ensure(broker.access(), Topics.shared());
        String keys = Files.writeString(
                        folder.resolve("keys.json"), Keyring.generate().toJson())
                .toString();
        int port = PortAllocator.free();
        Distribution programs = Distribution.find();
        start(
                "lead",
                programs.lead(),
                Map.of("QONNECT_ETCD_ENDPOINTS", etcd.endpoint(), KeyringFile.VARIABLE, keys),
                ServerLocation.LOOPBACK);
        start(
                "streams",
                programs.streams(),
                Map.of(
                        "QONNECT_STATE_DIR",
                        folder.resolve("streams").toString(),
                        "QONNECT_SEALING",
                        "true",
                        KeyringFile.VARIABLE,
                        keys),
                ServerLocation.LOOPBACK);
        start("gateway", programs.gateway(), gatewaySettings(port), location);
        processes.forEach(this::awaitReady);
        int tlsPort = PortAllocator.free();
        ChildProcess ingress = launch(
                "ingress",
                JvmCommand.of("-Xmx128m")
                        .mainClass(
                                TlsIngress.class.getName(),
                                location.address(),
                                Integer.toString(tlsPort),
                                Integer.toString(port),
                                authority
                                        .identityAt("ingress", location.address())
                                        .both()
                                        .toString(),
                                "127.0.0.1"),
                Map.of(),
                location);
        ReadinessWaiter.await(ingress, PATIENCE, () -> PortAllocator.isListening(location.address(), tlsPort));
        gatewayUrl = "https://" + location.address() + ":" + tlsPort;
        Awaitility.await("Intake announces the key")
                .atMost(PATIENCE)
                .until(() -> !records(Topics.KEYS).isEmpty());
    }

    /** Returns the settings of a gateway whose users log in at an API server. No test logs in, so that server need not exist. */
    private Map<String, String> gatewaySettings(int port) throws IOException {
        return Map.of(
                "QONNECT_GATEWAY_ADDRESS",
                "127.0.0.1:" + port,
                LoginFactory.LOGIN,
                "kubernetes",
                "KUBERNETES_SERVICE_HOST",
                "127.0.0.1",
                "KUBERNETES_SERVICE_PORT",
                Integer.toString(PortAllocator.free()),
                "QONNECT_GATEWAY_KUBERNETES_CA",
                authority.certificate().toString(),
                "QONNECT_GATEWAY_KUBERNETES_TOKEN_FILE",
                Files.writeString(folder.resolve("gateway-token"), "unused").toString());
    }

    private void start(String name, List<String> command, Map<String, String> own, ServerLocation location) {
        Map<String, String> environment = new TreeMap<>(own);
        environment.putAll(Map.of(
                KafkaConnectionSettings.SERVERS,
                broker.bootstrapServers(),
                KafkaConnectionSettings.FILE,
                users.clientFile(name).toString(),
                "QONNECT_NAME",
                name,
                "QONNECT_SYSTEM_ID",
                "invited"));
        launch(name, command, environment, location);
    }

    /** Starts a process that ends with this federation. */
    public ChildProcess launch(String name, List<String> command, Map<String, String> own, ServerLocation location) {
        Map<String, String> environment = new TreeMap<>(own);
        environment.put("QONNECT_READY_FILE", folder.resolve(name + ".ready").toString());
        ChildProcess process = ChildProcess.start(location.enter()
                .apply(new ChildProcessSpec(name, command, environment, folder.resolve(name + ".log"), false)));
        processes.add(process);
        return process;
    }

    void awaitReady(ChildProcess process) {
        ReadinessWaiter.await(process, PATIENCE, () -> Files.exists(folder.resolve(process.name() + ".ready")));
    }

    public String adminConfig() {
        return users.clientFile(KafkaUsers.ADMIN).toString();
    }

    /** Runs {@code join --invite} as the operator. */
    public Operator.Result invite(String cluster, String... options) {
        List<String> command = new ArrayList<>(List.of(
                "join",
                cluster,
                "--tier",
                "edge",
                "--invite",
                "--gateway-url",
                gatewayUrl,
                "--gateway-ca",
                authority.certificate().toString()));
        command.addAll(List.of(options));
        return run(command.toArray(String[]::new));
    }

    public Operator.Result run(String... command) {
        return new Operator(broker.bootstrapServers())
                .attempt(Stream.concat(
                                Stream.of(command),
                                Stream.of(
                                        "--kafka-config",
                                        users.clientFile("operator").toString()))
                        .toArray(String[]::new));
    }

    public void awaitMember(String cluster) {
        Awaitility.await(cluster + " is Ready")
                .atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> run("get", "clusters", cluster).out().contains(" Ready "));
    }

    /** Returns the values of a topic as text. */
    String records(String topic) {
        StringBuilder text = new StringBuilder();
        try (TopicFollower follower = new TopicFollower(
                broker.access(),
                topic::equals,
                record -> text.append(
                        new String(Objects.requireNonNullElse(record.value(), new byte[0]), StandardCharsets.UTF_8)))) {
            follower.readToEnd();
        }
        return text.toString();
    }

    /** Returns the logs of all processes. */
    String logs() {
        return processes.stream().map(process -> Folders.read(process.log())).collect(Collectors.joining());
    }

    @Override
    public void close() {
        processes.forEach(ChildProcess::kill);
        etcd.close();
        broker.close();
    }
}
