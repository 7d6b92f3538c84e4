package io.qonnect.testbed.command.simulate;

import io.qonnect.cli.console.Console;
import io.qonnect.cli.render.Table;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.ScenarioOutcome;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** Implements {@code qonnect simulate} for the scenarios {@code load}, {@code reports} and {@code data}. */
final class ScenarioBatchRunner implements ParallelSeedRunner.Observer<ScenarioOutcome> {
    private final String scenario;
    private final SimulationRequest request;
    private final Console console;
    private final Map<String, Long> times = new TreeMap<>();
    private final Map<String, Long> seeds = new TreeMap<>();
    private long runs;
    private long violations;
    private long defects;

    private ScenarioBatchRunner(String scenario, SimulationRequest request, Console console) {
        this.scenario = scenario;
        this.request = request;
        this.console = console;
    }

    /** Runs the seeds and prints the results. The exit codes are those of {@link SimulationBatchRunner#simulate}. */
    static int simulate(
            String scenario, LongFunction<ScenarioOutcome> simulation, SimulationRequest request, Console console)
            throws InterruptedException {
        console.message("Running the seeds " + request.seeds() + ".");
        ScenarioBatchRunner batch = new ScenarioBatchRunner(scenario, request, console);
        new ParallelSeedRunner<>(request.seeds().from(), request.seeds().to(), simulation, batch)
                .run(request.threads());
        Table table = new Table(List.of("PATH", "TIMES", "SEEDS"));
        batch.times.forEach((path, count) ->
                table.row(List.of(path, String.valueOf(count), String.valueOf(batch.seeds.get(path)))));
        console.raw(table.text());
        console.data(batch.progress());
        return SimulationBatchRunner.code(batch.violations > 0, batch.defects > 0);
    }

    @Override
    public boolean ended(ScenarioOutcome outcome) {
        runs++;
        outcome.counts().forEach((path, count) -> {
            times.merge(path, count, Long::sum);
            seeds.merge(path, 1L, Long::sum);
        });
        if (request.replay()) {
            printReplay(outcome.trace().stream(), console);
        }
        RuntimeException failure = outcome.failure();
        long seed = outcome.seed();
        if (failure instanceof InvariantViolation) {
            violations++;
            console.data("seed " + seed + " after " + outcome.seconds() + " s: Violated: " + failure.getMessage());
        } else if (failure != null) {
            defects++;
            console.data("seed " + seed + ": " + SimulationBatchRunner.describeDefect(failure));
        }
        if (failure != null && !request.replay()) {
            console.data("  replay: " + SuggestedCommandFormatter.PROGRAM + " simulate --scenario " + scenario
                    + " --replay " + seed);
        }
        if (runs % 100 == 0 && runs < request.seeds().count()) {
            console.message(progress());
        }
        return failure == null || !request.stopOnFirst();
    }

    private String progress() {
        return runs + " of " + request.seeds().count() + " seeds: " + violations + " violated, " + defects + " failed.";
    }

    static void printReplay(Stream<String> lines, Console console) {
        lines.forEach(line -> console.data(DisplayFormatter.plain(line)));
    }
}
