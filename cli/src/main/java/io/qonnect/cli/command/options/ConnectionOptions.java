package io.qonnect.cli.command.options;

import io.qonnect.cli.access.FederationAccess;
import io.qonnect.cli.access.GatewayCall;
import io.qonnect.cli.access.KafkaFederationAccess;
import io.qonnect.cli.console.Console;
import io.qonnect.cli.console.Spinner;
import io.qonnect.cli.remote.GatewayClient;
import io.qonnect.cli.remote.GatewayQueries;
import io.qonnect.cli.remote.GatewaySelector;
import io.qonnect.cli.remote.LoginStore;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.RecordPosition;
import io.qonnect.client.changes.operation.Operation;
import io.qonnect.client.context.FederationContext;
import io.qonnect.client.install.Installation;
import io.qonnect.client.kafka.BootstrapServerProbe;
import io.qonnect.client.kafka.RecordSender;
import io.qonnect.client.status.sources.LatestReadings;
import io.qonnect.client.store.ApplicationLookup;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.ViewFeed;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.client.store.versions.ApplicationVersionCollector;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.record.ProductVersion;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.telemetry.Traces;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Options that select a federation, and access to its topics. */
public final class ConnectionOptions implements KafkaFederationAccess.Brokers {

    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "A context of `install`, `login` or `up` (default: $QONNECT_CONTEXT, else the current one).")
    @Nullable
    String context;

    @Option(
            names = "--bootstrap-servers",
            paramLabel = "HOST:PORT",
            description = "Kafka, instead of a context (default: $QONNECT_BOOTSTRAP_SERVERS, else the context's).")
    @Nullable
    String bootstrapServers;

    @Option(
            names = "--kafka-config",
            paramLabel = "FILE",
            description =
                    "File with Kafka client settings (TLS, credentials) for --bootstrap-servers (default: $QONNECT_KAFKA_CONFIG).")
    @Nullable
    String kafkaConfig;

    @Spec(Spec.Target.MIXEE)
    @SuppressWarnings("NullAway.Init") // picocli injects this field before it runs the command
    CommandSpec command;

    private @Nullable KafkaConnectionSettings access;
    private @Nullable Installation installed;

    /** Returns options that reach an installation, whatever the environment selects. */
    public static ConnectionOptions of(CommandSpec command, Installation installation) {
        ConnectionOptions options = new ConnectionOptions();
        options.command = command;
        options.installed = installation;
        return options;
    }

    /** Returns the selected federation if {@code install} has set it up. */
    public Optional<Installation> installation() {
        if (installed == null && selectsByName()) {
            LoginStore contexts = new LoginStore(System.getenv());
            installed = contexts.installation(contexts.selected(context))
                    .filter(found -> gateway().isEmpty())
                    .orElse(null);
        }
        return Optional.ofNullable(installed);
    }

    /**
     * Returns the context file that {@code qonnect up} wrote for the selected federation.
     *
     * @throws RequestFailed when the federation is selected by bootstrap servers, because the local context may belong
     *     to another federation
     */
    public FederationContext context() {
        requireOwnMachine("the files of a federation that `up` started");
        gateway().ifPresent(gateway -> {
            throw RequestFailed.notAccepted(
                    "This command needs Kafka, so it does not run through the gateway " + gateway.address()
                            + ". Name Kafka with --bootstrap-servers, or a federation that `up` started with --context.");
        });
        if (installation().isPresent()) {
            throw RequestFailed.usage(
                    "This needs a federation that `up` started, and the selected one runs in your clusters.");
        }
        if (!isContext()) {
            throw RequestFailed.usage("Only Kafka is named, by "
                    + (bootstrapServers == null ? "$QONNECT_BOOTSTRAP_SERVERS" : "--bootstrap-servers")
                    + ", and this needs a federation that `up` started: name that with --context NAME instead.");
        }
        return FederationContext.read(FederationContext.name(context, System.getenv()), System.getenv());
    }

    /**
     * Returns the Kafka connection settings. If they belong to a local installation that has stopped, fails at once
     * instead of waiting for a client timeout.
     */
    @Override
    public KafkaConnectionSettings kafka() {
        return isContext() ? requireRunning(context()) : kafkaUnchecked();
    }

    /**
     * Returns the Kafka connection settings without checking that Kafka is running. They are read on the first call
     * only.
     */
    @Override
    public KafkaConnectionSettings kafkaUnchecked() {
        KafkaConnectionSettings known = access;
        if (known == null) {
            known = read();
            access = known;
        }
        return known;
    }

    private KafkaConnectionSettings read() {
        requireOwnMachine("a Kafka user");
        Optional<Installation> installation = installation();
        if (installation.isPresent()) {
            if (kafkaConfig != null) {
                throw RequestFailed.usage(
                        "--kafka-config goes with --bootstrap-servers: a context of `install` has its own user.");
            }
            installation.get().expiryNotice(Instant.now()).ifPresent(console()::message);
            return installation.get().connect();
        }
        if (isContext()) {
            if (kafkaConfig != null) {
                throw RequestFailed.usage(
                        "--kafka-config goes with --bootstrap-servers or $QONNECT_BOOTSTRAP_SERVERS: the"
                                + " Kafka of a federation that `up` started asks for nothing.");
            }
            return KafkaConnectionSettings.open(context().bootstrapServers());
        }
        Map<String, String> environment = new HashMap<>(System.getenv());
        if (bootstrapServers != null) {
            environment.put(KafkaConnectionSettings.SERVERS, bootstrapServers);
        }
        if (kafkaConfig != null) {
            environment.put(KafkaConnectionSettings.FILE, kafkaConfig);
        }
        List<String> problems = new ArrayList<>();
        String fileSetting = kafkaConfig == null ? KafkaConnectionSettings.FILE : "--kafka-config";
        KafkaConnectionSettings access = KafkaConnectionSettings.of(environment, fileSetting, Duration.ZERO, problems);
        if (!problems.isEmpty()) {
            throw RequestFailed.refused(problems);
        }
        return access;
    }

    /** Returns the address at which agents reach Kafka. This command may reach it through a forwarded port instead. */
    public String serversForAgents() {
        return installation().map(Installation::kafka).orElseGet(this::kafka).bootstrapServers();
    }

    /** The file of Kafka client settings that is in use; empty = none. */
    public Optional<String> configFile() {
        String fromEnvironment = isContext() ? null : System.getenv(KafkaConnectionSettings.FILE);
        return Optional.ofNullable(kafkaConfig != null ? kafkaConfig : fromEnvironment)
                .filter(file -> !file.isBlank());
    }

    /**
     * Returns whether the command targets a local installation that {@code qonnect up} started, rather than bootstrap
     * servers from a flag or the environment.
     */
    public boolean isContext() {
        return selectsByName() && installation().isEmpty();
    }

    private boolean selectsByName() {
        String fromEnvironment = System.getenv("QONNECT_BOOTSTRAP_SERVERS");
        return !isServed()
                && bootstrapServers == null
                && (context != null || fromEnvironment == null || fromEnvironment.isBlank());
    }

    /**
     * Returns the Kafka connection settings of a local installation. Fails if its supervisor process is gone and no
     * broker listens.
     */
    private KafkaConnectionSettings requireRunning(FederationContext context) {
        KafkaConnectionSettings access = kafkaUnchecked();
        String bootstrap = access.bootstrapServers();
        if (context.supervisor().isEmpty() && !BootstrapServerProbe.any(bootstrap)) {
            throw RequestFailed.notAccepted("The federation \"" + context.name()
                    + "\" does not run any more: nothing listens at " + bootstrap + ". Start it again with `"
                    + FederationContext.upCommand(context.name()) + "`.");
        }
        return access;
    }

    /** The name of the set of timeouts that the federation's processes use; {@code default} when it is not known. */
    public String profile() {
        return isContext() ? context().content().path("profile").asText("default") : "default";
    }

    @Override
    public RecordSender sender() {
        requireOwnMachine("a Kafka user");
        Traces.start(System.getenv(), "cli", ProductVersion.CURRENT).ifPresent(console()::message);
        return new RecordSender(kafka(), "cli", author());
    }

    /**
     * Reads the kept versions of an application.
     *
     * @param view receives the accepted versions of all applications and the tenants, from the same read
     */
    public ApplicationVersionCollector versions(AppKey application, FederationView view) {
        ApplicationVersionCollector collector = versionsIfAny(application, view);
        if (collector.of(application).isEmpty()) {
            throw ApplicationLookup.notFound(view, application);
        }
        return collector;
    }

    /** Reads the topic {@code versions} into a collector, and returns that collector. */
    public ApplicationVersionCollector keptVersions(ApplicationVersionCollector collector) {
        federation().readKeptVersions(collector);
        return collector;
    }

    private Console console() {
        return Console.of(command);
    }

    /** Fails if the Kafka user may not read the state of the federation. */
    public void requireReadAccess() {
        view();
    }

    /** Returns how the federation seals Secrets, also to a user who may read nothing else; empty = it does not, or does not tell. */
    public Optional<SealingStatus> sealing() {
        Optional<GatewayClient> gateway = gateway();
        if (gateway.isPresent()) {
            return GatewayQueries.sealing(gateway.get(), null);
        }
        return federation().sealing();
    }

    /** Returns the gateway that a login or the environment selects; empty = the command uses Kafka, or runs in a gateway already. */
    public Optional<GatewayClient> gateway() {
        return isServed() || installed != null
                ? Optional.empty()
                : new GatewaySelector(System.getenv()).select(context, bootstrapServers != null);
    }

    /** Whether a gateway runs the command. */
    public boolean isServed() {
        return gatewayCall().isPresent();
    }

    private Optional<GatewayCall> gatewayCall() {
        return Optional.ofNullable(command).flatMap(GatewayCall::of);
    }

    /** Fails in a gateway, whose credentials, environment and files are not the user's. */
    private void requireOwnMachine(String needed) {
        if (isServed()) {
            throw RequestFailed.notAccepted(
                    "This needs " + needed
                            + ", so the gateway cannot do it. Name Kafka with --bootstrap-servers, or another context with --context.");
        }
    }

    /** Returns the way to the federation: the gateway that runs the command, or else Kafka. */
    public FederationAccess federation() {
        return gatewayCall()
                .map(GatewayCall::federation)
                .orElseGet(() -> new KafkaFederationAccess(this, this::spinner));
    }

    /** Begins a change with the conditions in these headers. */
    public ChangeContext change(ChangeHeaders conditions) {
        return new ChangeContext(federation(), conditions, console().commands());
    }

    public ChangeContext change() {
        return change(ChangeHeaders.NONE);
    }

    /** Runs an operation, and prints its warnings. */
    public RecordPosition run(Operation<?> operation) {
        return operation.run(change(), console()::message);
    }

    /** Returns the author of changes; null = not known. */
    public @Nullable String author() {
        return federation().author();
    }

    public Spinner spinner() {
        return console().spinner("reading from Kafka");
    }

    /** Returns a feed that reads these topics into the view. */
    public ViewFeed follow(FederationView view, ViewTopic... parts) {
        return federation().follow(view, ViewTopic.anyOf(parts));
    }

    /** Reads the present state of these topics into a view, without the history of moves. Returns a feed for what comes afterwards, which the caller closes. */
    public ViewFeed followPresent(FederationView view, List<ViewTopic> parts) {
        return federation().followPresent(view, ViewTopic.anyOf(parts.toArray(ViewTopic[]::new)));
    }

    /** Like {@link #followPresent(FederationView, List)}, and keeps the recent readings too. */
    public ViewFeed followPresent(FederationView view, LatestReadings readings, List<ViewTopic> parts) {
        return federation().followPresent(view, readings, ViewTopic.anyOf(parts.toArray(ViewTopic[]::new)));
    }

    /** Reads these topics to their ends. */
    public FederationView view(ViewTopic... parts) {
        return federation().view(ViewTopic.anyOf(parts));
    }

    /** Reads these topics like {@link #view}, for a command that also works without a view. Returns empty if the Kafka user is not allowed to read. */
    public Optional<FederationView> viewIfAllowed(ViewTopic... parts) {
        return federation().viewIfAllowed(ViewTopic.anyOf(parts));
    }

    /** Like {@link #versions}, and does not fail for an unknown application. */
    public ApplicationVersionCollector versionsIfAny(AppKey application, FederationView view) {
        ApplicationVersionCollector collector = new ApplicationVersionCollector(application);
        federation().readVersions(collector, view);
        return collector;
    }

    /** Reads to the end of the topics and shows a spinner meanwhile. */
    public void readToEnd(ViewFeed feed) {
        Spinner spinner = spinner();
        try {
            feed.readToEnd();
        } finally {
            spinner.close();
        }
    }
}
