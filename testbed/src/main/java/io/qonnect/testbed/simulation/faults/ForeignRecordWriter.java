package io.qonnect.testbed.simulation.faults;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.name.Stamp;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.SimulatedFederation;
import java.time.Instant;
import java.util.List;

/**
 * Appends records that no current lead wrote (foreign records) to the decision log. Such records must never become
 * effective. The only exception is the opening record of a competing leadership term, which simulates a restored etcd
 * that grants one epoch twice.
 */
public final class ForeignRecordWriter {
    private static final String RANDOM = "strays";
    private static final String NAME = "stray";

    /**
     * Term id and lead name of the competing term. The value must differ from {@link #NAME}, which the other injected
     * records use. Otherwise readers would accept those records as decisions of the competing term.
     */
    private static final String RIVAL = "rival";

    private final SimulatedFederation world;
    private final DiscreteEventEngine engine;

    /** Whether the next term of a lead gets a competing term with the same epoch. */
    private boolean injectCompetingTerm;

    public ForeignRecordWriter(SimulatedFederation world) {
        this.world = world;
        this.engine = world.engine;
    }

    /**
     * Appends one record that no current lead wrote. Does nothing until a leader has opened a term, because the first
     * record that opens a term decides which installation owns the log.
     */
    void inject() {
        DecisionLogReducer reducer = world.checker.reducer;
        if (reducer.systemId().isEmpty()) {
            return;
        }
        Stamp above = new Stamp(world.etcd.revision() + 1, 0);
        List<Decision> known = List.copyOf(reducer.decisions().values());
        int kind = engine.random(RANDOM).nextInt(known.isEmpty() ? 2 : 5);
        switch (kind) {
            case 0 -> world.append(Decision.barrier(above, NAME, "another", now(), NAME));
            case 1 -> injectCompetingTerm = true;
            default -> {
                Decision duplicate = known.get(engine.random(RANDOM).nextInt(known.size()));
                Stamp last = reducer.last();
                world.append(
                        switch (kind) {
                            case 2 ->
                                duplicate.refreshed(
                                        new Stamp(last.epoch(), last.seq() + 2), reducer.term(), now(), NAME);
                            case 3 -> duplicate.refreshed(new Stamp(last.epoch(), last.seq() + 1), NAME, now(), NAME);
                            default -> duplicate.refreshed(new Stamp(above.epoch(), 1), NAME, now(), NAME);
                        });
            }
        }
    }

    /**
     * Opens a competing leadership term with the same epoch, if one is scheduled. Called when a new leader sends the
     * barrier record that opens its own term.
     */
    public void termBegins(Decision barrier) {
        if (injectCompetingTerm) {
            injectCompetingTerm = false;
            world.append(Decision.barrier(barrier.stamp(), RIVAL, barrier.systemId(), now(), RIVAL));
        }
    }

    private Instant now() {
        return Instant.EPOCH.plusNanos(engine.now());
    }
}
