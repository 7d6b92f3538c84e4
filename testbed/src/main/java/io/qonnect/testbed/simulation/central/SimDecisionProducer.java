package io.qonnect.testbed.simulation.central;

import io.qonnect.kb.decision.Decision;
import io.qonnect.planner.lead.LeadInput;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.Fault;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import java.util.TreeSet;

/**
 * The Kafka producer with which one lead replica writes to the decision log. Records arrive in order after a delay,
 * even if the replica was killed meanwhile. After one write has returned an error, all later writes of that leadership
 * term are lost.
 */
final class SimDecisionProducer {
    private final SimEnvironment world;
    private final DiscreteEventEngine engine;
    private final SimLead lead;
    private final String name;
    private final SimDecisionLog decisionLog;
    private final ForeignRecordWriter foreignRecordWriter;
    private long arrivesAfter;
    private boolean broken;

    /**
     * Number of accepted decisions that the replica knows, used to check that it never decides on outdated state. Its
     * own decisions count as soon as they are sent.
     */
    private long known;

    private final TreeSet<Long> inFlight = new TreeSet<>();

    SimDecisionProducer(
            SimEnvironment world,
            SimLead lead,
            String name,
            SimDecisionLog decisionLog,
            ForeignRecordWriter foreignRecordWriter) {
        this.world = world;
        this.decisionLog = decisionLog;
        this.foreignRecordWriter = foreignRecordWriter;
        this.engine = world.engine;
        this.lead = lead;
        this.name = name;
    }

    /**
     * Starts the count of known decisions when the replica begins to read the log.
     *
     * @param effectiveBefore number of accepted decisions that were already trimmed from the log; they count as known
     */
    void begin(long effectiveBefore) {
        known = effectiveBefore;
    }

    /** Drops all state, because the replica was killed. */
    void forget() {
        known = 0;
        inFlight.clear();
    }

    /** Opens the producer at the beginning of a leadership term. */
    void open() {
        arrivesAfter = engine.now();
        broken = false;
    }

    /**
     * Closes the producer at the end of a leadership term. Decisions that the replica sent but has not read back from
     * the log no longer count as known.
     */
    void close() {
        known -= inFlight.size();
        inFlight.clear();
    }

    /** Counts an accepted decision that the replica has read as known, unless it was counted when it was sent. */
    void effective(Decision decision) {
        boolean own = decision.term().equals(lead.term()) && inFlight.remove(decision.seq());
        known += own ? 0 : 1;
    }

    void append(Decision decision) {
        if (decision.application() != null) {
            decisionLog.checker().decided(decision, known);
            known++;
            inFlight.add(decision.seq());
        } else if (decision.seq() == 0) {
            foreignRecordWriter.termBegins(decision);
        }
        long delay = Math.max(engine.span("append", 1, 15), arrivesAfter - engine.now());
        if (world.injects("append", Fault.AppendSlow)) {
            delay += engine.span("append", 100, 4_000);
        }
        arrivesAfter = engine.now() + delay;
        boolean fails = broken || world.injects("append", Fault.AppendUnknown);
        boolean writeSucceeds = !broken && (!fails || engine.chance("append", 0.5));
        broken = fails;
        int incarnation = lead.incarnation();
        String term = lead.term();
        if (writeSucceeds) {
            engine.after(delay, "append of " + name, () -> {
                int offset = decisionLog.append(decision);
                if (world.injects("twice", Fault.AppendTwice)) {
                    decisionLog.append(decision);
                }
                if (!fails) {
                    answer(engine.span("append", 1, 10), incarnation, term, () -> lead.acked(decision, offset));
                }
            });
        }
        if (fails) {
            answer(delay, incarnation, term, () -> {
                decisionLog.checker().leads.appendFailed(term);
                lead.handle(new LeadInput.AppendFailed(decision.stamp(), "unknown outcome"));
            });
        }
    }

    /** Delivers the result of an append after a delay, unless the term has ended in the meantime. */
    private void answer(long delay, int incarnation, String term, Runnable answer) {
        engine.after(
                delay,
                name + " is answered",
                () -> lead.runWhenAwake(incarnation, () -> {
                    if (term.equals(lead.term())) {
                        answer.run();
                    }
                }));
    }
}
