package io.qonnect.cli.command.application;

import io.qonnect.cli.Console;
import io.qonnect.cli.ExitCode;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.ProgressWaiter;
import io.qonnect.cli.command.options.WaitOptions;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.kafka.RecordSender;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.view.OperationProgress;
import io.qonnect.client.view.QualifiedNames;
import io.qonnect.client.view.TenantLimitPredictor;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.ExpectedGeneration;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;

/** Sends specs and deletes to the {@code specs} topic and optionally waits for their effect. */
final class SpecPublisher {

    private final ConnectionOptions connection;
    private final Console console;
    private final WaitOptions waiting;
    private final TakeOverOption takeOver;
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
            TakeOverOption takeOver,
            boolean nameOnly) {
        this.connection = connection;
        this.console = console;
        this.waiting = waiting;
        this.takeOver = takeOver;
        this.nameOnly = nameOnly;
    }

    /**
     * Publishes an application and returns the exit code.
     *
     * @param expected the generation that the application must have; null = the change has no condition
     */
    int publish(Application application, byte[] bytes, @Nullable ExpectedGeneration expected) {
        AppKey key = application.key();
        Duration timeout = waiting.timeout();
        refuseWaitingWithoutRights();
        RecordMetadata at = send(key, bytes, expected);
        sent(
                key,
                DisplayFormatter.app(key) + " published: " + at.topic() + " partition " + at.partition() + " offset "
                        + at.offset() + " = generation " + at.offset());
        if (!waiting.waits()) {
            console.suggestNext("get components " + DisplayFormatter.app(key) + " -w");
            return ExitCode.OK;
        }
        OperationProgress end = ProgressWaiter.until(
                connection,
                console,
                timeout,
                view -> OperationProgress.ofSpec(view, key, at.offset(), TenantLimitPredictor.hash(view, application)));
        if (end.outcome() == OperationProgress.Outcome.Refused) {
            throw RequestFailed.refused(end.sentences());
        }
        end.sentences().forEach(this::printResult);
        if (end.outcome() == OperationProgress.Outcome.Pending) {
            console.message("Accepted, and placed as soon as a cluster fits.");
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

    /**
     * Deletes applications. Sends all deletes first, and only then waits for their effect.
     *
     * @param staysOpen for each application, the component copies that cannot be removed now; printed only when the
     *     command does not wait
     * @param options the value of each record; null = a plain delete
     * @param expected the generation that each application must have; null = the deletes have no condition
     */
    int delete(Map<AppKey, List<String>> staysOpen, byte @Nullable [] options, @Nullable ExpectedGeneration expected) {
        Duration timeout = waiting.timeout();
        refuseWaitingWithoutRights();
        Map<AppKey, Long> sent = new LinkedHashMap<>();
        staysOpen.forEach((key, open) -> {
            RecordMetadata at = send(key, options, expected);
            sent.put(key, at.offset());
            sent(
                    key,
                    DisplayFormatter.app(key) + " deleted: " + at.topic() + " partition " + at.partition() + " offset "
                            + at.offset());
            if (!waiting.waits()) {
                open.forEach(this::printResult);
            }
        });
        int code = ExitCode.OK;
        if (waiting.waits()) {
            for (Map.Entry<AppKey, Long> one : sent.entrySet()) {
                code = Math.max(code, waitForDelete(one.getKey(), one.getValue(), timeout));
            }
        }
        AppKey first = staysOpen.keySet().iterator().next();
        console.suggestNext(waiting.waits() ? "get apps" : "get components " + DisplayFormatter.app(first) + " -w");
        return code;
    }

    /** Fails before anything is sent if the command is to wait but the Kafka user may not read. */
    private void refuseWaitingWithoutRights() {
        if (waiting.waits()) {
            var unused = connection.view();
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

    private void sent(AppKey key, String sentence) {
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

    private RecordMetadata send(AppKey key, byte @Nullable [] bytes, @Nullable ExpectedGeneration expected) {
        try (RecordSender sender = connection.sender()) {
            return sender.send(
                    Topics.SPECS,
                    RecordSender.SPEC,
                    key.toString(),
                    bytes,
                    takeOver.headers().expecting(expected));
        }
    }
}
