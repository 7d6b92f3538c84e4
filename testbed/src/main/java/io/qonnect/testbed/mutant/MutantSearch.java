package io.qonnect.testbed.mutant;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Searches for a random seed with which the simulation detects a deliberately planted bug, a {@link Mutant}. Seeds that
 * also fail without the bug are skipped, because they prove nothing.
 */
public final class MutantSearch {
    /** The seed whose run exposed the planted bug, the number of seeds tried, and the failure of that run. */
    public record Detection(long seed, int tried, SimulationFinding finding) {}

    private final ProjectSources sources = ProjectSources.ofWorkingTree();
    private final MutantCompiler compiler = new MutantCompiler();
    private final BiFunction<Detector, Map<String, byte[]>, SeedRunner> simulations;
    private final Map<Detector, SeedRunner> unchanged = new EnumMap<>(Detector.class);

    /**
     * Caches for each seed whether the unchanged code passes. Only seeds that failed with a mutant are run on the
     * unchanged code.
     */
    private final Map<Run, Boolean> unmutatedResults = new HashMap<>();

    private record Run(Detector scenario, long seed) {}

    public MutantSearch() {
        this((scenario, changed) -> new MutantClassLoader(changed).simulation(scenario));
    }

    /**
     * Creates a search with a custom simulation.
     *
     * @param simulations creates the simulation for changed classes; an empty map gives the simulation of the unchanged
     *     code
     */
    MutantSearch(BiFunction<Detector, Map<String, byte[]>, SeedRunner> simulations) {
        this.simulations = simulations;
    }

    /**
     * Compiles a mutant and returns its changed classes. Throws {@link IllegalStateException} when a patch does not fit
     * or does not compile.
     */
    public Map<String, byte[]> compile(Mutant mutant) {
        return compiler.compile(mutant.apply(sources));
    }

    /** Runs the simulation with the planted bug for each seed until a run exposes the bug; empty if none does. */
    public Optional<Detection> findDetectingSeed(Mutant mutant, LongStream seeds) {
        return findDetectingSeed(mutant, seeds, any -> true);
    }

    /** Like {@link #findDetectingSeed(Mutant, LongStream)}, but goes on after a run that ends with another finding than the wanted one. */
    Optional<Detection> findDetectingSeed(Mutant mutant, LongStream seeds, Predicate<SimulationFinding> wanted) {
        SeedRunner simulation = simulations.apply(mutant.scenario(), compile(mutant));
        int tried = 0;
        for (long seed : (Iterable<Long>) seeds::iterator) {
            tried++;
            Optional<SimulationFinding> found = simulation.run(seed).filter(wanted);
            if (found.isPresent() && passesUnmutated(mutant.scenario(), seed)) {
                return Optional.of(new Detection(seed, tried, found.get()));
            }
        }
        return Optional.empty();
    }

    /**
     * Whether the unchanged code passes the seed. Called only after the seed has failed with a mutant, so few seeds run
     * twice.
     */
    private boolean passesUnmutated(Detector scenario, long seed) {
        SeedRunner simulation = unchanged.computeIfAbsent(scenario, absent -> simulations.apply(scenario, Map.of()));
        return unmutatedResults.computeIfAbsent(
                new Run(scenario, seed), run -> simulation.run(seed).isEmpty());
    }
}
