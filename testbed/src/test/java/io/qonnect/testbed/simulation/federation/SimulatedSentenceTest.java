package io.qonnect.testbed.simulation.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.fixture.Seeds;
import io.qonnect.kb.fixture.SentenceRules;
import io.qonnect.testbed.simulation.LeadObserver;
import io.qonnect.testbed.simulation.SimulationOptions;
import io.qonnect.testbed.simulation.SimulationSizeLimits;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Checks the {@link SentenceRules} on all that the leads of simulated federations write. */
class SimulatedSentenceTest implements LeadObserver {
    private final Set<String> sentences = new TreeSet<>();
    private final Set<String> movesWithoutOrigin = new TreeSet<>();

    @Seeds(4)
    void decisionsAndEventsKeepTheRules(long seed) {
        SimEnvironment world = new SimEnvironment(SimulationOptions.draw(seed, SimulationSizeLimits.small));
        world.observer = this;

        SimulationTest.rethrowFailure(Simulation.run(world));

        assertThat(sentences).isNotEmpty();
        assertThat(sentences.stream().flatMap(sentence -> SentenceRules.violations(sentence).stream()))
                .isEmpty();
        assertThat(movesWithoutOrigin)
                .as("moves whose reason does not name the cluster that was left")
                .isEmpty();
    }

    @Override
    public void decided(@Nullable Decision before, Decision after) {
        after.pending().forEach(pending -> sentences.add(pending.message()));
        after.copies().forEach(copy -> sentences.add(copy.reason()));
        for (ClusterChoice choice : after.choices()) {
            sentences.addAll(choice.why());
            ClusterChoice earlier = before == null ? null : before.choice(choice.component());
            boolean compared = choice.total() > 0;
            if (earlier != null
                    && !earlier.cluster().equals(choice.cluster())
                    && compared
                    && !choice.why().get(0).contains(earlier.cluster())) {
                movesWithoutOrigin.add(
                        "from " + earlier.cluster() + ": " + choice.why().get(0));
            }
        }
    }

    @Override
    public void emitted(Event event) {
        // the lead's own events are for its operators, and name why a term has ended
        if (event.application() != null || event.cluster() != null) {
            sentences.add(event.message());
        }
    }
}
