package io.qonnect.testbed.bench;

import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.bench.load.BookinfoWorkload;
import io.qonnect.testbed.bench.load.OpenLoopPublisher;
import io.qonnect.testbed.bench.load.PriceFeed;
import io.qonnect.testbed.bench.load.Workload;
import io.qonnect.testbed.bench.observe.WatchedObjectKind;
import io.qonnect.testbed.bench.proc.CpuTimeSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;

/**
 * Measures the resources that the federation uses to process one price reading per second while many applications are
 * placed by price. Also measures how long the applications take to move when all prices change.
 */
public final class PriceUpdateBenchmark {
    private static final Duration READING_INTERVAL = Duration.ofSeconds(1);
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(20);

    /**
     * Maximum time to wait without any change. The timeout is long, because simulated clusters need minutes to start
     * the first of thousands of pods.
     */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /**
     * Number of time windows measured in each phase. The median of the windows is reported, which excludes a window in
     * which Streams happens to republish all records.
     */
    private static final int WINDOWS = 3;

    private final BenchmarkTarget target;
    private final Workload workload;
    private final int count;
    private final int components;
    private final Duration window;
    private final Consumer<String> progressLog;
    private final Map<ComponentKey, Placement> newest = new HashMap<>();
    private long changedAt = System.nanoTime();

    /**
     * Creates the measurement.
     *
     * @param window time over which bytes and CPU time are averaged. The measurement also waits this long before the
     *     first window
     */
    public PriceUpdateBenchmark(
            BenchmarkTarget target,
            BookinfoWorkload bookinfos,
            int count,
            Duration window,
            Consumer<String> progressLog) {
        this.target = target;
        this.workload = bookinfos.minimizing(PriceFeed.METRIC);
        this.count = count;
        this.components = count * workload.objectsPerApplication().getOrDefault(WatchedObjectKind.Deployment, 0);
        this.window = window;
        this.progressLog = progressLog;
    }

    /**
     * Runs the measurement and returns the report. {@code missing} counts the components that did not settle in time.
     */
    public Map<String, Object> run() throws InterruptedException {
        String bootstrap = target.bootstrapServers();
        try (MeasurementConditions conditions = MeasurementConditions.of(target, progressLog);
                PriceFeed prices = new PriceFeed(bootstrap, target.kubeconfigs().keySet());
                OpenLoopPublisher loop = new OpenLoopPublisher(bootstrap, workload, (i, nanos) -> {});
                TopicFollower placements = new TopicFollower(
                        KafkaConnectionSettings.open(bootstrap), Topics.PLACEMENTS::equals, this::take);
                Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", bootstrap))) {
            Map<String, Object> report = BenchmarkReportFactory.begin(
                    "readings",
                    "growth of all topics and CPU time, at rest and under one reading per second; then from the change"
                            + " of all prices until the last old copy is gone");
            report.put("applications", count);
            for (int i = 0; i < target.kubeconfigs().size(); i++) {
                prices.next();
            }
            loop.publish(0, count, Double.POSITIVE_INFINITY);
            placements.readToEnd();
            int missing = await(placements, null, PriceUpdateBenchmark::isSettled, "are not at rest");
            report.put("atRest", measure(admin, placements, null));
            report.put("withReadings", measure(admin, placements, prices));

            Map<ComponentKey, Placement> before = Map.copyOf(newest);
            long startNanos = System.nanoTime();
            prices.reverse();
            missing += await(
                    placements,
                    prices,
                    now -> isSettled(now) && hasMoved(before.get(now.component()), now),
                    "have not moved");
            report.put("lastMovedSeconds", BenchmarkReportFactory.seconds(startNanos, changedAt));
            report.put("missing", missing);
            conditions.addTo(report);
            return report;
        }
    }

    private static boolean isSettled(Placement placement) {
        return placement.copies().size() == 1 && placement.copies().get(0).state() == CopyState.Serving;
    }

    private static boolean hasMoved(@Nullable Placement before, Placement now) {
        return before != null
                && before.copies().stream()
                        .noneMatch(
                                old -> old.cluster().equals(now.copies().get(0).cluster()));
    }

    private Map<String, Object> measure(Admin admin, TopicFollower placements, @Nullable PriceFeed prices)
            throws InterruptedException {
        pass(window, placements, prices);
        List<ResourceUsage> windows = new ArrayList<>();
        for (int i = 0; i < WINDOWS; i++) {
            windows.add(measureWindow(admin, placements, prices));
            progressLog.accept((prices == null ? "at rest: " : "with readings: ") + windows.get(i));
        }
        List<ResourceUsage> sorted = windows.stream()
                .sorted(Comparator.comparingDouble(ResourceUsage::kilobytesPerSecond))
                .toList();
        return Map.of("median", sorted.get(WINDOWS / 2), "windows", windows);
    }

    /**
     * The federation's resource usage in one time window.
     *
     * @param kilobytesPerSecond growth of all Kafka topics
     * @param sheets number of records written to the {@code score-sheets} topic
     * @param cores average number of CPU cores in use, by process category
     */
    public record ResourceUsage(double kilobytesPerSecond, long sheets, Map<String, Object> cores) {}

    private ResourceUsage measureWindow(Admin admin, TopicFollower placements, @Nullable PriceFeed prices)
            throws InterruptedException {
        TopicSizeSnapshot topicsBefore = new TopicSizeSnapshot(admin);
        CpuTimeSnapshot before = CpuTimeSnapshot.now(target.pids());
        pass(window, placements, prices);
        CpuTimeSnapshot after = CpuTimeSnapshot.now(target.pids());
        TopicSizeSnapshot topics = new TopicSizeSnapshot(admin);
        double seconds = after.secondsSince(before);
        return new ResourceUsage(
                BenchmarkReportFactory.rounded(topics.bytesSince(topicsBefore) / seconds / 1e3),
                topics.sheetsSince(topicsBefore),
                after.since(before, seconds));
    }

    /**
     * Waits until the placement of every component meets a condition; returns how many components still do not meet it.
     */
    private int await(
            TopicFollower placements, @Nullable PriceFeed prices, Predicate<Placement> condition, String otherwise)
            throws InterruptedException {
        changedAt = System.nanoTime();
        while (true) {
            pass(PROGRESS_INTERVAL, placements, prices);
            int left = components
                    - (int) newest.values().stream().filter(condition).count();
            progressLog.accept(left + " components " + otherwise);
            if (left == 0 || System.nanoTime() - changedAt > TIMEOUT.toNanos()) {
                return left;
            }
        }
    }

    /**
     * Consumes the {@code placements} topic for the given time, to track where each component runs.
     *
     * @param prices feed that publishes one price per second meanwhile; null = no prices are published
     */
    private void pass(Duration time, TopicFollower placements, @Nullable PriceFeed prices) throws InterruptedException {
        long due = System.nanoTime();
        for (long i = 0; i < time.dividedBy(READING_INTERVAL); i++) {
            if (prices != null) {
                prices.next();
            }
            due += READING_INTERVAL.toNanos();
            for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
                placements.pollMore(Duration.ofNanos(left));
            }
        }
    }

    private void take(TopicRecord record) {
        Optional.ofNullable(record.value())
                .flatMap(value -> Json.tryRead(value, Placement.class))
                .ifPresent(placement -> {
                    Placement last = newest.put(placement.component(), placement);
                    if (last == null || !last.copies().equals(placement.copies())) {
                        changedAt = System.nanoTime();
                    }
                });
    }
}
