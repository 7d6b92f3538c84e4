package io.qonnect.testbed.command.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.Bookinfo;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DemoOutputGoldenTest {
    private static final Set<String> MEMBERS = Set.of("fog-energy", "fog-cost", "edge-cost");

    @Test
    void tellsWhatMovedAndWhy() {
        assertThat(DemoOutputFormatter.step(2, step(true, 0.0, List.of()), false))
                .isEqualTo("""
                2. The objective changes to cost
                   details   fog-energy   -> fog-cost
                   reviews   (new)        -> fog-cost
                   ratings   (new)        -> edge-cost
                   Why? details -> fog-cost: cost decides.
                   Done in 1.2 s; every component was available all the time.
                """);
    }

    @Test
    void fitsLongProblemsToTheWidth() {
        String text = DemoOutputFormatter.step(
                2, step(false, 12.3, List.of("details is in two clusters; ".repeat(12))), false);

        assertThat(text).contains("FAILED after 1.2 s; a component was not available for 13 ms.", "wrong: details is");
        assertThat(text.lines())
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(DemoOutputFormatter.WIDTH));
    }

    @Test
    void formatsTable() {
        assertThat(DemoOutputFormatter.table(List.of(step(true, 0.0, List.of()))))
                .isEqualTo("""
                STEP                            TOOK    NOT AVAILABLE
                the objective changes to cost   1.2 s   0 ms
                """);
    }

    @Test
    void expectsClusterOfTierAndObjective() {
        var details = Bookinfo.component("details", Tier.fog);
        assertThat(DemoPlacementChecker.problem(details, "fog-cost", Objective.cost, MEMBERS, Set.of()))
                .isEmpty();
        assertThat(DemoPlacementChecker.problem(details, "fog-cost", Objective.energy, MEMBERS, Set.of()))
                .contains("details is on fog-cost; for energy it must be on fog-energy");
        assertThat(DemoPlacementChecker.problem(details, "edge-cost", Objective.cost, MEMBERS, Set.of()))
                .contains("details is on edge-cost; its tier is fog");
        assertThat(DemoPlacementChecker.problem(details, "fog-cost", Objective.cost, MEMBERS, Set.of("fog-cost")))
                .contains("details is on fog-cost, which is lost");
        assertThat(DemoPlacementChecker.problem(details, "fog-energy", Objective.cost, MEMBERS, Set.of("fog-cost")))
                .isEmpty();
        assertThat(DemoPlacementChecker.problem(details, "fog-energy", null, MEMBERS, Set.of()))
                .isEmpty();
    }

    @Test
    void formatsWhatUsersSaw() {
        StepResult quiet = step(true, 0.0, List.of());
        StepResult asked = new StepResult(
                quiet.name(),
                true,
                quiet.millis(),
                quiet.gapMillis(),
                quiet.before(),
                quiet.placements(),
                quiet.why(),
                new SimulatedUsers.Observations(250, 3, 1100, 40, List.of("refused")),
                List.of());

        assertThat(DemoOutputFormatter.step(2, asked, false))
                .contains("3 of 250 requests failed, longest without an answer 1.1 s");
        assertThat(DemoOutputFormatter.table(List.of(quiet, asked)))
                .contains("LONGEST SILENCE")
                .contains("250")
                .contains("1.1 s");
    }

    @Test
    void expectsAnyTierForComponentWithoutTier() {
        var fog = Bookinfo.component("details", Tier.fog);
        var anywhere = ComponentSpec.builder(fog.name(), fog.replicas(), fog.request())
                .largestPod(fog.largestPod())
                .requestOnce(fog.requestOnce())
                .affinity(fog.affinity())
                .connectivity(fog.connectivity())
                .manifests(fog.manifests())
                .build();

        assertThat(DemoPlacementChecker.problem(anywhere, "edge-cost", Objective.cost, MEMBERS, Set.of()))
                .isEmpty();
        assertThat(DemoPlacementChecker.problem(anywhere, "edge-cost", Objective.energy, MEMBERS, Set.of()))
                .contains("details is on edge-cost; for energy it must be on fog-energy");
    }

    private static StepResult step(boolean ok, double gap, List<String> problems) {
        Map<String, String> after = new LinkedHashMap<>();
        after.put("details", "fog-cost");
        after.put("reviews", "fog-cost");
        after.put("ratings", "edge-cost");
        return new StepResult(
                "the objective changes to cost",
                ok,
                1234,
                gap,
                Map.of("details", "fog-energy"),
                after,
                Map.of("details", List.of("details -> fog-cost: cost decides.", "Nearest: fog-energy.")),
                null,
                problems);
    }

    @Test
    void endsWithTheRateBeforeAndAfterTheMove() {
        assertThat(DemoOutputFormatter.carbon(new CarbonRates(List.of("details", "reviews"), 0.032, 0.0016)))
                .isEqualToNormalizingWhitespace(
                        "Estimated carbon of details, reviews under the risen sun: 0.0320 g per hour before the move, and 0.00160 g per hour after it, 95 % less.");
    }
}
