package io.qonnect.cli.command.options;

import io.qonnect.cli.console.Console;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.console.Spinner;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.status.progress.OperationProgress;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.ViewFeed;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.client.text.DisplayFormatter;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Follows the topics until an operation is over, and prints what it waits for. */
public final class ProgressWaiter {
    private static final Duration POLL_TIME = Duration.ofMillis(100);

    private static final List<ViewTopic> TOPICS = List.of(
            ViewTopic.Applications, ViewTopic.Decisions, ViewTopic.Profiles, ViewTopic.Reports, ViewTopic.RefusedSpecs);

    private ProgressWaiter() {}

    /**
     * Returns the sentences that were not printed before. Printing only these keeps the output short: when a hundred
     * component copies move, usually only one sentence changes at a time.
     */
    static List<String> newSentences(List<String> before, List<String> now) {
        return now.stream().filter(sentence -> !before.contains(sentence)).toList();
    }

    /**
     * Returns {@link ExitCode#OK} for a completed operation, and {@link ExitCode#UNKNOWN} for any other outcome, such
     * as a component that still waits for a cluster.
     */
    public static int exitCode(OperationProgress.Outcome outcome) {
        return outcome == OperationProgress.Outcome.Done ? ExitCode.OK : ExitCode.UNKNOWN;
    }

    /**
     * Consumes the topics until {@code progress} returns an outcome other than Waiting, and returns that result. A
     * timeout ends only the wait, not the operation.
     *
     * @throws RequestFailed after the timeout, with {@link ExitCode#UNKNOWN}
     */
    public static OperationProgress until(
            ConnectionOptions connection,
            Console console,
            Duration timeout,
            Function<FederationView, OperationProgress> progress) {
        return until(connection, console, WaitLimit.fixed(timeout), List.of(), progress);
    }

    /** Like {@link #until(ConnectionOptions, Console, Duration, Function)}, for any limit, and a view that may need further topics. */
    public static OperationProgress until(
            ConnectionOptions connection,
            Console console,
            WaitLimit limit,
            List<ViewTopic> further,
            Function<FederationView, OperationProgress> progress) {
        return follow(connection, console, limit, "It goes on by itself.", further, progress);
    }

    /**
     * Consumes the topics until {@code progress} returns an outcome other than Waiting, and prints the progress
     * meanwhile.
     *
     * @param afterwards what the user has to do after a timeout, as a sentence
     */
    public static OperationProgress until(
            ConnectionOptions connection,
            Console console,
            Duration timeout,
            String afterwards,
            Function<FederationView, OperationProgress> progress) {
        return follow(connection, console, WaitLimit.fixed(timeout), afterwards, List.of(), progress);
    }

    private static OperationProgress follow(
            ConnectionOptions connection,
            Console console,
            WaitLimit limit,
            String afterwards,
            List<ViewTopic> further,
            Function<FederationView, OperationProgress> progress) {
        FederationView view = new FederationView();
        long startNanos = System.nanoTime();
        List<String> before = List.of();
        try (Spinner spinner = console.spinner("reading the topics");
                ViewFeed follower = connection.follow(
                        view, Stream.concat(TOPICS.stream(), further.stream()).toArray(ViewTopic[]::new))) {
            follower.readToEnd();
            while (true) {
                OperationProgress now = progress.apply(view);
                if (now.outcome() != OperationProgress.Outcome.Waiting) {
                    return now;
                }
                Duration spent = Duration.ofNanos(System.nanoTime() - startNanos);
                if (!now.sentences().equals(before)) {
                    String after = "[" + DisplayFormatter.span(spent) + "] ";
                    List<String> newMessages = newSentences(before, now.sentences());
                    spinner.update(
                            after + String.join("; ", now.sentences()),
                            newMessages.stream()
                                    .map(sentence -> after + sentence)
                                    .collect(Collectors.joining("\n")));
                    before = now.sentences();
                }
                Duration timeout = limit.update(spent, view);
                if (spent.compareTo(timeout) > 0) {
                    throw RequestFailed.unknown("Not done within " + DisplayFormatter.span(timeout) + ": "
                            + String.join("; ", before) + ". "
                            + Objects.requireNonNullElse(now.help(), afterwards));
                }
                follower.pollMore(POLL_TIME);
            }
        }
    }
}
