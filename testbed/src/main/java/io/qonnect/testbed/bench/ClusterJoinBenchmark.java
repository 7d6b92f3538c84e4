package io.qonnect.testbed.bench;

import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.testbed.bench.load.SmallAppWorkload;
import io.qonnect.testbed.bench.observe.MeasurementFailedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/**
 * Measures whether clusters that join and leave slow down unrelated applications. The time from publishing a spec to
 * applying it is measured in two phases. In the first phase, the clusters do not change. In the second, clusters join
 * one after another and are removed again. The measured applications must not run on the joining clusters.
 */
public final class ClusterJoinBenchmark {
    private final BenchmarkTarget target;
    private final JoiningClusters joiningClusters;
    private final ApplyLatencyBenchmark.Settings settings;
    private final Consumer<String> progressLog;
    private final List<Long> joinNanos = new ArrayList<>();

    /**
     * Creates the measurement.
     *
     * @param settings the rate of both phases, and the number of applications in the first phase; the second phase
     *     lasts until the last cluster is removed
     */
    public ClusterJoinBenchmark(
            BenchmarkTarget target,
            JoiningClusters joiningClusters,
            ApplyLatencyBenchmark.Settings settings,
            Consumer<String> progressLog) {
        this.target = target;
        this.joiningClusters = joiningClusters;
        this.settings = settings;
        this.progressLog = progressLog;
    }

    /** Runs the measurement, removes all applications, and returns the report. */
    public Map<String, Object> run() throws InterruptedException {
        SmallAppWorkload others =
                SmallAppWorkload.fresh(1).within(ClusterAffinity.of(List.of(), Map.of(), joiningClusters.names()));
        try (MeasurementConditions conditions = MeasurementConditions.of(target, progressLog);
                ApplicationLoadGenerator load = new ApplicationLoadGenerator(target, others, progressLog)) {
            WarmUpPlan warmUpPlan = load.warmUp(settings.rate(), settings.warmup());
            int first = warmUpPlan.published();
            conditions.resetHiccups();
            progressLog.accept("alone: " + settings.count() + " applications at " + settings.rate() + "/s");
            load.publish(first, settings.count(), settings.rate());
            load.awaitCreated();
            load.remove(0, first + settings.count());
            progressLog.accept(
                    "the same rate while " + joiningClusters.names().size() + " clusters join and are removed");
            int second = first + settings.count();
            int published = publishWhileClustersJoin(load, second);
            load.awaitCreated();
            Map<String, Object> report = report(load.keys(first, settings.count()), load.keys(second, published), load);
            warmUpPlan.addTo(report);
            conditions.addTo(report);
            load.remove(second, published);
            return report;
        }
    }

    private int publishWhileClustersJoin(ApplicationLoadGenerator load, int first) throws InterruptedException {
        ExecutorService operator = Executors.newSingleThreadExecutor();
        try {
            Future<?> clusterChanges = operator.submit(this::joinAndRemoveAll);
            int published = load.publishWhile(first, i -> !clusterChanges.isDone(), settings.rate());
            clusterChanges.get();
            return published;
        } catch (ExecutionException e) {
            throw new MeasurementFailedException("a cluster could not join or leave: " + e.getCause(), e);
        } finally {
            operator.shutdownNow();
        }
    }

    private void joinAndRemoveAll() {
        for (String name : joiningClusters.names()) {
            long startNanos = System.nanoTime();
            joiningClusters.join(name);
            joinNanos.add(System.nanoTime() - startNanos);
            progressLog.accept(name + " joined");
        }
        joiningClusters.names().forEach(joiningClusters::remove);
        progressLog.accept("all are removed");
    }

    private Map<String, Object> report(List<String> before, List<String> during, ApplicationLoadGenerator load) {
        Percentiles alone =
                new Percentiles(load.times().between(before, PipelineStage.intended, PipelineStage.created));
        Percentiles joining =
                new Percentiles(load.times().between(during, PipelineStage.intended, PipelineStage.created));
        Map<String, Object> report = BenchmarkReportFactory.begin(
                "join",
                "from the time a spec is due to the watch event of its Deployment, of applications that may not be on"
                        + " the clusters that join; these and their agents run on the same machine");
        report.put("joined", joiningClusters.names().size());
        report.put("ratePerSecond", settings.rate());
        report.put("missing", before.size() + during.size() - alone.count() - joining.count());
        report.put("failedSends", load.failedSends());
        report.put("alone", alone.summary());
        report.put("whileJoining", joining.summary());
        report.put("ratioP50", BenchmarkReportFactory.rounded(joining.millis(50) / alone.millis(50)));
        report.put("ratioP99", BenchmarkReportFactory.rounded(joining.millis(99) / alone.millis(99)));
        report.put("joins", new Percentiles(joinNanos).summary());
        return report;
    }
}
