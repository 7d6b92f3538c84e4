package io.qonnect.testbed.command.demo;

import io.qonnect.cli.command.TestbedCommand;
import io.qonnect.cli.console.Console;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.changes.input.ApplicationFileReader;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.Application;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.command.demo.sensors.SensorsScenario;
import io.qonnect.testbed.command.federation.CamelKFlag;
import io.qonnect.testbed.command.federation.FederationFaultInjector;
import io.qonnect.testbed.command.federation.FederationFlags;
import io.qonnect.testbed.command.federation.IstioFlag;
import io.qonnect.testbed.command.federation.PodAccessHint;
import io.qonnect.testbed.command.federation.ReportFileWriter;
import io.qonnect.testbed.command.federation.TemporaryFederation;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.IstioMesh;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Implements {@code qonnect demo}, which starts a temporary federation and shows how an example application moves
 * between its clusters.
 */
@Command(footer = {"", "Example:", "  qonnect demo --report report.json"})
public final class DemoCommand extends TestbedCommand.Demo {
    /**
     * Number of clusters in the standard testbed. Each of the three tiers (cloud, fog, edge) then has three clusters:
     * one that is best in energy, one in cost and one in performance.
     */
    private static final int STANDARD_CLUSTER_COUNT = 9;

    @Option(names = "--report", paramLabel = "FILE", description = "Write the report as JSON too.")
    @Nullable
    Path report;

    @Option(
            names = "--keep",
            description = "Serve the console and metrics, and leave the federation running until interrupted.")
    boolean keep;

    @Option(
            names = {"-v", "--verbose"},
            description =
                    "Show each process that starts, every wait, the reason of every component, and a table of the steps.")
    boolean verbose;

    @Mixin
    FederationFlags flags = new FederationFlags();

    @Mixin
    CamelKFlag camelK = new CamelKFlag();

    @Mixin
    IstioFlag istio = new IstioFlag();

    @Override
    public Integer call() throws InterruptedException {
        Console console = console();
        flags.atLeast(flags.hasRealClusters() ? 3 : STANDARD_CLUSTER_COUNT, 2);
        boolean withCamelK = camelK.isSet(flags);
        if (istio.layout(flags).isPresent() && withCamelK) {
            throw RequestFailed.usage("--istio and --camel-k are two demonstrations. Give one of them.");
        }
        ReportFileWriter.check(report);
        return withCamelK ? sensors(console) : bookinfo(console);
    }

    private int sensors(Console console) throws InterruptedException {
        console.message("Starting a federation ...");
        try (TemporaryFederation temporary =
                TemporaryFederation.start("demo", flags, console, options -> options.withMetrics(keep), verbose)) {
            Federation federation = temporary.federation();
            serveIfKept(console, temporary);
            federation.real().installCamelK(federation.bootstrapServers(), line -> console.message("  " + line));
            Path examples = Distribution.find().home().resolve("examples/sensors");
            try (SensorsScenario scenario =
                    new SensorsScenario(federation, examples, line -> console.data(DemoOutputFormatter.fit(line)))) {
                ReportFileWriter.write(report, DemoOutputFormatter.report(scenario.run(), true, conditions()));
            }
            console.data("No event was lost.");
            temporary.deleteFolderOnClose();
            keepIfWanted(console, temporary);
            return ExitCode.OK;
        } catch (TestbedException failed) {
            throw RequestFailed.notAccepted("The demonstration failed: " + failed.getMessage());
        }
    }

    private int bookinfo(Console console) throws InterruptedException {
        // The standard example binds components to a tier (cloud, fog or edge). In a small federation a tier may have
        // only one cluster, which leaves nowhere to move, so use the example that allows any tier.
        String example = istio.layout(flags).isPresent()
                ? "examples/istio"
                : flags.members() < STANDARD_CLUSTER_COUNT
                        ? "examples/bookinfo/application-anywhere.yaml"
                        : "examples/bookinfo";
        Application application = ApplicationFileReader.read(
                        Distribution.find().home().resolve(example))
                .orElseThrow()
                .application();
        long startNanos = System.nanoTime();
        DemoNarrator narrator = new DemoNarrator(console, verbose);
        console.message(
                DemoOutputFormatter.fit(
                        "Starting " + flags.members()
                                + " clusters in cloud, fog and edge, with Kafka, etcd and QONNECT. Their watts and prices are example values ..."));
        try (TemporaryFederation temporary = TemporaryFederation.start(
                        "demo", flags, console, options -> options.withMetrics(keep), verbose);
                DemoScenario scenario = new DemoScenario(
                        FederationFaultInjector.target(temporary.federation()),
                        new FederationFaultInjector(temporary.federation()),
                        application,
                        prepareUsers(temporary.federation(), console),
                        narrator)) {
            serveIfKept(console, temporary);
            List<StepResult> results = narrator.narrate(scenario);
            if (verbose) {
                console.data(DemoOutputFormatter.table(results));
            }
            scenario.carbonRates().map(DemoOutputFormatter::carbon).ifPresent(console::data);
            Map<String, Object> conditions = conditions();
            String memory = "";
            if (flags.hasRealClusters()) {
                long megabytes = temporary.federation().real().memory() / 1_000_000;
                conditions.put("memoryMegabytes", megabytes);
                memory = "; " + flags.members() + " clusters, their pods, Kafka and etcd have " + megabytes
                        + " MB in memory";
            }
            console.message(DemoOutputFormatter.fit("All of it took "
                    + DisplayFormatter.span(Duration.ofNanos(System.nanoTime() - startNanos)) + memory + "."));
            ReportFileWriter.write(report, DemoOutputFormatter.report(results, scenario.ok(), conditions));
            if (scenario.ok()) {
                temporary.deleteFolderOnClose();
            }
            end(console, temporary, scenario.ok());
            return scenario.ok() ? ExitCode.OK : ExitCode.NOT_ACCEPTED;
        }
    }

    /** Returns the users of the product page. With {@code --istio}, first installs the mesh through whose gateway they come. */
    private SimulatedUsers prepareUsers(Federation federation, Console console) {
        if (!flags.hasRealClusters()) {
            return SimulatedUsers.NONE;
        }
        try {
            return istio.layout(flags)
                    .map(layout -> IstioMesh.install(federation, layout, line -> console.message("  " + line)))
                    .map(BookinfoTrafficGenerator::throughGateway)
                    .orElseGet(() ->
                            BookinfoTrafficGenerator.byName(federation.real().dns()));
        } catch (TestbedException failed) {
            throw RequestFailed.notAccepted("Istio could not be installed: " + failed.getMessage());
        }
    }

    private Map<String, Object> conditions() {
        Map<String, Object> conditions = new LinkedHashMap<>();
        conditions.put("java", Runtime.version().toString());
        conditions.put("cores", Runtime.getRuntime().availableProcessors());
        return conditions;
    }

    /**
     * Starts the web console and prints its URL, if {@code --keep} was given. Called before the first step, so that the
     * user can watch the demonstration in a browser.
     */
    private void serveIfKept(Console console, TemporaryFederation temporary) {
        if (keep) {
            try {
                console.message("Console: "
                        + temporary
                                .federation()
                                .startGateway(Distribution.find())
                                .link());
            } catch (TestbedException failed) {
                throw RequestFailed.notAccepted("The gateway could not be started: " + failed.getMessage());
            }
            console.message("Metrics for Prometheus: "
                    + String.join(" ", temporary.federation().metricsAddresses().values()));
        }
    }

    private void keepIfWanted(Console console, TemporaryFederation temporary) throws InterruptedException {
        if (keep) {
            temporary.federation().gateway().ifPresent(gateway -> console.message("Console: " + gateway.link()));
            console.message("The federation runs until you interrupt this. In another terminal:");
            console.message("  " + SuggestedCommandFormatter.PROGRAM + " get components --bootstrap-servers "
                    + temporary.federation().bootstrapServers());
            if (flags.hasRealClusters()) {
                console.message(PodAccessHint.hint(temporary.federation().real().namespace()));
            }
            new CountDownLatch(1).await();
        }
    }

    private void end(Console console, TemporaryFederation temporary, boolean ok) throws InterruptedException {
        keepIfWanted(console, temporary);
        if (!ok) {
            throw RequestFailed.notAccepted("Some steps failed; see the lines with \"wrong\" above.");
        }
        console.suggestNext("up --example regions");
    }
}
