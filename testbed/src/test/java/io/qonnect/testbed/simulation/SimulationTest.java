package io.qonnect.testbed.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import io.qonnect.kb.fixture.Seeds;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs federations in which leads are paused, killed and lose their lease, clusters are cut off, agents restart and
 * read everything again, and records arrive late or twice. The invariants must hold after every event, and the
 * federation must converge when the faults end. A failing seed prints how to run it alone; {@code qonnect simulate
 * --replay} shows its events.
 */
class SimulationTest {
    private static final int SEEDS = 32;

    /** Results by seed, shared by all tests. */
    private static final Map<Long, Outcome> RUNS = new TreeMap<>();

    private static Outcome run(long seed) {
        return RUNS.computeIfAbsent(seed, Simulation::run);
    }

    @Seeds(SEEDS)
    void holdsInvariantsAndConverges(long seed) {
        rethrowFailure(run(seed));
    }

    private static void rethrowFailure(Outcome outcome) {
        if (outcome.defect() != null) {
            throw outcome.defect();
        }
        if (outcome.violation() != null) {
            throw outcome.violation();
        }
    }

    /** Options of runs that once found a bug. Each bug also has a unit test, because runs change with the code. */
    static Map<String, Options> found() throws IOException {
        try (InputStream runs = SimulationTest.class.getResourceAsStream("/simulation/fixed-bugs.json")) {
            return Json.mapper().readValue(runs, new TypeReference<>() {});
        }
    }

    static Set<String> names() throws IOException {
        return found().keySet();
    }

    @ParameterizedTest
    @MethodSource("names")
    void doesNotRepeatFixedBugs(String name) throws IOException {
        rethrowFailure(Simulation.run(Objects.requireNonNull(found().get(name))));
    }

    @Test
    void distinguishesViolationsFromDefects() {
        World world = new World(Options.draw(1, Profile.small));
        world.engine.after(Engine.MS, "a test", () -> Violation.unless(false, Invariant.S5, "%s went", "it"));
        Outcome violated = world.run();
        assertThat(violated.violation()).hasMessage("S5: it went");
        assertThat(violated.holds()).isFalse();

        world = new World(Options.draw(1, Profile.small));
        world.engine.after(Engine.MS, "a test", () -> {
            throw new IllegalStateException("nobody's invariant");
        });
        Outcome defective = world.run();
        assertThat(defective.violation()).isNull();
        assertThat(defective.defect()).hasMessage("nobody's invariant");
    }

    @Test
    void replayTracesTheSameRun() {
        Options options = Options.draw(7, Profile.small);
        Outcome told = Simulation.replay(options, 50);
        assertThat(told.trace()).hasSize(50).anyMatch(line -> line.contains(" decision "));
        assertThat(told.hash()).isEqualTo(Simulation.run(options).hash());
    }

    @Seeds(3)
    void givesSameHashForSameSeed(long seed) {
        assertThat(Simulation.run(seed).hash()).isEqualTo(run(seed).hash());
    }

    @Test
    void reachesRarePaths() {
        Map<String, Long> counts = new TreeMap<>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            run(seed).counts().forEach((what, n) -> counts.merge(what, n, Long::sum));
        }
        assertThat(counts).containsKeys(RarePaths.NAMES.toArray(String[]::new));
    }
}
