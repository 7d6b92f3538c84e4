package io.qonnect.planner.copies.rules.transfer;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.data.DataReport;
import io.qonnect.kb.data.DataState;
import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.data.Leftover;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.text.Phrases;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.DataMoves;
import io.qonnect.planner.copies.input.ObservedCopy;
import io.qonnect.planner.copies.input.PlanningContext;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Determines the home and the stay of each component whose data moves. The decision is trusted if it names a home.
 * Otherwise, as after a restore into an empty Kafka, the agents' reports show which cluster has the current data.
 */
public final class DataHomeRule {
    private final DecisionDraft draft;
    private final ComponentSpec component;
    private final String name;

    private DataHomeRule(DecisionDraft draft, ComponentSpec component) {
        this.draft = draft;
        this.component = component;
        this.name = component.name();
    }

    public static void apply(DecisionDraft draft) {
        for (ComponentSpec component : DataMoves.components(draft)) {
            if (!draft.awaitsOperator(component.name())
                    && draft.data.status(component.name()).openTransfer().isEmpty()) {
                new DataHomeRule(draft, component).determine();
            }
        }
    }

    private void determine() {
        Decision current = draft.input.current();
        if (!draft.data.hasStatus(name)) {
            if (current == null || !(draft.data.hasHome(name) || isBeingDeleted(current))) {
                Map<String, DataReport> reports = reports();
                Optional<String> running = runningHome(reports);
                List<String> silent =
                        running.isPresent() ? List.of() : isInterrupted(reports) ? silentClusters() : unreadClusters();
                if (!silent.isEmpty()) {
                    awaitReports(silent);
                    return;
                }
                running.or(() -> reportedHome(reports)).ifPresent(home -> draft.data.setHome(name, home));
            }
            // a lead of an earlier release may have started copies without permits, which says nothing about their
            // clusters
            draft.failures.forget(name);
            draft.data.updateStatus(name, none -> DataStatus.NONE.withFresh(!draft.data.hasHome(name)));
        } else if (current != null && hasLostItsHome(current)) {
            // The home was given up, or claims were handed over. Old copies may be all that is left, so none is
            // deleted.
            draft.data.updateStatus(name, earlier -> DataStatus.NONE.withFresh(true));
        }
        String home = draft.data.home(name);
        if (home != null && draft.data.status(name).stay() == 0) {
            learnStay(home);
        }
    }

    /** Whether the reports are on the data of a deleted component, which has been published again before that data is gone. */
    private boolean isBeingDeleted(Decision current) {
        return current.copiesOf(name).stream().anyMatch(Copy::permanent);
    }

    private boolean hasLostItsHome(Decision current) {
        String home = draft.data.home(name);
        return current.homes().containsKey(name)
                ? !current.homes().get(name).equals(home)
                : home == null && draft.data.status(name).stay() > 0;
    }

    /** Returns the cluster in which the component runs. A stopped copy may have data that was given up, whatever its stay is. */
    private Optional<String> runningHome(Map<String, DataReport> reports) {
        Map<String, Stamp> running = new TreeMap<>();
        reports.forEach((cluster, report) -> {
            ObservedCopy copy = draft.input
                    .facts()
                    .observed(cluster, draft.input.application().component(name));
            if (report.state() == DataState.Current && copy != null && copy.condition() == CopyCondition.Available) {
                running.put(cluster, copy.stamp());
            }
        });
        return running.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }

    /** Whether the data was on its way, so that a silent cluster may have newer data than any that reports. */
    private static boolean isInterrupted(Map<String, DataReport> reports) {
        return !reports.isEmpty()
                && newestStay(reports)
                        .filter(report -> report.getValue().state() == DataState.Current)
                        .isEmpty();
    }

    private Optional<String> reportedHome(Map<String, DataReport> reports) {
        return newestStay(reports)
                .flatMap(report -> report.getValue().state().isComplete()
                        ? Optional.of(report.getKey())
                        : successor(reports, report.getValue()));
    }

    /** Returns the report of the last stay in which pods were permitted. */
    private static Optional<Map.Entry<String, DataReport>> newestStay(Map<String, DataReport> reports) {
        return reports.entrySet().stream()
                .filter(report -> report.getValue().state() != DataState.Restoring
                        && report.getValue().state() != DataState.Restored)
                .max(Comparator.comparingLong(report -> report.getValue().stay()));
    }

    /** Returns the cluster that got the data which another one has released. Any earlier attempt has an older command. */
    private Optional<String> successor(Map<String, DataReport> reports, DataReport released) {
        return reports.entrySet().stream()
                .filter(report -> report.getValue().state() == DataState.Restored
                        && report.getValue().stay() == released.stay() + 1)
                .map(Map.Entry::getKey)
                .max(Comparator.comparing(cluster -> Objects.requireNonNull(draft.input
                                .facts()
                                .observed(cluster, draft.input.application().component(name)))
                        .stamp()));
    }

    private Map<String, DataReport> reports() {
        Map<String, DataReport> reports = new TreeMap<>();
        for (String cluster : draft.input.facts().registered()) {
            DataMoves.report(draft, name, cluster)
                    .filter(report -> report.state() != DataState.None
                            && !draft.input.facts().forgotten(cluster))
                    .ifPresent(report -> reports.put(cluster, report));
        }
        return reports;
    }

    private List<String> silentClusters() {
        PlanningContext facts = draft.input.facts();
        return facts.registered().stream()
                .filter(cluster -> !facts.forgotten(cluster)
                        && !(facts.state(cluster).receivesHeartbeats() && facts.isCaughtUp(cluster)))
                .toList();
    }

    /** Returns the clusters whose agents have reported more than this lead has read. Any of them may have the data. */
    private List<String> unreadClusters() {
        PlanningContext facts = draft.input.facts();
        return facts.registered().stream()
                .filter(cluster -> facts.state(cluster).receivesHeartbeats() && !facts.isCaughtUp(cluster))
                .toList();
    }

    private void awaitReports(List<String> silent) {
        Slot slot = Slot.first(name);
        draft.data.forgetHomes((pinned, cluster) -> pinned.equals(name));
        draft.removeChoice(slot);
        draft.settle(slot);
        draft.markPending(
                slot,
                PendingReason.DATA_KEPT,
                "No cluster that reports says that it has the current data of " + name + ". "
                        + name + " waits for the reports of " + Phrases.firstOf(silent, 1)
                        + ". Remove a cluster that is gone for good");
        draft.triggers.awaitClusters(silent);
        draft.triggers.wakeAt(draft.input.facts().nanos() + draft.input.limits().blip());
    }

    private void learnStay(String home) {
        boolean fresh = draft.data.status(name).fresh();
        // a home without data may still report the data of an application that has just been deleted
        (fresh ? DataMoves.confirmedReport(draft, draft.copy(name, home)) : DataMoves.report(draft, name, home))
                .filter(report -> fresh
                        ? report.state() == DataState.Current
                        : report.state().isComplete())
                // a known stay clears the home for Secrets, which a report alone must not do
                .filter(report -> draft.input.secrets().allows(component, home))
                .ifPresent(report -> {
                    draft.data.updateStatus(
                            name, status -> status.withStay(report.stay()).withFresh(false));
                    draft.addCause(DecisionCause.CopyReported, home + " has the data of " + name);
                    if (!fresh) {
                        reports().forEach((cluster, other) -> recoverLeftover(cluster, other, home, report.stay()));
                    }
                });
    }

    /** Plans the deletion of claims that a move has left in a cluster, although the decision does not know of that move. */
    private void recoverLeftover(String cluster, DataReport report, String home, long stay) {
        boolean unreleased = report.state() == DataState.Saved && report.stay() < stay;
        CopyDraft copy = draft.copy(name, cluster);
        if (cluster.equals(home)
                || report.state() == DataState.Current
                || (report.state() == DataState.Saved && !unreleased)) {
            return;
        }
        if (unreleased && (copy == null || copy.is(CopyState.Retired))) {
            draft.assignDataTask(
                    name, cluster, DataTask.cleanUp(DataTask.Kind.Release), "its data has moved to " + home);
        }
        Instant until = draft.input
                .wallClock()
                .plusSeconds(Objects.requireNonNull(component.data()).keepOldSeconds());
        draft.data.updateStatus(name, status -> status.leaving(List.of(Leftover.claims(cluster, until))));
    }
}
