package io.qonnect.planner.copies.rules.transfer;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.ComponentData;
import io.qonnect.planner.copies.facts.DataMoves;

/**
 * Starts a component again in the home of its data, after a move was given up or the home has returned. That happens
 * even if the home is drained or ruled out, because the data can move only from a cluster where its component runs.
 */
public final class HomeStartRule {
    private HomeStartRule() {}

    public static void apply(DecisionDraft draft) {
        for (ComponentSpec component : draft.input.spec().components()) {
            String name = component.name();
            // a version may have removed data in the middle of a move, so the status counts and not the wish
            String home = draft.data.hasStatus(name) ? ComponentData.dataCluster(draft, name) : null;
            if (home != null && !DataMoves.isStopped(draft, name) && canStart(draft, component, home)) {
                start(draft, name, home);
            }
        }
    }

    private static boolean canStart(DecisionDraft draft, ComponentSpec component, String home) {
        CopyDraft copy = draft.copy(component.name(), home);
        return (copy == null || copy.is(CopyState.Retired))
                && draft.input.facts().state(home).receivesHeartbeats()
                && draft.input.secrets().allows(component, home)
                && draft.copiesOf(Slot.first(component.name())).stream()
                        .noneMatch(other ->
                                other.state().runs() && !draft.input.facts().forgotten(other.cluster));
    }

    private static void start(DecisionDraft draft, String name, String home) {
        Slot slot = Slot.first(name);
        String why = "its data is here; not yet Available";
        if (!home.equals(draft.target(slot))) {
            draft.chooseCluster(slot, home, 0, ComponentData.choiceReasons(name, home));
        }
        CopyDraft copy = draft.copy(name, home);
        if (copy == null) {
            draft.start(slot, home, why);
        } else {
            copy.restart(why);
            draft.update(copy);
        }
        draft.addCause(DecisionCause.CopyReported, name + " starts again in " + home + ", where its data is");
    }
}
