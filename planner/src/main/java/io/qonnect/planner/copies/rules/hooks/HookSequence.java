package io.qonnect.planner.copies.rules.hooks;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.application.manifest.HookStage;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.HookRun;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.input.ObservedCopy;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Takes a run of hooks through its stages: the run of an application, or that of one site. */
final class HookSequence {
    /** The number of releases to which a rollback goes without hooks. */
    private static final int REMEMBERED = 10;

    private final DecisionDraft draft;
    private final Wish wish;
    private final List<Slot> slots;

    /** Creates the sequence for the slots that pass each stage together. */
    HookSequence(DecisionDraft draft, List<Slot> slots) {
        this.draft = draft;
        this.wish = draft.input.wish();
        this.slots = slots;
    }

    /**
     * Returns the run for the newest wish.
     *
     * @param last the run in the last decision; null = there is none
     * @param release computes the wish's {@link ReleaseHasher hash}
     * @param isNewVersion false = a wish with another hash only has its Secrets in another form
     */
    HookRun next(@Nullable HookRun last, Supplier<String> release, boolean isNewVersion) {
        HookRun run = last == null
                ? first(release.get())
                : last.wishHash().equals(wish.hash()) ? last : forRelease(last, release.get(), isNewVersion);
        if (draft.input.resumed() && run.failure() != null) {
            run = run.withAttempt(newAttempt());
        }
        while (run.stage() != HookStage.Done && hasEnded(run)) {
            run = run.withStage(stageAfter(run))
                    .withInstalling(run.installing() && run.stage().holdsVersion());
        }
        run = run.withFailure(failureOf(run));
        if (last != null && !(last.jobId().equals(run.jobId()) && Objects.equals(last.failure(), run.failure()))) {
            draft.addCause(
                    DecisionCause.CopyReported,
                    Objects.requireNonNullElse(run.failure(), "its hooks are at the stage " + run.stage()));
        }
        return run.stage().holdsVersion()
                ? run
                : run.withBaseline(wish.generation())
                        .withApplied(Stream.concat(Stream.of(run.release()), run.applied().stream())
                                .distinct()
                                .limit(REMEMBERED)
                                .toList());
    }

    private HookRun first(String release) {
        HookStage stage = firstStage();
        Decision current = draft.input.current();
        return new HookRun(
                stage,
                newAttempt(),
                stage == HookStage.PreInstall,
                release,
                wish.hash(),
                List.of(),
                current == null ? null : current.baseline(),
                null);
    }

    /** Tells an installation from what runs already: a version without hooks, an adopted release, or the copies that a restore finds. */
    private HookStage firstStage() {
        Decision current = draft.input.current();
        if (current != null
                && current.copies().stream().anyMatch(copy -> copy.state().runs() && concerns(copy.cluster()))) {
            return HookStage.PreUpgrade;
        }
        List<ObservedCopy> found = draft.input.strays().stream()
                .filter(stray -> current == null && concerns(stray.cluster()))
                .flatMap(stray -> Stream.ofNullable(draft.input
                        .facts()
                        .observed(stray.cluster(), wish.application().component(stray.component()))))
                .filter(copy -> copy.condition() != CopyCondition.Gone)
                .toList();
        if (found.stream()
                .anyMatch(copy -> copy.isInHookStage() || ComponentReport.HOOK_FAILED.equals(copy.reason()))) {
            return HookStage.PreUpgrade;
        }
        boolean adopts = draft.input.spec().components().stream().anyMatch(ComponentSpec::adopt)
                || !wish.transfersOrNone().from().isEmpty();
        return adopts || !found.isEmpty() ? HookStage.Done : HookStage.PreInstall;
    }

    private boolean concerns(String cluster) {
        return slots.stream().anyMatch(slot -> !slot.isSite() || cluster.equals(slot.site()));
    }

    private HookRun forRelease(HookRun last, String release, boolean isNewVersion) {
        HookRun run = last.withWishHash(wish.hash()).withRelease(release);
        if (!isNewVersion || release.equals(last.release())) {
            return run;
        }
        int age = last.applied().indexOf(release);
        boolean goesBack = age == 0 || (age > 0 && wish.rollback());
        return run.withAttempt(newAttempt())
                .withStage(
                        goesBack
                                ? HookStage.Done
                                : last.stage() == HookStage.PreInstall ? HookStage.PreInstall : HookStage.PreUpgrade);
    }

    private String newAttempt() {
        Decision current = draft.input.current();
        return wish.generation() + "-" + (current == null ? Stamp.NONE : current.stamp()).text();
    }

    private static HookStage stageAfter(HookRun run) {
        return switch (run.stage()) {
            case PreInstall, PreUpgrade -> run.installing() ? HookStage.PostInstall : HookStage.PostUpgrade;
            case PostInstall, PostUpgrade -> HookStage.Starting;
            case Starting -> HookStage.PostSync;
            case PostSync, Done -> HookStage.Done;
        };
    }

    private boolean hasEnded(HookRun run) {
        if (run.stage() == HookStage.Starting) {
            return runners(HookStage.PostSync).isEmpty() || slots.stream().allMatch(this::isAvailable);
        }
        return runners(run.stage()).stream()
                .allMatch(slot -> report(slot, run, ComponentReport.HOOKS_DONE).isPresent());
    }

    private boolean isAvailable(Slot slot) {
        return draft.isDone(slot)
                || decided(slot)
                        .filter(copy -> copy.generation() == wish.generation() && draft.input.available(copy))
                        .isPresent();
    }

    /** Returns the slots whose components have a Job in a stage. */
    List<Slot> runners(HookStage stage) {
        return slots.stream()
                .filter(slot -> draft.input.spec().component(slot.component()).orElseThrow().hookJobs().stream()
                        .anyMatch(stage::has))
                .toList();
    }

    private @Nullable String failureOf(HookRun run) {
        return slots.stream()
                .flatMap(slot -> report(slot, run, ComponentReport.HOOK_FAILED).stream()
                        .map(seen -> slot.component() + " in " + draft.target(slot) + ": " + seen.text()))
                .findFirst()
                .orElse(null);
    }

    /** Returns a slot's report on the present stage and attempt of a run, if that report has the given reason. */
    private Optional<ObservedCopy> report(Slot slot, HookRun run, String reason) {
        return decided(slot)
                .filter(copy -> copy.hooks() != null && copy.hooks().jobId().equals(run.jobId()))
                .map(draft.input::seen)
                .filter(seen -> reason.equals(seen.reason()));
    }

    private Optional<Copy> decided(Slot slot) {
        return Optional.ofNullable(draft.targetCopy(slot)).map(copy -> copy.before);
    }
}
