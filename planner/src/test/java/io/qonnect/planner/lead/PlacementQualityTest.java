package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.planner.lead.ExactPlacement.Rating;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the lead's joint choice with placing the components one by one, and with the proven optimum. Every build
 * runs a few instances; {@code -Dplacement.seeds=200} runs the instances that docs/development/verification.md reports.
 */
class PlacementQualityTest {
    private static final int SEEDS = Integer.getInteger("placement.seeds", 7);

    /** Tolerance for comparisons, because the lead rounds scores. */
    private static final double ROUNDING = 1e-3;

    private record Outcome(Rating oneByOne, Rating joint, Rating optimum) {
        boolean placesAll() {
            return oneByOne.unplaced() + joint.unplaced() + optimum.unplaced() == 0;
        }

        boolean isOptimal(Rating rating) {
            return rating.total() <= optimum.total() + ROUNDING;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void jointChoiceIsNearlyAlwaysTheOptimum(boolean limits) {
        List<Outcome> outcomes = new ArrayList<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            PlacementInstance instance = new PlacementInstance(seed, 9, 4 + seed % 9, limits);
            ExactPlacement exact = new ExactPlacement(instance);
            Outcome outcome = new Outcome(
                    exact.rate(instance.choose(false)), exact.rate(instance.choose(true)), exact.rate(exact.solve()));
            assertThat(outcome.joint().total())
                    .as("seed %d: %s", seed, outcome)
                    .isFinite()
                    .isBetween(
                            outcome.optimum().total() - ROUNDING,
                            outcome.oneByOne().total() + ROUNDING);
            outcomes.add(outcome);
        }
        System.out.println(limits ? "With limits:" : "With weights only:");
        print("one by one", outcomes, Outcome::oneByOne);
        print("joint", outcomes, Outcome::joint);
        print("optimum", outcomes, Outcome::optimum);
        assertThat(outcomes.stream().filter(o -> o.isOptimal(o.joint())).count())
                .isGreaterThanOrEqualTo(SEEDS * 9L / 10);
    }

    @Test
    void choosesAmongAHundredClustersAndThenRests() {
        double[] millis = new double[Math.max(1, SEEDS / 5)];
        for (int seed = 0; seed < millis.length; seed++) {
            PlacementInstance instance = new PlacementInstance(seed, 100, 12, true);
            LeadFixture lead = instance.lead(true);
            long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            lead.drain();
            millis[seed] = (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start) / 1e6;

            assertThat(lead.log.stream().filter(d -> d.application() != null)).hasSize(1);
            assertThat(lead.decision().choices()).isNotEmpty();
        }
        Arrays.sort(millis);
        System.out.printf(
                Locale.ROOT,
                "12 components on 100 clusters, %d choices, CPU time: p50 %.0f ms, at most %.0f ms%n",
                millis.length,
                millis[millis.length / 2],
                millis[millis.length - 1]);
    }

    private static void print(String name, List<Outcome> outcomes, Function<Outcome, Rating> of) {
        List<Rating> all = outcomes.stream().map(of).toList();
        List<Rating> complete =
                outcomes.stream().filter(Outcome::placesAll).map(of).toList();
        System.out.printf(
                Locale.ROOT,
                "%-10s of %d: all placed %d, and within Required limits %d, optimal %d; of the %d that all three"
                        + " place: mean cost %.3f, Preferred limits broken %d%n",
                name,
                all.size(),
                all.stream().filter(r -> r.unplaced() == 0).count(),
                all.stream().filter(r -> r.unplaced() + r.required() == 0).count(),
                outcomes.stream().filter(o -> o.isOptimal(of.apply(o))).count(),
                complete.size(),
                complete.stream().mapToDouble(Rating::loss).average().orElse(0),
                complete.stream().mapToInt(Rating::preferred).sum());
    }
}
