package io.qonnect.planner.copies.facts;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says whether a copy must stay for its Jobs and CronJobs. */
public final class UnfinishedWork {
    private final DecisionDraft draft;

    public UnfinishedWork(DecisionDraft draft) {
        this.draft = draft;
    }

    /**
     * Whether the CronJob's concurrency policy is Forbid and this copy has an unfinished run, so that no other run may
     * start. This also holds in a forced drain, which must end the run first.
     */
    public boolean forbids(CronJobCopies cronJob, CopyDraft copy) {
        return cronJob.hasPolicy("Forbid") && runs(copy).anyMatch(run -> cronJob.name.equals(run.cronJob()));
    }

    /** Returns the Jobs that must finish before a copy is retired. In a forced drain there are none. */
    private Stream<BatchJobStatus.Run> awaitedRuns(CopyDraft copy) {
        return draft.input.facts().forced(copy.cluster) ? Stream.empty() : runs(copy);
    }

    /** Returns the unfinished Jobs of a copy. A Job that cannot start counts only until the start deadline. */
    private Stream<BatchJobStatus.Run> runs(CopyDraft copy) {
        if (CopyJobs.isGivenUp(draft, copy)) {
            return Stream.empty();
        }
        long deadline = draft.input.limits().startDeadline();
        return CopyJobs.of(draft, copy).runs().stream().filter(run -> !run.stuck() || !hasWaited(copy, deadline));
    }

    private boolean hasWaited(CopyDraft copy, long nanos) {
        long until = (copy.before == null || copy.changed()
                        ? draft.input.facts().nanos()
                        : draft.input.clocks().since(copy.before))
                + nanos;
        return draft.triggers.hasPassed(until);
    }

    /**
     * Whether a copy must stay for its Jobs: one is unfinished, or one of its CronJobs is still active or has not been
     * handed over to the new copy yet.
     */
    public boolean hasWork(CopyDraft copy) {
        ComponentSpec component = draft.input.spec().component(copy.component).orElse(null);
        if (component == null || CopyJobs.isGivenUp(draft, copy)) {
            return false;
        }
        Set<String> replaced = new HashSet<>();
        for (CronJobCopies cronJob : CronJobCopies.of(draft, component)) {
            // if the cluster does not confirm the suspension, the copy is eventually stopped, which also stops its
            // CronJob
            boolean handedOver = cronJob.isStoppedIn(copy) && !isAwaitedBySuccessor(cronJob, copy);
            if (cronJob.isActiveIn(copy)
                    || !(handedOver || hasWaited(copy, draft.input.limits().progressDeadline()))) {
                return true;
            }
            if (cronJob.hasPolicy("Replace") && cronJob.hasNewerRunThan(copy)) {
                replaced.add(cronJob.name);
            }
        }
        return awaitedRuns(copy)
                .anyMatch(run -> run.manifest() == null
                        ? !replaced.contains(run.cronJob())
                        : CopyJobs.isDesired(draft, copy, run));
    }

    /**
     * Whether a serving successor has yet to resume the CronJob from this copy's last run. Removing this copy would
     * lose the time of that run.
     */
    private boolean isAwaitedBySuccessor(CronJobCopies cronJob, CopyDraft copy) {
        return copy.is(CopyState.Draining)
                && cronJob.isReportedBy(copy)
                && !forbids(cronJob, copy)
                && draft.othersOf(copy).noneMatch(other -> other.state().runs() && cronJob.isActiveIn(other))
                && draft.othersOf(copy)
                        .anyMatch(other ->
                                other.is(CopyState.Serving) && other.suspended().contains(cronJob.name));
    }

    /**
     * Whether a copy must keep a CronJob that now belongs to another component. The copy keeps the CronJob while a run
     * is in progress or may still begin. The copy also keeps the CronJob until the other component has continued from
     * the last run, which only this copy reports.
     */
    public boolean isFinishing(@Nullable CopyDraft copy, String id) {
        String name = ObjectIds.name(id);
        return copy != null
                && isCronJob(id)
                && (isSuspending(copy, name)
                        || isLastRunAwaited(copy, name)
                        || awaitedRuns(copy).anyMatch(run -> name.equals(run.cronJob())));
    }

    private boolean isLastRunAwaited(CopyDraft copy, String name) {
        return !CopyJobs.isGivenUp(draft, copy)
                && CopyJobs.of(draft, copy).schedule(name) != null
                && CronJobCopies.recipients(draft, copy.component, name).stream()
                        .map(Slot::first)
                        .map(draft::targetCopy)
                        .anyMatch(recipient ->
                                recipient != null && recipient.suspended().contains(name));
    }

    private boolean isSuspending(CopyDraft copy, String name) {
        BatchJobStatus.Schedule last = CopyJobs.of(draft, copy).schedule(name);
        return copy.suspended().contains(name)
                && last != null
                && !last.suspended()
                && !CopyJobs.isGivenUp(draft, copy)
                && !hasWaited(copy, draft.input.limits().progressDeadline());
    }

    public static boolean isCronJob(String id) {
        return ObjectIds.kind(id).equals("CronJob");
    }
}
