package io.qonnect.testbed.command.simulate;

import io.qonnect.cli.console.Console;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.testbed.mutant.Mutant;
import io.qonnect.testbed.mutant.MutantDefinitionReader;
import io.qonnect.testbed.mutant.MutantSearch;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * Runs each mutant (a variant of the product with a deliberate bug) through the simulation until a seed detects it, and
 * reports the violated invariant.
 */
final class MutationTestRunner {
    private MutationTestRunner() {}

    /**
     * Runs the named mutants, or all of them if no name is given. The table goes to standard output, progress and
     * findings to standard error.
     *
     * @return 0 if every planted bug is detected, 1 if one goes undetected, 2 if a name is unknown
     */
    static int run(List<String> names, SeedRange seeds, Console console) {
        List<Mutant> all = MutantDefinitionReader.read();
        TreeSet<String> unknown = new TreeSet<>(names);
        all.forEach(m -> unknown.remove(m.name()));
        if (!unknown.isEmpty()) {
            console.message("There is no mutant named " + String.join(", ", unknown) + ". There are: "
                    + String.join(", ", all.stream().map(Mutant::name).toList()) + ".");
            return ExitCode.USAGE;
        }
        List<Mutant> wanted = all.stream()
                .filter(m -> names.isEmpty() || names.contains(m.name()))
                .toList();
        MutantSearch search = new MutantSearch();
        int survivors = 0;
        console.data(row("MUTANT", "FOUND BY", "SEED", "TRIED", "BREAKS"));
        for (Mutant mutant : wanted) {
            console.message((wanted.indexOf(mutant) + 1) + "/" + wanted.size() + " " + mutant.name());
            Optional<MutantSearch.Detection> caught =
                    search.findDetectingSeed(mutant, LongStream.rangeClosed(seeds.from(), seeds.to()));
            survivors += caught.isEmpty() ? 1 : 0;
            caught.ifPresent(c ->
                    console.message("    seed " + c.seed() + ": " + c.finding().text()));
            console.data(row(
                    mutant.name(),
                    caught.map(c -> c.finding().by()).orElse("SURVIVES"),
                    caught.map(c -> Long.toString(c.seed())).orElse("-"),
                    caught.map(c -> Integer.toString(c.tried())).orElse(Long.toString(seeds.to() - seeds.from() + 1)),
                    mutant.breaks()));
        }
        console.data((wanted.size() - survivors) + " of " + wanted.size() + " mutants found.");
        return survivors == 0 ? ExitCode.OK : ExitCode.REFUSED;
    }

    private static String row(String mutant, String by, String seed, String tried, String breaks) {
        return String.format(Locale.ROOT, "%-32s %-12s %6s %6s  %s", mutant, by, seed, tried, breaks);
    }
}
