package io.qonnect.testbed.command.simulate;

import io.qonnect.cli.console.Console;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.render.Table;
import io.qonnect.testbed.simulation.load.WeekSimulation;
import io.qonnect.testbed.simulation.truth.Amounts;
import io.qonnect.testbed.simulation.truth.Goal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Implements {@code qonnect simulate --scenario week}. */
final class WeekBatchRunner {
    private static final List<ToDoubleFunction<Amounts>> QUANTITIES =
            List.of(Amounts::euros, Amounts::kilowattHours, Amounts::grams, Amounts::gigabytes);

    private WeekBatchRunner() {}

    /** Runs the seeds and prints the results. Returns 0 if {@code report} agrees with the ledger in every week, else 1. */
    static int simulate(SimulationRequest request, Console console) throws InterruptedException {
        Map<Long, WeekSimulation.Outcome> weeks = new TreeMap<>();
        new ParallelSeedRunner<WeekSimulation.Outcome>(
                        request.seeds().from(), request.seeds().to(), WeekSimulation::run, week -> {
                            weeks.put(week.scenario().seed(), week);
                            console.message(
                                    weeks.size() + " of " + request.seeds().count() + " weeks");
                            if (request.replay()) {
                                ScenarioBatchRunner.printReplay(
                                        Stream.concat(week.scenario().describe(), week.trace().stream()), console);
                                week.accounts().forEach(account -> console.data(account.toString()));
                            }
                            return week.agrees() || !request.stopOnFirst();
                        })
                .run(request.threads());
        console.data(
                "The largest error of report for any application, and the least that any has truly saved against staying:");
        Table table =
                new Table(List.of("SEED", "CLUSTERS", "MOVES", "MONEY", "ENERGY", "CARBON", "TRAFFIC", "LEAST SAVED"));
        weeks.values().forEach(week -> table.row(row(week)));
        console.raw(table.text());
        printSavings(
                weeks.values().stream()
                        .flatMap(week -> week.accounts().stream())
                        .toList(),
                console);
        long agreeing =
                weeks.values().stream().filter(WeekSimulation.Outcome::agrees).count();
        console.data(agreeing + " of " + weeks.size() + " weeks agree with the ledger within "
                + percent(WeekSimulation.TOLERANCE) + ".");
        return agreeing == weeks.size() ? ExitCode.OK : ExitCode.REFUSED;
    }

    private static List<String> row(WeekSimulation.Outcome week) {
        List<String> row = new ArrayList<>(List.of(
                String.valueOf(week.scenario().seed()),
                String.valueOf(week.scenario().clusters().size()),
                String.valueOf(week.moves())));
        QUANTITIES.forEach(quantity -> row.add(percent(week.error(quantity))));
        row.add(percent(week.accounts().stream()
                .mapToDouble(WeekSimulation.Account::saving)
                .min()
                .orElseThrow()));
        return row;
    }

    private static void printSavings(List<WeekSimulation.Account> accounts, Console console) {
        for (Goal goal : Goal.values()) {
            double[] savings = accounts.stream()
                    .filter(account -> account.goal() == goal)
                    .mapToDouble(WeekSimulation.Account::saving)
                    .sorted()
                    .toArray();
            if (savings.length > 0) {
                console.data("Following " + goal + " saved " + percent(WeekSimulation.saving(accounts, goal))
                        + " in sum; the worst of " + savings.length + " applications saved " + percent(savings[0])
                        + ".");
            }
        }
    }

    private static String percent(double share) {
        return String.format(Locale.ROOT, "%.2f %%", 100 * share);
    }
}
