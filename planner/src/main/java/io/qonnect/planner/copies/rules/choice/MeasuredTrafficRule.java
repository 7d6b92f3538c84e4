package io.qonnect.planner.copies.rules.choice;

import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.traffic.CountedTraffic;

/** Records the measured traffic between components, by which clusters are chosen afterwards. */
public final class MeasuredTrafficRule {
    private MeasuredTrafficRule() {}

    public static void apply(DecisionDraft draft) {
        CountedTraffic counted = draft.input.traffic();
        draft.setTraffic(counted.measured());
        draft.triggers.wakeAt(counted.changesAt());
    }
}
