package io.qonnect.testbed.simulation.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.fixture.Seeds;
import io.qonnect.testbed.simulation.ScenarioOutcome;

/** Runs Jobs with deadlines through faults. {@code qonnect simulate --scenario jobs --replay SEED} shows a failing seed. */
class JobSimulationTest {
    @Seeds(3)
    void holdsInvariants(long seed) {
        ScenarioOutcome outcome = JobSimulation.run(seed);
        assertThat(outcome.failure()).isNull();
        assertThat(outcome.counts()).containsKey(EventReasons.COPY_SERVING);
    }
}
