package io.qonnect.testbed.simulation.invariants;

import io.qonnect.kb.decision.Decision;
import io.qonnect.planner.lead.InputArrival;
import io.qonnect.planner.lead.LeadCore;
import io.qonnect.planner.lead.LeadCoreSettings;
import io.qonnect.planner.lead.LeadEffect;
import io.qonnect.planner.lead.LeadInput;
import java.util.ArrayList;
import java.util.List;

/**
 * A second {@link LeadCore} that gets a lead's inputs in a different order. When records of several topics are read at
 * the same moment, this instance gets the topics in reverse order. Both instances must make the same decisions, because
 * decisions must not depend on the order in which inputs arrive.
 */
public final class ShadowLead {
    private record RecordedInput(InputArrival arrival, LeadInput input) {}

    private final LeadCore core;

    /** Inputs read at this moment and not yet handled, by topic. */
    private final List<List<RecordedInput>> topics = new ArrayList<>();

    public ShadowLead(LeadCoreSettings settings) {
        core = new LeadCore(settings);
    }

    /** Starts collecting the inputs of the next topic. */
    public void topic() {
        topics.add(new ArrayList<>());
    }

    public void read(InputArrival arrival, LeadInput input) {
        topics.getLast().add(new RecordedInput(arrival, input));
    }

    /**
     * Handles all buffered inputs and then the given input, which does not come from a topic. Returns the resulting
     * decisions.
     */
    public List<Decision> handle(InputArrival arrival, LeadInput input) {
        for (int i = topics.size() - 1; i >= 0; i--) {
            topics.get(i).forEach(recorded -> core.handle(recorded.arrival(), recorded.input()));
        }
        topics.clear();
        return decisions(core.handle(arrival, input));
    }

    public static List<Decision> decisions(List<LeadEffect> effects) {
        List<Decision> decisions = new ArrayList<>();
        for (LeadEffect effect : effects) {
            if (effect instanceof LeadEffect.Append append) {
                decisions.add(append.decision());
            }
        }
        return decisions;
    }
}
