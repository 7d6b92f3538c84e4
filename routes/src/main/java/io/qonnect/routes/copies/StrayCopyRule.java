package io.qonnect.routes.copies;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.report.CopyCondition;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Adopts or stops copies that no decision placed. They would run forever, because an agent does not act on a missing command.
 *
 * <p>A stray copy is stopped only after the progress deadline, and never if it is the only one that serves. An agent
 * started under the name of another cluster reports all copies there, and with an empty log every copy is a stray. By
 * the end of the deadline, the cluster that the agent belongs to has fallen silent, and its copies count as lost. A
 * stray copy of an exclusive component is stopped at once, unless it is the known copy reported under another cluster
 * name. The component then starts on its chosen cluster when the stray copy is gone.
 */
final class StrayCopyRule {
    /** Ranks the copies of one component: Available ones are best, and among them the one decided last. */
    private static final Comparator<ObservedCopy> FITNESS = Comparator.comparing(
                    (ObservedCopy copy) -> copy.condition() == CopyCondition.Available)
            .thenComparing(ObservedCopy::stamp);

    private final DecisionDraft draft;
    private final PlanningInput input;

    private StrayCopyRule(DecisionDraft draft) {
        this.draft = draft;
        this.input = draft.input;
    }

    static void apply(DecisionDraft draft) {
        StrayCopyRule rule = new StrayCopyRule(draft);
        if (draft.input.current() == null && draft.input.usableSheet() != null) {
            draft.input.spec().components().forEach(rule::adopt);
        }
        draft.input.strays().forEach(rule::stray);
    }

    /**
     * Leaves a component where it runs when nothing was decided for its application, as after a restore into an empty
     * Kafka. The next decision checks that place like any other. Of two copies of an exclusive component, neither is
     * kept.
     */
    private void adopt(ComponentSpec component) {
        Map<String, ObservedCopy> running = new TreeMap<>();
        for (StrayCopy stray : input.strays()) {
            ObservedCopy seen = seen(stray);
            if (stray.component().equals(component.name()) && seen != null && mayRun(stray, seen)) {
                running.put(stray.cluster(), seen);
            }
        }
        if (running.isEmpty() || (input.spec().isExclusive() && running.size() > 1)) {
            return;
        }
        String cluster = Collections.max(running.entrySet(), Map.Entry.comparingByValue(FITNESS))
                .getKey();
        draft.choosePlace(
                component.name(),
                cluster,
                0,
                List.of(component.name() + " -> " + cluster + ": it runs there already."));
        draft.put(new CopyDraft(component, cluster, input.wish().generation(), "found running; not yet confirmed"));
        draft.adopted.add(component.name());
    }

    /** Whether the last report says that the copy exists. A lead that has just started may have no newer one yet. */
    private boolean mayRun(StrayCopy stray, ObservedCopy seen) {
        ClusterFacts facts = input.facts();
        return seen.condition() != CopyCondition.Gone
                && facts.state(stray.cluster()).reachable()
                && !facts.forgotten(stray.cluster());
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
