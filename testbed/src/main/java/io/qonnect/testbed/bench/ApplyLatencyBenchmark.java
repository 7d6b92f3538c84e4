package io.qonnect.testbed.bench;

import io.qonnect.testbed.bench.load.SmallAppWorkload;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Measures the time from publishing an application until its Deployment exists in a member cluster's API server. The
 * load is an open loop: each application has a due time that does not depend on earlier applications. Its latency is
 * measured from that due time.
 */
public final class ApplyLatencyBenchmark {
    private final BenchmarkTarget target;
    private final Settings settings;
    private final SmallAppWorkload apps;
    private final Consumer<String> progressLog;

    /**
     * Settings of the measurement.
     *
     * @param rate applications per second
     * @param count number of measured applications
     * @param warmup maximum number of applications published before the measurement; see {@link WarmUpPlan}
     */
    public record Settings(double rate, int count, int warmup) {}

    public ApplyLatencyBenchmark(
            BenchmarkTarget target, Settings settings, SmallAppWorkload apps, Consumer<String> progressLog) {
        this.apps = apps;
        this.target = target;
        this.settings = settings;
        this.progressLog = progressLog;
    }

    /** Runs the measurement, removes all applications, and returns the report. */
    public Map<String, Object> run() throws InterruptedException {
        try (MeasurementConditions conditions = MeasurementConditions.of(target, progressLog);
                ApplicationLoadGenerator load = new ApplicationLoadGenerator(target, apps, progressLog);
                StageTimestampRecorder tail =
                        new StageTimestampRecorder(target.bootstrapServers(), load.times(), new WallClockConverter())) {
            tail.start();
            WarmUpPlan warmUpPlan = load.warmUp(settings.rate(), settings.warmup());
            progressLog.accept("measuring: " + settings.count() + " applications at " + settings.rate() + "/s");
            conditions.resetHiccups();
            load.publish(warmUpPlan.published(), settings.count(), settings.rate());
            load.awaitCreated();
            tail.collect();
            Map<String, Object> report = report(load, warmUpPlan, conditions);
            load.remove(0, warmUpPlan.published() + settings.count());
            return report;
        }
    }

    private Map<String, Object> report(
            ApplicationLoadGenerator load, WarmUpPlan warmUpPlan, MeasurementConditions conditions) {
        List<String> keys = load.keys(warmUpPlan.published(), settings.count());
        Percentiles all = new Percentiles(load.times().between(keys, PipelineStage.intended, PipelineStage.created));
        Map<String, Object> report = BenchmarkReportFactory.begin(
                "publish-to-applied",
                "from the time a spec is due to the watch event of its Deployment; hops by the times in record headers");
        report.put("ratePerSecond", settings.rate());
        warmUpPlan.addTo(report);
        report.put("missing", settings.count() - all.count());
        report.put("failedSends", load.failedSends());
        report.putAll(all.summary());
        report.put("hops", load.times().hops(keys));
        if (apps.configured()) {
            report.put("withSecret", summary(load, warmUpPlan.published(), true));
            report.put("withConfigMap", summary(load, warmUpPlan.published(), false));
        }
        conditions.addTo(report);
        return report;
    }

    private Map<String, Object> summary(ApplicationLoadGenerator load, int first, boolean withSecret) {
        List<String> keys = IntStream.range(first, first + settings.count())
                .filter(i -> apps.hasSecret(i) == withSecret)
                .mapToObj(i -> apps.key(i).toString())
                .toList();
        Map<String, Object> summary = new LinkedHashMap<>(
                new Percentiles(load.times().between(keys, PipelineStage.intended, PipelineStage.created)).summary());
        summary.put("hops", load.times().hops(keys));
        return summary;
    }
}
