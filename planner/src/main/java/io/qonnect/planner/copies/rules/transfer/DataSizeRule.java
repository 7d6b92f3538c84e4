package io.qonnect.planner.copies.rules.transfer;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.data.DataReport;
import io.qonnect.kb.data.DataStatus;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.DataMoves;
import org.jspecify.annotations.Nullable;

/**
 * Records the size of data that may move for a gain, so that Score can put a price on the move. Only a large change is
 * recorded, because each one takes a decision.
 */
public final class DataSizeRule {
    private static final double MIN_SHARE = 0.2;
    private static final long MIN_BYTES = 50_000_000;

    private DataSizeRule() {}

    public static void apply(DecisionDraft draft) {
        for (ComponentSpec component : DataMoves.components(draft)) {
            String name = component.name();
            String home = draft.data.home(name);
            DataStatus status = draft.data.status(name);
            if (home == null || !draft.data.hasStatus(name) || status.transfer() != null) {
                continue;
            }
            Long bytes = component.movesDataForGain()
                    ? DataMoves.report(draft, name, home).map(DataReport::bytes).orElse(status.bytes())
                    : null;
            if (differs(status.bytes(), bytes)) {
                draft.data.updateStatus(name, earlier -> earlier.withBytes(bytes));
                draft.addCause(DecisionCause.CopyReported, "the size of the data of " + name + " has changed");
            }
        }
    }

    private static boolean differs(@Nullable Long recorded, @Nullable Long measured) {
        if (recorded == null || measured == null) {
            return recorded != null || measured != null;
        }
        return Math.abs(measured - recorded) > Math.max(MIN_BYTES, MIN_SHARE * recorded);
    }
}
