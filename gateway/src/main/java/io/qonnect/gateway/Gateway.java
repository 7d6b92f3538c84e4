package io.qonnect.gateway;

import io.qonnect.client.kafka.KafkaInspector;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.gateway.api.GatewayFederation;
import io.qonnect.gateway.api.OperationDispatcher;
import io.qonnect.gateway.command.CommandRunner;
import io.qonnect.gateway.hub.AdmissionReviewHandler;
import io.qonnect.gateway.hub.HubSettings;
import io.qonnect.gateway.hub.kubernetes.HubController;
import io.qonnect.gateway.kafka.KafkaUserChangeWriter;
import io.qonnect.gateway.kafka.ModelUpdaters;
import io.qonnect.gateway.model.GatewayModels;
import io.qonnect.gateway.vertx.GatewayServer;
import io.qonnect.gateway.vertx.WebhookServer;
import io.qonnect.gateway.vertx.login.LoginFactory;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server for the HTTP API and the web console. All its state comes from Kafka, so any number of replicas can run.
 */
public final class Gateway implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);

    private final GatewayModels models;
    private final GatewayServer server;
    private final ModelUpdaters feeds;
    private final KafkaUserChangeWriter writer;
    private final CommandRunner commands;
    private @Nullable HubController hub;
    private @Nullable WebhookServer webhook;
    private int port;

    /** Thrown when the settings of a gateway are invalid. */
    public static final class InvalidSettings extends RuntimeException {
        private final transient List<String> problems;

        InvalidSettings(List<String> problems) {
            super(String.join(" ", problems));
            this.problems = List.copyOf(problems);
        }

        List<String> problems() {
            return problems;
        }
    }

    private Gateway(GatewayServer server, KafkaConnectionSettings kafka, GatewayModels models) {
        this.models = models;
        this.server = server;
        feeds = new ModelUpdaters(kafka, models);
        writer = new KafkaUserChangeWriter(kafka);
        commands = new CommandRunner(
                models, writer, clusters -> KafkaInspector.inspect(kafka, clusters), Clock.systemUTC());
    }

    /**
     * Opens the port, and begins to read the topics.
     *
     * @throws InvalidSettings with every problem of the environment
     */
    public static Gateway start(Map<String, String> environment) {
        List<String> problems = new ArrayList<>();
        GatewaySettings settings = GatewaySettings.of(environment, problems);
        KafkaConnectionSettings kafka = KafkaConnectionSettings.of(environment, problems);
        Optional<HubSettings> hub = HubSettings.of(environment, problems);
        boolean loopback = settings.address().getAddress().isLoopbackAddress();
        Gateway gateway = new Gateway(
                new GatewayServer(
                        settings.address(),
                        settings.limits(),
                        vertx -> LoginFactory.of(vertx, environment, loopback, problems),
                        Clock.systemUTC()),
                kafka,
                GatewayModels.empty(settings.startedByUp()));
        if (problems.isEmpty()) {
            hub.ifPresent(hubSettings -> gateway.prepareHub(hubSettings, problems));
        }
        try {
            if (problems.isEmpty()) {
                gateway.listen(settings.example());
                LOG.info(
                        "The gateway listens. host={} port={} brokers={}",
                        settings.address().getHostString(),
                        gateway.port,
                        kafka);
                return gateway;
            }
        } catch (IOException e) {
            problems.add("The port " + settings.address().getPort() + " cannot be opened: " + e.getMessage()
                    + ". Name another in " + GatewaySettings.ADDRESS + ".");
        }
        gateway.close();
        throw new InvalidSettings(problems);
    }

    private void listen(@Nullable String example) throws IOException {
        port = server.listen(models.present(), new OperationDispatcher(models, writer), commands::run, example);
        feeds.start();
        Optional.ofNullable(hub).ifPresent(HubController::start);
    }

    /**
     * Prepares the controller and opens the validating webhook for the hub, the Kubernetes cluster whose Application
     * resources are mirrored to Kafka. Failures are added to {@code problems}. The hub does not have to be reachable
     * yet.
     */
    private void prepareHub(HubSettings settings, List<String> problems) {
        try {
            hub = new HubController(settings, models.present(), writer);
        } catch (IOException e) {
            problems.add("The credentials for the hub cannot be read: " + e.getMessage()
                    + ". Run the gateway in the hub, or name a file in " + HubSettings.KUBECONFIG + ".");
        }
        HubSettings.Webhook served = settings.webhook();
        try {
            if (served != null) {
                webhook = new WebhookServer(
                        served,
                        new AdmissionReviewHandler(settings.owner(), new GatewayFederation(models.present(), writer)));
                webhook.listen();
            }
        } catch (IOException e) {
            problems.add("The webhook cannot be served: " + e + ". Check " + HubSettings.WEBHOOK_ADDRESS + " and "
                    + HubSettings.WEBHOOK_TLS + ".");
        }
    }

    public int port() {
        return port;
    }

    /**
     * Whether the topics have been read once. The gateway stays ready while Kafka is unreachable, and reports its data
     * as stale.
     */
    public boolean isReady() {
        return models.present().currentAt().isPresent();
    }

    /** Waits until {@link #isReady}. */
    public void awaitReady() throws InterruptedException {
        while (!isReady()) {
            var _ = models.present().await(state -> models.present().currentAt(), Duration.ofMinutes(1));
        }
    }

    boolean isAlive() {
        return feeds.isAlive();
    }

    @Override
    public void close() {
        Optional.ofNullable(hub).ifPresent(HubController::close);
        Optional.ofNullable(webhook).ifPresent(WebhookServer::close);
        server.close();
        writer.close();
        feeds.close();
    }
}
