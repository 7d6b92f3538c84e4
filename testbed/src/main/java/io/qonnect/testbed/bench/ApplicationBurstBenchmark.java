package io.qonnect.testbed.bench;

import io.qonnect.testbed.bench.load.OpenLoopPublisher;
import io.qonnect.testbed.bench.load.Workload;
import io.qonnect.testbed.bench.observe.MemberClusterWatcher;
import io.qonnect.testbed.bench.observe.ObjectCounter;
import io.qonnect.testbed.bench.observe.WatchedObjectKind;
import io.qonnect.testbed.bench.proc.CpuTimeSnapshot;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * Publishes many applications at once. Measures time and CPU use until all their objects exist, and until all objects
 * are available. Then deletes all applications at once, and measures the time until their objects and namespaces are
 * gone.
 */
public final class ApplicationBurstBenchmark {
    /** Maximum time without progress. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);
    private static final int IDLE_SECONDS = 5;
    private static final int MAX_LISTED = 50;

    private final BenchmarkTarget target;
    private final Workload workload;
    private final int count;
    private final Consumer<String> progressLog;

    public ApplicationBurstBenchmark(
            BenchmarkTarget target, Workload workload, int count, Consumer<String> progressLog) {
        this.target = target;
        this.workload = workload;
        this.count = count;
        this.progressLog = progressLog;
    }

    /**
     * Runs the measurement and returns the report.
     *
     * <p>{@code missing} is the number of objects that did not become available in time, {@code left} lists objects
     * that were not deleted in time.
     */
    public Map<String, Object> run() throws InterruptedException {
        ObjectCounter counter = new ObjectCounter(workload.prefix(), expected());
        Set<WatchedObjectKind> kinds = EnumSet.of(WatchedObjectKind.Namespace);
        kinds.addAll(workload.kinds());
        try (MeasurementConditions conditions = MeasurementConditions.of(target, progressLog);
                MemberClusterWatcher members = new MemberClusterWatcher(target.kubeconfigs(), kinds, counter::accept);
                OpenLoopPublisher loop = new OpenLoopPublisher(target.bootstrapServers(), workload, (i, nanos) -> {})) {
            members.awaitListed(Duration.ofSeconds(30));
            Map<String, Object> report = BenchmarkReportFactory.begin(
                    "burst",
                    "from the first send to the watch events of the last object: there, available, gone; CPU time of"
                            + " every process with its children, idle share included");
            report.put("applications", count);
            report.put("objects", counter.expected());
            CpuTimeSnapshot idle = idle(report);
            create(members, counter, loop, idle, report);
            delete(members, counter, loop, report);
            report.put("failedSends", loop.failures());
            conditions.addTo(report);
            return report;
        }
    }

    private Map<WatchedObjectKind, Integer> expected() {
        Map<WatchedObjectKind, Integer> all = new EnumMap<>(WatchedObjectKind.class);
        workload.objectsPerApplication().forEach((kind, each) -> all.put(kind, each * count));
        return all;
    }

    /** Measures the CPU use per second of the federation before any application is published. */
    private CpuTimeSnapshot idle(Map<String, Object> report) throws InterruptedException {
        progressLog.accept("idle for " + IDLE_SECONDS + " s");
        CpuTimeSnapshot before = CpuTimeSnapshot.now(target.pids());
        TimeUnit.SECONDS.sleep(IDLE_SECONDS);
        CpuTimeSnapshot after = CpuTimeSnapshot.now(target.pids());
        report.put("idleCpuShare", after.since(before, after.secondsSince(before)));
        return after;
    }

    private void create(
            MemberClusterWatcher members,
            ObjectCounter counter,
            OpenLoopPublisher loop,
            CpuTimeSnapshot before,
            Map<String, Object> report)
            throws InterruptedException {
        progressLog.accept("publishing " + count + " applications");
        long startNanos = System.nanoTime();
        loop.publish(0, count, Double.POSITIVE_INFINITY);
        report.put("publishedSeconds", BenchmarkReportFactory.seconds(startNanos, System.nanoTime()));
        await(members, () -> counter.expected() - counter.existed(), "objects do not exist yet");
        CpuTimeSnapshot existing = CpuTimeSnapshot.now(target.pids());
        await(members, () -> counter.expected() - counter.serving(), "objects are not available yet");
        CpuTimeSnapshot serving = CpuTimeSnapshot.now(target.pids());
        put(report, "existing", counter.existed(), startNanos, counter.lastExistedNanos(), existing, before);
        put(report, "available", counter.served(), startNanos, counter.lastServedNanos(), serving, before);
        report.put("missing", counter.expected() - counter.serving());
        report.put("ended", serving.ended(before));
    }

    private void put(
            Map<String, Object> report,
            String what,
            int objects,
            long from,
            long to,
            CpuTimeSnapshot after,
            CpuTimeSnapshot before) {
        if (objects == 0) {
            return;
        }
        double seconds = BenchmarkReportFactory.seconds(from, to);
        progressLog.accept(objects + " objects are " + what + " after " + seconds + " s");
        report.put(what + "Seconds", seconds);
        report.put(what + "ObjectsPerSecond", BenchmarkReportFactory.rounded(objects / seconds));
        report.put(what + "CpuSecondsPer1000Objects", after.since(before, objects / 1000.0));
    }

    private void delete(
            MemberClusterWatcher members, ObjectCounter counter, OpenLoopPublisher loop, Map<String, Object> report)
            throws InterruptedException {
        progressLog.accept("deleting " + count + " applications");
        long startNanos = System.nanoTime();
        loop.delete(0, count);
        await(members, () -> counter.remaining().size(), "objects and namespaces are left");
        report.put("goneSeconds", BenchmarkReportFactory.seconds(startNanos, counter.lastGoneNanos()));
        List<String> left = List.copyOf(counter.remaining());
        report.put("leftCount", left.size());
        report.put("left", left.subList(0, Math.min(MAX_LISTED, left.size())));
    }

    /** Waits until the count reaches 0 or has not changed for {@link #TIMEOUT}; reports progress. */
    private void await(MemberClusterWatcher members, IntSupplier toDo, String what) throws InterruptedException {
        int before = -1;
        long since = System.nanoTime();
        while (!members.await(PROGRESS_INTERVAL, () -> toDo.getAsInt() == 0)) {
            int now = toDo.getAsInt();
            progressLog.accept(now + " " + what);
            if (now != before) {
                before = now;
                since = System.nanoTime();
            } else if (System.nanoTime() - since > TIMEOUT.toNanos()) {
                return;
            }
        }
    }
}
