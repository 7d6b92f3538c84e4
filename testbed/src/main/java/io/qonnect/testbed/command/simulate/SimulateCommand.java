package io.qonnect.testbed.command.simulate;

import io.qonnect.cli.command.TestbedCommand;
import io.qonnect.cli.console.Console;
import io.qonnect.client.RequestFailed;
import io.qonnect.testbed.command.federation.ReportFileWriter;
import io.qonnect.testbed.simulation.data.DataSimulation;
import io.qonnect.testbed.simulation.fit.FitSimulation;
import io.qonnect.testbed.simulation.jobs.JobSimulation;
import io.qonnect.testbed.simulation.load.LoadSimulation;
import io.qonnect.testbed.simulation.reports.FalseReportSimulation;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Implements {@code qonnect simulate}, which checks QONNECT's invariants in simulated runs with random faults. A seed
 * determines each run, so a failure can be replayed.
 */
@Command(
        footer = {
            "",
            "Examples:",
            "  qonnect simulate --seeds 1..300",
            "  qonnect simulate --seeds 1..100000 --stop-on-first --report seeds.jsonl",
            "  qonnect simulate --seeds random:1000",
            "  qonnect simulate --replay 26",
            "  qonnect simulate --mutants",
            "  qonnect simulate --scenario spread --seeds random:1000",
            "  qonnect simulate --scenario load --seeds random:1000",
            "  qonnect simulate --scenario week"
        })
public final class SimulateCommand extends TestbedCommand.Simulate {
    private static final int MAX_THREADS = 256;
    private static final int MUTANT_SEEDS = 600;

    enum Kind {
        faults,
        spread,
        load,
        reports,
        data,
        fit,
        jobs,
        week
    }

    @Option(
            names = "--scenario",
            paramLabel = "NAME",
            defaultValue = "faults",
            description = "What to simulate. faults (the default): processes and networks fail."
                    + " spread: the same faults, with components in several clusters and versions in waves."
                    + " load: power and prices respond to load."
                    + " reports: an agent lies to attract Secrets."
                    + " data: components move with their data, while every step fails."
                    + " fit: clusters with different nodes fail while room is short."
                    + " jobs: Jobs wait for clean hours, while leads, Streams and forecasts are lost."
                    + " week: report is compared with an independent ledger, for the seeds 1..20 by default.")
    Kind scenario = Kind.faults;

    @Option(
            names = "--seeds",
            paramLabel = "FROM..TO",
            converter = SeedRange.Converter.class,
            description = "Seeds to run, or random:COUNT for that many from a random start; default 1..100.")
    @Nullable
    SeedRange seeds;

    @Option(
            names = "--replay",
            paramLabel = "SEED",
            description = "Run one seed, and show its random settings and last events.")
    @Nullable
    Long replay;

    @Option(
            names = "--size",
            paramLabel = "SIZE",
            defaultValue = "small",
            description =
                    "${COMPLETION-CANDIDATES}: how many leads, clusters and applications are drawn; small by default.")
    SimulationSize size = SimulationSize.small;

    @Option(
            names = "--mutants",
            arity = "0..*",
            paramLabel = "NAME",
            description =
                    "Plant known bugs into the cores, one at a time (all, or those named), and say which seed finds each;"
                            + " 600 seeds each when no range is given. Exit code 1: one is not found.")
    @Nullable
    List<String> mutants;

    @Option(
            names = "--threads",
            paramLabel = "N",
            description = "Number of parallel runs; default: the number of cores.")
    @Nullable
    Integer threads;

    @Option(
            names = "--report",
            paramLabel = "FILE",
            description = "Write one line of JSON per seed: its settings, its hash and the paths it reached.")
    @Nullable
    Path report;

    @Option(names = "--stop-on-first", description = "Start no further run once one has failed.")
    boolean stopOnFirst;

    @Override
    public Integer call() throws InterruptedException {
        Console console = console();
        SimulationRequest request = wanted();
        ReportFileWriter.check(report);
        if (scenario == Kind.spread && (mutants != null || size != SimulationSize.small)) {
            throw RequestFailed.usage(
                    "--scenario spread takes no --mutants or --size. A planted bug names its own scenario.");
        }
        if (scenario != Kind.faults
                && scenario != Kind.spread
                && (mutants != null || report != null || size != SimulationSize.small)) {
            throw RequestFailed.usage("--scenario " + scenario
                    + " takes no --mutants, --report or --size. A planted bug names its own scenario.");
        }
        if (mutants == null) {
            return switch (scenario) {
                case faults -> SimulationBatchRunner.simulate(request, console);
                case spread -> SimulationBatchRunner.simulateSpread(request, console);
                case load -> ScenarioBatchRunner.simulate(scenario.name(), LoadSimulation::run, request, console);
                case reports ->
                    ScenarioBatchRunner.simulate(scenario.name(), FalseReportSimulation::run, request, console);
                case data -> ScenarioBatchRunner.simulate(scenario.name(), DataSimulation::run, request, console);
                case fit -> ScenarioBatchRunner.simulate(scenario.name(), FitSimulation::run, request, console);
                case jobs -> ScenarioBatchRunner.simulate(scenario.name(), JobSimulation::run, request, console);
                case week -> WeekBatchRunner.simulate(request, console);
            };
        }
        if (replay != null || report != null) {
            throw RequestFailed.usage("--mutants prints a table; leave out --replay and --report.");
        }
        SeedRange range = seeds == null ? new SeedRange(1, MUTANT_SEEDS) : seeds;
        return MutationTestRunner.run(mutants, range, console);
    }

    private SimulationRequest wanted() {
        int parallelism = threads == null ? Runtime.getRuntime().availableProcessors() : threads;
        if (parallelism < 1 || parallelism > MAX_THREADS) {
            throw RequestFailed.usage("--threads is " + parallelism + "; it must be from 1 to " + MAX_THREADS + ".");
        }
        if (replay == null) {
            return new SimulationRequest(
                    seeds == null ? new SeedRange(1, scenario == Kind.week ? 20 : 100) : seeds,
                    size,
                    false,
                    parallelism,
                    report,
                    stopOnFirst);
        }
        if (seeds != null) {
            throw RequestFailed.usage("--replay runs one seed alone; leave out --seeds.");
        }
        if (replay < 0) {
            throw RequestFailed.usage("--replay is " + replay + "; a seed is 0 or above.");
        }
        return new SimulationRequest(new SeedRange(replay, replay), size, true, 1, report, stopOnFirst);
    }
}
