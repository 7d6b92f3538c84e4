package io.qonnect.testbed.simulation.load;

import io.qonnect.testbed.simulation.truth.Scenario;
import io.qonnect.testbed.simulation.truth.ScenarioGenerator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Runs a federation whose power and prices respond to load, and checks its values and moves with {@link ChargeRules}. The same seed gives the same run. */
public final class LoadSimulation {
    /** The paths that a series of runs must reach, by the names of their counters. */
    public static final List<String> PATHS =
            List.of(ChargeRules.COMPARED, ChargeRules.FITTED, ChargeRules.SCALED, ChargeRules.MOVED);

    private static final long CHECK_EVERY_SECONDS = 60;

    private final LoadedFederation federation;
    private final MeterExposure meters;
    private final Map<String, ChargeRules> rules = new TreeMap<>();
    private final Map<String, Long> counts = new TreeMap<>();

    /**
     * The result of one run.
     *
     * @param seconds the simulated time at which the run ended
     * @param failure an {@link InvariantViolation}, or another exception that points to a bug; null = all invariants hold
     * @param trace the events of the run
     */
    public record Outcome(
            Scenario scenario,
            long seconds,
            Map<String, Long> counts,
            @Nullable RuntimeException failure,
            List<String> trace) {}

    private LoadSimulation(Scenario scenario) {
        federation = new LoadedFederation(scenario);
        meters = new MeterExposure(federation.world);
        scenario.applications()
                .forEach(application -> application
                        .components()
                        .forEach(component -> rules.put(
                                component.key(),
                                new ChargeRules(
                                        federation.world,
                                        meters,
                                        application,
                                        component,
                                        path -> counts.merge(path, 1L, Long::sum)))));
    }

    public static Outcome run(long seed) {
        return run(ScenarioGenerator.underLoad(seed));
    }

    /** Runs a scenario to its end or to the first violation. */
    public static Outcome run(Scenario scenario) {
        LoadSimulation simulation = new LoadSimulation(scenario);
        RuntimeException failure = null;
        try {
            simulation.federation.run(simulation::check);
        } catch (RuntimeException thrown) {
            failure = thrown;
        }
        return new Outcome(
                scenario,
                simulation.federation.world.second(),
                simulation.counts,
                failure,
                simulation.federation.trace());
    }

    private void check(List<LoadedFederation.Move> moves) {
        Scenario scenario = federation.world.scenario();
        meters.observe();
        moves.forEach(move -> Objects.requireNonNull(rules.get(move.component().key()))
                .checkMove(scenario.cluster(move.from()), scenario.cluster(move.to())));
        if (federation.world.second() % CHECK_EVERY_SECONDS == 0) {
            for (ChargeRules component : rules.values()) {
                component.checkValues(federation.plane.streams().scores());
                component.checkPlace();
            }
        }
    }
}
