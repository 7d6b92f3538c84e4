package io.qonnect.planner.copies.rules.jobs;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.decision.Slot;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.CopyJobs;
import io.qonnect.planner.copies.facts.CronJobCopies;
import io.qonnect.planner.copies.facts.DataCronJobs;
import io.qonnect.planner.copies.facts.DrainGrace;
import io.qonnect.planner.copies.facts.UnfinishedWork;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps each CronJob active in only one copy. In a move, the new copy starts with its CronJobs suspended. The old
 * copy's CronJobs stay active until its grace period is over, so that an abandoned move never affects them. The old
 * copy then suspends its CronJobs and reports their last runs, and the new copy continues the schedules from those
 * runs. The old copy stays until its runs have ended.
 *
 * <p>First placements and failovers start their CronJobs at once, because a copy in a Lost cluster is not waited for. Each site runs its own CronJobs.
 * A move with data never has two running copies: see {@link DataCronJobs}.
 */
public final class CronJobRule {
    private final DecisionDraft draft;
    private final DrainGrace grace;
    private final UnfinishedWork work;

    private CronJobRule(DecisionDraft draft) {
        this.draft = draft;
        this.grace = new DrainGrace(draft);
        this.work = new UnfinishedWork(draft);
    }

    public static void apply(DecisionDraft draft) {
        new CronJobRule(draft).assignCronJobs();
    }

    private void assignCronJobs() {
        for (ComponentSpec component : draft.input.spec().singleComponents()) {
            for (CronJobCopies cronJob : CronJobCopies.of(draft, component)) {
                List<CopyDraft> copies = draft.copiesOf(Slot.first(component.name())).stream()
                        .filter(c -> c.state().runs() && !CopyJobs.isGivenUp(draft, c) && !cronJob.isUnknownTo(c))
                        .toList();
                copies.stream()
                        .min(Comparator.comparing((CopyDraft c) -> !keeps(cronJob, c))
                                .thenComparing(c -> !c.is(CopyState.Serving))
                                .thenComparing(c -> !draft.isTarget(c)))
                        .ifPresent(ownerCopy -> passTo(ownerCopy, cronJob, copies));
            }
            DataCronJobs.awaitedRun(draft, component.name()).ifPresent(job -> explainWait(component.name(), job));
        }
    }

    private void explainWait(String component, String job) {
        draft.markPending(
                Slot.first(component),
                PendingReason.JOB_RUNS,
                component + " stays in " + draft.data.home(component) + " until its Job " + job + " has finished");
    }

    /**
     * Whether a copy goes on running an active CronJob for now. A Serving copy always does. A replaced copy does so
     * until its grace period is over and the CronJob is stopped in all other copies, so that the successor can resume
     * the CronJob without delay.
     */
    private boolean keeps(CronJobCopies cronJob, CopyDraft copy) {
        if (isNew(copy) || !cronJob.isActiveIn(copy) || copy.is(CopyState.Preparing)) {
            return false;
        }
        return copy.is(CopyState.Serving)
                || !grace.isOver(copy)
                || !draft.othersOf(copy).allMatch(cronJob::isStoppedIn);
    }

    private static boolean isNew(CopyDraft copy) {
        return copy.before == null || !copy.before.state().runs();
    }

    private void passTo(CopyDraft ownerCopy, CronJobCopies cronJob, List<CopyDraft> copies) {
        List<CopyDraft> former = cronJob.formerOwners(ownerCopy);
        List<CopyDraft> waiting = former.stream()
                .filter(c -> c.state().runs() && !CopyJobs.isGivenUp(draft, c))
                .toList();
        // only a Serving copy takes a CronJob over from another component, because a Preparing copy may still be given
        // up
        boolean ready = ownerCopy.is(CopyState.Serving);
        Stream<CopyDraft> yielding = ready && draft.runsWantedWish(ownerCopy) ? waiting.stream() : Stream.empty();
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
        if (DataCronJobs.isHeld(draft, ownerCopy, cronJob.name)) {
            if (!suspended || isNew(ownerCopy)) {
                ownerCopy.suspendAfter(cronJob.name, cronJob.newestKnownRun(ownerCopy));
            }
            return;
        }
        boolean gains = former.isEmpty()
                ? cronJob.isNewTo(ownerCopy) && draft.othersOf(ownerCopy).anyMatch(cronJob::isReportedBy)
                : ownerCopy.changed() && !cronJob.isReportedBy(ownerCopy);
        if (!suspended && !((isNew(ownerCopy) || gains) && cronJob.isActiveIn(ownerCopy))) {
            return;
        }
        boolean free = (ready || waiting.isEmpty())
                && Stream.concat(draft.othersOf(ownerCopy), former.stream())
                        .filter(other -> !DataCronJobs.hasNoPermit(draft, other))
                        .allMatch(other -> cronJob.isStoppedIn(other) && !work.forbids(cronJob, other));
        if (!free) {
            ownerCopy.suspend(cronJob.name);
        } else if (suspended || !former.isEmpty()) {
            ownerCopy.resume(cronJob.name, cronJob.lastRun(ownerCopy));
            draft.addCause(
                    DecisionCause.CopyReported, "CronJob " + cronJob.name + " continues in " + ownerCopy.cluster);
        }
    }
}
