package io.qonnect.testbed.command.demo;

import io.qonnect.cli.Console;
import io.qonnect.cli.Example;
import io.qonnect.cli.ExitCode;
import io.qonnect.cli.command.LaboratoryCommand;
import io.qonnect.cli.page.SavingsPage;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommands;
import io.qonnect.client.publish.SpecFile;
import io.qonnect.client.text.Texts;
import io.qonnect.kb.application.Application;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.command.demo.sensors.SensorsScenario;
import io.qonnect.testbed.command.federation.CamelKFlag;
import io.qonnect.testbed.command.federation.FederationFaults;
import io.qonnect.testbed.command.federation.FederationFlags;
import io.qonnect.testbed.command.federation.NetworkHint;
import io.qonnect.testbed.command.federation.ReportFile;
import io.qonnect.testbed.command.federation.TemporaryFederation;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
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

/** Runs the demonstration. */
@Command(footer = {"", "Example:", "  qonnect demo --report report.json"})
public final class DemoCommand extends LaboratoryCommand.Demo {
    /** Number of standard clusters, with which each tier has one for every objective. */
    private static final int PAPER = 9;

    @Option(names = "--report", paramLabel = "FILE", description = "Write the report as JSON too.")
    @Nullable
    Path report;

    @Option(
            names = "--keep",
            description = "Serve the console and metrics, and leave the federation running until interrupted.")
    boolean keep;

    @Mixin
    FederationFlags flags = new FederationFlags();

    @Mixin
    CamelKFlag camelK = new CamelKFlag();

    @Override
    public Integer call() throws InterruptedException {
        Console console = console();
        flags.atLeast(flags.areReal() ? 3 : PAPER, 2);
        boolean withCamelK = camelK.isSet(flags);
        ReportFile.check(report);
        return withCamelK ? sensors(console) : bookinfo(console);
    }

    private int sensors(Console console) throws InterruptedException {
        console.say("Starting a federation ...");
        try (TemporaryFederation own =
                TemporaryFederation.start("demo", flags, console, options -> options.withMetrics(keep))) {
            Federation federation = own.federation();
            serveIfKept(console, own);
            federation.real().installCamelK(federation.bootstrapServers(), line -> console.say("  " + line));
            Path examples = Distribution.find().home().resolve("examples/sensors");
            try (SensorsScenario scenario = new SensorsScenario(federation, examples, console::data)) {
                ReportFile.write(report, DemoOutput.report(scenario.run(), true, conditions()));
            }
            console.data("No event was lost.");
            own.dropFolder();
            keepIfWanted(console, own);
            return ExitCode.OK;
        } catch (TestbedException failed) {
            throw RequestFailed.notAccepted("The demonstration failed: " + failed.getMessage());
        }
    }

    private int bookinfo(Console console) throws InterruptedException {
        // with one cluster per tier, a component bound to a tier could not move
        String example = flags.members() < PAPER ? "examples/bookinfo/application-anywhere.yaml" : "examples/bookinfo";
        Application application = SpecFile.read(Distribution.find().home().resolve(example))
                .orElseThrow()
                .application();
        long begun = System.nanoTime();
        console.say("Starting a federation ...");
        try (TemporaryFederation own =
                        TemporaryFederation.start("demo", flags, console, options -> options.withMetrics(keep));
                DemoScenario scenario = new DemoScenario(
                        FederationFaults.target(own.federation()),
                        new FederationFaults(own.federation()),
                        application,
                        flags.areReal()
                                ? new BookinfoUsers(own.federation().real().dns())
                                : Users.NONE,
                        result -> console.data(DemoOutput.step(result)),
                        line -> console.say("           " + line))) {
            serveIfKept(console, own);
            List<StepResult> results = scenario.run();
            console.data("\n" + DemoOutput.table(results));
            scenario.savings()
                    .ifPresent(savings -> console.data("What `qonnect report` says of the seconds since the sun rose:\n"
                            + SavingsPage.text(savings, true)));
            Map<String, Object> conditions = conditions();
            String memory = "";
            if (flags.areReal()) {
                long megabytes = own.federation().real().memory() / 1_000_000;
                conditions.put("memoryMegabytes", megabytes);
                memory = "; " + flags.members() + " clusters, their pods, Kafka and etcd have " + megabytes
                        + " MB in memory";
            }
            console.say("All of it took " + Texts.span(Duration.ofNanos(System.nanoTime() - begun)) + memory + ".");
            ReportFile.write(report, DemoOutput.report(results, scenario.ok(), conditions));
            if (scenario.ok()) {
                own.dropFolder();
            }
            end(console, own, scenario.ok());
            return scenario.ok() ? ExitCode.OK : ExitCode.NOT_ACCEPTED;
        }
    }

    private Map<String, Object> conditions() {
        Map<String, Object> conditions = new LinkedHashMap<>();
        conditions.put("java", Runtime.version().toString());
        conditions.put("cores", Runtime.getRuntime().availableProcessors());
        return conditions;
    }

    /** Starts the gateway before the first step, so that the user can watch the demonstration in the console. */
    private void serveIfKept(Console console, TemporaryFederation own) {
        if (keep) {
            try {
                console.say("Console: "
                        + own.federation().startGateway(Distribution.find()).link());
            } catch (TestbedException failed) {
                throw RequestFailed.notAccepted("The gateway could not be started: " + failed.getMessage());
            }
            console.say("Metrics for Prometheus: "
                    + String.join(" ", own.federation().metricsAddresses().values()));
        }
    }

    private void keepIfWanted(Console console, TemporaryFederation own) throws InterruptedException {
        if (keep) {
            own.federation().gateway().ifPresent(gateway -> console.say("Console: " + gateway.link()));
            console.say("The federation runs until you interrupt this. In another terminal:");
            console.say("  " + SuggestedCommands.PROGRAM + " get components --bootstrap-servers "
                    + own.federation().bootstrapServers());
            if (flags.areReal()) {
                console.say(NetworkHint.hint(own.federation().real().namespace()));
            }
            new CountDownLatch(1).await();
        }
    }

    private void end(Console console, TemporaryFederation own, boolean ok) throws InterruptedException {
        keepIfWanted(console, own);
        if (!ok) {
            throw RequestFailed.notAccepted("Some steps failed; see the lines with \"wrong\" above.");
        }
        console.next("up");
        console.next("publish -f " + Example.bookinfo() + " --wait");
        console.next("explain bookinfo reviews");
    }
}
