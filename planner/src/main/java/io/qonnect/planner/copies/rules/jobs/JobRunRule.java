package io.qonnect.planner.copies.rules.jobs;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.RunSpec;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.JobRun;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.CopyJobs;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a version of a component with a deadline begins a new run. Changed Jobs always do. A later deadline does so once the last run
 * has ended, so that a nightly pipeline gets a run each night, and a repeated publish gets no second one.
 */
public final class JobRunRule {
    private final DecisionDraft draft;
    private final Slot slot;
    private final JobRun asked;

    private JobRunRule(DecisionDraft draft, ComponentSpec component, RunSpec spec) {
        this.draft = draft;
        slot = Slot.first(component.name());
        asked = new JobRun(
                draft.input.wish().generation(),
                Objects.requireNonNullElse(CopyJobs.hashOfJobs(component), ""),
                spec,
                spec.deadline(draft.input.wallClock().truncatedTo(ChronoUnit.SECONDS)),
                JobRun.State.Waiting,
                null);
    }

    public static void apply(DecisionDraft draft) {
        for (ComponentSpec component : draft.input.spec().components()) {
            if (CopyJobs.changeAwaitsHooks(draft, component)) {
                // a new run would start with the objects of the old version
                continue;
            }
            RunSpec spec = component.run();
            JobRun last = draft.runs().get(component.name());
            if (spec == null) {
                draft.setRun(component.name(), null);
            } else if (last == null || last.generation() != draft.input.wish().generation()) {
                draft.setRun(component.name(), new JobRunRule(draft, component, spec).after(last));
            }
        }
    }

    private JobRun after(@Nullable JobRun last) {
        CopyDraft copy = draft.targetCopy(slot);
        if (last == null) {
            // The Jobs may have begun without a deadline, before a restore, or under the lead of an earlier release.
            boolean begun = draft.isDone(slot)
                    || (copy != null && (copy.jobs() == null || asked.jobs().equals(copy.jobs())));
            return begun ? asked.withState(JobRun.State.Started) : begin();
        }
        if (last.state() != JobRun.State.Started) {
            return asked.withFinishBy(deadlineOf(last))
                    .withState(last.state())
                    .withPlan(last.jobs().equals(asked.jobs()) ? last.plan() : null);
        }
        // a rollback that undoes another brings a later deadline back, whose run has been made
        boolean later = !draft.input.wish().rollback()
                && asked.finishBy().isAfter(last.spec().deadline(draft.input.wallClock()));
        boolean otherObjects = wasDone() && !draft.isDone(slot);
        if (!last.jobs().equals(asked.jobs()) || otherObjects || (later && (wasDone() || hasFailed(copy)))) {
            return begin();
        }
        if (later
                && Objects.requireNonNullElse(draft.input.wish().at(), draft.input.wallClock())
                        .isAfter(last.finishBy())) {
            // a run that overruns is not cut short: this version is looked at again with every report
            return copy != null
                            && !copy.is(CopyState.Stranded)
                            && CopyJobs.running(draft, copy).isPresent()
                    ? last
                    : begin();
        }
        return last.withGeneration(asked.generation()).withSpec(asked.spec()).withFinishBy(deadlineOf(last));
    }

    /** Returns the deadline of a run that goes on. The same duration keeps it, or frequent publishing would postpone the run for ever. */
    private Instant deadlineOf(JobRun last) {
        Long within = asked.spec().withinSeconds();
        return within != null
                        && within.equals(last.spec().withinSeconds())
                        && last.finishBy().isBefore(asked.finishBy())
                ? last.finishBy()
                : asked.finishBy();
    }

    private boolean wasDone() {
        return Optional.ofNullable(draft.input.current())
                .map(decision -> decision.choice(slot))
                .map(ClusterChoice::done)
                .isPresent();
    }

    private boolean hasFailed(@Nullable CopyDraft copy) {
        return copy == null || draft.isFailing(copy);
    }

    /** Removes the Jobs of the last run, because an agent runs a Job that it knows only once. Claims stay. */
    private JobRun begin() {
        String why = "a new run of " + slot.component() + " is published";
        draft.copiesOf(slot).stream()
                .filter(copy -> !copy.is(CopyState.Retired))
                .forEach(copy -> copy.transitionTo(CopyState.Retired, why));
        draft.removeChoice(slot);
        draft.addCause(DecisionCause.WishChanged, why);
        return asked;
    }
}
