package io.qonnect.client.install;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.kafka.KafkaUserCreator;
import io.qonnect.client.rights.KafkaAcls;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Installs or upgrades the agent of a member. The constructor only checks. */
public final class AgentInstaller {
    /** The values that a new member takes from the first cluster's agent. */
    private static final List<String> INHERITED = List.of("image", "mover", "imagePullSecrets", "profile", "systemId");

    private static final Duration START_LIMIT = Duration.ofSeconds(60);
    private static final String ROLE = KafkaAcls.Role.agent.name();

    private final InstallRequest request;
    private final Path chart;
    private final AgentAccess kafka;
    private final ChartRelease release;
    private final KafkaCredentials credentials;
    private final ChartValues values = FederationValues.recommendedForAgents();
    private final boolean isInstalled;

    /**
     * How the agent reaches Kafka.
     *
     * @param administrator creates the agent's user; empty = that user exists, or none is needed
     * @param settings those of a user that exists; empty = the stored ones stay
     */
    public record AgentAccess(
            String servers,
            boolean needsUser,
            Optional<KafkaConnectionSettings> administrator,
            Map<String, String> settings) {}

    public AgentInstaller(
            InstallRequest request, BundledCharts charts, Optional<Installation> federation, AgentAccess kafka) {
        this.request = request;
        this.kafka = kafka;
        chart = charts.agent();
        release = new ChartRelease(request.cluster(), ChartRelease.AGENT);
        credentials = new KafkaCredentials(new ClusterSecrets(request.cluster()));
        requireNoOtherAgent(release);
        JsonNode earlier = release.givenValues();
        isInstalled = !earlier.isMissingNode();
        if (isInstalled) {
            requireSameMember(earlier);
        }
        federation
                .map(first -> new ChartRelease(first.cluster(), ChartRelease.FEDERATION)
                        .givenValues()
                        .path("agent"))
                .ifPresent(first ->
                        INHERITED.stream().filter(first::has).forEach(key -> values.set(key, first.path(key))));
        // the registration alone decides the connectivity
        values.merge(earlier).remove("connectivity");
        values.merge(request.values().json())
                .set("cluster", request.name())
                .set("kafka.bootstrapServers", kafka.servers())
                .remove("invite");
        values.set("kafka.secret", kafka.needsUser() ? KafkaCredentials.secretOf(ROLE) : "");
        if (kafka.needsUser()
                && kafka.administrator().isEmpty()
                && kafka.settings().isEmpty()
                && credentials.settings(ROLE).isEmpty()) {
            throw RequestFailed.usage(
                    "The agent needs a Kafka user of its own. Add --admin-config FILE to create it, or --agent-config FILE for one with the permissions of `acls agent "
                            + request.name() + "`.");
        }
        kafka.administrator()
                .ifPresent(admin -> KafkaUserCreator.ofAgent(admin, request.name())
                        .requireOwnName(request.renewsPasswords()
                                || !credentials.settings(ROLE).isEmpty()));
        release.render(chart, values);
    }

    /** Fails if another release runs an agent, because a cluster can have only one. */
    static void requireNoOtherAgent(ChartRelease release) {
        String owner = release.cluster()
                .get("deployment/qonnect-agent")
                .at("/metadata/labels/app.kubernetes.io~1instance")
                .asText(release.name());
        if (!owner.equals(release.name())) {
            throw RequestFailed.refused(
                    release.cluster().name() + " is a member already, by the Helm release " + owner
                            + ". Check --kube-context: the first cluster is changed with `install`, and the others with `join`.");
        }
    }

    private void requireSameMember(JsonNode earlier) {
        String name = earlier.path("cluster").asText();
        if (name.isEmpty()) {
            name = earlier.path("invite").asText().replaceFirst("(?s)[^.]*\\.([^.]*).*", "$1");
        }
        if (!name.equals(request.name())) {
            throw RequestFailed.refused(
                    request.cluster().name() + " has joined as " + name + ". Use that name, or check --kube-context.");
        }
        String servers = earlier.at("/kafka/bootstrapServers").asText("the address of its invitation");
        if (!servers.equals(kafka.servers()) && !request.renewsPasswords()) {
            throw RequestFailed.refused("The agent of " + name + " uses the Kafka at " + servers + ". To point it at "
                    + kafka.servers() + ", add --renew.");
        }
    }

    public ChartValues values() {
        return values;
    }

    /** Whether the cluster had an agent of this name before. */
    public boolean isInstalled() {
        return isInstalled;
    }

    /** Gives the agent its user, runs Helm, and waits for the pod. The password is stored first, so that a repeated run finds it. */
    public void install() {
        credentials.secrets().createNamespace();
        kafka.administrator().ifPresent(administrator -> {
            Function<String, KafkaUserCreator> user = password -> new KafkaUserCreator(
                    administrator, request.name(), password, KafkaAcls.of(KafkaAcls.Role.agent, request.name()));
            request.progress().accept("Setting up the Kafka user " + request.name());
            user.apply(credentials.ensurePassword(
                            ROLE, request.renewsPasswords(), user.andThen(KafkaUserCreator::settings)))
                    .create();
        });
        if (!kafka.settings().isEmpty()) {
            credentials.store(ROLE, kafka.settings());
        }
        values.restartWith("podAnnotations", new TreeMap<>(credentials.settings(ROLE)));
        release.apply(chart, values, request.progress());
        new RolloutWaiter(release, request.timeout(), request.progress())
                .await(
                        any -> true,
                        START_LIMIT,
                        "The pods of " + request.name() + " must reach Kafka at " + kafka.servers()
                                + ". Open that port in the firewalls between, or give `install` another --address or --allow-from.");
    }
}
