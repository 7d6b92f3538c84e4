package io.qonnect.testbed.simulation.central;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.name.Stamp;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import java.time.Instant;
import java.util.List;

/**
 * Appends records that no lead replica wrote to the decision log, to test that readers ignore them. Examples are a
 * record of another installation and a record that skips a sequence number.
 *
 * <p>Can also open a competing leadership term with the epoch of a new leader, as if a restored etcd had granted that
 * epoch twice. This is the only injected record that readers may accept.
 */
public final class ForeignRecordWriter {
    private static final String RANDOM = "strays";
    private static final String NAME = "stray";

    /**
     * Term id and lead name of the competing term. The value must differ from {@link #NAME}, which the other injected
     * records use. Otherwise readers would accept those records as decisions of the competing term.
     */
    private static final String RIVAL = "rival";

    private final SimEnvironment world;
    private final DiscreteEventEngine engine;
    private final SimDecisionLog decisionLog;

    /** Whether the next term of a lead gets a competing term with the same epoch. */
    private boolean injectCompetingTerm;

    public ForeignRecordWriter(SimEnvironment world, SimDecisionLog decisionLog) {
        this.world = world;
        this.decisionLog = decisionLog;
        this.engine = world.engine;
    }

    /**
     * Appends one record that no current lead wrote. Does nothing until a leader has opened a term, because the first
     * record that opens a term decides which installation owns the log.
     */
    public void inject() {
        DecisionLogReducer reducer = decisionLog.reducer();
        if (reducer.systemId().isEmpty()) {
            return;
        }
        Stamp above = new Stamp(world.etcd.revision() + 1, 0);
        List<Decision> known = List.copyOf(reducer.decisions().values());
        int kind = engine.random(RANDOM).nextInt(known.isEmpty() ? 2 : 5);
        switch (kind) {
            case 0 -> decisionLog.append(Decision.barrier(above, NAME, "another", now(), NAME));
            case 1 -> injectCompetingTerm = true;
            default -> {
                Decision duplicate = known.get(engine.random(RANDOM).nextInt(known.size()));
                Stamp last = reducer.last();
                decisionLog.append(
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
     * Lets a rival open a term with the same epoch just before a new leader does, if {@link #inject} has asked for
     * that.
     *
     * @param barrier the record with which the new leader is about to open its term
     */
    public void termBegins(Decision barrier) {
        if (injectCompetingTerm) {
            injectCompetingTerm = false;
            decisionLog.append(Decision.barrier(barrier.stamp(), RIVAL, barrier.systemId(), now(), RIVAL));
        }
    }

    private Instant now() {
        return Instant.EPOCH.plusNanos(engine.now());
    }
}
