package io.qonnect.planner.copies.rules.hooks;

import io.qonnect.kb.application.manifest.HookStage;
import io.qonnect.kb.application.manifest.Hooks;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.HookRun;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.CopyJobs;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tells each copy which hooks to run or to wait for. A site is an installation of its own, and so has its own run. */
public final class HookCommandRule {
    private final DecisionDraft draft;
    private final List<Slot> runners;

    private HookCommandRule(DecisionDraft draft) {
        this.draft = draft;
        HookRun run = draft.hooks();
        runners = run == null ? List.of() : new HookSequence(draft, draft.slots.numbered()).runners(run.stage());
    }

    public static void apply(DecisionDraft draft) {
        HookCommandRule rule = new HookCommandRule(draft);
        draft.all().stream().filter(copy -> copy.state().runs()).forEach(copy -> copy.setHooks(rule.hooksOf(copy)));
    }

    private @Nullable HookRun hooksOf(CopyDraft copy) {
        Copy before = copy.before;
        HookRun told = before == null ? null : before.hooks();
        boolean isNewVersion = before == null || before.generation() != copy.generation();
        if (copy.generation() != draft.input.wish().generation()) {
            // a copy that goes back to the baseline repeats no hook
            return told != null && isNewVersion
                    ? told.withStage(HookStage.Done)
                            .withWishHash("")
                            .withRelease("")
                            .withFailure(null)
                    : told;
        }
        HookRun run = draft.hooks();
        if (run == null) {
            return null;
        }
        if (copy.slot().isSite() && CopyJobs.manifests(draft, copy).stream().anyMatch(Hooks::isJob)) {
            return new HookSequence(draft, List.of(copy.slot())).next(told, run::release, isNewVersion);
        }
        return run.stage().holdsVersion() || (runners.contains(copy.slot()) && draft.isTarget(copy)) ? run : null;
    }
}
