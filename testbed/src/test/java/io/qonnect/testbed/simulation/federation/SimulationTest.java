package io.qonnect.testbed.simulation.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.fixture.Seeds;
import io.qonnect.testbed.simulation.CoverageTargets;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.SimulationOptions;
import io.qonnect.testbed.simulation.SimulationOutcome;
import io.qonnect.testbed.simulation.SimulationSizeLimits;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs federations in which leads are paused, killed and lose their lease, clusters are cut off, agents restart and
 * read everything again, and records arrive late or twice. The invariants must hold after every event, and the
 * federation must converge when the faults end. A failing seed prints how to run it alone; {@code qonnect simulate
 * --replay} shows its events.
 */
class SimulationTest {
    private static final int SEEDS_FOR_RARE_PATHS = 32;

    /** Results by seed, shared by all tests. */
    private static final Map<Long, SimulationOutcome> RUNS = new TreeMap<>();

    private static SimulationOutcome run(long seed) {
        return RUNS.computeIfAbsent(seed, Simulation::run);
    }

    @Seeds(8)
    void holdsInvariantsAndConverges(long seed) {
        rethrowFailure(run(seed));
    }

    static void rethrowFailure(SimulationOutcome outcome) {
        if (outcome.defect() != null) {
            throw outcome.defect();
        }
        if (outcome.violation() != null) {
            throw outcome.violation();
        }
    }

    @Test
    void distinguishesViolationsFromDefects() {
        SimEnvironment world = new SimEnvironment(SimulationOptions.draw(1, SimulationSizeLimits.small));
        world.engine.after(
                DiscreteEventEngine.MS,
                "a test",
                () -> InvariantViolation.unless(false, Invariant.S5, "%s went", "it"));
        SimulationOutcome violated = Simulation.run(world);
        assertThat(violated.violation()).hasMessage("S5: it went");
        assertThat(violated.holds()).isFalse();

        world = new SimEnvironment(SimulationOptions.draw(1, SimulationSizeLimits.small));
        world.engine.after(DiscreteEventEngine.MS, "a test", () -> {
            throw new IllegalStateException("nobody's invariant");
        });
        SimulationOutcome defective = Simulation.run(world);
        assertThat(defective.violation()).isNull();
        assertThat(defective.defect()).hasMessage("nobody's invariant");
    }

    @Test
    void keepsWatchingWhenConvergenceBeginsAtTheTimeLimit() {
        SimulationOutcome relaxed = run(1);
        SimulationOptions options = relaxed.options();
        SimulationOutcome tight = Simulation.run(new SimulationOptions(
                options.seed(),
                options.leads(),
                options.clusters(),
                options.applications(),
                options.faultySeconds(),
                (int) Objects.requireNonNull(relaxed.converged()).toSeconds(),
                options.strikeMillis(),
                options.faults(),
                options.features()));
        rethrowFailure(tight);
        assertThat(tight.simulated()).isEqualTo(relaxed.simulated());
    }

    @Test
    void replayTracesTheSameRun() {
        SimulationOptions options = SimulationOptions.draw(7, SimulationSizeLimits.small);
        SimulationOutcome told = Simulation.replay(options, 50);
        assertThat(told.trace()).hasSize(50).anyMatch(line -> line.contains(" decision "));
        assertThat(told.hash()).isEqualTo(Simulation.run(options).hash());
    }

    @Seeds(3)
    void givesSameHashForSameSeed(long seed) {
        assertThat(Simulation.run(seed).hash()).isEqualTo(run(seed).hash());
    }

    @Test
    @Tag("slow")
    void holdsInvariantsOnRarePaths() {
        Map<String, Long> counts = new TreeMap<>();
        for (long seed = 1; seed <= SEEDS_FOR_RARE_PATHS; seed++) {
            assertThat(run(seed).holds())
                    .as("./qonnect simulate --replay %d", seed)
                    .isTrue();
            run(seed).counts().forEach((what, n) -> counts.merge(what, n, Long::sum));
        }
        assertThat(counts).containsKeys(CoverageTargets.NAMES.toArray(String[]::new));
    }
}
