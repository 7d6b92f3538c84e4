package io.qonnect.testbed.soak;

import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.TestbedClusterSpec;
import io.qonnect.testbed.history.ApiWrite;
import io.qonnect.testbed.history.CheckedGuarantee;
import io.qonnect.testbed.history.History;
import io.qonnect.testbed.history.HistoryCheckResult;
import io.qonnect.testbed.history.HistoryChecker;
import io.qonnect.testbed.history.PublisherOperation;
import io.qonnect.testbed.history.RemainingManagedObject;
import io.qonnect.testbed.history.Violation;
import io.qonnect.testbed.history.kafka.TopicRecorder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs a soak test on a running federation. */
public final class SoakRunner {
    /**
     * The smallest federation that has two clusters in each tier (cloud, fog, edge). In smaller federations,
     * applications are allowed in any tier, so that they can still move.
     */
    private static final int TWO_IN_EACH_TIER = 6;

    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);

    private SoakRunner() {}

    /**
     * The result of a soak test.
     *
     * @param well whether the federation converged without a violation
     * @param report the report for JSON output
     * @param text the report as text
     */
    public record Outcome(boolean well, Map<String, Object> report, String text) {}

    /**
     * Publishes applications and injects faults, repairs everything, waits for convergence and checks the history.
     *
     * @param folder directory for the recorded history
     * @param progressLog receives progress messages
     */
    public static Outcome soak(Federation federation, SoakPlan plan, Path folder, Consumer<String> progressLog)
            throws InterruptedException {
        List<String> clusters =
                federation.clusters().stream().map(TestbedClusterSpec::name).toList();
        ClusterAffinity affinity = clusters.size() < TWO_IN_EACH_TIER
                ? ClusterAffinity.of(clusters, Map.of(), List.of())
                : ClusterAffinity.ANY;
        try (TopicRecorder recorder = new TopicRecorder(federation.bootstrapServers(), clusters);
                SoakSpecPublisher publisher =
                        new SoakSpecPublisher(federation.bootstrapServers(), plan.seed(), affinity);
                FaultScriptRunner nemesis =
                        new FaultScriptRunner(federation, recorder::lead, publisher::kill, progressLog)) {
            PhaseRunner phaseRunner = new PhaseRunner(federation, plan, recorder, publisher, nemesis, progressLog);
            phaseRunner.injectFaults();
            Instant repaired = Instant.now();
            Instant converged = phaseRunner.awaitConvergence();
            History history = phaseRunner.quiet(converged);
            HistoryCheckResult verdict = HistoryChecker.check(history);
            write(folder.resolve("history.json"), history);
            SoakReport report = new SoakReport(
                    plan, verdict, converged.equals(Instant.MAX) ? null : Duration.between(repaired, converged));
            return new Outcome(report.passed(), report.asMap(), report.text());
        }
    }

    private static void write(Path file, History history) {
        try {
            Files.write(file, Json.bytes(history));
        } catch (IOException failed) {
            throw new TestbedException("the history cannot be written to " + file, failed);
        }
    }

    /** Runs the phases of one soak test and holds the objects that they share. */
    private record PhaseRunner(
            Federation federation,
            SoakPlan plan,
            TopicRecorder recorder,
            SoakSpecPublisher publisher,
            FaultScriptRunner nemesis,
            Consumer<String> say) {

        /**
         * Publishes and injects faults for the length of the plan. Returns when everything is repaired and every
         * operation has its result.
         */
        void injectFaults() throws InterruptedException {
            List<FaultScriptGenerator.Step> script =
                    FaultScriptGenerator.of(plan.seed(), plan.length(), plan.every(), plan.kinds());
            say.accept("seed " + plan.seed() + ": " + script.size() + " faults in "
                    + plan.length().toSeconds() + " s");
            long startedAt = System.nanoTime();
            AtomicReference<Throwable> failed = new AtomicReference<>();
            Thread publishing = thread("publisher", failed, () -> publisher.run(plan.rate(), startedAt, plan.length()));
            Thread breaking = thread("nemesis", failed, () -> nemesis.run(script, startedAt));
            while (publishing.isAlive() || breaking.isAlive()) {
                recorder.read(Duration.ofMillis(500));
                TimeUnit.MILLISECONDS.sleep(1); // a short sleep lets other threads acquire the recorder's lock
                progress(startedAt);
                check(failed);
            }
            check(failed);
            nemesis.repairAll();
            publisher.flush();
            recorder.readToEnd();
            say.accept("everything is mended");
        }

        private static void check(AtomicReference<Throwable> failed) {
            Throwable why = failed.get();
            if (why != null) {
                throw new TestbedException("the soak itself failed: " + why, why);
            }
        }

        private interface Task {
            void run() throws InterruptedException;
        }

        private static Thread thread(String name, AtomicReference<Throwable> failed, Task task) {
            Thread thread = new Thread(
                    () -> {
                        try {
                            task.run();
                        } catch (InterruptedException ending) {
                            Thread.currentThread().interrupt();
                        }
                    },
                    "soak-" + name);
            thread.setUncaughtExceptionHandler((t, e) -> failed.compareAndSet(null, e));
            thread.setDaemon(true);
            thread.start();
            return thread;
        }

        private void progress(long startedAt) {
            long seconds = (System.nanoTime() - startedAt) / 1_000_000_000L;
            if (seconds % PROGRESS_INTERVAL.toSeconds() == 0
                    && (System.nanoTime() - startedAt) % 1_000_000_000L < 500_000_000L) {
                List<PublisherOperation> all = publisher.operations();
                long acknowledged = all.stream()
                        .filter(o -> o.outcome() == PublisherOperation.Outcome.Acknowledged)
                        .count();
                say.accept(seconds + " s: " + all.size() + " operations, " + acknowledged + " acknowledged, "
                        + nemesis.done().size() + " faults and mendings, " + recorder.lead() + " decided last");
            }
        }

        /**
         * Waits for convergence and returns the time at which the final state was first correct; {@link Instant#MAX} =
         * timeout. There may be a backlog of specs that arrived faster than they could be processed. The timeout
         * restarts whenever that backlog shrinks.
         */
        Instant awaitConvergence() throws InterruptedException {
            long end = System.nanoTime() + plan.patience().toNanos();
            long waiting = Long.MAX_VALUE;
            long nextProgressAt = System.nanoTime() + PROGRESS_INTERVAL.toNanos();
            while (System.nanoTime() - end < 0) {
                recorder.read(Duration.ofSeconds(1));
                RemainingWork unsettled = unsettled();
                if (unsettled.things().isEmpty() && unsettled.waiting() == 0) {
                    return unsettled.read();
                }
                if (unsettled.waiting() < waiting) {
                    waiting = unsettled.waiting();
                    end = System.nanoTime() + plan.patience().toNanos();
                }
                if (System.nanoTime() - nextProgressAt > 0) {
                    nextProgressAt = System.nanoTime() + PROGRESS_INTERVAL.toNanos();
                    say.accept(
                            waiting + " wishes wait, " + unsettled.things().size() + " things are not settled, such as "
                                    + unsettled.things().stream()
                                            .findFirst()
                                            .map(Violation::toString)
                                            .orElse("none"));
                }
            }
            say.accept("it did not converge in " + plan.patience().toSeconds() + " s");
            return Instant.MAX;
        }

        /**
         * Work that is left before the federation has converged.
         *
         * @param read time at which reading the member clusters finished
         * @param things violations that would be reported if the history ended now, but that may still resolve
         * @param waiting number of specs that are not processed yet
         */
        private record RemainingWork(Instant read, List<Violation> things, long waiting) {}

        private RemainingWork unsettled() {
            Instant begin = Instant.now();
            History whole = history(new History.End(begin, begin));
            Instant read = Instant.now();
            Set<Violation> baselineViolations =
                    new HashSet<>(HistoryChecker.check(whole.withoutEnd()).violations());
            List<Violation> things = new ArrayList<>(HistoryChecker.check(whole).violations());
            things.removeIf(baselineViolations::contains);
            return new RemainingWork(
                    read,
                    things,
                    baselineViolations.stream()
                            .filter(v -> v.clause() == CheckedGuarantee.C11)
                            .count());
        }

        /**
         * Keeps recording for the plan's quiet period, in which nothing may change, and returns the whole history.
         *
         * @param converged when the federation converged; {@link Instant#MAX} = never, which skips the quiet period
         */
        History quiet(Instant converged) {
            if (converged.equals(Instant.MAX)) {
                Instant now = Instant.now();
                return history(new History.End(now, now));
            }
            recorder.read(plan.quiet());
            return history(new History.End(converged, Instant.now()));
        }

        /**
         * Returns the history so far. The federation keeps running, so the topics are read after the member clusters.
         * This order ensures that the history contains the record that caused each write of an agent.
         */
        private History history(History.@Nullable End end) {
            List<RemainingManagedObject> objects = MemberAuditReader.objects(federation);
            List<ApiWrite> writes = MemberAuditReader.writes(federation);
            recorder.readToEnd();
            return new History(publisher.operations(), recorder.records(), writes, nemesis.done(), objects, end);
        }
    }
}
