package io.qonnect.testbed.command.bench;

import io.qonnect.cli.render.Table;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.input.ApplicationFileReader;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.name.AppKey;
import io.qonnect.testbed.bench.observe.MeasurementFailedException;
import io.qonnect.testbed.bench.observe.MemberClusterWatcher;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.traffic.TrafficSummary;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Runs several Bookinfo applications under traffic on clusters with real nodes, and builds a table of what their users
 * saw during moves and faults.
 */
final class UserImpactBenchmark implements AutoCloseable {
    /** Maximum number of applications, which is as many as the smallest node has room for. */
    private static final int MAX_APPLICATIONS = 12;

    private final MeasurementRunner runner;
    private final MemberClusterWatcher members;
    private final List<BookinfoMoveDriver> trials = new CopyOnWriteArrayList<>();
    private final Map<String, Object> report = new LinkedHashMap<>();
    private final Table table = new Table(List.of(
            "WHAT", "TIMES", "REQUESTS", "FAILED", "LONGEST SILENCE", "ENDED WHERE IT WORKS", "OTHER PODS RESTARTED"));

    /** Moves a component of one application to another cluster. {@code number} counts the moves of all applications. */
    interface Move {
        BookinfoMoveDriver.MoveResult run(BookinfoMoveDriver trial, int number) throws InterruptedException;
    }

    /** Work that {@link #inParallel} runs once per application, given the application's index. */
    private interface Task {
        void run(int number) throws InterruptedException;
    }

    static void check(int moves, int applications, int rate) {
        if (moves < 0 || rate < 1 || applications < 1 || applications > MAX_APPLICATIONS) {
            throw RequestFailed.usage(
                    "--moves must not be negative, --rate must be at least 1, and --applications from 1 to "
                            + MAX_APPLICATIONS + ".");
        }
    }

    /**
     * Publishes the applications and waits until all answer.
     *
     * @param example path of the application within the project
     * @param rate requests per second of all together
     */
    UserImpactBenchmark(Federation federation, String example, int applications, int rate, MeasurementRunner runner)
            throws InterruptedException {
        this.runner = runner;
        this.members = new MemberClusterWatcher(federation.kubeconfigs(), observed -> {});
        try {
            members.awaitListed(Duration.ofSeconds(60));
            Application read = ApplicationFileReader.read(
                            Distribution.find().home().resolve(example))
                    .orElseThrow()
                    .application();
            inParallel(
                    applications,
                    number -> trials.add(new BookinfoMoveDriver(
                            federation,
                            new Application(AppKey.parse("bookinfo-" + (number + 1)), read.spec()),
                            members,
                            (rate + applications - 1) / applications)));
        } catch (InterruptedException | RuntimeException failed) {
            close();
            throw failed;
        }
    }

    BookinfoMoveDriver first() {
        return trials.get(0);
    }

    /** Stops the traffic to all applications except the given one. */
    void keepOnly(BookinfoMoveDriver kept) {
        trials.stream().filter(trial -> trial != kept).forEach(BookinfoMoveDriver::close);
        trials.retainAll(List.of(kept));
    }

    /** Runs the given number of moves. Each application starts its next move as soon as its previous move has ended. */
    List<BookinfoMoveDriver.MoveResult> move(int moves, Move move) throws InterruptedException {
        List<BookinfoMoveDriver.MoveResult> moved = new CopyOnWriteArrayList<>();
        AtomicInteger next = new AtomicInteger();
        trials.forEach(BookinfoMoveDriver::seen);
        inParallel(trials.size(), index -> {
            for (int number = next.getAndIncrement(); number < moves; number = next.getAndIncrement()) {
                BookinfoMoveDriver.MoveResult one = move.run(trials.get(index), number);
                moved.add(one);
                runner.printLine("move " + (number + 1) + ", " + one.text());
            }
        });
        return moved;
    }

    private static void inParallel(int count, Task task) throws InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(count);
        try {
            List<Callable<Void>> all = new ArrayList<>();
            IntStream.range(0, count)
                    .forEach(number -> all.add(() -> {
                        task.run(number);
                        return null;
                    }));
            for (Future<Void> one : threads.invokeAll(all)) {
                one.get();
            }
        } catch (ExecutionException failed) {
            throw new MeasurementFailedException(String.valueOf(failed.getCause()), failed);
        } finally {
            threads.shutdownNow();
        }
    }

    /** Injects a fault, and adds a table row with what users saw until all applications responded steadily again. */
    void fault(String what, Runnable fault) {
        trials.forEach(BookinfoMoveDriver::seen);
        fault.run();
        trials.forEach(BookinfoMoveDriver::awaitStableTraffic);
        List<TrafficSummary> seen =
                trials.stream().map(BookinfoMoveDriver::seen).toList();
        seen.stream().filter(one -> !one.failed().isEmpty()).forEach(one -> runner.printLine(what + ": " + one.text()));
        row(what, 1, seen, "-", "-");
    }

    /** Adds a table row with the results of users' requests during the moves. */
    void row(String what, List<BookinfoMoveDriver.MoveResult> moved) {
        row(
                what,
                moved.size(),
                moved.stream().map(BookinfoMoveDriver.MoveResult::seen).toList(),
                moved.stream().filter(BookinfoMoveDriver.MoveResult::ended).count() + " of " + moved.size(),
                Long.toString(moved.stream()
                        .mapToLong(BookinfoMoveDriver.MoveResult::restarted)
                        .sum()));
    }

    private void row(String what, int times, List<TrafficSummary> seen, String ended, String restarted) {
        int requestCount = seen.stream().mapToInt(TrafficSummary::asked).sum();
        int failed = seen.stream().mapToInt(one -> one.failed().size()).sum();
        Duration silence = seen.stream()
                .map(TrafficSummary::longestSilence)
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
        String seconds = String.format(Locale.ROOT, "%.1f s", silence.toMillis() / 1000.0);
        table.row(List.of(
                what,
                Integer.toString(times),
                Integer.toString(requestCount),
                Integer.toString(failed),
                seconds,
                ended,
                restarted));
        report.put(
                what,
                Map.of(
                        "times",
                        times,
                        "requests",
                        requestCount,
                        "failed",
                        failed,
                        "longestSilenceMillis",
                        silence.toMillis(),
                        "endedWhereItWorks",
                        ended,
                        "otherPodsRestarted",
                        restarted));
        runner.printLine(what + ": " + failed + " of " + requestCount + " requests failed");
    }

    /** Prints the table and returns its figures. */
    Map<String, Object> finish() {
        runner.console().message("\n" + table.text());
        return report;
    }

    @Override
    public void close() {
        trials.forEach(BookinfoMoveDriver::close);
        members.close();
    }
}
