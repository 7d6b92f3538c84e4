package io.qonnect.testbed.bench;

import io.qonnect.kb.decision.Decision;
import io.qonnect.testbed.bench.load.SmallAppWorkload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Finds the highest steady rate of new applications at which 99 % of the applications get their placement decision
 * within the time limit. Each step publishes at one rate for some seconds, starting with an unmeasured warm-up. The
 * applications of a step are removed before the next step.
 */
public final class SpecThroughputBenchmark {
    private final BenchmarkTarget target;
    private final Settings settings;
    private final Consumer<String> progressLog;

    /**
     * Settings of the search for the highest sustainable rate.
     *
     * @param components number of components per application
     * @param startRate rate of the first step, in applications per second
     * @param factor factor between the rates of two steps
     * @param mostRate highest rate to try
     * @param warmupSeconds unmeasured time at the start of each step
     * @param holdSeconds measured time of each step
     * @param limitMillis upper limit for the 99th percentile
     * @param warmup maximum number of applications published before the first step; see {@link WarmUpPlan}
     */
    public record Settings(
            int components,
            double startRate,
            double factor,
            double mostRate,
            int warmupSeconds,
            int holdSeconds,
            double limitMillis,
            int warmup) {}

    public SpecThroughputBenchmark(BenchmarkTarget target, Settings settings, Consumer<String> progressLog) {
        this.target = target;
        this.settings = settings;
        this.progressLog = progressLog;
    }

    /** Runs all steps and returns the report. */
    public Map<String, Object> run() throws InterruptedException {
        SustainableRateSearch steps =
                new SustainableRateSearch(settings.startRate(), settings.factor(), settings.mostRate());
        List<Map<String, Object>> tried = new ArrayList<>();
        try (MeasurementConditions conditions = MeasurementConditions.of(target, progressLog);
                ApplicationLoadGenerator load = new ApplicationLoadGenerator(
                        target, SmallAppWorkload.fresh(settings.components()), progressLog);
                DecisionArrivalRecorder decisions = new DecisionArrivalRecorder(target, load.times())) {
            WarmUpPlan warmUpPlan = load.warmUp(settings.startRate(), settings.warmup());
            int first = warmUpPlan.published();
            load.remove(0, first);
            conditions.resetHiccups();
            while (steps.hasNext()) {
                int before = (int) Math.ceil(steps.rate() * settings.warmupSeconds());
                int measured = (int) Math.ceil(steps.rate() * settings.holdSeconds());
                Map<String, Object> step = step(load, decisions, first, before, measured, steps);
                tried.add(step);
                load.remove(first, before + measured);
                first += before + measured;
            }
            Map<String, Object> report = report(steps, tried);
            warmUpPlan.addTo(report);
            conditions.addTo(report);
            return report;
        }
    }

    private Map<String, Object> step(
            ApplicationLoadGenerator load,
            DecisionArrivalRecorder decisions,
            int first,
            int before,
            int measured,
            SustainableRateSearch steps)
            throws InterruptedException {
        double rate = steps.rate();
        progressLog.accept(BenchmarkReportFactory.rounded(rate) + "/s: " + (before + measured) + " applications");
        load.publish(first, before + measured, rate);
        load.awaitCreated();
        decisions.check();
        List<String> keys = load.keys(first + before, measured);
        Percentiles decided =
                new Percentiles(load.times().between(keys, PipelineStage.intended, PipelineStage.decisions));
        Percentiles applied =
                new Percentiles(load.times().between(keys, PipelineStage.intended, PipelineStage.created));
        boolean passed = decided.count() == measured && decided.millis(99) <= settings.limitMillis();
        steps.recordResult(passed);
        progressLog.accept("p99 decided " + decided.millis(99) + " ms, applied " + applied.millis(99) + " ms: "
                + (passed ? "sustained" : "too slow"));
        Map<String, Object> step = new LinkedHashMap<>();
        step.put("ratePerSecond", BenchmarkReportFactory.rounded(rate));
        step.put("passed", passed);
        step.put("undecided", measured - decided.count());
        step.put("unapplied", measured - applied.count());
        step.put("decided", decided.summary());
        step.put("applied", applied.summary());
        return step;
    }

    private Map<String, Object> report(SustainableRateSearch steps, List<Map<String, Object>> tried) {
        Map<String, Object> report = BenchmarkReportFactory.begin(
                "specs",
                "from the time a spec is due to the arrival of its first effective decision at a reader; beside it, to"
                        + " the watch event of its last Deployment");
        report.put("components", settings.components());
        report.put("limitMillis", settings.limitMillis());
        report.put("sustainedPerSecond", BenchmarkReportFactory.rounded(steps.sustained()));
        report.put("limitFound", steps.limitFound());
        report.put("steps", tried);
        return report;
    }

    /** Records when each application's first decision arrives, in its own thread. */
    private static final class DecisionArrivalRecorder implements AutoCloseable {
        private final EffectiveDecisionReader decisions;
        private final StageTimestamps times;
        private final RepeatingTaskThread ticker;

        DecisionArrivalRecorder(BenchmarkTarget target, StageTimestamps times) {
            this.times = times;
            this.decisions = new EffectiveDecisionReader(target.bootstrapServers());
            this.ticker =
                    new RepeatingTaskThread(0, iteration -> decisions.poll(Duration.ofMillis(100), this::onDecision));
        }

        private void onDecision(Decision decision, long atNanos) {
            times.recordStage(String.valueOf(decision.application()), PipelineStage.decisions, atNanos);
        }

        void check() {
            ticker.check();
        }

        @Override
        public void close() {
            ticker.close();
            decisions.close();
        }
    }
}
