package io.qonnect.planner.copies.rules.hooks;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.HookRun;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.draft.SlotVersion;
import java.util.Objects;
import java.util.Optional;

/**
 * Advances the hooks of an application. Until the hooks before an upgrade have succeeded, every component keeps the version that serves, also in a failover. Only the copies that run those hooks get the newest wish, and their agents apply nothing else of it.
 */
public final class HookStageRule {
    private HookStageRule() {}

    public static void apply(DecisionDraft draft) {
        if (draft.input.waitsForSheet()) {
            return;
        }
        ApplicationSpec spec = draft.input.spec();
        if (!spec.ordersHooks()) {
            draft.setHooks(null);
            return;
        }
        HookSequence sequence = new HookSequence(draft, draft.slots.numbered());
        if (draft.input.usableSheet() != null) {
            draft.setHooks(sequence.next(draft.hooks(), () -> ReleaseHasher.of(spec), draft.input.newGeneration()));
        }
        HookRun run = draft.hooks();
        if (run != null && draft.awaitsUpgradeHooks()) {
            spec.components()
                    .forEach(component -> draft.slots.stage(component.name(), baseline(draft, run, component)));
            sequence.runners(run.stage()).stream()
                    .filter(slot -> mayBegin(draft, run, slot))
                    .forEach(draft.slots::admit);
        }
    }

    /** Returns the version that serves; empty = it is not stored, or its pods would get the wrong permit for their data. */
    private static Optional<SlotVersion> baseline(DecisionDraft draft, HookRun run, ComponentSpec newest) {
        return Optional.ofNullable(draft.input.baseline())
                .filter(stored -> Objects.equals(run.baseline(), stored.generation()))
                .flatMap(stored ->
                        stored.wanted().flatMap(spec -> SlotVersion.ofBaseline(spec, stored.generation(), newest)))
                .filter(version -> (version.component().data() == null) == (newest.data() == null));
    }

    /** Whether a slot runs its hooks now. In a move or a failover, the old version starts first. */
    private static boolean mayBegin(DecisionDraft draft, HookRun run, Slot slot) {
        CopyDraft copy = draft.targetCopy(slot);
        // a copy that was stopped for a move of its data has no pods, and a migration may need them
        if (copy == null || copy.is(CopyState.Retired)) {
            return false;
        }
        if (copy.is(CopyState.Serving)
                || copy.generation() == draft.input.wish().generation()) {
            return true;
        }
        // a version that never became Available must not keep its correction waiting
        return draft.othersOf(copy).noneMatch(other -> other.is(CopyState.Serving))
                && (draft.input.newGeneration()
                        || draft.isFailing(copy)
                        || !Objects.equals(run.baseline(), copy.generation()));
    }
}
