package io.qonnect.planner.copies.rules.choice;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.CurrentCopyFinder;
import io.qonnect.planner.copies.facts.SharedClaims;
import java.util.List;

/**
 * Chooses the cluster of each component. Components are handled in the order of the wish, and each gets the capacity
 * that the earlier ones have left. Where round-trip times, traffic or missing network paths count, all components are placed at
 * once.
 */
public final class ClusterChoiceRule {
    private ClusterChoiceRule() {}

    public static void apply(DecisionDraft draft) {
        ScoreSheet sheet = draft.input.usableSheet();
        if (sheet == null) {
            fallBackToRunningCopies(draft);
            return;
        }
        ComponentClusterChooser chooser = new ComponentClusterChooser(draft, sheet);
        JointClusterChooser.ifNeeded(draft, sheet, chooser)
                .ifPresentOrElse(JointClusterChooser::choose, () -> chooseOneByOne(draft, chooser));
    }

    private static void chooseOneByOne(DecisionDraft draft, ComponentClusterChooser chooser) {
        ClusterChoiceRecorder recorder = new ClusterChoiceRecorder(draft);
        for (ComponentSpec component : SharedClaims.inOrderOfChoice(draft)) {
            ComponentToPlace open = chooser.prepareChoice(component);
            if (open != null) {
                recorder.record(open, chooser.pick(open, true, null));
            }
        }
    }

    /**
     * Falls back to a copy that still runs, for each component whose chosen cluster is lost or has no running copy.
     * Used while the cluster scores have not arrived, so that no new cluster can be chosen.
     */
    private static void fallBackToRunningCopies(DecisionDraft draft) {
        for (ComponentSpec component : draft.input.spec().components()) {
            CopyDraft target = draft.targetCopy(component.name());
            boolean serves = target != null && target.state().runs() && !target.is(CopyState.Stranded);
            if (!serves && !draft.isDone(component.name())) {
                CopyDraft fallback = CurrentCopyFinder.fallback(draft, component.name(), target);
                if (fallback != null) {
                    draft.chooseCluster(
                            component.name(),
                            fallback.cluster,
                            0,
                            List.of(CurrentCopyFinder.stillRuns(draft, fallback)));
                }
            }
        }
    }
}
