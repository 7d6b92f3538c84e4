package io.qonnect.planner.copies.rules.spread;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.InterruptedRollout;
import io.qonnect.kb.application.RolloutSpec;
import io.qonnect.kb.application.SpreadObjects;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.draft.SlotVersion;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which slots of spread components run the newest wish, and which run the baseline. With {@code rollout}, a
 * changed component gets the wish in waves. A failure halts the roll-out or takes it back, and never changes the wish,
 * so that a GitOps tool finds nothing to repair.
 *
 * <p>Decisions record only the number of the wave. The copies that belong to it are those of the newest generation.
 */
public final class RolloutRule {
    private final DecisionDraft draft;
    private final RolloutSpec spec;
    private final long baseline;
    private final List<String> components;
    private final List<String> skipped;
    private final List<Wave> waves;

    private RolloutRule(DecisionDraft draft, RolloutSpec spec, long baseline, List<String> components) {
        this.draft = draft;
        this.spec = spec;
        this.baseline = baseline;
        this.components = components;
        Rollout last = draft.rollout();
        List<String> recorded =
                last != null && last.generation() == draft.input.wish().generation() ? last.skipped() : List.of();
        this.skipped = Stream.concat(recorded.stream(), draft.input.steering().skipped().stream())
                .distinct()
                .sorted()
                .toList();
        this.waves = components.stream()
                .map(component -> new Wave(draft, spec, component, skipped))
                .toList();
    }

    public static void apply(DecisionDraft draft) {
        Rollout last = draft.rollout();
        long newest = draft.input.wish().generation();
        Rollout ongoing = last != null && last.generation() == newest ? last : null;
        if (draft.input.waitsForSheet()
                || draft.awaitsUpgradeHooks()
                || (ongoing != null && ongoing.state() == Rollout.State.Complete)) {
            return;
        }
        RolloutSpec spec = draft.input.waves();
        Long baseline = Baselines.generation(draft);
        List<String> staged = spec == null || baseline == null
                ? List.of()
                : ongoing != null ? ongoing.components() : changedComponents(draft, baseline);
        if (spec == null || baseline == null || staged.isEmpty()) {
            draft.setRollout(
                    draft.input.spec().hasSpread()
                            ? new Rollout(
                                    Rollout.State.Complete, newest, newest, 0, 0, List.of(), null, Map.of(), List.of())
                            : null);
        } else {
            new RolloutRule(draft, spec, baseline, staged).advance(ongoing);
        }
    }

    /** Returns the components that get the wish in waves: those that it changes, or takes sites from. */
    private static List<String> changedComponents(DecisionDraft draft, long baseline) {
        ApplicationSpec newest = draft.input.spec();
        Optional<ApplicationSpec> old = Baselines.read(draft, baseline);
        return newest.components().stream()
                .filter(component -> draft.slots.leaving().containsKey(component.name())
                        || (Baselines.allowsWaves(draft, baseline, component)
                                && old.map(spec -> Baselines.changes(spec, newest, component))
                                        .orElse(true)))
                .map(ComponentSpec::name)
                .sorted()
                .toList();
    }

    private void advance(@Nullable Rollout ongoing) {
        Rollout next;
        InterruptedRollout interrupted = Baselines.interrupted(draft);
        if (interrupted != null) {
            next = restore(interrupted);
        } else if (ongoing != null
                && draft.input.usableSheet() == null) { // without scores, no copy gets another version
            next = ongoing;
        } else if (ongoing != null && ongoing.isStalled() && !draft.input.resumed()) {
            boolean canGoBackNow = ongoing.state() == Rollout.State.Halted && rollsBack();
            next = canGoBackNow
                    ? status(
                            Rollout.State.RolledBack,
                            ongoing.wave(),
                            "A copy failed with this version." + restoredSecrets())
                    : ongoing.withSkipped(skipped);
        } else if (ongoing == null || ongoing.state() == Rollout.State.RolledBack) {
            next = progress(1, true);
        } else {
            if (ongoing.isStalled()) {
                // a new command gives a failed copy new deadlines
                updatedCopies()
                        .filter(copy -> draft.hasHeartbeats(copy) && !draft.isConfirmed(copy))
                        .forEach(CopyDraft::restamp);
                // the copies are judged anew, with those deadlines
                next = new RolloutRule(draft, spec, baseline, components).progress(ongoing.wave(), true);
            } else {
                next = progress(ongoing.wave(), draft.input.resumed());
            }
        }
        record(next, ongoing);
    }

    /** Goes on with a roll-out whose decisions were lost, so that each copy keeps the version that it runs. */
    private Rollout restore(InterruptedRollout interrupted) {
        boolean hasBegun = false;
        for (String component : components) {
            List<String> updated = interrupted.updated().getOrDefault(component, List.of());
            draft.slots.admitIn(component, updated);
            hasBegun |= !updated.isEmpty();
        }
        int wave = Math.min(interrupted.wave(), spec.waves().size() + 1);
        return switch (interrupted.state()) {
            case Progressing -> status(Rollout.State.Progressing, hasBegun ? wave : 1, null);
            case Halted -> status(Rollout.State.Halted, wave, interrupted.message());
            case RolledBack -> status(Rollout.State.RolledBack, wave, interrupted.message());
        };
    }

    private Stream<CopyDraft> updatedCopies() {
        return waves.stream().flatMap(Wave::updated);
    }

    /**
     * Fills a wave, and goes on to the next ones for as long as they pass.
     *
     * @param begins whether the wave begins in this step
     */
    private Rollout progress(int number, boolean begins) {
        Optional<String> failure =
                waves.stream().flatMap(wave -> wave.failure().stream()).findFirst();
        if (failure.isPresent()) {
            return stop(number, failure.get());
        }
        if (draft.input.pause() != null) {
            return status(Rollout.State.Progressing, number, "The application is paused.");
        }
        if (waves.stream().anyMatch(Wave::awaitsKey)) {
            return status(Rollout.State.Progressing, number, "The lead lacks a key for the Secrets of this version.");
        }
        boolean isLast = number > spec.waves().size();
        List<Slot> admitted = waves.stream()
                .flatMap(wave -> wave.next(number, begins).stream())
                .map(CopyDraft::slot)
                .toList();
        admitted.forEach(draft.slots::admit);
        Optional<String> lack = admitted.isEmpty()
                ? waves.stream()
                        .flatMap(wave -> wave.lackOfSites(number).stream())
                        .findFirst()
                : Optional.empty();
        if (lack.isPresent()) {
            return status(Rollout.State.Progressing, number, lack.get());
        }
        Duration soak =
                !begins && draft.input.steering().endsSoak() ? Duration.ZERO : Duration.ofSeconds(spec.soakSeconds());
        boolean grows = admitted.stream().anyMatch(slot -> Wave.mayTakeVersion(draft, slot, begins));
        List<SiteRemoval> removals = draft.slots.leaving().entrySet().stream()
                .map(sites -> new SiteRemoval(draft, spec, sites.getKey(), sites.getValue()))
                .toList();
        // the restored copies of a first decision do not exist yet
        if (grows
                || draft.input.current() == null
                || !waves.stream().allMatch(wave -> wave.isEmpty() || wave.hasSoaked(soak))
                || waves.stream().allMatch(Wave::isEmpty)
                || !removals.stream().allMatch(removal -> removal.allowsPassing(number, begins, soak))) {
            return status(Rollout.State.Progressing, number, null);
        }
        removals.forEach(removal -> removal.removeAfter(number));
        return isLast ? status(Rollout.State.Complete, number, null) : progress(number + 1, true);
    }

    private Rollout stop(int wave, String failure) {
        if (rollsBack()) {
            return status(Rollout.State.RolledBack, wave, failure + restoredSecrets());
        }
        Optional<String> obstacle = Baselines.obstacleToRollback(draft, baseline, components)
                .filter(why -> spec.onFailure() == RolloutSpec.OnFailure.Rollback);
        return status(
                Rollout.State.Halted,
                wave,
                failure
                        + obstacle.map(why -> "; it is not rolled back, because " + why)
                                .orElse(""));
    }

    /** Returns a remark on the Secrets that a rollback puts back; empty = there are none. */
    private String restoredSecrets() {
        List<String> names = SpreadObjects.secretNames(Baselines.read(draft, baseline).stream()
                .flatMap(old -> SpreadObjects.replaced(old, draft.input.spec())));
        return names.isEmpty() ? "" : " (Secrets that get their earlier values back: " + String.join(", ", names) + ")";
    }

    private boolean rollsBack() {
        return spec.onFailure() == RolloutSpec.OnFailure.Rollback
                && Baselines.obstacleToRollback(draft, baseline, components).isEmpty();
    }

    private Rollout status(Rollout.State state, int wave, @Nullable String message) {
        long newest = draft.input.wish().generation();
        return new Rollout(
                state,
                state == Rollout.State.Complete ? newest : baseline,
                newest,
                wave,
                spec.waves().size() + 1,
                components,
                message,
                state == Rollout.State.Complete ? Map.of() : draft.slots.leaving(),
                skipped);
    }

    /** Records the state of the roll-out, and gives each slot its version. */
    private void record(Rollout next, @Nullable Rollout before) {
        draft.setRollout(next);
        if (!next.equals(before)) {
            draft.addCause(DecisionCause.Rollout, describe(next));
        }
        if (next.state() == Rollout.State.Complete) {
            return;
        }
        Optional<ApplicationSpec> old = Baselines.read(draft, baseline);
        for (String name : components) {
            ComponentSpec newest = draft.input.spec().component(name).orElseThrow();
            draft.slots.stage(name, old.flatMap(application -> SlotVersion.ofBaseline(application, baseline, newest)));
        }
        if (next.state() == Rollout.State.RolledBack) {
            draft.slots.rollBack();
        } else {
            updatedCopies().map(CopyDraft::slot).forEach(draft.slots::admit);
        }
    }

    private static String describe(Rollout rollout) {
        return "the roll-out of generation " + rollout.generation()
                + switch (rollout.state()) {
                    case Progressing, UNKNOWN -> " is in wave " + rollout.wave() + " of " + rollout.waves();
                    case Complete -> " is complete";
                    case Halted -> " is halted";
                    case RolledBack -> " is rolled back";
                };
    }
}
