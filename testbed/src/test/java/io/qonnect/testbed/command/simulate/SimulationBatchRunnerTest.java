package io.qonnect.testbed.command.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.cli.Main;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.SimulationOptions;
import io.qonnect.testbed.simulation.SimulationOutcome;
import io.qonnect.testbed.simulation.SimulationSizeLimits;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the command with the simulation on the class path, as the launcher does. */
class SimulationBatchRunnerTest {
    @TempDir
    Path folder;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(String... args) {
        return Main.run(new PrintWriter(out), new PrintWriter(err), args);
    }

    @Test
    void reportsOptionsOfEverySeed() throws Exception {
        Path report = folder.resolve("seeds.jsonl");
        assertThat(run("simulate", "--seeds", "1..2", "--report", report.toString()))
                .isEqualTo(ExitCode.OK);
        assertThat(err.toString()).contains("Running the seeds 1..2.");
        assertThat(out.toString()).contains("PATH").contains("2 of 2 seeds").contains("Never reached: ");
        Set<Long> seeds = new TreeSet<>();
        for (String line : Files.readAllLines(report)) {
            JsonNode seed = Json.mapper().readTree(line);
            SimulationOptions options = SimulationOptions.draw(seed.path("seed").asLong(), SimulationSizeLimits.small);
            seeds.add(options.seed());
            assertThat(seed.path("holds").asBoolean()).isTrue();
            assertThat(seed.path("options").path("clusters").asInt()).isEqualTo(options.clusters());
            assertThat(seed.path("options").path("faults").size())
                    .isEqualTo(options.faults().size());
        }
        assertThat(seeds).containsExactly(1L, 2L);
    }

    @Test
    void replayPrintsEventsOfSeed() {
        assertThat(run("simulate", "--replay", "2")).isEqualTo(ExitCode.OK);
        assertThat(out.toString())
                .startsWith("seed 2: leads ")
                .contains(" says ")
                .contains("Every invariant holds; all components were placed ");
    }

    @Test
    void startsNoSeedAfterFailure() throws InterruptedException {
        List<Long> ended = new ArrayList<>();
        new ParallelSeedRunner<>(1, 1_000, SimulationBatchRunnerTest::failsAtTen, outcome -> {
                    ended.add(outcome.options().seed());
                    return outcome.holds();
                })
                .run(2);
        int failed = ended.indexOf(10L);
        assertThat(failed).isNotNegative();
        assertThat(ended.subList(failed + 1, ended.size()))
                .as("what ran beside it")
                .hasSizeLessThan(2);
    }

    private static SimulationOutcome failsAtTen(long seed) {
        InvariantViolation violation = seed == 10 ? new InvariantViolation(Invariant.S1, "ten") : null;
        return new SimulationOutcome(
                SimulationOptions.draw(seed, SimulationSizeLimits.small),
                0,
                0,
                Duration.ZERO,
                null,
                Map.of(),
                violation,
                null,
                List.of());
    }

    @Test
    void replaysASeedUnderLoad() {
        assertThat(run("simulate", "--scenario", "load", "--replay", "16")).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).contains("PlacementDecided", "1 of 1 seeds: 0 violated, 0 failed.");
    }
}
