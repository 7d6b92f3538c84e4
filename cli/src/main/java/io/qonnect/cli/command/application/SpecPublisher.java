package io.qonnect.cli.command.application;

import io.qonnect.admission.change.AdmissionResult;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.ProgressWaiter;
import io.qonnect.cli.command.options.WaitLimit;
import io.qonnect.cli.command.options.WaitOptions;
import io.qonnect.cli.console.Console;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.change.ApplicationChange;
import io.qonnect.client.change.SentChange;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.view.ChangeVerdict;
import io.qonnect.client.view.DataMoveActivity;
import io.qonnect.client.view.FederationView;
import io.qonnect.client.view.OperationProgress;
import io.qonnect.client.view.QualifiedNames;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.DeadLetter;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** Sends specs and deletes to the {@code specs} topic and optionally waits for their effect. */
final class SpecPublisher {

    private final ConnectionOptions connection;
    private final Console console;
    private final WaitOptions waiting;
    private final CommandLineChanges changes;
    private final boolean nameOnly;

    /**
     * Creates a publisher.
     *
     * @param nameOnly whether only the application's name goes to standard output, and all messages to standard error
     */
    SpecPublisher(
            ConnectionOptions connection,
            Console console,
            WaitOptions waiting,
            CommandLineChanges changes,
            boolean nameOnly) {
        this.connection = connection;
        this.console = console;
        this.waiting = waiting;
        this.changes = changes;
        this.nameOnly = nameOnly;
    }

    /**
     * Checks a version, prints what it would delete, disconnect or take over, and publishes it. Returns the exit code.
     */
    int publish(ApplicationChange change) {
        return publish(change, changes.require(change));
    }

    /** Like {@link #publish(ApplicationChange)}, for a version that has passed the checks. */
    int publish(ApplicationChange change, AdmissionResult admitted) {
        return publish(change, admitted, (view, progress) -> progress);
    }

    /**
     * Like {@link #publish(ApplicationChange, AdmissionResult)}, for a change that wants more than a version that serves.
     *
     * @param judge turns the progress of the version into that of the change
     */
    int publish(
            ApplicationChange change,
            AdmissionResult admitted,
            BiFunction<FederationView, OperationProgress, OperationProgress> judge) {
        AppKey key = change.key();
        WaitLimit limit = waiting.limit(view -> DataMoveActivity.ofApplication(view, key));
        changes.service().warnings(admitted).forEach(console::message);
        refuseWaitingWithoutRights();
        SentChange sent =
                changes.send(CommandLineChanges.require(changes.service().seal(change)));
        reportSent(key, DisplayFormatter.app(key) + " published: " + position(sent) + " = generation " + sent.offset());
        if (!waiting.waits()) {
            console.suggestNext("get components " + DisplayFormatter.app(key) + " -w");
            return ExitCode.OK;
        }
        boolean needsEvents = changes.read(view -> sent.needsEvents(view, admitted))
                || change.documentWithGeneratedValues().isPresent();
        OperationProgress end = ProgressWaiter.until(
                connection,
                console,
                limit,
                needsEvents ? List.of(ConnectionOptions.ViewTopic.Events) : List.of(),
                view -> judge.apply(view, progress(view, sent)));
        if (end.outcome() == OperationProgress.Outcome.Refused) {
            throw RequestFailed.refused(end.sentences());
        }
        end.sentences().forEach(this::printResult);
        if (end.outcome() == OperationProgress.Outcome.Pending) {
            console.message("Accepted. It goes on as soon as the cause above has ended.");
        }
        if (end.outcome() == OperationProgress.Outcome.LeftAlone) {
            console.message(
                    "Accepted, but not tried again automatically: correct it and publish it again, or resume it.");
            console.suggestNext("resume " + DisplayFormatter.app(key));
        } else {
            console.suggestNext("explain " + DisplayFormatter.app(key));
        }
        return ProgressWaiter.exitCode(end.outcome());
    }

    private static OperationProgress progress(FederationView view, SentChange sent) {
        ChangeVerdict verdict = sent.verdict(view);
        DeadLetter refusal = verdict.refusal();
        return refusal == null
                ? OperationProgress.ofSpec(view, sent.request().key(), sent.offset(), verdict)
                : OperationProgress.of(
                        OperationProgress.Outcome.Refused,
                        CommandLineChanges.withCode(refusal.problems(), refusal.code()));
    }

    /** Returns where a record stands. The topic has one partition, because its offsets are the generations. */
    private static String position(SentChange sent) {
        return Topics.SPECS + " partition 0 offset " + sent.offset();
    }

    /**
     * Deletes applications. Checks all deletes first, then sends all, and only then waits for their effect.
     *
     * @param deletions at least one
     */
    int delete(List<ApplicationChange> deletions) {
        Duration timeout = waiting.timeout();
        deletions.stream()
                .map(changes::require)
                .toList()
                .forEach(admitted -> changes.service().warnings(admitted).forEach(console::message));
        refuseWaitingWithoutRights();
        Map<AppKey, Long> sent = new LinkedHashMap<>();
        deletions.forEach(deletion -> {
            AppKey key = deletion.key();
            SentChange at = changes.send(deletion);
            sent.put(key, at.offset());
            reportSent(key, DisplayFormatter.app(key) + " deleted: " + position(at));
            if (!waiting.waits()) {
                changes.read(view -> OperationProgress.blockedRemovals(view, key))
                        .forEach(this::printResult);
            }
        });
        int code = ExitCode.OK;
        if (waiting.waits()) {
            for (Map.Entry<AppKey, Long> one : sent.entrySet()) {
                code = Math.max(code, waitForDelete(one.getKey(), one.getValue(), timeout));
            }
        }
        AppKey first = deletions.get(0).key();
        console.suggestNext(waiting.waits() ? "get apps" : "get components " + DisplayFormatter.app(first) + " -w");
        return code;
    }

    /** Fails before anything is sent if the command is to wait but the Kafka user may not read. */
    private void refuseWaitingWithoutRights() {
        if (waiting.waits()) {
            connection.requireReadAccess();
        }
    }

    private int waitForDelete(AppKey key, long offset, Duration timeout) {
        OperationProgress end = ProgressWaiter.until(
                connection, console, timeout, view -> OperationProgress.ofDelete(view, key, offset));
        if (end.outcome() == OperationProgress.Outcome.Refused) {
            throw RequestFailed.notAccepted(String.join(" ", end.sentences()));
        }
        end.sentences().forEach(this::printResult);
        return ProgressWaiter.exitCode(end.outcome());
    }

    private void reportSent(AppKey key, String sentence) {
        printResult(sentence);
        if (nameOnly) {
            console.data(QualifiedNames.application(key));
        }
    }

    private void printResult(String sentence) {
        if (nameOnly) {
            console.message(sentence);
        } else {
            console.data(sentence);
        }
    }
}
