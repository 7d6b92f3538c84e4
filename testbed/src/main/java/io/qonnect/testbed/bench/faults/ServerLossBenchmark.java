package io.qonnect.testbed.bench.faults;

import io.qonnect.testbed.bench.ApplicationLoadGenerator;
import io.qonnect.testbed.bench.BenchmarkReportFactory;
import io.qonnect.testbed.bench.BenchmarkTarget;
import io.qonnect.testbed.bench.MeasurementConditions;
import io.qonnect.testbed.bench.Percentiles;
import io.qonnect.testbed.bench.PipelineStage;
import io.qonnect.testbed.bench.load.SmallAppWorkload;
import io.qonnect.testbed.bench.proc.ProcessCategory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Kills a broker, an etcd server and a Streams instance, one after the other, while applications are published at a
 * steady rate. Each victim starts again before the next is killed.
 */
public final class ServerLossBenchmark {
    private static final int WARM_UP = 300;

    private final BenchmarkTarget target;
    private final BenchmarkFaultInjector faults;
    private final Consumer<String> progressLog;
    private final double rate;
    private final int count;
    private int published;

    /**
     * Creates a measurement.
     *
     * @param rate applications per second
     * @param seconds how long applications are published in each phase
     */
    public ServerLossBenchmark(
            BenchmarkTarget target,
            BenchmarkFaultInjector faults,
            double rate,
            int seconds,
            Consumer<String> progressLog) {
        this.target = target;
        this.faults = faults;
        this.rate = rate;
        this.count = (int) Math.ceil(rate * seconds);
        this.progressLog = progressLog;
    }

    /** Runs the measurement and returns the report. Each run kills another server of each kind. */
    public Map<String, Object> run(int runs) throws InterruptedException {
        Map<String, Object> report = BenchmarkReportFactory.begin(
                "serverloss",
                "for each killed process: the time from publishing an application until its Deployment exists, and the"
                        + " longest time in which no Deployment was created");
        try (MeasurementConditions conditions = MeasurementConditions.of(target, progressLog);
                ApplicationLoadGenerator load =
                        new ApplicationLoadGenerator(target, SmallAppWorkload.fresh(1), progressLog)) {
            published = load.warmUp(rate, WARM_UP).published();
            List<Map<String, Object>> phases = new ArrayList<>();
            phases.add(phase(load, "nothing", () -> {}));
            for (int run = 0; run < runs; run++) {
                for (List<String> kind : List.of(
                        target.parts(ProcessCategory.kafka), target.parts(ProcessCategory.etcd), faults.streams())) {
                    String victim = kind.get(run % kind.size());
                    phases.add(phase(load, victim, () -> faults.kill(victim)));
                    faults.restart(victim);
                }
            }
            report.put("phases", phases);
            report.put("published", published);
            report.put("failedSends", load.failedSends());
            report.put("missing", load.outstanding());
            conditions.addTo(report);
            return report;
        }
    }

    /** Publishes the applications of one phase, and injects the fault after the first fifth of them. */
    private Map<String, Object> phase(ApplicationLoadGenerator load, String killed, Runnable fault)
            throws InterruptedException {
        int first = published;
        published += load.publishWhile(
                first,
                i -> {
                    if (i == first + count / 5) {
                        fault.run();
                    }
                    return i < first + count;
                },
                rate);
        if (!load.awaitCreated()) {
            progressLog.accept(load.outstanding() + " applications were not created in time");
        }
        List<String> applications = load.keys(first, count);
        Map<String, Object> phase = new LinkedHashMap<>();
        phase.put("killed", killed);
        phase.put("longestPauseMillis", load.times().longestGap(applications, PipelineStage.created) / 1_000_000);
        phase.putAll(new Percentiles(load.times().between(applications, PipelineStage.intended, PipelineStage.created))
                .summary());
        progressLog.accept(phase.toString());
        return phase;
    }
}
