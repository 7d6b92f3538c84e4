package io.qonnect.planner.copies.rules.choice;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.CurrentCopyFinder;
import io.qonnect.planner.copies.facts.SharedClaims;
import io.qonnect.planner.copies.facts.SlotSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the cluster of each component. The slots of spread components come first, then the other components in the order of the wish. Each gets the capacity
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
        chooseOneByOne(
                draft,
                chooser,
                draft.input.spec().components().stream()
                        .flatMap(component -> spreadSlots(draft, sheet, component))
                        .toList());
        List<Slot> single = SharedClaims.inOrderOfChoice(draft).stream()
                .filter(component -> SlotSet.isSingle(draft, component))
                .map(component -> Slot.first(component.name()))
                .toList();
        JointClusterChooser.ifNeeded(draft, sheet, chooser)
                .ifPresentOrElse(JointClusterChooser::choose, () -> chooseOneByOne(draft, chooser, single));
    }

    /** Returns the numbered slots of a spread component: those without a cluster, then the others from the worst cluster to the best. A better cluster thus goes to the slot that gains most. */
    private static Stream<Slot> spreadSlots(DecisionDraft draft, ScoreSheet sheet, ComponentSpec component) {
        if (SlotSet.isSingle(draft, component) || component.runsAtAllSites()) {
            return Stream.empty();
        }
        return draft.slots.numbered(component.name()).stream()
                .sorted(Comparator.comparingInt((Slot slot) -> rankOf(CurrentCopyFinder.of(draft, slot), sheet))
                        .reversed());
    }

    private static int rankOf(@Nullable CopyDraft present, ScoreSheet sheet) {
        return present == null ? Integer.MAX_VALUE : sheet.rankOf(present.component, present.cluster);
    }

    private static void chooseOneByOne(DecisionDraft draft, ComponentClusterChooser chooser, List<Slot> slots) {
        ClusterChoiceRecorder recorder = new ClusterChoiceRecorder(draft);
        for (Slot slot : slots) {
            ComponentToPlace open = chooser.prepareChoice(slot);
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
        for (Slot slot : draft.slots.numbered()) {
            CopyDraft target = draft.targetCopy(slot);
            boolean serves = target != null && target.state().runs() && !target.is(CopyState.Stranded);
            if (!serves && !draft.isDone(slot)) {
                CopyDraft fallback = CurrentCopyFinder.fallback(draft, slot, target);
                if (fallback != null) {
                    draft.chooseCluster(
                            slot, fallback.cluster, 0, List.of(CurrentCopyFinder.stillRuns(draft, fallback)));
                }
            }
        }
    }
}
