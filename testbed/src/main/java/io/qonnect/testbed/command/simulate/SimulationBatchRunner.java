package io.qonnect.testbed.command.simulate;

import io.qonnect.cli.console.Console;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.render.Table;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.testbed.simulation.CoverageTargets;
import io.qonnect.testbed.simulation.SimulationOptions;
import io.qonnect.testbed.simulation.SimulationOutcome;
import io.qonnect.testbed.simulation.SimulationSizeLimits;
import io.qonnect.testbed.simulation.federation.Simulation;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;

/**
 * Implements {@code qonnect simulate}: runs the seeds, prints the progress on standard error and the results on
 * standard output.
 */
final class SimulationBatchRunner {
    private static final int TRACE_LINES = 300;
    private static final long PROGRESS_INTERVAL_NANOS = 10_000_000_000L;

    /**
     * A way to draw runs.
     *
     * @param flags the flags that a replay needs besides the seed
     * @param paths the rare paths that the summary counts
     */
    private record Scenario(LongFunction<SimulationOptions> options, String flags, List<String> paths) {}

    private SimulationBatchRunner() {}

    /**
     * Runs the simulation and prints the results.
     *
     * @return 0 if every invariant holds, 1 if one is violated, 5 if the simulation itself failed
     */
    static int simulate(SimulationRequest request, Console console) throws InterruptedException {
        SimulationSizeLimits size = SimulationSizeLimits.valueOf(request.size().name());
        return simulate(
                new Scenario(
                        seed -> SimulationOptions.draw(seed, size),
                        size == SimulationSizeLimits.small ? "" : " --size " + size,
                        CoverageTargets.NAMES),
                request,
                console);
    }

    /** Runs the scenario {@code spread}, and returns the same exit codes. */
    static int simulateSpread(SimulationRequest request, Console console) throws InterruptedException {
        return simulate(
                new Scenario(SimulationOptions::drawSpread, " --scenario spread", CoverageTargets.SPREAD),
                request,
                console);
    }

    private static int simulate(Scenario scenario, SimulationRequest request, Console console)
            throws InterruptedException {
        try (SeedReportWriter report = new SeedReportWriter(request.report())) {
            if (request.replay()) {
                SimulationOutcome outcome = Simulation.replay(
                        scenario.options().apply(request.seeds().from()), TRACE_LINES);
                report.add(outcome);
                return printReplay(outcome, console);
            }
            console.message("Running the seeds " + request.seeds() + ".");
            SimulationBatchObserver run = new SimulationBatchObserver(request, scenario, console, report);
            new ParallelSeedRunner<>(
                            request.seeds().from(),
                            request.seeds().to(),
                            seed -> Simulation.run(scenario.options().apply(seed)),
                            run)
                    .run(request.threads());
            return run.summary();
        }
    }

    private static int printReplay(SimulationOutcome outcome, Console console) {
        console.data(
                "seed " + outcome.options().seed() + ": " + outcome.options().text());
        console.data("The last " + outcome.trace().size() + " trace lines, in simulated time:");
        outcome.trace().forEach(line -> console.data("  " + DisplayFormatter.plain(line)));
        console.data(describeOutcome(outcome));
        console.data(outcome.events() + " events, hash " + Long.toHexString(outcome.hash()) + ".");
        return code(outcome.violation() != null, outcome.defect() != null);
    }

    static int code(boolean violated, boolean defective) {
        return violated ? ExitCode.REFUSED : defective ? ExitCode.INTERNAL : ExitCode.OK;
    }

    static String describeDefect(RuntimeException defect) {
        StringWriter where = new StringWriter();
        defect.printStackTrace(new PrintWriter(where));
        return "The simulation itself failed: " + where;
    }

    /** Describes how a run ended. */
    private static String describeOutcome(SimulationOutcome outcome) {
        if (outcome.violation() != null) {
            return "Violated: "
                    + DisplayFormatter.plain(String.valueOf(outcome.violation().getMessage()));
        }
        if (outcome.defect() != null) {
            return describeDefect(outcome.defect());
        }
        return "Every invariant holds; all components were placed "
                + (outcome.converged() == null
                        ? "at the end"
                        : DisplayFormatter.span(outcome.converged()) + " after the last wish")
                + ".";
    }

    /** Observes a series of simulation runs: collects totals, prints progress and failures. */
    private static final class SimulationBatchObserver implements ParallelSeedRunner.Observer<SimulationOutcome> {
        private final SimulationRequest request;
        private final Scenario scenario;
        private final Console console;
        private final SeedReportWriter report;
        private final SimulationBatchTotals totals = new SimulationBatchTotals();
        private final long startNanos = System.nanoTime();
        private long lastProgressNanos = startNanos;

        private SimulationBatchObserver(
                SimulationRequest request, Scenario scenario, Console console, SeedReportWriter report) {
            this.request = request;
            this.scenario = scenario;
            this.console = console;
            this.report = report;
        }

        @Override
        public boolean ended(SimulationOutcome outcome) {
            totals.add(outcome);
            report.add(outcome);
            if (!outcome.holds()) {
                long seed = outcome.options().seed();
                console.data("seed " + seed + ": " + describeOutcome(outcome));
                console.data("  " + outcome.options().text());
                console.data("  replay: " + SuggestedCommandFormatter.PROGRAM + " simulate --replay " + seed
                        + scenario.flags());
            }
            long now = System.nanoTime();
            if (now - lastProgressNanos >= PROGRESS_INTERVAL_NANOS) {
                lastProgressNanos = now;
                console.message(progress());
            }
            return outcome.holds() || !request.stopOnFirst();
        }

        private String progress() {
            double seconds = (System.nanoTime() - startNanos) / 1e9;
            return String.format(
                    Locale.ROOT,
                    "%d of %d seeds: %.1f simulated hours in %.0f s (%.3f per second), %.1f million events; %d violated, %d failed",
                    totals.runs(),
                    request.seeds().count(),
                    totals.simulatedHours(),
                    seconds,
                    totals.simulatedHours() / seconds,
                    totals.events() / 1e6,
                    totals.violations(),
                    totals.defects());
        }

        private int summary() {
            Table table = new Table(List.of("PATH", "TIMES", "SEEDS"));
            for (String path : scenario.paths()) {
                SimulationBatchTotals.PathCoverage reached = totals.reached(path);
                table.row(List.of(path, String.valueOf(reached.times()), String.valueOf(reached.seeds())));
            }
            console.raw(table.text());
            List<String> never = totals.unreached(scenario.paths());
            if (!never.isEmpty()) {
                console.data(
                        "Never reached: " + String.join(", ", never) + ". These paths are untested; run more seeds.");
            }
            console.data(progress() + ".");
            if (totals.slowestSeed() >= 0) {
                console.data("The slowest to converge was seed " + totals.slowestSeed() + ": "
                        + DisplayFormatter.span(totals.slowest()) + " after the last wish.");
            }
            return code(totals.violations() > 0, totals.defects() > 0);
        }
    }
}
