package io.qonnect.testbed.command.soak;

import io.qonnect.cli.command.TestbedCommand;
import io.qonnect.cli.console.Console;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.testbed.command.federation.FederationFlags;
import io.qonnect.testbed.command.federation.ReportFileWriter;
import io.qonnect.testbed.command.federation.TemporaryFederation;
import io.qonnect.testbed.soak.FaultKind;
import io.qonnect.testbed.soak.SoakPlan;
import io.qonnect.testbed.soak.SoakRunner;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Injects random faults into a running federation and checks its history. */
@Command(
        footer = {
            "",
            "Examples:",
            "  qonnect soak --minutes 5 --clusters sim",
            "  qonnect soak --minutes 10 --seed 7 --kills lead,broker --report soak.json"
        })
public final class SoakCommand extends TestbedCommand.Soak {
    @Option(
            names = "--minutes",
            paramLabel = "M",
            defaultValue = "5",
            description = "Duration of load and faults; default ${DEFAULT-VALUE}.")
    double minutes;

    @Option(names = "--seed", paramLabel = "N", description = "Seed of everything random; default: a new one.")
    @Nullable
    Long seed;

    @Option(
            names = "--specs-per-second",
            paramLabel = "R",
            defaultValue = "2",
            description = "Operations per second; default ${DEFAULT-VALUE}.")
    double rate;

    @Option(
            names = "--kills",
            paramLabel = "KIND",
            split = ",",
            defaultValue = "lead,streams,agent,broker,cluster,publisher",
            description = "What is killed and paused: ${COMPLETION-CANDIDATES}; all by default.")
    Set<FaultKind> kills = EnumSet.allOf(FaultKind.class);

    @Option(names = "--no-kills", description = "Break nothing.")
    boolean noKills;

    @Option(
            names = "--fault-every",
            paramLabel = "SECONDS",
            defaultValue = "6",
            description = "Mean time between two faults; default ${DEFAULT-VALUE}.")
    double every;

    @Option(names = "--report", paramLabel = "FILE", description = "Write the report there too.")
    @Nullable
    Path report;

    @Mixin
    FederationFlags federation = new FederationFlags();

    @Override
    public Integer call() throws InterruptedException {
        Console console = console();
        if (!(minutes > 0 && minutes <= 1440) || !(rate > 0 && rate <= 1000) || !(every >= 0.1)) {
            throw RequestFailed.usage(
                    "--minutes must be above 0 and at most 1440, --specs-per-second above 0 and at most"
                            + " 1000, --fault-every at least 0.1.");
        }
        ReportFileWriter.check(report);
        SoakPlan plan = new SoakPlan(
                seed == null ? System.currentTimeMillis() % 1_000_000 : seed,
                Duration.ofMillis((long) (minutes * 60_000)),
                rate,
                noKills ? Set.of() : kills,
                Duration.ofMillis((long) (every * 1000)),
                Duration.ofMinutes(3),
                Duration.ofSeconds(10));
        try (TemporaryFederation temporary = TemporaryFederation.startAudited("soak", federation, console)) {
            SoakRunner.Outcome outcome = SoakRunner.soak(
                    temporary.federation(), plan, temporary.folder(), line -> console.message("  " + line));
            String replay = replay(plan, temporary.federation().clusterKind().name());
            Map<String, Object> written = new LinkedHashMap<>(outcome.report());
            written.put("replay", replay);
            console.data(outcome.text());
            console.data("Replay: " + replay);
            ReportFileWriter.write(report, written);
            if (outcome.well()) {
                temporary.deleteFolderOnClose();
            }
            return outcome.well() ? ExitCode.OK : ExitCode.REFUSED;
        }
    }

    /** Returns the command that repeats this run. */
    private String replay(SoakPlan plan, String clusterKind) {
        String kinds = plan.kinds().isEmpty() ? "--no-kills" : "--kills " + plan.kindsText();
        return String.format(
                Locale.ROOT,
                "%s soak --minutes %s --seed %d --clusters %s %s --specs-per-second %s %s --fault-every %s",
                SuggestedCommandFormatter.PROGRAM,
                minutes,
                plan.seed(),
                clusterKind,
                federation.text(),
                rate,
                kinds,
                every);
    }
}
