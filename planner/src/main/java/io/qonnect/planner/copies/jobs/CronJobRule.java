package io.qonnect.planner.copies.jobs;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.planner.copies.data.ObjectHandoverCheck;
import io.qonnect.planner.copies.data.ObjectHandoverRule;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.CopyJobs;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps each CronJob active in only one copy. In a move, the new copy starts with its CronJobs suspended. The old
 * copy's CronJobs stay active until its grace period is over, so that an abandoned move never affects them. The old
 * copy then suspends its CronJobs and reports their last runs, and the new copy continues the schedules from those
 * runs. The old copy stays until its runs have ended.
 *
 * <p>First placements and failovers start their CronJobs at once, because a copy in a Lost cluster is not waited for.
 */
public final class CronJobRule {
    private final DecisionDraft draft;

    public CronJobRule(DecisionDraft draft) {
        this.draft = draft;
    }

    /**
     * Suspends and resumes CronJobs so that each is active in one copy.
     *
     * @param graceIsOver whether a Draining copy's grace period is over, and its successor has been Available for long
     *     enough
     */
    public void apply(Predicate<CopyDraft> graceIsOver) {
        RunningJobRule.endForced(draft);
        for (ComponentSpec component : draft.input.spec().components()) {
            for (CronJobCopies cronJob : CronJobCopies.of(draft, component)) {
                List<CopyDraft> copies = draft.copiesOf(component.name()).stream()
                        .filter(c -> c.state.runs() && !isGivenUp(draft, c) && !cronJob.isUnknownTo(c))
                        .toList();
                copies.stream()
                        .min(Comparator.comparing((CopyDraft c) -> !keeps(cronJob, c, graceIsOver))
                                .thenComparing(c -> !c.is(CopyState.Serving))
                                .thenComparing(c -> !draft.isTarget(c)))
                        .ifPresent(ownerCopy -> passTo(ownerCopy, cronJob, copies));
            }
        }
    }

    /** Whether a copy is in a Lost cluster, so that the hand-over of its CronJobs does not wait for the copy. */
    static boolean isGivenUp(DecisionDraft draft, CopyDraft copy) {
        return copy.is(CopyState.Stranded) || (!copy.is(CopyState.Serving) && !draft.reachable(copy));
    }

    /**
     * Whether a copy goes on running an active CronJob for now. A Serving copy always does. A replaced copy does so
     * until its grace period is over and the CronJob is stopped in all other copies, so that the successor can resume
     * the CronJob without delay.
     */
    private boolean keeps(CronJobCopies cronJob, CopyDraft copy, Predicate<CopyDraft> graceIsOver) {
        if (isNew(copy) || !cronJob.isActiveIn(copy) || copy.is(CopyState.Preparing)) {
            return false;
        }
        return copy.is(CopyState.Serving)
                || !graceIsOver.test(copy)
                || !others(copy).allMatch(cronJob::isStoppedIn);
    }

    private static boolean isNew(CopyDraft copy) {
        return copy.before == null || !copy.before.state().runs();
    }

    private Stream<CopyDraft> others(CopyDraft copy) {
        return draft.copiesOf(copy.component).stream().filter(other -> other != copy);
    }

    private void passTo(CopyDraft ownerCopy, CronJobCopies cronJob, List<CopyDraft> copies) {
        List<CopyDraft> former = cronJob.formerOwners(ownerCopy);
        List<CopyDraft> waiting = former.stream()
                .filter(c -> c.state.runs() && !isGivenUp(draft, c))
                .toList();
        // only a Serving copy takes a CronJob over from another component, because a Preparing copy may still be given
        // up
        boolean ready = ownerCopy.is(CopyState.Serving);
        Stream<CopyDraft> yielding =
                ready && ObjectHandoverRule.isOfNewestWish(draft, ownerCopy) ? waiting.stream() : Stream.empty();
        for (CopyDraft copy : Stream.concat(copies.stream(), yielding).toList()) {
            if (copy != ownerCopy && cronJob.isActiveIn(copy)) {
                copy.suspend(cronJob.name);
                if (!isNew(copy)) {
                    draft.addCause(
                            DecisionCause.CopyReported, "CronJob " + cronJob.name + " is suspended in " + copy.cluster);
                }
            }
        }
        boolean suspended = ownerCopy.suspended().contains(cronJob.name);
        boolean gains = former.isEmpty()
                ? cronJob.isNewTo(ownerCopy) && others(ownerCopy).anyMatch(cronJob::isReportedBy)
                : ownerCopy.changed() && !cronJob.isReportedBy(ownerCopy);
        if (!suspended && !((isNew(ownerCopy) || gains) && cronJob.isActiveIn(ownerCopy))) {
            return;
        }
        boolean free = (ready || waiting.isEmpty())
                && Stream.concat(others(ownerCopy), former.stream())
                        .allMatch(other -> cronJob.isStoppedIn(other) && !forbids(cronJob, other));
        if (!free) {
            ownerCopy.suspend(cronJob.name);
        } else if (suspended || !former.isEmpty()) {
            ownerCopy.resume(cronJob.name, cronJob.lastRun(ownerCopy));
            draft.addCause(
                    DecisionCause.CopyReported, "CronJob " + cronJob.name + " continues in " + ownerCopy.cluster);
        }
    }

    /**
     * Whether the CronJob's concurrency policy is Forbid and this copy has an unfinished run, so that no other run may
     * start. This also holds in a forced drain, which must end the run first.
     */
    private boolean forbids(CronJobCopies cronJob, CopyDraft copy) {
        return cronJob.hasPolicy("Forbid") && runs(copy).anyMatch(run -> cronJob.name.equals(run.cronJob()));
    }

    /** Returns the Jobs that must finish before a copy is retired. In a forced drain there are none. */
    private Stream<BatchJobStatus.Run> awaitedRuns(CopyDraft copy) {
        return draft.input.facts().forced(copy.cluster) ? Stream.empty() : runs(copy);
    }

    /** Returns the unfinished Jobs of a copy. A Job that cannot start counts only until the start deadline. */
    private Stream<BatchJobStatus.Run> runs(CopyDraft copy) {
        if (isGivenUp(draft, copy)) {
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
        if (draft.input.facts().nanos() < until) {
            draft.wakeAt(until);
            return false;
        }
        return true;
    }

    /**
     * Whether a copy must stay for its Jobs: one is unfinished, or one of its CronJobs is still active or has not been
     * handed over to the new copy yet.
     */
    public boolean hasWork(CopyDraft copy) {
        ComponentSpec component = draft.input.spec().component(copy.component).orElse(null);
        if (component == null || isGivenUp(draft, copy)) {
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
                && others(copy).noneMatch(other -> other.state.runs() && cronJob.isActiveIn(other))
                && others(copy)
                        .anyMatch(other ->
                                other.is(CopyState.Serving) && other.suspended().contains(cronJob.name));
    }

    /**
     * Whether an unwanted Preparing copy must stay until it has handed over a CronJob. A Preparing copy normally has
     * only suspended CronJobs and can be removed at once. A CronJob that a new version moved between components is the
     * exception, because that CronJob may be active.
     */
    public boolean isHandingOver(CopyDraft copy) {
        CopyObjects entry = draft.objects.of(copy);
        boolean replaced = draft.target(copy.component) != null
                && !draft.failuresOf(copy.component).containsKey(copy.cluster);
        return (replaced && entry.inherited().stream().anyMatch(CronJobRule::isCronJob) && hasWork(copy))
                || draft.objects.objectsToHandOver(entry).stream()
                        .anyMatch(id -> isCronJob(id) && ObjectHandoverCheck.isAwaited(draft, entry, id));
    }

    private static boolean isCronJob(String id) {
        return ObjectIds.kind(id).equals("CronJob");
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
        return !isGivenUp(draft, copy)
                && CopyJobs.of(draft, copy).schedule(name) != null
                && CronJobCopies.recipients(draft, copy.component, name).stream()
                        .map(draft::targetCopy)
                        .anyMatch(recipient ->
                                recipient != null && recipient.suspended().contains(name));
    }

    private boolean isSuspending(CopyDraft copy, String name) {
        BatchJobStatus.Schedule last = CopyJobs.of(draft, copy).schedule(name);
        return copy.suspended().contains(name)
                && last != null
                && !last.suspended()
                && !isGivenUp(draft, copy)
                && !hasWaited(copy, draft.input.limits().progressDeadline());
    }
}
