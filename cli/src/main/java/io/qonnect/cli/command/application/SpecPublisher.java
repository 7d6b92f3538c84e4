package io.qonnect.cli.command.application;

import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.ProgressWaiter;
import io.qonnect.cli.command.options.WaitLimit;
import io.qonnect.cli.command.options.WaitOptions;
import io.qonnect.cli.console.Console;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.ChangeRefusal;
import io.qonnect.client.changes.RecordPosition;
import io.qonnect.client.changes.SentChange;
import io.qonnect.client.changes.operation.ApplicationOperation;
import io.qonnect.client.changes.operation.CheckedChange;
import io.qonnect.client.changes.operation.DeleteApplication;
import io.qonnect.client.changes.operation.Plan;
import io.qonnect.client.status.progress.ChangeVerdict;
import io.qonnect.client.status.progress.DataMoveActivity;
import io.qonnect.client.status.progress.OperationProgress;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.text.QualifiedNames;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.DeadLetter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Sends versions and deletions, prints their warnings, and optionally waits for their effect.
 *
 * @param nameOnly whether only the application's name goes to standard output, and all messages to standard error
 */
record SpecPublisher(
        ConnectionOptions connection, Console console, WaitOptions waiting, ChangeContext context, boolean nameOnly) {
    /** Publishes a version, and returns the exit code. */
    int publish(ApplicationOperation operation, Plan<CheckedChange> plan) {
        AppKey key = operation.application();
        WaitLimit limit = waiting.limit(view -> DataMoveActivity.ofApplication(view, key));
        plan.warnings().forEach(console::message);
        refuseWaitingWithoutRights();
        CheckedChange checked = plan.change();
        RecordPosition at = operation.send(context, checked);
        SentChange sent = checked.sent(at);
        reportSent(key, DisplayFormatter.app(key) + " published: " + at + " = generation " + at.offset());
        if (!waiting.waits()) {
            console.suggestNext("get components " + DisplayFormatter.app(key) + " -w");
            return ExitCode.OK;
        }
        boolean needsEvents = sent.needsEvents(context.applications(), checked.admitted())
                || checked.change().documentWithGeneratedValues().isPresent();
        OperationProgress end = ProgressWaiter.until(
                connection,
                console,
                limit,
                needsEvents ? List.of(ViewTopic.Events) : List.of(),
                view -> operation.progress(view, progress(view, sent)));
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
            console.suggestNext("describe app " + DisplayFormatter.app(key) + "        # shows the cause");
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
                        OperationProgress.Outcome.Refused, ChangeRefusal.withCode(refusal.problems(), refusal.code()));
    }

    /**
     * Deletes applications. Checks all deletes first, then sends all, and only then waits for their effect.
     *
     * @param deletions at least one
     */
    int delete(List<DeleteApplication> deletions) {
        Duration timeout = waiting.timeout();
        Map<DeleteApplication, Plan<CheckedChange>> plans = DeleteApplication.prepareAll(context, deletions);
        plans.values().forEach(plan -> plan.warnings().forEach(console::message));
        refuseWaitingWithoutRights();
        Map<AppKey, Long> sent = new LinkedHashMap<>();
        plans.forEach((deletion, plan) -> {
            AppKey key = deletion.application();
            RecordPosition at = deletion.send(context, plan.change());
            sent.put(key, at.offset());
            reportSent(key, DisplayFormatter.app(key) + " deleted: " + at);
            if (!waiting.waits()) {
                DeleteApplication.view(context)
                        .ifPresent(view ->
                                OperationProgress.blockedRemovals(view, key).forEach(this::printResult));
            }
        });
        int code = ExitCode.OK;
        if (waiting.waits()) {
            for (Map.Entry<AppKey, Long> one : sent.entrySet()) {
                code = Math.max(code, waitForDelete(one.getKey(), one.getValue(), timeout));
            }
        }
        AppKey first = deletions.get(0).application();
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
