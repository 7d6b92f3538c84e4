package io.qonnect.testbed.simulation.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.testbed.simulation.truth.Goal;
import io.qonnect.testbed.simulation.truth.Scenario;
import io.qonnect.testbed.simulation.truth.ScenarioGenerator;
import io.qonnect.testbed.simulation.truth.TrueCluster;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class WeekSimulationTest {
    @Test
    void reportAgreesWithLedgerForADay() {
        WeekSimulation.Outcome day = WeekSimulation.run(withTwoPartMeters(ScenarioGenerator.ofDays(1, 1)));

        assertThat(day.agrees()).as("%s", day.accounts()).isTrue();
        assertThat(day.moves()).isPositive();
        assertThat(day.accounts()).anyMatch(account -> account.used().gigabytes() > 0);
    }

    @Test
    @Tag("slow")
    void reportAgreesWithLedgerAndFollowingPaysInTwentyWeeks() {
        List<WeekSimulation.Outcome> weeks =
                LongStream.rangeClosed(1, 20).mapToObj(WeekSimulation::run).toList();

        assertThat(weeks)
                .allSatisfy(week -> assertThat(week.agrees())
                        .as("seed %d: %s", week.scenario().seed(), week.accounts())
                        .isTrue());
        List<WeekSimulation.Account> accounts =
                weeks.stream().flatMap(week -> week.accounts().stream()).toList();
        assertThat(WeekSimulation.saving(accounts, Goal.cost)).isPositive();
        assertThat(WeekSimulation.saving(accounts, Goal.carbon)).isPositive();
        // the true watts never change, so there is nothing to follow, and the moves after an absence cost a little
        assertThat(WeekSimulation.saving(accounts, Goal.energy)).isGreaterThan(-0.005);
    }

    /** Replaces all meters, because the hours before a meter of whole nodes is fitted weigh too much in a single day. */
    private static Scenario withTwoPartMeters(Scenario drawn) {
        TrueCluster.Meter meter = new TrueCluster.Meter(TrueCluster.MeterKind.twoParts, 1800, 0, 0.01);
        List<TrueCluster> clusters = drawn.clusters().stream()
                .map(one -> new TrueCluster(
                        one.name(),
                        one.rented(),
                        one.node(),
                        one.pue(),
                        one.pools(),
                        one.energyPrice(),
                        one.carbon(),
                        one.egressPrice(),
                        meter,
                        one.bill()))
                .toList();
        return new Scenario(
                drawn.seed(),
                drawn.seconds(),
                drawn.tickSeconds(),
                clusters,
                drawn.applications(),
                drawn.announcesPrices(),
                drawn.restartSecond(),
                drawn.absence());
    }
}
