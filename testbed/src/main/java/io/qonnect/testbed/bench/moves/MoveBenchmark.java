package io.qonnect.testbed.bench.moves;

import io.qonnect.kb.application.EntrySpec;
import io.qonnect.kb.name.AppKey;
import io.qonnect.testbed.bench.BenchmarkTarget;
import io.qonnect.testbed.bench.MachineDescription;
import io.qonnect.testbed.bench.observe.MeasurementFailedException;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.traffic.RequestResult;
import io.qonnect.testbed.traffic.TrafficGenerator;
import io.qonnect.testbed.traffic.TrafficSummary;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Moves a store application from cluster to cluster while users send requests to its Ingress. Counts the failed
 * requests, and the runs of the application's CronJob that were duplicated, skipped or interrupted. Each move begins as
 * soon as the CronJob is active in the previous target cluster, while the old copy may still be finishing a run.
 */
public final class MoveBenchmark {
    private static final Duration MOVE_TIMEOUT = Duration.ofMinutes(10);

    /** How long to wait after the last move until the CronJob's last due run has started and finished. */
    private static final Duration LAST_RUN_TIMEOUT = Duration.ofMinutes(3);

    private static final int POLL_MILLIS = 500;
    private static final int SHOWN_FAILURES = 10;

    private final BenchmarkTarget target;
    private final Settings settings;
    private final Consumer<String> progressLog;

    /**
     * Settings of the measurement.
     *
     * @param moves number of moves
     * @param rate user requests per second
     * @param entry whether the Ingress stays in the first cluster or moves with the application
     */
    public record Settings(int moves, int rate, EntrySpec.Policy entry) {}

    /** Fails with instructions if a program for routing users' requests (ingress controller, DNS) is not installed. */
    public static void checkInstalled(Settings settings) {
        IngressAndDnsServers.checkInstalled(settings.entry());
    }

    public MoveBenchmark(BenchmarkTarget target, Settings settings, Consumer<String> progressLog) {
        this.target = target;
        this.settings = settings;
        this.progressLog = progressLog;
    }

    public Map<String, Object> run() throws InterruptedException {
        if (!target.clusterKind().equals("real")) {
            throw new MeasurementFailedException(
                    "it needs clusters with real nodes, and those that run are " + target.clusterKind());
        }
        AppKey key = AppKey.parse("moves-" + ProcessHandle.current().pid());
        Path folder = temporaryFolder();
        progressLog.accept("publishing " + key.name() + "; the logs of its entry are in " + folder);
        Map<String, Object> report;
        try (IngressAndDnsServers servers = new IngressAndDnsServers(settings.entry(), key.namespace(), folder);
                SampleApplicationDriver store = new SampleApplicationDriver(target, key, settings.entry())) {
            String first = store.clusters().get(0);
            store.publishIn(first);
            await("the store did not start in " + first, () -> store.hasArrivedIn(first));
            servers.start(List.copyOf(target.kubeconfigs().values()));
            try (TrafficGenerator users = servers.users(settings.rate())) {
                users.awaitAnswer(MOVE_TIMEOUT);
                users.awaitNoFailures(MOVE_TIMEOUT);
                report = measure(store, users);
            }
        }
        if (Integer.valueOf(0).equals(report.get("harmed"))) {
            Folders.delete(folder);
        }
        return report;
    }

    private Map<String, Object> measure(SampleApplicationDriver store, TrafficGenerator users)
            throws InterruptedException {
        String loadBefore = MachineDescription.load();
        long firstMinute = minute() + 1;
        long startNanos = System.nanoTime();
        users.takeSummary();
        moveAll(store, users);
        Duration took = Duration.ofNanos(System.nanoTime() - startNanos);
        progressLog.accept("the old copies are gone; waiting for the last run");
        CronJobRunLedger runs = awaitRuns(store, firstMinute, minute());
        TrafficSummary seen = users.between(startNanos, System.nanoTime());

        Map<String, Object> report = new LinkedHashMap<>();
        report.put("entry", settings.entry());
        report.put("moves", settings.moves());
        report.put("seconds", took.toSeconds());
        report.put("runsDue", runs.scheduledCount());
        report.put("runsDoubled", times(runs.doubled()));
        report.put("runsSkipped", times(runs.skipped()));
        report.put("runsCut", times(runs.interrupted()));
        report.put("requests", seen.asked());
        report.put("failedRequests", seen.failed().size());
        report.put(
                "firstFailures",
                seen.failed().stream()
                        .limit(SHOWN_FAILURES)
                        .map(RequestResult::text)
                        .toList());
        report.put("longestSilenceMillis", seen.longestSilence().toMillis());
        report.put(
                "harmed",
                runs.doubled().size()
                        + runs.skipped().size()
                        + runs.interrupted().size()
                        + seen.failed().size());
        report.put("load", Map.of("before", loadBefore, "after", MachineDescription.load()));
        return report;
    }

    private void moveAll(SampleApplicationDriver store, TrafficGenerator users) throws InterruptedException {
        List<String> clusters = store.clusters();
        for (int move = 1; move <= settings.moves(); move++) {
            long startNanos = System.nanoTime();
            String to = clusters.get(move % clusters.size());
            await("the old copy did not leave " + to, () -> store.hasLeft(to));
            store.publishIn(to);
            await("move " + move + " did not arrive in " + to, () -> store.hasArrivedIn(to));
            progressLog.accept(
                    "move " + move + " to " + to + ": " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos)
                            + " s, " + users.takeSummary().text());
        }
        await(
                "the old copies did not leave",
                () -> clusters.stream().filter(store::hasLeft).count() == clusters.size() - 1);
    }

    /** Returns the log of CronJob runs once the runs of the last two minutes have finished, or on timeout. */
    private static CronJobRunLedger awaitRuns(SampleApplicationDriver store, long first, long last)
            throws InterruptedException {
        long end = System.nanoTime() + LAST_RUN_TIMEOUT.toNanos();
        while (true) {
            String ledgerText = store.readLedger();
            CronJobRunLedger newest = new CronJobRunLedger(ledgerText, Math.max(first, last - 1), last);
            if ((newest.skipped().isEmpty() && newest.interrupted().isEmpty()) || System.nanoTime() - end > 0) {
                return new CronJobRunLedger(ledgerText, first, last);
            }
            TimeUnit.SECONDS.sleep(2);
        }
    }

    private static void await(String otherwise, BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + MOVE_TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw new MeasurementFailedException(otherwise + " within " + MOVE_TIMEOUT.toMinutes() + " minutes");
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    private static long minute() {
        return Instant.now().getEpochSecond() / 60;
    }

    private static List<String> times(List<Long> minutes) {
        return minutes.stream()
                .map(minute -> Instant.ofEpochSecond(minute * 60).toString())
                .toList();
    }

    private static Path temporaryFolder() {
        try {
            return Files.createTempDirectory("qonnect-moves");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
