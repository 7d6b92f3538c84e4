package io.qonnect.client.status.component;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.client.store.CurrentSpec;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.DataSpec;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.data.CompletedTransfer;
import io.qonnect.kb.data.DataReport;
import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.data.MoveEstimate;
import io.qonnect.kb.data.TaskResult;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.planner.status.ReportedCopy;
import io.qonnect.qos.filter.ClusterFilterChain;
import io.qonnect.qos.filter.Feasibility;
import io.qonnect.qos.filter.FilterInput;
import io.qonnect.qos.filter.RejectionCode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The data of a component with {@code data}: where it is, what a move costs, and how far a move has come. The command
 * line, the API and the console all take these facts and their words from here.
 *
 * @param home the cluster that has the current data
 * @param bytes the size of the data; null = it has not been measured yet
 * @param predictedPauseSeconds the pause of the move that is under way, or else of one that would begin now
 * @param maxPauseSeconds null = the application's version is not known
 * @param move null = none is under way
 * @param queued whether a move waits until the home has sent the data of another component
 * @param obstacle why a move would fail, which may also be why the size is not measured; null = the agent knows no reason
 * @param failure why the last move has failed, where the data is, and what happens next; null = none has failed, a further one has begun, or none is needed any more
 * @param snapshotFailure why expired snapshots could not be deleted; null = no such deletion has failed
 * @param lastMove null = the data has not moved
 * @param summary the move, or else the home and the cost of a move, as a clause whose subject is the component
 * @param retriesSoon whether the wait between the failure and the next attempt is short
 * @param needsResume whether the lead makes no further attempt by itself
 */
public record ComponentDataStatus(
        String home,
        @Nullable Long bytes,
        long predictedPauseSeconds,
        @Nullable Long maxPauseSeconds,
        @Nullable Move move,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean queued,
        @Nullable String obstacle,
        @Nullable String failure,
        @Nullable String snapshotFailure,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<OldClaims> oldClaims,
        @Nullable CompletedTransfer lastMove,
        String summary,
        @JsonIgnore boolean retriesSoon,
        @JsonIgnore boolean needsResume) {

    /** The step in which the time of a pause is shown, so that a command that waits prints few lines. */
    private static final long SHOWN_SECONDS = 5;

    /** The number of waits for another attempt that a waiting command sits out. The waits double, so a lasting fault ends the command. */
    private static final int SHORT_WAITS = 2;

    /**
     * A move with data that is under way.
     *
     * @param percent how much of the step is done; null = not known
     * @param stoppedAt null = the component still runs
     */
    public record Move(
            String source,
            String destination,
            Transfer.Step step,
            int round,
            @Nullable Integer percent,
            Instant startedAt,
            @Nullable Instant stoppedAt) {}

    /** The claims that a move has left in a cluster, and the time before which they are not deleted. */
    public record OldClaims(String cluster, Instant until) {
        /** Returns a clause whose subject is the component. */
        public String describe() {
            return "keeps old PVCs in " + cluster + " until " + until.truncatedTo(ChronoUnit.SECONDS);
        }
    }

    /** Returns the status of a component's data; empty = its data does not move, or has no home yet. */
    public static Optional<ComponentDataStatus> of(FederationView view, ComponentKey key) {
        String name = key.component();
        Decision decision = view.decisionState().decision(key.application()).orElse(null);
        DataStatus status = decision == null ? null : decision.data().get(name);
        String home = decision == null ? null : decision.homes().get(name);
        if (decision == null || status == null || home == null) {
            return Optional.empty();
        }
        DataReport report = view.report(home, key).map(ComponentReport::data).orElse(null);
        MoveEstimate estimate = MoveEstimate.of(status, report);
        PendingComponent pending = decision.pending(name);
        boolean queued = pending != null && pending.has(PendingReason.DATA_QUEUED);
        // the lead says why a component stays that has to leave
        boolean wantsMove = pending != null
                || spec(view, key).filter(wanted -> mayMoveFreely(wanted, home)).isPresent();
        Transfer move = status.transfer();
        Integer percent = move == null ? null : percent(view, key, decision.copy(name, move.activeCluster()));
        return Optional.of(new ComponentDataStatus(
                home,
                estimate.bytes(),
                estimate.pauseSeconds(),
                spec(view, key)
                        .map(ComponentSpec::data)
                        .map(DataSpec::maxPauseSeconds)
                        .orElse(null),
                move == null
                        ? null
                        : new Move(
                                move.source(),
                                move.destination(),
                                move.step(),
                                move.round(),
                                percent,
                                move.startedAt(),
                                move.stoppedAt()),
                queued,
                report == null ? null : obstacleOf(report),
                move != null || status.failures().isEmpty() || !wantsMove
                        ? null
                        : DisplayFormatter.plain(status.describeFailure(name, home)),
                snapshotFailure(view, key, decision.copy(name, home)),
                status.leftovers().stream()
                        .flatMap(left ->
                                Stream.ofNullable(left.cluster()).map(cluster -> new OldClaims(cluster, left.until())))
                        .toList(),
                status.lastMove(),
                move == null
                        ? describeStay(home, estimate, queued)
                        : "moves with its data from " + move.source() + " to " + move.destination() + " ("
                                + estimate.describe() + "): " + move.describeStep()
                                + (percent == null ? "" : ", " + percent + " %"),
                retriesSoon(status),
                status.hasGivenUp()
                        || spec(view, key)
                                .map(ComponentSpec::movedTo)
                                .filter(decision.failures().getOrDefault(name, Map.of())::containsKey)
                                .isPresent()));
    }

    private static String describeStay(String home, MoveEstimate estimate, boolean queued) {
        return queued
                ? describeWait(estimate) + ": " + home + " is sending the data of another component"
                : "has its data in " + home + " (" + estimate.describe() + ")";
    }

    /** Whether a component may move although it could stay: by hand, or for a gain. */
    private static boolean mayMoveFreely(ComponentSpec component, String home) {
        DataSpec settings = component.data();
        return (component.movedTo() != null && !home.equals(component.movedTo()))
                || (settings != null && settings.moveFor() == DataSpec.MoveFor.Gain);
    }

    public static @Nullable String obstacleOf(DataReport report) {
        String obstacle = report.obstacle();
        return obstacle == null ? null : DisplayFormatter.clause(obstacle);
    }

    private static boolean retriesSoon(DataStatus status) {
        return !status.hasGivenUp()
                && status.failures().size() <= SHORT_WAITS
                && status.lastFailure()
                        .filter(last -> last.step() != Transfer.Step.Start)
                        .isPresent();
    }

    private static Optional<ComponentSpec> spec(FederationView view, ComponentKey key) {
        return CurrentSpec.of(key.application(), view.wishes()).flatMap(spec -> spec.component(key.component()));
    }

    private static Optional<DataReport> confirmedReport(FederationView view, ComponentKey key, @Nullable Copy copy) {
        return Optional.ofNullable(copy)
                .map(known -> new ReportedCopy(
                                known, view.report(known.cluster(), key).orElse(null))
                        .report())
                .map(ComponentReport::data);
    }

    private static @Nullable Integer percent(FederationView view, ComponentKey key, @Nullable Copy active) {
        DataTask task = active == null ? null : active.data();
        return task == null || !task.kind().copies()
                ? null
                : confirmedReport(view, key, active).map(DataReport::percent).orElse(null);
    }

    private static @Nullable String snapshotFailure(FederationView view, ComponentKey key, @Nullable Copy home) {
        DataTask task = home == null ? null : home.data();
        return task == null || task.kind() != DataTask.Kind.Keep
                ? null
                : confirmedReport(view, key, home)
                        .flatMap(report -> report.resultOf(task))
                        .map(TaskResult::failure)
                        .map(DisplayFormatter::clause)
                        .orElse(null);
    }

    /** Returns the word to show in place of the state Retired; null = the copy runs, or has no part in a move. */
    public static @Nullable String roleOf(Copy copy) {
        DataTask task = copy.data();
        return task == null || copy.state() != CopyState.Retired
                ? null
                : switch (task.kind()) {
                    case Save -> "Sending";
                    case Prefill, Restore -> "Receiving";
                    case Release -> "Releasing";
                    case Discard -> "Discarding";
                    case Keep, Seed, UNKNOWN -> null;
                };
    }

    /** Whether a component's filters rule out its home, and the lead has neither begun a move nor said why it cannot. */
    public static boolean awaitsMove(FederationView view, ComponentStatus component) {
        ComponentDataStatus data = component.data();
        ApplicationSpec spec =
                CurrentSpec.of(component.application(), view.wishes()).orElse(null);
        ClusterProfile home = data == null ? null : view.profiles().get(data.home());
        return data != null
                && data.move() == null
                && component.pending() == null
                && spec != null
                && home != null
                && spec.component(component.component())
                        .filter(wanted -> wanted.data() != null
                                && ClusterFilterChain.check(FilterInput.of(wanted, spec.qos(), home, true))
                                                .feasibility()
                                        instanceof Feasibility.Infeasible no
                                && !RejectionCode.isOnlyForNew(no.code().text()))
                        .isPresent();
    }

    /**
     * Whether a move has failed, and nothing but a short wait keeps the next one from beginning.
     *
     * @param pending why the component is Pending; null = it is not
     */
    public boolean awaitsRetry(@Nullable PendingComponent pending) {
        return retriesSoon && failure != null && (pending == null || pending.has(PendingReason.DATA_MOVE_FAILED));
    }

    /** Returns the size and the predicted pause as a phrase. */
    public String describeCost() {
        return new MoveEstimate(bytes, predictedPauseSeconds).describe();
    }

    /** Returns a clause for a component whose move is due, but has not begun. */
    public String describeWait() {
        return queued ? summary : describeWait(new MoveEstimate(bytes, predictedPauseSeconds));
    }

    private static String describeWait(MoveEstimate estimate) {
        return "waits for its turn to move with its data (" + estimate.describe() + ")";
    }

    /** Whether a move is under way or queued. */
    public boolean moves() {
        return move != null || queued;
    }

    /** Returns the summary with the length of a pause so far. The reports of the destination are the clock. */
    public String describeProgress(FederationView view) {
        Instant stoppedAt = move == null ? null : move.stoppedAt();
        if (move == null || stoppedAt == null) {
            return summary;
        }
        long seconds = view.lastReport(move.destination())
                .map(millis -> Duration.between(stoppedAt, Instant.ofEpochMilli(millis))
                        .toSeconds())
                .orElse(0L);
        return summary + (seconds < SHOWN_SECONDS ? "" : "; stopped for " + (seconds - seconds % SHOWN_SECONDS) + " s");
    }

    /** Returns the present problems as clauses that name the component. */
    List<String> issues(String component, @Nullable PendingComponent pending) {
        return Stream.concat(
                        Stream.ofNullable(failure)
                                .filter(text -> pending == null || !pending.has(PendingReason.DATA_MOVE_FAILED)),
                        Stream.ofNullable(snapshotFailure)
                                .map(why -> "the old snapshots of " + component + " cannot be deleted: " + why))
                .toList();
    }

    /** Returns all that is known of a component's data, in sentences. A failure that its reason to be Pending tells is left out. */
    public static List<String> sentences(FederationView view, ComponentStatus component) {
        ComponentDataStatus data = component.data();
        if (data == null) {
            return List.of();
        }
        String name = component.component();
        return Stream.of(
                        Stream.of(name + " " + data.describeProgress(view)),
                        data.issues(name, component.waitsFor()).stream()
                                .map(clause -> Character.toUpperCase(clause.charAt(0)) + clause.substring(1)),
                        Stream.ofNullable(data.lastMove)
                                .filter(any -> data.move == null)
                                .map(last -> name + " " + last.describe()),
                        data.oldClaims.stream().map(old -> name + " " + old.describe()))
                .flatMap(clauses -> clauses)
                .map(clause -> clause + ".")
                .toList();
    }
}
