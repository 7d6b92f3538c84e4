package io.qonnect.testbed.simulation.faults;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionFold;
import io.qonnect.kb.name.Stamp;
import io.qonnect.testbed.simulation.Engine;
import io.qonnect.testbed.simulation.SimulatedFederation;
import java.time.Instant;
import java.util.List;

/**
 * Appends records that no current lead wrote (foreign records) to the decision log. Such records must never become
 * effective. The only exception is the barrier of a competing term, which simulates a restored etcd that grants one
 * epoch twice.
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
    private final Engine engine;

    /** Whether the next term of a lead gets a competing term with the same epoch. */
    private boolean rival;

    public ForeignRecordWriter(SimulatedFederation world) {
        this.world = world;
        this.engine = world.engine;
    }

    /**
     * Appends one foreign record. Does nothing while the log has no barrier, because the first barrier decides which
     * system owns the log.
     */
    void inject() {
        DecisionFold fold = world.checker.fold;
        if (fold.systemId().isEmpty()) {
            return;
        }
        Stamp above = new Stamp(world.etcd.revision() + 1, 0);
        List<Decision> known = List.copyOf(fold.decisions().values());
        int kind = engine.random(RANDOM).nextInt(known.isEmpty() ? 2 : 5);
        switch (kind) {
            case 0 -> world.append(Decision.barrier(above, NAME, "another", now(), NAME));
            case 1 -> rival = true;
            default -> {
                Decision again = known.get(engine.random(RANDOM).nextInt(known.size()));
                Stamp last = fold.last();
                world.append(
                        switch (kind) {
                            case 2 ->
                                again.refreshed(new Stamp(last.epoch(), last.seq() + 2), fold.term(), now(), NAME);
                            case 3 -> again.refreshed(new Stamp(last.epoch(), last.seq() + 1), NAME, now(), NAME);
                            default -> again.refreshed(new Stamp(above.epoch(), 1), NAME, now(), NAME);
                        });
            }
        }
    }

    /**
     * Appends the barrier of a competing term with the same epoch, if one is scheduled. Called when a lead sends the
     * first barrier of its term.
     */
    public void termBegins(Decision barrier) {
        if (rival) {
            rival = false;
            world.append(Decision.barrier(barrier.stamp(), RIVAL, barrier.systemId(), now(), RIVAL));
        }
    }

    private Instant now() {
        return Instant.EPOCH.plusNanos(engine.now());
    }
}
