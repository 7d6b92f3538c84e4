package io.qonnect.agent.loop;

import io.qonnect.kb.application.manifest.SecretValueRedactor;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.CopyDetails;
import io.qonnect.kb.report.ObjectNote;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends a component report when the state has changed, and merges the small steps of a rollout into one report. Used
 * only in the event loop's thread.
 */
final class ComponentReporter {
    private static final Duration PROGRESS_DELAY = Duration.ofMillis(250);

    /** Longest time between two checks of a component whose pods are all ready, but which is not available yet. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(5);

    /** Delayed checks run at multiples of this time, so that the resulting reports share one request to Kafka. */
    private static final long SLOT_MILLIS = 250;

    /** How long a change of objects or pods alone waits, for further changes and for a report that is sent anyway. */
    static final Duration DETAILS_DELAY = Duration.ofSeconds(5);

    private final AgentTaskExecutor taskExecutor;
    private final Clock clock;
    private final ReportSink reports;
    private final NodeReporter nodes;
    private final Consumer<ComponentKey> recheck;
    private final DetailsSource details;

    /** Finds the present objects and pods of a component, and passes every text that others wrote to the redactor. */
    interface DetailsSource {
        CopyDetails find(ComponentKey component, UnaryOperator<String> redactor);
    }

    /**
     * Creates the reporter.
     *
     * @param recheck callback that passes the current state of a component to this reporter, if the state has changed
     */
    ComponentReporter(
            AgentTaskExecutor taskExecutor,
            Clock clock,
            ReportSink reports,
            NodeReporter nodes,
            Consumer<ComponentKey> recheck,
            DetailsSource details) {
        this.details = details;
        this.taskExecutor = taskExecutor;
        this.clock = clock;
        this.reports = reports;
        this.nodes = nodes;
        this.recheck = recheck;
    }

    void report(ComponentState state, ComponentReport observed) {
        ComponentReport report = withoutSecrets(observed, state);

        ComponentReport last = state.reported;
        if (report.equals(last)) {
            checkDetailsLater(state);
            return;
        }
        if (!state.recheckRunning && isMinorProgress(report, last)) {
            checkLater(report.component(), state);
            return;
        }
        state.troubledSince = troubledSince(report, last, state.troubledSince);
        state.reported = report;
        state.reportedDetails = detailsOf(report, state.command);
        send(report, state);
        boolean newlyScheduled = report.podsScheduled()
                && (last == null || !last.podsScheduled() || !last.stamp().equals(report.stamp()));
        if (newlyScheduled) {
            nodes.onPodsScheduled();
        }
    }

    private void send(ComponentReport report, ComponentState state) {
        reports.component(report.withDetails(state.reportedDetails).withTroubledSince(state.troubledSince));
    }

    /** Returns since when a copy has had its present trouble, which lasts while the copy keeps having, or lacking, ready pods. */
    private @Nullable Instant troubledSince(
            ComponentReport report, @Nullable ComponentReport last, @Nullable Instant before) {
        if (report.condition() == CopyCondition.Gone || !report.hasTrouble()) {
            return null;
        }
        boolean lasts = before != null && last != null && (last.readyReplicas() == 0) == (report.readyReplicas() == 0);
        return lasts ? before : clock.instant();
    }

    /**
     * Hides the values of the component's Secrets in the message, which may quote a container or the kubelet. Without a
     * command, as when the agent cannot open a sealed one, the values are not known, so nothing is quoted.
     */
    private static ComponentReport withoutSecrets(ComponentReport report, ComponentState state) {
        Command command = state.command;
        String message = report.message();
        if ((message == null && report.notes().isEmpty()) || (command == null && !state.hasUnknownSecrets)) {
            return report;
        }
        UnaryOperator<String> redactor =
                command == null ? SecretValueRedactor::withoutQuotations : redactorOf(command)::redact;
        // only this kind of note quotes anything
        ComponentReport noted = report.withNotes(report.notes().stream()
                .map(note -> note.kind() == ObjectNote.Kind.RunCannotStart
                        ? new ObjectNote(note.kind(), note.object(), redactor.apply(note.message()))
                        : note)
                .toList());
        return message == null ? noted : noted.withReason(report.reason(), redactor.apply(message));
    }

    private static SecretValueRedactor redactorOf(Command command) {
        return SecretValueRedactor.of(Stream.concat(command.objects().stream(), command.shared().stream())
                .toList());
    }

    /** Repeats the last report after a delay, if its objects or pods have changed by then. */
    private void checkDetailsLater(ComponentState state) {
        if (state.detailsCheckScheduled) {
            return;
        }
        state.detailsCheckScheduled = true;
        taskExecutor.later(DETAILS_DELAY.toMillis(), () -> {
            state.detailsCheckScheduled = false;
            ComponentReport last = Objects.requireNonNull(state.reported);
            CopyDetails present = detailsOf(last, state.command);
            if (!Objects.equals(present, state.reportedDetails)) {
                state.reportedDetails = present;
                send(last, state);
            }
        });
    }

    /** Returns the details for a report. Without a Run command the Secrets are not known, so nothing is quoted. */
    private @Nullable CopyDetails detailsOf(ComponentReport report, @Nullable Command command) {
        if (report.condition() == CopyCondition.Gone) {
            return null;
        }
        return details.find(
                report.component(),
                command != null && command.action() == Command.Action.Run ? redactorOf(command)::redact : text -> "");
    }

    void forget(ComponentKey component) {
        reports.forget(component);
    }

    /**
     * Returns whether all pods are ready but the component is still Progressing, usually because the pods have not run
     * long enough to count as stable. No watch event marks the end of that wait, so the caller has to schedule a check.
     */
    static boolean isAwaitingStability(ComponentReport report) {
        return report.condition() == CopyCondition.Progressing
                && report.wantedReplicas() > 0
                && report.readyReplicas() >= report.wantedReplicas();
    }

    /**
     * Returns whether a report shows only minor progress and may therefore be delayed. That is the case if this report
     * and the last one are both Progressing, refer to the same command, and agree on the reason and on whether all pods
     * are scheduled.
     */
    private static boolean isMinorProgress(ComponentReport report, @Nullable ComponentReport last) {
        return last != null
                && report.condition() == CopyCondition.Progressing
                && last.condition() == CopyCondition.Progressing
                && report.stamp().equals(last.stamp())
                && report.podsScheduled() == last.podsScheduled()
                && Objects.equals(report.reason(), last.reason());
    }

    /** Schedules another check of the component after a short delay. */
    void checkLater(ComponentKey key, ComponentState state) {
        checkAt(key, state, clock.instant().plus(PROGRESS_DELAY));
    }

    /** Schedules another check of the component, unless an earlier check is scheduled. */
    void checkAt(ComponentKey key, ComponentState state, Instant time) {
        Instant now = clock.instant();
        Instant latest = now.plus(MAX_DELAY);
        long due = Math.max(now.toEpochMilli() + 1, (time.isBefore(latest) ? time : latest).toEpochMilli());
        long slot = due + Math.floorMod(-due, SLOT_MILLIS);
        if (slot >= state.recheckAt) {
            return;
        }
        state.recheckAt = slot;
        taskExecutor.later(slot - now.toEpochMilli(), () -> {
            if (state.recheckAt == slot) {
                state.recheckAt = Long.MAX_VALUE;
                state.recheckRunning = true;
                recheck.accept(key);
                state.recheckRunning = false;
            }
        });
    }
}
