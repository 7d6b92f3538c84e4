package io.qonnect.client.install;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.kafka.KafkaUserCreator;
import io.qonnect.client.keys.kubernetes.SecretKeyringStore;
import io.qonnect.client.rights.KafkaAcls;
import io.qonnect.client.rights.KafkaAcls.Role;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.seal.Keyring;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Installs or upgrades the first cluster of a federation. The constructor only checks. */
public final class FederationInstaller {
    private static final List<Role> ROLES = List.of(Role.control, Role.agent, Role.gateway, Role.feed, Role.operator);
    private static final String START_REMEDY =
            "Its log above says why. If the nodes are only slow, allow more time with --timeout.";

    private final InstallRequest request;
    private final Path chart;
    private final @Nullable OwnKafka own;
    private final ChartRelease release;
    private final KafkaCredentials credentials;
    private final RolloutWaiter pods;
    private final ChartValues values;
    private final List<JsonNode> rendered;

    public FederationInstaller(InstallRequest request, BundledCharts charts, @Nullable OwnKafka own) {
        this.request = request;
        this.own = own;
        chart = charts.federation();
        release = new ChartRelease(request.cluster(), ChartRelease.FEDERATION);
        credentials = new KafkaCredentials(new ClusterSecrets(request.cluster()));
        pods = new RolloutWaiter(release, request.timeout(), request.progress());
        AgentInstaller.requireNoOtherAgent(release);
        values = FederationValues.of(request.name(), release.givenValues(), request.values(), own);
        if (hasBroker() || (own != null && !own.settings().isEmpty())) {
            FederationValues.nameSecrets(values);
        } else if (!values.get("control.kafka.secret").asText().isEmpty()
                && credentials.settings(Role.operator.name()).isEmpty()) {
            throw RequestFailed.usage(
                    "This release uses a Kafka with credentials. Name it with --bootstrap-servers, and --admin-config or --kafka-config.");
        }
        if (own != null && own.administers()) {
            KafkaUserCreator.ofAgent(new KafkaConnectionSettings(own.servers(), own.settings()), request.name())
                    .requireOwnName(!credentials.settings(Role.agent.name()).isEmpty());
        }
        ChartValues trial = new ChartValues().merge(values.json());
        if (hasBroker() && trial.get(BundledBroker.HOST).asText().isEmpty()) {
            trial.set(BundledBroker.HOST, "unknown");
        }
        rendered = release.render(chart, trial);
        new ClusterPreflight(request.cluster()).requireStorage(rendered);
    }

    public ChartValues values() {
        return values;
    }

    private boolean hasBroker() {
        return FederationValues.hasBroker(values);
    }

    /** Stores the Secrets, runs Helm, and returns once Kafka has its users. */
    public Installation install() {
        credentials.secrets().createNamespace();
        Instant certificateEnd = null;
        if (hasBroker()) {
            BundledBroker broker = new BundledBroker(release, request.progress());
            broker.expose(rendered, values);
            certificateEnd = broker.secure(values, request.renewals());
        } else if (own != null) {
            storeSettings(own);
        }
        KafkaConnectionSettings administrator = new KafkaConnectionSettings(
                hasBroker()
                        ? BundledBroker.address(values)
                        : values.get(FederationValues.SERVERS).asText(),
                credentials.settings(KafkaCredentials.ADMIN));
        Map<Role, String> passwords = storePasswords(administrator);
        values.restartWith(
                "control.podAnnotations",
                Stream.of(Role.control, Role.gateway, Role.feed)
                        .map(role -> new TreeMap<>(credentials.settings(role.name())))
                        .toList());
        values.restartWith("agent.podAnnotations", new TreeMap<>(credentials.settings(Role.agent.name())));
        Installation installation = new Installation(
                request.name(),
                request.cluster(),
                new KafkaConnectionSettings(
                        administrator.bootstrapServers(), credentials.settings(Role.operator.name())),
                certificateEnd);
        release.apply(chart, values, request.progress());
        pods.await(BundledBroker.WORKLOAD::equals, request.timeout(), START_REMEDY);
        installation.administrator().ifPresent(connected -> createUsers(connected, passwords));
        return installation;
    }

    private void storeSettings(OwnKafka kafka) {
        credentials.store(KafkaCredentials.ADMIN, kafka.administers() ? kafka.settings() : Map.of());
        if (!kafka.administers()) {
            ROLES.forEach(role -> credentials.store(role.name(), kafka.settings()));
        }
    }

    private Map<Role, String> storePasswords(KafkaConnectionSettings administrator) {
        Map<Role, String> passwords = new EnumMap<>(Role.class);
        if (!administrator.security().isEmpty()) {
            ROLES.forEach(role -> passwords.put(
                    role,
                    credentials.ensurePassword(
                            role.name(),
                            request.renewsPasswords(),
                            password -> user(administrator, role, password).settings())));
        }
        return passwords;
    }

    private void createUsers(KafkaConnectionSettings administrator, Map<Role, String> passwords) {
        request.progress().accept("Setting up Kafka's users");
        List<KafkaUserCreator> users = passwords.entrySet().stream()
                .map(role -> user(administrator, role.getKey(), role.getValue()))
                .toList();
        KafkaUserCreator.createAll(administrator, users);
    }

    private KafkaUserCreator user(KafkaConnectionSettings administrator, Role role, String password) {
        List<KafkaAcls.AclRule> rules = KafkaAcls.of(role, request.name());
        return new KafkaUserCreator(
                administrator,
                role == Role.agent ? request.name() : KafkaCredentials.userOf(role),
                password,
                hasBroker() && role.checksBrokers() ? KafkaAcls.withBrokerSettings(rules) : rules);
    }

    /** Runs Helm again if a value is not the wanted one. */
    public void change(String path, JsonNode wanted) {
        if (!values.get(path).equals(wanted)) {
            release.apply(chart, values.set(path, wanted), request.progress());
        }
    }

    /** Waits for all pods. The agent becomes ready only after its cluster is registered. */
    public void awaitPods() {
        pods.await(any -> true, request.timeout(), START_REMEDY);
    }

    /** Returns the keys that seal Secrets; empty = sealing is off. */
    public Optional<Keyring> keys() {
        String named = values.get("control.sealing.keySecret").asText();
        return new SecretKeyringStore(credentials.secrets().client(), named.isEmpty() ? "qonnect-keys" : named).read();
    }
}
