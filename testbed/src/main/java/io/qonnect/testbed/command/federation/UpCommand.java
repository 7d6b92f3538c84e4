package io.qonnect.testbed.command.federation;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.qonnect.cli.command.TestbedCommand;
import io.qonnect.cli.console.Console;
import io.qonnect.cli.console.ExampleApplication;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.console.LocalErrorHints;
import io.qonnect.cli.console.Spinner;
import io.qonnect.cli.remote.LoginStore;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.context.FederationContext;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.signals.config.MetricSourceFileReader;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.example.ExampleWorld;
import io.qonnect.testbed.federation.ClusterKind;
import io.qonnect.testbed.federation.DataMoveInstaller;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.FederationOptions;
import io.qonnect.testbed.federation.LocalGateway;
import io.qonnect.testbed.federation.MeshLayout;
import io.qonnect.testbed.federation.RealClusterImages;
import io.qonnect.testbed.images.CamelImages;
import io.qonnect.testbed.images.IstioImages;
import io.qonnect.testbed.process.JvmCommand;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Starts a federation and leaves it running. */
@Command(footer = {"", "Examples:", "  qonnect up --example regions", "  qonnect up --members 3 --leads 1"})
public final class UpCommand extends TestbedCommand.Up {
    /** How long the background process may report no further step. Each of its steps has a time limit of its own. */
    private static final Duration TIMEOUT = Duration.ofMinutes(45);

    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(5);

    /** How long to wait for the next cluster to report that it is ready, which is slow while the CPU is busy. */
    private static final Duration HEARTBEAT_TIMEOUT = Duration.ofMinutes(1);

    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "Name of the federation (default: $QONNECT_CONTEXT, else \"default\").")
    @Nullable
    String context;

    @Option(
            names = "--no-metrics",
            description = "Do not serve metrics. Without this, `context` names their addresses.")
    boolean noMetrics;

    @Option(names = "--no-gateway", description = "Do not serve the console and the HTTP API.")
    boolean noGateway;

    @Option(
            names = "--example",
            paramLabel = "NAME",
            description = "Start a made-up world with applications, prices and a past week: regions.")
    @Nullable
    String example;

    @Option(names = "--hub", description = "Also start a real control plane that takes applications by kubectl apply.")
    boolean hub;

    @Option(names = "--watchdog", description = "Also start the watchdog, which exclusive components need.")
    boolean watchdog;

    @Option(
            names = "--cloud-estimates",
            description = "Estimate power and carbon for nodes with the labels of AWS, Google Cloud or Azure.")
    boolean cloudEstimates;

    @Option(
            names = "--require-declared-labels",
            description = "Let only declared labels satisfy the selector of a component with Secrets.")
    boolean requireDeclaredLabels;

    @Option(
            names = "--sealing",
            description = "Seal the values of Secrets, with keys that are made for this federation.")
    boolean sealing;

    @Option(
            names = "--signals",
            paramLabel = "FILE",
            description = "Also poll the sources of readings that this YAML file lists.")
    @Nullable
    Path signals;

    @Option(
            names = "--data",
            description = "Also run an object store and a storage class for moves with data; needs --clusters real.")
    boolean data;

    @Mixin
    FederationFlags flags = new FederationFlags();

    @Mixin
    CamelKFlag camelK = new CamelKFlag();

    @Mixin
    IstioFlag istio = new IstioFlag();

    @Override
    public Integer call() throws IOException, InterruptedException {
        Console console = console();
        if (hub && noGateway) {
            throw RequestFailed.usage("--hub needs the gateway, which mirrors its resources. Leave out --no-gateway.");
        }
        if (data && !flags.hasRealClusters()) {
            throw RequestFailed.usage("--data needs --clusters real, because pods copy the data.");
        }
        String name = FederationContext.name(context, System.getenv());
        if (!DnsLabel.is(name)) {
            throw RequestFailed.usage("--context is \"" + name + "\"; it must be a DNS label.");
        }
        if (new LoginStore(System.getenv()).hasInstallation(name)) {
            throw RequestFailed.usage(
                    "The context \"" + name + "\" belongs to `install`. Name another with --context.");
        }
        if (example != null) {
            if (!ExampleWorld.NAMES.contains(example)) {
                throw RequestFailed.usage("--example is " + SafeText.quoted(example) + "; it must be "
                        + String.join(" or ", ExampleWorld.NAMES) + ".");
            }
            flags.useExample(ExampleWorld.named(example));
        }
        if (signals != null) {
            List<String> problems = MetricSourceFileReader.read(signals).sentences();
            if (!problems.isEmpty()) {
                throw RequestFailed.refused(problems);
            }
        }
        Path folder = FederationContext.stateDirectory(System.getenv()).resolve(name);
        Path file = folder.resolve("context.json");
        if (Files.exists(file)) {
            FederationContext earlier = FederationContext.read(name, System.getenv());
            if (earlier.supervisor().isPresent()) {
                new RunningFederationOptions(earlier)
                        .rejectConflicts(spec.commandLine().getParseResult());
                console.message("The federation \"" + name + "\" runs already.");
                makeCurrent(name, console);
                printConsoleLink(earlier, console);
                console.suggestNext("get clusters");
                return ExitCode.OK;
            }
        }
        FederationOptions options = flags.options(folder, console::message);
        long startNanos = System.nanoTime();
        Path log = folder.resolve("keeper.log");
        DiskSpaceCheck.prepare(folder);
        // This command's lock covers the time before the background process has taken its own.
        try (FileChannel starting = FileChannel.open(folder.resolve("up.lock"), CREATE, WRITE)) {
            if (starting.tryLock() == null || staysLocked(folder.resolve(FederationProcess.LOCK_FILE))) {
                throw RequestFailed.notAccepted("Another process is starting or ending the federation \"" + name
                        + "\". Try again when it has finished.");
            }
            UnfinishedStart.begin(folder, options.clusterKind());
            ExampleMark.rejectOtherData(folder, example);
            if (example != null) {
                ExampleMark.write(folder, example);
            }
            Files.deleteIfExists(file);
            build(options, camelK.isSet(flags), console);
            Files.deleteIfExists(log);
            Process supervisor = start(name, options, log);
            Thread interrupted = new Thread(supervisor::destroy, "interrupted");
            Runtime.getRuntime().addShutdownHook(interrupted);
            follow(supervisor, log, file, console);
            Runtime.getRuntime().removeShutdownHook(interrupted);
        }
        FederationContext running = FederationContext.read(name, System.getenv());
        awaitClusters(running, options.members(), console);
        console.data("The federation \"" + name + "\" runs ("
                + DisplayFormatter.span(Duration.ofNanos(System.nanoTime() - startNanos))
                + "): " + DisplayFormatter.count(options.members(), "cluster") + ", "
                + DisplayFormatter.count(options.leads(), "lead")
                + ". Context: "
                + file);
        makeCurrent(name, console);
        printConsoleLink(running, console);
        if (options.clusterKind() == ClusterKind.real) {
            console.message(PodAccessHint.hint(running.text("network")));
        }
        console.message(
                example != null
                        ? ExampleWorld.named(example).notice()
                        : "These are example clusters. Their carbon and latency are declared, so readings of them are ignored until you run: "
                                + console.commands().of("set cluster NAME carbon= latency="));
        console.suggestNext(
                example != null ? "report --since 7d" : "publish -f " + ExampleApplication.bookinfo() + " --wait");
        return ExitCode.OK;
    }

    /**
     * Whether a file is locked, and remains so for longer than the background process of a killed {@code up} needs to
     * end.
     */
    private static boolean staysLocked(Path file) throws IOException, InterruptedException {
        long end = System.nanoTime() + LOCK_TIMEOUT.toNanos();
        try (FileChannel channel = FileChannel.open(file, CREATE, WRITE)) {
            while (channel.tryLock() == null) {
                if (System.nanoTime() - end > 0) {
                    return true;
                }
                TimeUnit.MILLISECONDS.sleep(100);
            }
            return false;
        }
    }

    /** Leaves the context of a login. Otherwise the commands that are meant for this federation would change that one. */
    private static void makeCurrent(String name, Console console) {
        LoginStore logins = new LoginStore(System.getenv());
        if (name.equals(FederationContext.DEFAULT_NAME)) {
            logins.current().ifPresent(login -> {
                logins.use(name);
                console.message("Commands go to this federation now. To return to your login: "
                        + console.terminal().program() + " context --use " + login);
            });
        }
    }

    private static void printConsoleLink(FederationContext federation, Console console) {
        LocalGateway.of(federation).ifPresent(gateway -> console.message("Console: " + gateway.link()));
        if (federation.content().has("hub")) {
            console.message("Hub: export KUBECONFIG=" + SuggestedCommandFormatter.shellQuote(federation.text("hub")));
        }
        if (federation.content().has("storeSecret")) {
            console.message("The Secret for data.store: " + federation.text("storeSecret"));
        }
    }

    private static void awaitClusters(FederationContext federation, int members, Console console) {
        try (Spinner spinner = console.spinner("waiting for the clusters")) {
            long ready = ClusterReadinessWaiter.await(federation.bootstrapServers(), members, HEARTBEAT_TIMEOUT);
            if (ready < members) {
                spinner.printLine(
                        "Only " + ready + " of " + members + " clusters are ready yet; the others may follow.");
            }
        } catch (RequestFailed slow) {
            console.message("Kafka answers too slowly to say which clusters are ready. Ask later: "
                    + console.commands().of("get clusters"));
        }
    }

    /**
     * Builds missing programs and images before the federation starts. The build is a separate step, because it is
     * needed only once and must not count towards the time limit of the start.
     */
    private void build(FederationOptions options, boolean withCamelK, Console console) {
        try (Spinner spinner = console.spinner("building")) {
            ExternalToolProvider tools = ExternalToolProvider.ofUser();
            tools.etcd(line -> spinner.printLine("  " + line));
            if (hub || options.clusterKind() == ClusterKind.kube) {
                tools.kubernetes(line -> spinner.printLine("  " + line));
            }
            if (options.clusterKind() == ClusterKind.real) {
                RealClusterImages.build(Distribution.find(), line -> spinner.printLine("  " + line));
            }
            if (data) {
                DataMoveInstaller.buildImages(Distribution.find(), line -> spinner.printLine("  " + line));
            }
            if (istio.layout(flags).isPresent()) {
                IstioImages.build(line -> spinner.printLine("  " + line));
            }
            if (withCamelK) {
                new CamelImages(line -> spinner.printLine("  " + line))
                        .programs()
                        .registry();
            }
        } catch (TestbedException | UncheckedIOException e) {
            throw RequestFailed.notAccepted(LocalErrorHints.of(e).orElse(List.of(String.valueOf(e.getMessage()))));
        }
    }

    private Process start(String name, FederationOptions options, Path log) throws IOException {
        List<String> command = new ArrayList<>();
        if (new File("/usr/bin/setsid").canExecute()) {
            // start a new session, so that Ctrl-C in this terminal does not end the background process that keeps the
            // federation running
            command.add("setsid");
        }
        JvmCommand jvm = JvmCommand.of("-Xmx256m", "-Xss512k");
        String home = System.getProperty("qonnect.home");
        if (home != null) {
            jvm.property("qonnect.home", home);
        }
        command.addAll(jvm.process(
                FederationProcess.class,
                name,
                options.folder().toString(),
                Integer.toString(options.members()),
                Integer.toString(options.leads()),
                options.profile(),
                options.clusterKind().name(),
                Boolean.toString(watchdog),
                Boolean.toString(!noMetrics),
                signals == null ? "" : signals.toAbsolutePath().normalize().toString(),
                Boolean.toString(camelK.isSet(flags)),
                Boolean.toString(!noGateway),
                Boolean.toString(hub),
                Integer.toString(options.streams()),
                Integer.toString(options.servers()),
                Boolean.toString(cloudEstimates),
                Boolean.toString(requireDeclaredLabels),
                // the data of an earlier run that sealed opens only with its keys
                Boolean.toString(sealing || Files.exists(options.keysFile())),
                Boolean.toString(data),
                istio.layout(flags).map(MeshLayout::name).orElse("")));
        return new ProcessBuilder(command)
                .redirectOutput(log.toFile())
                .redirectErrorStream(true)
                .start();
    }

    /**
     * Prints the background process's log until that process signals a successful start by writing {@code file}. Throws
     * if the process exits first or the start times out.
     */
    private void follow(Process supervisor, Path log, Path file, Console console)
            throws IOException, InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        try (BufferedReader lines = Files.newBufferedReader(log);
                Spinner spinner = console.spinner("starting")) {
            while (true) {
                boolean done = Files.exists(file);
                boolean over = supervisor.waitFor(100, TimeUnit.MILLISECONDS);
                String line = lines.readLine();
                while (line != null) {
                    spinner.printLine("  " + line.substring(line.indexOf(' ') + 1));
                    line = lines.readLine();
                    end = System.nanoTime() + TIMEOUT.toNanos();
                }
                if (done) {
                    return;
                }
                if (over || System.nanoTime() - end > 0) {
                    supervisor.destroyForcibly();
                    throw RequestFailed.notAccepted(
                            "The federation could not be started; see " + log + " and the logs beside it.");
                }
            }
        }
    }
}
