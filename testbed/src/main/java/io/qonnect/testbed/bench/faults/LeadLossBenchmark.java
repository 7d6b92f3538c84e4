package io.qonnect.testbed.bench.faults;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.testbed.bench.BenchmarkReportFactory;
import io.qonnect.testbed.bench.BenchmarkTarget;
import io.qonnect.testbed.bench.EffectiveDecisionReader;
import io.qonnect.testbed.bench.MeasurementConditions;
import io.qonnect.testbed.bench.RepeatingTaskThread;
import io.qonnect.testbed.bench.load.SmallAppWorkload;
import io.qonnect.testbed.bench.load.SpecSender;
import io.qonnect.testbed.bench.observe.MeasurementFailedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Ends the leader's process and measures the time until a placement decision of the next leader takes effect. Specs are
 * changed continuously, so that there is always something to decide.
 */
public final class LeadLossBenchmark {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int EVERY_MILLIS = 20;

    private final BenchmarkTarget target;
    private final BenchmarkFaultInjector faults;
    private final Consumer<String> progressLog;
    private final SmallAppWorkload apps = SmallAppWorkload.fresh(1);
    private final AppKey key = apps.key(0);
    private String lead = "";
    private long decidedAt;
    private long decidedEpoch = -1;

    public LeadLossBenchmark(BenchmarkTarget target, BenchmarkFaultInjector faults, Consumer<String> progressLog) {
        this.target = target;
        this.faults = faults;
        this.progressLog = progressLog;
    }

    /**
     * Runs the measurement and returns the report.
     *
     * @param clean whether the lead gets SIGTERM instead of SIGKILL
     */
    public Map<String, Object> run(int runs, boolean clean) throws InterruptedException {
        List<Long> nanos = new ArrayList<>();
        try (MeasurementConditions conditions = MeasurementConditions.of(target, progressLog);
                EffectiveDecisionReader decisions = new EffectiveDecisionReader(target.bootstrapServers());
                SpecSender specs = new SpecSender(target.bootstrapServers());
                RepeatingTaskThread ticker =
                        new RepeatingTaskThread(EVERY_MILLIS, iteration -> specs.put(key, apps.spec(0, iteration)))) {
            for (int run = 0; run < runs; run++) {
                long epoch = awaitDecision(decisions, ticker, -1);
                nanos.add(measureLoss(decisions, ticker, epoch, clean));
                progressLog.accept("run " + (run + 1) + ": " + nanos.get(run) / 1_000_000 + " ms, " + lead + " leads");
            }
            ticker.stop();
            specs.put(key, null);
            return BenchmarkReportFactory.ofRuns(
                    clean ? "leadloss-clean" : "leadloss",
                    "from just before the signal to the arrival of the next term's first effective decision that is no"
                            + " barrier",
                    nanos,
                    conditions);
        }
    }

    private long measureLoss(EffectiveDecisionReader decisions, RepeatingTaskThread ticker, long epoch, boolean clean)
            throws InterruptedException {
        String victim = lead;
        long startNanos = System.nanoTime();
        Thread end = new Thread(() -> {
            if (clean) {
                faults.stop(victim);
            } else {
                faults.kill(victim);
            }
        });
        end.start();
        awaitDecision(decisions, ticker, epoch);
        long took = decidedAt - startNanos;
        end.join();
        faults.restart(victim);
        return took;
    }

    /** Waits until a decision with a leader epoch above the given one takes effect; returns its epoch. */
    private long awaitDecision(EffectiveDecisionReader decisions, RepeatingTaskThread ticker, long above) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        decidedEpoch = -1;
        while (decidedEpoch <= above) {
            ticker.check();
            if (System.nanoTime() - end > 0) {
                throw new MeasurementFailedException("no decision of an epoch above " + above + " within 60 s");
            }
            decisions.poll(Duration.ofMillis(50), (decision, at) -> take(decision, at, above));
        }
        return decidedEpoch;
    }

    private void take(Decision decision, long atNanos, long above) {
        // decisions on other applications may be old ones of a former leader
        if (!key.equals(decision.application())) {
            return;
        }
        lead = decision.lead();
        if (decidedEpoch <= above) {
            decidedAt = atNanos;
        }
        decidedEpoch = decision.epoch();
    }
}
