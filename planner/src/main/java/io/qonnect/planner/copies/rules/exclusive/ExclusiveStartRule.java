package io.qonnect.planner.copies.rules.exclusive;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Failure;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.CopyRenewer;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.ComponentData;
import io.qonnect.planner.copies.facts.Fences;
import io.qonnect.planner.copies.facts.ObjectHandovers;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Starts and stops exclusive components, which must never run in two clusters. The old copy is retired first, and a new
 * copy starts only when no other copy can still be running ({@link Fences}).
 */
public final class ExclusiveStartRule {
    private ExclusiveStartRule() {}

    public static void apply(DecisionDraft draft) {
        if (draft.input.usableSheet() == null) {
            return; // the clusters for the newest wish are not known yet
        }
        for (ComponentSpec component : draft.input.spec().components()) {
            String target = draft.target(Slot.first(component.name()));
            retire(draft, component.name(), target);
            if (target != null && !draft.isPending(Slot.first(component.name()))) {
                ObjectHandovers.donorsOfWorkloads(draft, component.name(), target).stream()
                        .filter(donor -> donor.state().runs())
                        .forEach(donor -> donor.transitionTo(
                                CopyState.Retired,
                                "it is exclusive, and stops here before " + component.name()
                                        + " starts its workloads in " + target));
            }
        }
        for (ComponentSpec component : draft.input.spec().components()) {
            String target = draft.target(Slot.first(component.name()));
            if (target != null
                    && ObjectHandovers.donorsOfWorkloads(draft, component.name(), target).stream()
                            .noneMatch(donor -> Fences.mayRun(draft, donor))) {
                start(draft, component, target);
            }
        }
    }

    /**
     * Retires all running copies except the copy in the target cluster. Several copies run only if the wish has just
     * become exclusive; the copy in the target cluster is then kept only if it serves.
     */
    private static void retire(DecisionDraft draft, String component, @Nullable String target) {
        List<CopyDraft> running = draft.copiesOf(Slot.first(component)).stream()
                .filter(c -> c.state().runs())
                .toList();
        for (CopyDraft copy : running) {
            boolean stays = copy.cluster.equals(target) && (running.size() == 1 || copy.is(CopyState.Serving));
            if (!stays) {
                Optional<String> failure =
                        draft.failures.in(component, copy.cluster).map(Failure::message);
                copy.transitionTo(
                        CopyState.Retired,
                        failure.orElse("it is exclusive, and stops here before it starts elsewhere"));
                failure.ifPresent(message -> draft.addCause(DecisionCause.Deadline, message));
            }
        }
    }

    private static void start(DecisionDraft draft, ComponentSpec component, String target) {
        CopyDraft copy = draft.copy(component.name(), target);
        if (copy != null && copy.state().runs()) {
            CopyRenewer.renew(draft, copy);
        } else if (copy == null
                && draft.input.secrets().allows(component, target)
                && !ComponentData.waitsForData(draft, component.name())
                && draft.copiesOf(Slot.first(component.name())).stream().noneMatch(c -> Fences.mayRun(draft, c))) {
            long newest = draft.input.wish().generation();
            draft.put(new CopyDraft(component, target, newest, "chosen; not yet Available"));
        }
    }
}
