package io.qonnect.testbed.simulation.load;

import io.qonnect.testbed.simulation.ScenarioOutcome;
import io.qonnect.testbed.simulation.truth.Scenario;
import io.qonnect.testbed.simulation.truth.ScenarioGenerator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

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

    public static ScenarioOutcome run(long seed) {
        return run(ScenarioGenerator.underLoad(seed));
    }

    /** Runs a scenario to its end or to the first violation. */
    public static ScenarioOutcome run(Scenario scenario) {
        LoadSimulation simulation = new LoadSimulation(scenario);
        RuntimeException failure = null;
        try {
            simulation.federation.run(simulation::check);
        } catch (RuntimeException thrown) {
            failure = thrown;
        }
        return new ScenarioOutcome(
                scenario.seed(),
                simulation.federation.world.second(),
                simulation.counts,
                failure,
                Stream.concat(scenario.describe(), simulation.federation.trace().stream())
                        .toList());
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
