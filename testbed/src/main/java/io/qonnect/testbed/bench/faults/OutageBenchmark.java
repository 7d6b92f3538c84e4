package io.qonnect.testbed.bench.faults;

import io.qonnect.testbed.bench.ApplicationLoadGenerator;
import io.qonnect.testbed.bench.BenchmarkReportFactory;
import io.qonnect.testbed.bench.BenchmarkTarget;
import io.qonnect.testbed.bench.MeasurementConditions;
import io.qonnect.testbed.bench.load.SmallAppWorkload;
import io.qonnect.testbed.bench.observe.MeasurementFailedException;
import io.qonnect.testbed.bench.proc.CpuTimeSnapshot;
import io.qonnect.testbed.bench.proc.ProcessCategory;
import io.qonnect.testbed.bench.proc.TcpConnectionCounter;
import io.qonnect.testbed.process.ParallelTaskRunner;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Takes down Kafka, the leads' etcd and all API servers for a while. Measures the CPU use of the product's processes
 * and the number of connection attempts meanwhile, and the time until a new spec is applied afterwards.
 */
public final class OutageBenchmark {
    private static final int IDLE_SECONDS = 10;

    private final BenchmarkTarget target;
    private final BenchmarkFaultInjector faults;
    private final Consumer<String> progressLog;

    public OutageBenchmark(BenchmarkTarget target, BenchmarkFaultInjector faults, Consumer<String> progressLog) {
        this.target = target;
        this.faults = faults;
        this.progressLog = progressLog;
    }

    /** Runs the measurement and returns the report. */
    public Map<String, Object> run(int seconds) throws InterruptedException {
        Map<String, Object> report = BenchmarkReportFactory.begin(
                "outage",
                "while Kafka, etcd and all API servers are down: CPU time of each of our processes, in percent of one core, and"
                        + " TCP connections that the whole machine begins to open; then the time from the first sign of life"
                        + " of the last server until a new application exists");
        List<String> servers = Stream.of(ProcessCategory.kafka, ProcessCategory.etcd)
                .flatMap(category -> target.parts(category).stream())
                .toList();
        try (MeasurementConditions conditions = MeasurementConditions.of(target, progressLog)) {
            awaitNewApplication(SmallAppWorkload.fresh(1));
            progressLog.accept("at rest for " + IDLE_SECONDS + " s");
            report.put("atRest", measure(IDLE_SECONDS));
            progressLog.accept("everything is down for " + seconds + " s");
            target.kubeconfigs().keySet().forEach(faults::killMember);
            servers.forEach(faults::kill);
            report.put("down", measure(seconds));
            progressLog.accept("everything starts again");
            // Restart in parallel, because a Kafka or etcd server becomes ready only when it has a quorum.
            ParallelTaskRunner.run(
                    servers.stream()
                            .<Runnable>map(server -> () -> faults.restart(server))
                            .toList(),
                    servers.size());
            target.kubeconfigs().keySet().forEach(faults::restartMember);
            long restoredNanos = System.nanoTime();
            awaitNewApplication(SmallAppWorkload.fresh(1));
            report.put("appliedAfterSeconds", BenchmarkReportFactory.seconds(restoredNanos, System.nanoTime()));
            conditions.addTo(report);
            return report;
        }
    }

    /** Publishes an application, waits until it exists, and removes it. */
    private void awaitNewApplication(SmallAppWorkload apps) throws InterruptedException {
        try (ApplicationLoadGenerator load = new ApplicationLoadGenerator(target, apps, progressLog)) {
            load.publish(0, 1, 1);
            if (!load.awaitCreated()) {
                throw new MeasurementFailedException("a new application was not applied in time");
            }
            load.remove(0, 1);
        }
    }

    private Map<String, Object> measure(int seconds) throws InterruptedException {
        CpuTimeSnapshot before = CpuTimeSnapshot.now(target.pids());
        OptionalLong attemptsBefore = TcpConnectionCounter.attemptCount();
        TimeUnit.SECONDS.sleep(seconds);
        CpuTimeSnapshot after = CpuTimeSnapshot.now(target.pids());
        Map<String, Object> seen = new LinkedHashMap<>();
        TcpConnectionCounter.attemptCount()
                .ifPresent(now -> seen.put(
                        "connectionsPerSecond",
                        BenchmarkReportFactory.rounded((now - attemptsBefore.orElse(now)) / (double) seconds)));
        Map<String, Double> percent = new TreeMap<>();
        target.pids().keySet().stream()
                .filter(part -> ProcessCategory.of(part) == ProcessCategory.qonnect)
                .forEach(part -> percent.put(part, BenchmarkReportFactory.rounded(100 * after.share(part, before))));
        seen.put("cpuPercent", percent);
        return seen;
    }
}
