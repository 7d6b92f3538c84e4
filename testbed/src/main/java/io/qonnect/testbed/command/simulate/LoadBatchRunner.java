package io.qonnect.testbed.command.simulate;

import io.qonnect.cli.console.Console;
import io.qonnect.cli.render.Table;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.load.LoadSimulation;
import io.qonnect.testbed.simulation.truth.Scenario;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Implements {@code qonnect simulate --scenario load}. */
final class LoadBatchRunner implements ParallelSeedRunner.Observer<LoadSimulation.Outcome> {
    private final SimulationRequest request;
    private final Console console;
    private final Map<String, Long> times = new TreeMap<>();
    private final Map<String, Long> seeds = new TreeMap<>();
    private long runs;
    private long violations;
    private long defects;

    private LoadBatchRunner(SimulationRequest request, Console console) {
        this.request = request;
        this.console = console;
    }

    /** Runs the seeds and prints the results. The exit codes are those of {@link SimulationBatchRunner#simulate}. */
    static int simulate(SimulationRequest request, Console console) throws InterruptedException {
        console.message("Running the seeds " + request.seeds() + ".");
        LoadBatchRunner batch = new LoadBatchRunner(request, console);
        new ParallelSeedRunner<>(request.seeds().from(), request.seeds().to(), LoadSimulation::run, batch)
                .run(request.threads());
        Table table = new Table(List.of("PATH", "TIMES", "SEEDS"));
        batch.times.forEach((path, count) ->
                table.row(List.of(path, String.valueOf(count), String.valueOf(batch.seeds.get(path)))));
        console.raw(table.text());
        console.data(batch.progress());
        return SimulationBatchRunner.code(batch.violations > 0, batch.defects > 0);
    }

    @Override
    public boolean ended(LoadSimulation.Outcome outcome) {
        runs++;
        outcome.counts().forEach((path, count) -> {
            times.merge(path, count, Long::sum);
            seeds.merge(path, 1L, Long::sum);
        });
        if (request.replay()) {
            printReplay(outcome.scenario(), outcome.trace(), console);
        }
        RuntimeException failure = outcome.failure();
        long seed = outcome.scenario().seed();
        if (failure instanceof InvariantViolation) {
            violations++;
            console.data("seed " + seed + " after " + outcome.seconds() + " s: Violated: " + failure.getMessage());
        } else if (failure != null) {
            defects++;
            console.data("seed " + seed + ": " + SimulationBatchRunner.describeDefect(failure));
        }
        if (failure != null && !request.replay()) {
            console.data(
                    "  replay: " + SuggestedCommandFormatter.PROGRAM + " simulate --scenario load --replay " + seed);
        }
        if (runs % 100 == 0 && runs < request.seeds().count()) {
            console.message(progress());
        }
        return failure == null || !request.stopOnFirst();
    }

    /** Prints the clusters and applications of a run, and its events. */
    static void printReplay(Scenario scenario, List<String> trace, Console console) {
        scenario.clusters().forEach(cluster -> console.data(cluster.toString()));
        scenario.applications().forEach(application -> console.data(application.toString()));
        trace.forEach(line -> console.data("  " + DisplayFormatter.plain(line)));
    }

    private String progress() {
        return runs + " of " + request.seeds().count() + " seeds: " + violations + " violated, " + defects + " failed.";
    }
}
