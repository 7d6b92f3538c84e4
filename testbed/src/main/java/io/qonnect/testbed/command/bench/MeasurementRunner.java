package io.qonnect.testbed.command.bench;

import io.qonnect.cli.Console;
import io.qonnect.cli.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.text.Texts;
import io.qonnect.testbed.bench.Target;
import io.qonnect.testbed.bench.observe.NotMeasured;
import io.qonnect.testbed.command.federation.FederationFaults;
import io.qonnect.testbed.command.federation.FederationFlags;
import io.qonnect.testbed.command.federation.ReportFile;
import io.qonnect.testbed.command.federation.RunningOptions;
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
    /** Minimum number of members with which every tier has a cluster, as applications of all tiers need. */
    static final int ALL_TIERS = 3;

    static final String WARM_UP =
            "Upper limit for unmeasured applications that warm up the JVMs, until latency stops falling. Default ${DEFAULT-VALUE}.";

    @Spec(Spec.Target.MIXEE)
    @SuppressWarnings("NullAway.Init") // picocli sets it before it calls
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
    interface OnOwn {
        Map<String, Object> on(Own own) throws InterruptedException;
    }

    /** A measurement that works on any federation. */
    interface OnAny {
        Map<String, Object> on(Target target) throws InterruptedException;
    }

    /** The federation that was started for a measurement. */
    record Own(TemporaryFederation running) {
        Target target() {
            return FederationFaults.target(running.federation());
        }

        FederationFaults faults() {
            return new FederationFaults(running.federation());
        }
    }

    /**
     * Measures the federation that {@code up} left running, or starts one with at least the given number of members.
     */
    int onAny(@Nullable String context, String purpose, int members, OnAny measurement) throws InterruptedException {
        ReportFile.check(report);
        Optional<RunningFederation> running = RunningFederation.find(context, System.getenv());
        if (running.isPresent()) {
            fits(running.get());
            Target target = running.get().target(members);
            console().say("Measuring the federation that runs.");
            int code = report(measured(() -> measurement.on(target)));
            console().next("get clusters");
            return code;
        }
        return onOwn(purpose, members, 1, own -> measurement.on(own.target()));
    }

    /** Starts a federation with at least the given numbers of members and leads, and measures it. */
    int onOwn(String purpose, int members, int leads, OnOwn measurement) throws InterruptedException {
        federation.atLeast(members, leads);
        ReportFile.check(report);
        try (TemporaryFederation own = TemporaryFederation.start(purpose, federation, console())) {
            Map<String, Object> measured = measured(() -> measurement.on(new Own(own)));
            own.dropFolder();
            int code = report(measured);
            console().next("up");
            return code;
        }
    }

    private interface Measurement {
        Map<String, Object> run() throws InterruptedException;
    }

    private static Map<String, Object> measured(Measurement measurement) throws InterruptedException {
        try {
            return measurement.run();
        } catch (NotMeasured failed) {
            throw RequestFailed.notAccepted("The measurement failed: " + failed.getMessage() + ".");
        }
    }

    /** Refuses options that contradict those of the running federation. */
    void fits(RunningFederation running) {
        new RunningOptions(running.context()).refuseOthers(spec.commandLine().getParseResult());
    }

    private int report(Map<String, Object> measured) {
        console().raw(Texts.json(measured));
        ReportFile.write(report, measured);
        boolean complete = none(measured, "missing", "Not everything was applied in time");
        boolean gone = none(measured, "leftCount", "Not everything was gone in time");
        boolean same = none(measured, "objectsChangedByReplay", "Commands that were given again changed objects");
        boolean harmless = none(measured, "harmed", "Moves harmed runs or requests");
        boolean foretold = none(measured, "untrue", "Answers did not come true");
        return complete && gone && same && harmless && foretold ? ExitCode.OK : ExitCode.NOT_ACCEPTED;
    }

    private boolean none(Map<String, Object> measured, String figure, String otherwise) {
        boolean none = ((Number) measured.getOrDefault(figure, 0)).longValue() == 0;
        if (!none) {
            console().say(otherwise + ": " + figure + "=" + measured.get(figure) + ".");
        }
        return none;
    }

    Console console() {
        return Console.of(spec);
    }

    void say(String line) {
        console().say("  " + line);
    }
}
