package io.qonnect.planner.copies;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.report.CopyCondition;
import org.jspecify.annotations.Nullable;

/**
 * Stops copies that no decision placed. They would run forever, because an agent does not act on a missing command.
 *
 * <p>A stray copy is stopped only after the progress deadline, and never if it is the only one that serves. An agent
 * started under the name of another cluster reports all copies there, and with an empty log every copy is a stray. By
 * the end of the deadline, the cluster that the agent belongs to has fallen silent, and its copies count as lost. A
 * stray copy of an exclusive component is stopped at once, unless it is the known copy reported under another cluster
 * name. The component then starts on its chosen cluster when the stray copy is gone.
 */
final class StrayCopyRule {
    private final DecisionDraft draft;
    private final PlanningInput input;

    private StrayCopyRule(DecisionDraft draft) {
        this.draft = draft;
        this.input = draft.input;
    }

    static void apply(DecisionDraft draft) {
        StrayCopyRule rule = new StrayCopyRule(draft);
        draft.input.strays().forEach(rule::stray);
    }

    private @Nullable ObservedCopy seen(StrayCopy stray) {
        return input.facts().observed(stray.cluster(), input.application().component(stray.component()));
    }

    private void stray(StrayCopy stray) {
        String component = stray.component();
        ObservedCopy seen = seen(stray);
        if (seen == null || draft.copy(component, stray.cluster()) != null || !runs(stray, seen)) {
            return;
        }
        boolean wished =
                !input.wish().deleted() && input.spec().component(component).isPresent();
        boolean spare = !wished || draft.serves(component);
        if ((wished && isSecond(component, seen)) || (spare && hasLasted(seen))) {
            String why = stray.cluster() + " still runs it, although no decision places it there";
            draft.put(new CopyDraft(stray, input.wish().generation(), why, !wished));
            draft.addCause(Cause.CopyReported, component + ": " + why);
        }
    }

    /** Whether the copy runs now, and not because of a command decided since. */
    private boolean runs(StrayCopy stray, ObservedCopy seen) {
        ClusterFacts facts = input.facts();
        @Nullable Decision current = input.current();
        return facts.isCaughtUp(stray.cluster())
                && seen.present()
                && seen.condition() != CopyCondition.Gone
                && facts.state(stray.cluster()).heard()
                && !facts.forgotten(stray.cluster())
                && (current == null || seen.stamp().isBelow(current.stamp()));
    }

    /**
     * Whether this is a second copy of an exclusive component. A copy with the same stamp as a known one is that copy.
     */
    private boolean isSecond(String component, ObservedCopy seen) {
        return input.spec().isExclusive()
                && draft.copiesOf(component).stream()
                        .noneMatch(c -> c.before != null && c.before.stamp().equals(seen.stamp()));
    }

    private boolean hasLasted(ObservedCopy seen) {
        long over = seen.history().since() + input.limits().progressDeadline();
        if (input.facts().nanos() < over) {
            draft.wakeAt(over);
        }
        return input.facts().nanos() >= over;
    }
}
