package io.qonnect.testbed.simulation.invariants;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.MoveCause;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.Slot;
import io.qonnect.testbed.history.CopyTransitionChecker;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.users.SimUsers;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Checks {@link Invariant#Apart} and {@link Invariant#Count} for one decision, by what its lead has read. */
final class SlotRules {
    private final SimEnvironment world;
    private final @Nullable Decision before;
    private final Decision after;
    private final SimUsers users;
    private final LeadKnowledge knowledge;
    private final LabelKnowledge labels;
    private final LastHealthyCopyRules lastCopyRules;

    SlotRules(
            SimEnvironment world,
            @Nullable Decision before,
            Decision after,
            SimUsers users,
            LeadKnowledge knowledge,
            LabelKnowledge labels,
            LastHealthyCopyRules lastCopyRules) {
        this.world = world;
        this.before = before;
        this.after = after;
        this.users = users;
        this.knowledge = knowledge;
        this.labels = labels;
        this.lastCopyRules = lastCopyRules;
    }

    void check() {
        for (ComponentSpec component :
                users.spec(after.generation()).map(ApplicationSpec::components).orElse(List.of())) {
            if (!component.runsAtAllSites()) {
                Spread spread = Objects.requireNonNullElse(component.spread(), Spread.over(1, null));
                checkApart(component.name(), spread);
                if (before != null) {
                    checkCount(before, component.name(), spread);
                    checkOneMove(before, component.name());
                    countPaths(before, component.name());
                }
            }
        }
    }

    /** Checks the label only for a copy that starts, because an operator may give two running copies the same value. */
    private void checkApart(String component, Spread spread) {
        List<ClusterChoice> choices = after.choicesOf(component);
        for (ClusterChoice choice : choices) {
            for (ClusterChoice sibling : choices) {
                boolean apart = !choice.cluster().equals(sibling.cluster())
                        && !(starts(choice)
                                && place(choice.cluster(), spread).equals(place(sibling.cluster(), spread)));
                InvariantViolation.unless(
                        apart || choice.slot().equals(sibling.slot()),
                        Invariant.Apart,
                        "%s puts %s of %s in %s, and a sibling is in %s",
                        after.stamp().text(),
                        component,
                        String.valueOf(after.application()),
                        choice.cluster(),
                        sibling.cluster());
            }
        }
    }

    private boolean starts(ClusterChoice choice) {
        if (before == null) {
            return !lastCopyRules.isReported(
                    after.lead(),
                    Objects.requireNonNull(after.application()).component(choice.component()),
                    choice.cluster());
        }
        return PlannedMove.newCopies(before, after).stream()
                .anyMatch(copy ->
                        copy.slot().equals(choice.slot()) && copy.cluster().equals(choice.cluster()));
    }

    /** Returns what two slots must not share: the value of the label if the lead knows it for certain, else the cluster. */
    private String place(String cluster, Spread spread) {
        String label = spread.across();
        return label == null
                ? cluster
                : labels.value(after.lead(), cluster, label).orElse(cluster);
    }

    /** Checks that as many copies go on serving as slots had a working copy, up to the wanted number. */
    private void checkCount(Decision last, String component, Spread spread) {
        List<Copy> working = last.copiesOf(component).stream()
                .filter(copy -> {
                    LeadKnowledge.CopyView view = knowledge.of(after, copy);
                    return copy.state() == CopyState.Serving && view.heard() && view.isAvailable(copy);
                })
                .toList();
        long had = working.stream().map(Copy::slot).distinct().count();
        long has = after.copiesOf(component).stream()
                .filter(copy -> copy.state() == CopyState.Serving)
                .count();
        InvariantViolation.unless(
                has >= Math.min(had, spread.clusters()),
                Invariant.Count,
                "%s leaves %s of %s %d serving copies; %d slots worked, and %d are wanted",
                after.stamp().text(),
                component,
                String.valueOf(after.application()),
                has,
                had,
                spread.clusters());
    }

    /** Checks that no slot begins a move for gain while a sibling's new copy is starting. */
    private void checkOneMove(Decision last, String component) {
        for (PlannedMove move : PlannedMove.startedBy(last, after, knowledge)) {
            Slot slot = move.to().slot();
            if (!slot.component().equals(component)
                    || move.from().state() != CopyState.Serving
                    || after.lastMove(slot).cause() != MoveCause.Gain) {
                continue;
            }
            if (after.choicesOf(component).size() > 1) {
                world.count("slot moved for gain");
            }
            InvariantViolation.unless(
                    after.slotsOf(component).stream()
                            .noneMatch(other ->
                                    !other.equals(slot) && isStartingIn(other) && has(other, CopyState.Serving)),
                    Invariant.Count,
                    "%s, and a sibling moves too",
                    move.text(after));
        }
    }

    /** Whether the chosen copy of a slot is starting. Another Preparing copy is only left over from a move that has ended. */
    private boolean isStartingIn(Slot slot) {
        return after.copiesOf(slot).stream()
                .anyMatch(copy -> copy.state() == CopyState.Preparing && CopyTransitionChecker.isChosen(after, copy));
    }

    private boolean has(Slot slot, CopyState state) {
        return after.copiesOf(slot).stream().anyMatch(copy -> copy.state() == state);
    }

    private void countPaths(Decision last, String component) {
        int had = last.choicesOf(component).size();
        int has = after.choicesOf(component).size();
        countIf(had > 0 && has > had, "slot added");
        countIf(has > 0 && has < had, "slot removed");
        countIf(
                has > 0
                        && after.pending().stream()
                                .anyMatch(pending -> pending.component().equals(component)
                                        && pending.has(PendingComponent.NOT_APART)),
                "slot found no cluster");
        countIf(
                has > 1
                        && PlannedMove.newCopies(last, after).stream()
                                .anyMatch(copy ->
                                        copy.component().equals(component) && has(copy.slot(), CopyState.Stranded)),
                "slot failed over");
        countIf(had == 0 && has > 0 && last.slotsOf(component).stream().anyMatch(Slot::isSite), "sites became slots");
    }

    private void countIf(boolean reached, String path) {
        if (reached) {
            world.count(path);
        }
    }
}
