package io.qonnect.cli.command.cluster;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.ProgressWaiter;
import io.qonnect.cli.remote.GatewaySelector;
import io.qonnect.cli.remote.LoginStore;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.context.FederationContext;
import io.qonnect.client.install.BundledCharts;
import io.qonnect.client.install.ChartValues;
import io.qonnect.client.install.ClusterPreflight;
import io.qonnect.client.install.FederationInstaller;
import io.qonnect.client.install.InstallRequest;
import io.qonnect.client.install.Installation;
import io.qonnect.client.keys.FileKeyringStore;
import io.qonnect.client.keys.KeyringEditor;
import io.qonnect.client.kubectl.KubeContext;
import io.qonnect.client.status.progress.OperationProgress;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.seal.Keyring;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "install",
        header = "Install QONNECT in your first cluster",
        description = {
            "Installs QONNECT in the first cluster, with a Kafka that other clusters can join. Needs kubectl and Helm.",
            "Run it again to upgrade, to change an option, or after a failure. Options and passwords of earlier runs stay."
        },
        footer = {
            "",
            "Examples:",
            "  qonnect install paris --kube-context eks --storage-class gp3",
            "  qonnect install cellar --kube-context k3s --node-port --tier edge"
        })
public final class InstallCommand extends BaseCommand {
    private static final String CONNECTIVITY = "agent.connectivity";

    @Parameters(index = "0", paramLabel = "NAME", description = "The cluster's name in the federation; a DNS label.")
    String name = "";

    @Option(names = "--tier", paramLabel = "TIER", description = "cloud (default), fog or edge.")
    @Nullable
    String tier;

    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "The context to save for later commands. Default: the cluster's name.")
    @Nullable
    String context;

    @Option(
            names = "--renew",
            split = ",",
            paramLabel = "WHAT",
            description =
                    "Replace the broker's certificate, or the passwords of this cluster's roles: ${COMPLETION-CANDIDATES}.")
    Set<InstallRequest.Renewal> renewals = new HashSet<>();

    @Mixin
    ReleaseOptions release = new ReleaseOptions();

    @Mixin
    BrokerOptions broker = new BrokerOptions();

    @Mixin
    RegistrationOptions declared = new RegistrationOptions();

    private final LoginStore contexts = new LoginStore(System.getenv());

    @Override
    public Integer call() throws IOException {
        if (!release.namesCluster()) {
            throw RequestFailed.usage(
                    "Name the cluster to install in with --kube-context. `kubectl config get-contexts` lists yours.");
        }
        Duration timeout = release.timeout();
        ChartValues values = broker.values();
        KubeContext cluster = KubeContext.of(release.kubeContext, release.kubeconfig);
        MemberSetup setup = new MemberSetup(name, declared.changes(name, tier, cluster.name()), console());
        ClusterRegistration asNew = setup.applyTo(null);
        requireFreeContext();
        console().message("Checking " + cluster.name());
        String uid = new ClusterPreflight(cluster).identify();
        try (BundledCharts charts = ReleaseOptions.charts()) {
            values.merge(
                    release.values(charts, Map.of("control.image", "qonnect-control", "agent.image", "qonnect-agent"))
                            .json());
            FederationInstaller installer = new FederationInstaller(
                    new InstallRequest(name, cluster, values, renewals, timeout, console()::message),
                    charts,
                    broker.ownKafka());
            if (installer.values().get(CONNECTIVITY).isMissingNode()) {
                installer.values().set(CONNECTIVITY, MemberSetup.connectivityValues(asNew));
            }
            return release.run(
                    installer.values(), console(), () -> install(installer, setup.identifiedBy(uid), timeout));
        }
    }

    private String contextName() {
        return Objects.requireNonNullElse(context, name);
    }

    private void requireFreeContext() {
        String wanted = contextName();
        if (!LoginStore.isName(wanted)
                || wanted.equals(FederationContext.DEFAULT_NAME)
                || contexts.has(wanted)
                || FederationContext.exists(wanted, System.getenv())) {
            throw RequestFailed.usage("The context " + SafeText.quoted(wanted)
                    + " belongs to `up` or `login`, or is no DNS name. Name another with --context.");
        }
    }

    private void install(FederationInstaller installer, MemberSetup setup, Duration timeout) {
        Installation installation = installer.install();
        contexts.writeInstallation(contextName(), installation);
        contexts.use(contextName());
        ConnectionOptions connection = ConnectionOptions.of(spec, installation);
        if (!connection.kafka().equals(installation.kafka())) {
            console()
                    .message(
                            "This machine cannot connect to " + connection.serversForAgents()
                                    + ", so commands go through kubectl. Members must reach that address: check the firewall, or give another --address.");
        }
        SuggestedCommandFormatter commands = new SuggestedCommandFormatter(SuggestedCommandFormatter.PROGRAM, "");
        if (installer.values().get("agent.enabled").asBoolean(true)) {
            ClusterRegistration member = setup.register(
                    connection,
                    Map.of(
                            "QONNECT_PARTITIONS",
                            installer.values().get("control.partitions").asText()));
            // the registration may have more than the options say, and can be read only now
            installer.change(CONNECTIVITY, MemberSetup.connectivityValues(member));
            installer.awaitPods();
            setup.finish(
                    connection,
                    member,
                    timeout,
                    commands,
                    commands.of("install " + name + release.arguments(installation.cluster())
                            + (context == null ? "" : " --context " + context)));
        } else {
            installer.awaitPods();
        }
        installer.keys().ifPresent(this::saveKeys);
        if (installer.values().get("control.sealing.enabled").asBoolean()) {
            awaitSealing(connection, timeout);
        }
        console()
                .message(
                        "While " + name
                                + " or Kafka is down, nothing is placed or fails over. Pods elsewhere run on; without Kafka, those with fencing: Strict stop. See \"Go on to a replicated Kafka\" in docs/tasks/install.md.");
        console()
                .message("Commands now go to the context \"" + contextName() + "\". To open the console: "
                        + commands.of("console"));
        new GatewaySelector(System.getenv()).warningOfVariables(contextName()).ifPresent(console()::message);
        console().printNext(commands.of("join NAME --tier TIER --kube-context CONTEXT"));
    }

    /** Waits for the kubelet to give Streams the new keys. Until then, applications with Secrets are refused. */
    private void awaitSealing(ConnectionOptions connection, Duration timeout) {
        ProgressWaiter.until(
                connection,
                console(),
                timeout,
                "Ask `doctor`.",
                view -> OperationProgress.of(
                        view.sealing().isPresent() ? OperationProgress.Outcome.Done : OperationProgress.Outcome.Waiting,
                        List.of("Streams does not have the keys yet")));
    }

    /** Saves the keys under the id of the newest, so that another federation of the same name replaces no copy. */
    private void saveKeys(Keyring keys) {
        Path file = FederationContext.stateDirectory(System.getenv())
                .resolve(contextName() + "-keys-" + keys.newest().id() + ".json");
        new KeyringEditor(new FileKeyringStore(file)).copy(keys);
        console().message("Sealed Secrets and backups open only with the keys in " + file + ". Keep a copy elsewhere.");
    }
}
