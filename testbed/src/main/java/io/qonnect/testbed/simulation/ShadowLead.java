package io.qonnect.testbed.simulation;

import io.qonnect.kb.decision.Decision;
import io.qonnect.planner.lead.Arrival;
import io.qonnect.planner.lead.Effect;
import io.qonnect.planner.lead.Input;
import io.qonnect.planner.lead.LeadCore;
import io.qonnect.planner.lead.Settings;
import java.util.ArrayList;
import java.util.List;

/**
 * A second core of a lead that gets the same inputs in another order: of the records read at one moment, those of the
 * last topic come first. It must take the same decisions, because they must depend on what is known and not on the
 * order in which it arrived.
 */
final class ShadowLead {
    private record Given(Arrival arrival, Input input) {}

    private final LeadCore core;

    /** Inputs read at this moment and not yet handled, by topic. */
    private final List<List<Given>> topics = new ArrayList<>();

    ShadowLead(Settings settings) {
        core = new LeadCore(settings);
    }

    /** Starts a new topic. */
    void topic() {
        topics.add(new ArrayList<>());
    }

    void read(Arrival arrival, Input input) {
        topics.get(topics.size() - 1).add(new Given(arrival, input));
    }

    /** Handles all inputs read so far and then one that does not come from a topic; returns the resulting decisions. */
    List<Decision> handle(Arrival arrival, Input input) {
        for (int i = topics.size() - 1; i >= 0; i--) {
            topics.get(i).forEach(given -> core.handle(given.arrival(), given.input()));
        }
        topics.clear();
        return decisions(core.handle(arrival, input));
    }

    static List<Decision> decisions(List<Effect> effects) {
        List<Decision> decisions = new ArrayList<>();
        for (Effect effect : effects) {
            if (effect instanceof Effect.Append append) {
                decisions.add(append.decision());
            }
        }
        return decisions;
    }
}
