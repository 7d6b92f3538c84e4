package io.qonnect.agent.loop;

import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.kinds.OperatorManagedKinds;
import io.qonnect.agent.observe.BatchJobFinder;
import io.qonnect.agent.observe.CopyDetailsFinder;
import io.qonnect.agent.observe.EntryAddressFinder;
import io.qonnect.agent.observe.JobCompletionEvaluator;
import io.qonnect.agent.observe.ObjectNoteFinder;
import io.qonnect.agent.observe.ObjectOwner;
import io.qonnect.agent.observe.PodView;
import io.qonnect.agent.observe.StabilityPeriod;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.command.CommandOutcome;
import io.qonnect.agent.reconcile.command.CommandOutcome.Phase;
import io.qonnect.agent.reconcile.fields.CronJobSuspension;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyDetails;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the report of a component from its inventory entry, the outcome of its last command, and what the watches
 * show. Also starts the work that the observed state calls for, such as recording a Job's result. Used only by the
 * event loop's thread.
 */
final class ComponentInspector {
    private final LoopContext loop;
    private final DriftCorrector drift;
    private final JobResultRecorder jobResults;
    private final BlockingPodRemover blockingPods;
    private final ScaleToZeroController scaleToZero;
    private final BuildAndCrashInspector operators;
    private final ObjectNoteFilter notes;

    ComponentInspector(
            LoopContext loop, DriftCorrector drift, JobResultRecorder jobResults, Consumer<ComponentKey> requeue) {
        this.loop = loop;
        this.drift = drift;
        this.jobResults = jobResults;
        this.blockingPods = new BlockingPodRemover(loop);
        this.scaleToZero = new ScaleToZeroController(loop);
        this.operators = new BuildAndCrashInspector(loop, requeue);
        this.notes = new ObjectNoteFilter(loop);
    }

    /** Returns the present report of a component; null = nothing is known of the component. */
    @Nullable
    ComponentReport inspect(ComponentKey key, ComponentState state, @Nullable InventoryEntry entry) {
        ComponentReport unrecorded = unrecordedCommand(key, state, entry);
        if (entry == null) {
            return unrecorded;
        }
        if (entry.action() == Command.Action.Stop) {
            return (unrecorded == null ? stopped(key, state, entry) : unrecorded)
                    .withWork(BatchJobFinder.stopped(loop.observed(), OwnershipLabeler.owner(key)));
        }
        List<String> kept = state.command == null ? List.of() : state.command.keep();
        ObjectOwner owner = OwnershipLabeler.owner(key);
        InventoryEntry expected = drift.expected(key, entry);
        ComponentReport report = unrecorded == null ? running(key, state, entry, expected) : unrecorded;
        Command command = state.command;
        return report.withWork(BatchJobFinder.running(
                        loop.observed(),
                        owner,
                        entry,
                        kept,
                        job -> JobCompletionEvaluator.isUnconfirmed(job, report, expected.objects(), loop.observed()),
                        cronJob -> command != null && CronJobSuspension.isEnforced(command, cronJob)))
                .withClaims(List.copyOf(entry.details().operatorClaims().keySet()))
                .withBoundClaims(entry.details().claimIdentities())
                .withProxies(proxies(key, entry))
                .withProviders(entry.details().providers())
                .withPaused(entry.details().paused())
                .withNotes(notes.filter(
                        key, state, ObjectNoteFinder.of(loop.observed(), owner, entry, expected.objects())));
    }

    /**
     * Returns the next time at which one of the component's pods may have run long enough to count as available;
     * {@link Instant#MAX} = no pod is waiting for that.
     */
    Instant nextStabilityEnd(ComponentKey key, InventoryEntry entry, Instant after) {
        List<PodView> pods = podOwners(key, entry).stream()
                .flatMap(owner -> loop.observed().podsOf(owner).stream())
                .toList();
        return StabilityPeriod.nextEnd(pods, loop.observed().minStability(), after);
    }

    /** Returns the objects and pods of a component; none if no command was recorded, as nothing was applied then. */
    CopyDetails details(ComponentKey key, UnaryOperator<String> redactor) {
        InventoryEntry entry = loop.inventories().entry(key);
        if (entry == null) {
            return CopyDetails.NONE;
        }
        return new CopyDetailsFinder(loop.observed(), redactor)
                .find(podOwners(key, entry), entry.objects(), entry.action() == Command.Action.Stop);
    }

    private Map<String, Boolean> proxies(ComponentKey key, InventoryEntry entry) {
        return podOwners(key, entry).stream()
                .flatMap(owner -> loop.observed().podsOf(owner).stream())
                .filter(pod ->
                        pod.live() && pod.ready() && !pod.workload().kind().equals("Job"))
                .collect(Collectors.toMap(pod -> pod.workload().id(), PodView::proxied, Boolean::logicalAnd));
    }

    private static List<ObjectOwner> podOwners(ComponentKey key, InventoryEntry entry) {
        return Stream.concat(
                        Stream.of(OwnershipLabeler.owner(key)),
                        OperatorManagedKinds.podOwners(entry.objects()).stream())
                .toList();
    }

    /** Whether a stopped component is gone, and its inventory entry does not say so yet. */
    boolean isNewlyRemoved(ComponentKey key, ComponentState state, InventoryEntry entry) {
        return entry.action() == Command.Action.Stop
                && entry.goneSince() == null
                && isGone(key, state.outcome)
                && unrecordedCommand(key, state, entry) == null;
    }

    private @Nullable ComponentReport unrecordedCommand(
            ComponentKey key, ComponentState state, @Nullable InventoryEntry entry) {
        CommandOutcome outcome = state.outcome;
        return outcome == null
                ? null
                : ComponentReportFactory.forUnrecordedCommand(key, state.tried, outcome, entry, loop.observed());
    }

    private ComponentReport running(
            ComponentKey key, ComponentState state, InventoryEntry entry, InventoryEntry expected) {
        ComponentReport report = ComponentReportFactory.running(
                key, state.command, state.outcome, expected, loop.observed(), drift.noticeFor(key));
        jobResults.storeNewResults(key, entry, expected.objects());
        if (state.command != null && !state.command.paused()) {
            blockingPods.replace(key, expected.objects());
        }
        report = JobCompletionEvaluator.withCompletion(report, entry.objects(), expected.objects(), loop.observed())
                .withEntries(EntryAddressFinder.of(expected.objects(), state.command, loop.observed()));
        report = operators.inspect(scaleToZero.evaluate(state, entry, report), entry, state.command);
        return RunningPodCounter.withRequests(report, entry.objects(), loop.observed());
    }

    private ComponentReport stopped(ComponentKey key, ComponentState state, InventoryEntry entry) {
        CommandOutcome outcome = state.outcome;
        boolean podsRemain = entry.goneSince() == null && outcome != null && outcome.phase() == Phase.ObjectsGone;
        return podsRemain && state.phaseTimeout.isOver(loop.clock().millis())
                ? ComponentReportFactory.leftoverReport(key, entry, loop.observed())
                : ComponentReportFactory.stopped(key, outcome, entry, loop.observed());
    }

    /** Whether the objects of a stopped component were deleted, and the watches show none of its pods any more. */
    boolean isGone(ComponentKey key, @Nullable CommandOutcome outcome) {
        if (outcome == null || outcome.phase() != Phase.ObjectsGone) {
            return false;
        }
        InventoryEntry entry = outcome.inventory().components().get(key.component());
        ObjectOwner owner = OwnershipLabeler.owner(key);
        boolean operated = entry != null
                && !entry.orphaned()
                && OperatorManagedKinds.podOwners(entry.objects()).stream()
                        .anyMatch(pods -> !loop.observed().podsOf(pods).isEmpty());
        return !operated
                && Stream.concat(
                                loop.observed().podsOf(owner).stream().map(PodView::workload),
                                loop.observed().workloadsOf(owner).stream())
                        .allMatch(workload -> entry != null && entry.gaveUp(workload));
    }
}
