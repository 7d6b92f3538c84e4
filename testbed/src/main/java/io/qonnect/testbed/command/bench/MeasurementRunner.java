package io.qonnect.testbed.command.bench;

import io.qonnect.cli.console.Console;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.testbed.bench.BenchmarkTarget;
import io.qonnect.testbed.bench.observe.MeasurementFailedException;
import io.qonnect.testbed.command.federation.FederationFaultInjector;
import io.qonnect.testbed.command.federation.FederationFlags;
import io.qonnect.testbed.command.federation.ReportFileWriter;
import io.qonnect.testbed.command.federation.RunningFederationOptions;
import io.qonnect.testbed.command.federation.TemporaryFederation;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Options shared by all measurements; runs a measurement and prints its report. */
final class MeasurementRunner {
    /** The smallest number of clusters with which each tier (cloud, fog and edge) has one. */
    static final int ALL_TIERS = 3;

    static final String WARM_UP =
            "Upper limit for unmeasured applications that warm up the JVMs, until latency stops falling. Default ${DEFAULT-VALUE}.";

    @Spec(Spec.Target.MIXEE)
    @SuppressWarnings("NullAway.Init") // picocli injects the field before it runs the command
    CommandSpec spec;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    @Option(names = "--report", paramLabel = "FILE", description = "Write the report there too.")
    @Nullable
    Path report;

    @Mixin
    FederationFlags federation = new FederationFlags();

    /** A measurement that needs its own federation, for example to inject faults. */
    interface DedicatedMeasurement {
        Map<String, Object> on(DedicatedFederation own) throws InterruptedException;
    }

    /** A measurement that works on any federation. */
    interface SharedMeasurement {
        Map<String, Object> on(BenchmarkTarget target) throws InterruptedException;
    }

    /** The federation that was started for a measurement. */
    record DedicatedFederation(TemporaryFederation running) {
        BenchmarkTarget target() {
            return FederationFaultInjector.target(running.federation());
        }

        FederationFaultInjector faults() {
            return new FederationFaultInjector(running.federation());
        }
    }

    /**
     * Measures the federation that {@code qonnect up} left running, or starts one with at least the given number of
     * members.
     */
    int runOnAnyFederation(@Nullable String context, String purpose, int members, SharedMeasurement measurement)
            throws InterruptedException {
        ReportFileWriter.check(report);
        Optional<RunningFederation> running = RunningFederation.find(context, System.getenv());
        if (running.isPresent()) {
            checkOptionsMatch(running.get());
            BenchmarkTarget target = running.get().target(members);
            console().message("Measuring the federation that runs.");
            int code = report(measured(() -> measurement.on(target)));
            console().suggestNext("get clusters");
            return code;
        }
        return runOnDedicatedFederation(purpose, members, 1, own -> measurement.on(own.target()));
    }

    /** Starts a federation with at least the given numbers of members and leads, and measures it. */
    int runOnDedicatedFederation(String purpose, int members, int leads, DedicatedMeasurement measurement)
            throws InterruptedException {
        federation.atLeast(members, leads);
        ReportFileWriter.check(report);
        try (TemporaryFederation temporary = TemporaryFederation.start(purpose, federation, console())) {
            Map<String, Object> measured = measured(() -> measurement.on(new DedicatedFederation(temporary)));
            int code = report(measured);
            if (code == ExitCode.OK) {
                temporary.deleteFolderOnClose();
            }
            console().suggestNext("up");
            return code;
        }
    }

    private interface Measurement {
        Map<String, Object> run() throws InterruptedException;
    }

    private static Map<String, Object> measured(Measurement measurement) throws InterruptedException {
        try {
            return measurement.run();
        } catch (MeasurementFailedException failed) {
            throw RequestFailed.notAccepted("The measurement failed: " + failed.getMessage() + ".");
        }
    }

    /** Fails if the user gave an option that contradicts the options of the running federation. */
    void checkOptionsMatch(RunningFederation running) {
        new RunningFederationOptions(running.context())
                .rejectConflicts(spec.commandLine().getParseResult());
    }

    private int report(Map<String, Object> measured) {
        console().raw(DisplayFormatter.json(measured));
        ReportFileWriter.write(report, measured);
        boolean complete = checkZero(measured, "missing", "Not everything was applied in time");
        boolean gone = checkZero(measured, "leftCount", "Not everything was gone in time");
        boolean same = checkZero(measured, "objectsChangedByReplay", "Commands that were given again changed objects");
        boolean harmless = checkZero(measured, "harmed", "Moves harmed runs or requests");
        boolean predictionsMatched = checkZero(measured, "untrue", "Answers did not come true");
        return complete && gone && same && harmless && predictionsMatched ? ExitCode.OK : ExitCode.NOT_ACCEPTED;
    }

    private boolean checkZero(Map<String, Object> measured, String figure, String otherwise) {
        boolean none = ((Number) measured.getOrDefault(figure, 0)).longValue() == 0;
        if (!none) {
            console().message(otherwise + ": " + figure + "=" + measured.get(figure) + ".");
        }
        return none;
    }

    Console console() {
        return Console.of(spec);
    }

    void printLine(String line) {
        console().message("  " + line);
    }
}
