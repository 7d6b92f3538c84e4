package io.qonnect.testbed.simulation.data;

import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;

/** Writes the parts of a decision that concern data as one line of a trace. */
final class DecisionDescriber {
    private DecisionDescriber() {}

    static String describe(Decision decision) {
        StringBuilder line = new StringBuilder(
                decision.application() + " decided at " + decision.stamp().text() + ":");
        for (Copy copy : decision.copies()) {
            DataTask task = copy.data();
            line.append(" " + copy.component() + "@" + copy.cluster() + ":" + copy.state())
                    .append(task == null ? "" : "+" + task.kind() + "(" + task.stay() + ")");
        }
        line.append(", homes ").append(decision.homes());
        decision.data().forEach((component, status) -> {
            Transfer move = status.transfer();
            line.append(", " + component + " in stay " + status.stay() + (status.fresh() ? ", fresh" : ""))
                    .append(move == null ? "" : ", " + move.step() + " to " + move.destination());
        });
        decision.pending().forEach(pending -> line.append("; ").append(pending.message()));
        return line.toString();
    }
}
