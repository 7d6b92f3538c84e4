package io.qonnect.client.analysis.doctor;

import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.reason.WaitAdvisor;
import io.qonnect.client.reason.WaitReason;
import io.qonnect.client.status.component.ComponentDataStatus;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.name.ComponentKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the troubles of a component whose data moves with it. A move that goes as planned is none. */
final class DataChecks {
    /** The time after {@code maxPause} in which a lead gives a move up. */
    private static final Duration GIVEN_UP_WITHIN = Duration.ofMinutes(1);

    private final DiagnosisInput snapshot;
    private final ComponentKey key;
    private final String app;
    private final ComponentDataStatus data;

    private DataChecks(DiagnosisInput snapshot, ComponentKey key, ComponentDataStatus data) {
        this.snapshot = snapshot;
        this.key = key;
        this.app = DisplayFormatter.app(key.application());
        this.data = data;
    }

    static List<Finding> of(DiagnosisInput snapshot, ComponentKey key) {
        return ComponentDataStatus.of(snapshot.view(), key).stream()
                .map(data -> new DataChecks(snapshot, key, data))
                .flatMap(checks -> Stream.of(checks.overduePause(), checks.failedMove(), checks.keptSnapshots()))
                .flatMap(Optional::stream)
                .map(finding -> finding.withSubjects(Subject.of(key.application(), key.component())))
                .toList();
    }

    private Optional<Finding> overduePause() {
        ComponentDataStatus.Move move = data.move();
        Long maxPause = data.maxPauseSeconds();
        if (move == null || maxPause == null || move.step() == Transfer.Step.Start) {
            return Optional.empty();
        }
        return Optional.ofNullable(move.stoppedAt())
                .filter(since ->
                        since.plusSeconds(maxPause).plus(GIVEN_UP_WITHIN).isBefore(snapshot.at()))
                .map(since -> warning(
                                "is stopped for a move with its data, and its maxPause has passed",
                                "See whether a lead works: `"
                                        + snapshot.commands().of("get leads")
                                        + "`. It then starts the component again in " + data.home() + ".",
                                RunbookEntry.PAUSE_OVERDUE)
                        .withLevel(Finding.Level.problem)
                        .withHarm(Harm.down)
                        .withSince(since)
                        .withImpact(new Impact(
                                key.component() + " of " + app + " is down",
                                null,
                                List.of(new Impact.Victim(
                                        key.application(),
                                        key.component(),
                                        since,
                                        "its move with data does not end",
                                        false)),
                                0,
                                null,
                                List.of())));
    }

    private Optional<Finding> failedMove() {
        WaitReason reason = WaitAdvisor.ofFailedMove(app, data.home(), snapshot.commands());
        return Optional.ofNullable(data.failure())
                .map(failure -> warning(reason.summary(), reason.remedy(), reason.runbook())
                        .withHarm(Harm.atRisk)
                        .withDetail(failure + ".")
                        .withRemedies(new Remedy(Remedy.Kind.retry, Subject.of(key.application()))));
    }

    private Optional<Finding> keptSnapshots() {
        return Optional.ofNullable(data.snapshotFailure())
                .map(why -> warning(
                                "cannot delete the snapshots of its earlier moves",
                                "Check that " + data.home()
                                        + " reaches the store, and that its keys may delete. The agent tries again by itself.",
                                RunbookEntry.SNAPSHOTS_KEPT)
                        .withHarm(Harm.operator)
                        .withDetail(why + "."));
    }

    private Finding warning(String predicate, String action, RunbookEntry runbook) {
        return Finding.warning(
                Finding.Area.applications, app + "/" + key.component() + " " + predicate + ".", action, runbook);
    }
}
