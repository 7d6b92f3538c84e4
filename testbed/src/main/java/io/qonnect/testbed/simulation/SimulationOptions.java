package io.qonnect.testbed.simulation;

import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parameters that determine a run completely.
 *
 * @param seed seed of all random sources
 * @param leads number of lead replicas, at least 1
 * @param clusters number of member clusters, at least 3: one of each tier
 * @param applications number of applications, at least 1
 * @param faultySeconds length of the first phase, in which faults are injected, in simulated seconds
 * @param calmSeconds time limit for converging in the second phase, which has no faults
 * @param strikeMillis longest pause between two timed faults
 * @param faults rate of each {@link Fault}; a fault without an entry does not occur
 * @param features what the applications of the run do; absent in a stored run = none
 */
public record SimulationOptions(
        long seed,
        int leads,
        int clusters,
        int applications,
        int faultySeconds,
        int calmSeconds,
        int strikeMillis,
        Map<Fault, Double> faults,
        List<Feature> features) {

    private static final double FEATURE_SHARE = 0.3;

    public SimulationOptions {
        features = features == null ? List.of() : List.copyOf(features);
        faults = Collections.unmodifiableMap(new EnumMap<>(faults));
    }

    /**
     * Derives random options from a seed. The same arguments always give the same options.
     *
     * @param profile limits for the size of the federation and the length of the run
     */
    public static SimulationOptions draw(long seed, SimulationSizeLimits profile) {
        Map<Fault, Double> faults = new EnumMap<>(Fault.class);
        for (Fault fault : Fault.values()) {
            SplittableRandom random = random(seed, fault.name());
            if (random.nextBoolean()) {
                faults.put(fault, fault.maxRate() * (0.25 + 0.75 * random.nextDouble()));
            }
        }
        return new SimulationOptions(
                seed,
                between(seed, "leads", 1, 5),
                between(seed, "clusters", 3, profile.clusters()),
                between(seed, "applications", 1, profile.applications()),
                between(seed, "seconds", profile.leastSeconds(), profile.mostSeconds()),
                profile.calmSeconds(),
                between(seed, "strikes", 500, 4_000),
                faults,
                Arrays.stream(Feature.values())
                        .filter(feature -> feature != Feature.Spread && isDrawn(seed, feature))
                        .toList());
    }

    /** Derives the options of the scenario {@code spread}, which has the same faults, and fewer but wider applications. */
    public static SimulationOptions drawSpread(long seed) {
        SimulationOptions usual = draw(seed, SimulationSizeLimits.small);
        return new SimulationOptions(
                seed,
                between(seed, "leads", 1, 2),
                between(seed, "clusters", 4, 8),
                between(seed, "applications", 1, 10) == 1 ? 2 : 1,
                between(seed, "seconds", 10, 22),
                usual.calmSeconds(),
                usual.strikeMillis(),
                usual.faults(),
                Stream.concat(
                                Stream.of(Feature.Addresses, Feature.Holds).filter(feature -> isDrawn(seed, feature)),
                                Stream.of(Feature.Spread))
                        .toList());
    }

    private static boolean isDrawn(long seed, Feature feature) {
        return random(seed, feature.name()).nextDouble() < FEATURE_SHARE;
    }

    private static int between(long seed, String what, int min, int max) {
        return random(seed, what).nextInt(min, max + 1);
    }

    /**
     * Returns a separate random source for each option, so that adding an option does not change the values of the
     * others.
     */
    private static SplittableRandom random(long seed, String option) {
        return new SplittableRandom(new SplittableRandom(seed).nextLong() + option.hashCode());
    }

    /** Returns the rate of a kind of fault; 0 = never. */
    public double rate(Fault fault) {
        return faults.getOrDefault(fault, 0.0);
    }

    public boolean has(Feature feature) {
        return features.contains(feature);
    }

    /** Returns all options in one line. */
    public String text() {
        String rates = faults.isEmpty()
                ? "no faults"
                : faults.entrySet().stream()
                        .map(f -> String.format(Locale.ROOT, "%s %.4f", f.getKey(), f.getValue()))
                        .collect(Collectors.joining(", "));
        return String.format(
                Locale.ROOT,
                "leads %d, clusters %d, applications %d, faults for %d s, calm for %d s, strikes at most %d ms apart; %s%s",
                leads,
                clusters,
                applications,
                faultySeconds,
                calmSeconds,
                strikeMillis,
                rates,
                features.isEmpty() ? "" : "; with " + features);
    }
}
