package io.qonnect.testbed.soak;

import io.qonnect.testbed.ManagedProcess;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.TestbedClusterSpec;
import io.qonnect.testbed.history.ProcessFault;
import io.qonnect.testbed.kubernetes.MemberCluster;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Kills and pauses processes according to a schedule, and restarts or resumes each when its downtime is over. A fault
 * is skipped if its target is already down.
 */
final class FaultScriptRunner implements AutoCloseable {
    private static final int ATTEMPTS = 20;

    private final Federation federation;
    private final Supplier<String> lead;
    private final Runnable killPublisher;
    private final Consumer<String> progressLog;
    private final List<ProcessFault> done = Collections.synchronizedList(new ArrayList<>());
    private final Set<String> down = ConcurrentHashMap.newKeySet();
    private final ExecutorService repairs = Executors.newCachedThreadPool();

    /** A process or a whole member cluster, with the actions that take it down and bring it back. */
    private record Victim(String name, Runnable kill, Runnable start, Runnable pause, Runnable resume) {
        static Victim of(ManagedProcess part) {
            return new Victim(part.name(), part::kill, part::restart, part::pause, part::resume);
        }
    }

    /**
     * Creates a runner for a federation.
     *
     * @param lead returns the name of the leading replica
     */
    FaultScriptRunner(
            Federation federation, Supplier<String> lead, Runnable killPublisher, Consumer<String> progressLog) {
        this.federation = federation;
        this.lead = lead;
        this.killPublisher = killPublisher;
        this.progressLog = progressLog;
    }

    /** Runs the script relative to a start time. Returns after the last fault, which may not be repaired yet. */
    void run(List<FaultScriptGenerator.Step> script, long startNanos) throws InterruptedException {
        for (FaultScriptGenerator.Step step : script) {
            TimeUnit.NANOSECONDS.sleep(startNanos + step.afterMillis() * 1_000_000 - System.nanoTime());
            if (step.kind() == FaultKind.publisher) {
                recordFault("kill", "publisher");
                killPublisher.run();
            } else {
                inject(step);
            }
        }
    }

    private void inject(FaultScriptGenerator.Step step) {
        Victim victim = victim(step);
        if (!down.add(victim.name())) {
            return;
        }
        progressLog.accept(
                (step.pause() ? "pausing " : "killing ") + victim.name() + " for " + step.downMillis() + " ms");
        recordFault(step.pause() ? "pause" : "kill", victim.name());
        (step.pause() ? victim.pause() : victim.kill()).run();
        repairs.execute(() -> repair(step, victim));
    }

    private Victim victim(FaultScriptGenerator.Step step) {
        List<String> clusters =
                federation.clusters().stream().map(TestbedClusterSpec::name).toList();
        String cluster = clusters.get(step.which() % clusters.size());
        return switch (step.kind()) {
            case lead -> Victim.of(federation.product(lead.get()));
            case streams -> {
                List<String> all = federation.productNames().stream()
                        .filter(n -> n.startsWith("streams-"))
                        .toList();
                yield Victim.of(federation.product(all.get(step.which() % all.size())));
            }
            case agent -> Victim.of(federation.agent(cluster));
            case broker -> Victim.of(federation.broker());
            case cluster -> {
                MemberCluster member = federation.member(cluster);
                yield new Victim(cluster, member::kill, member::restart, member::pauseApi, member::resumeApi);
            }
            case publisher -> throw new IllegalArgumentException("the publisher is no part of the federation");
        };
    }

    private void repair(FaultScriptGenerator.Step step, Victim victim) {
        try {
            TimeUnit.MILLISECONDS.sleep(step.downMillis());
            for (int attempt = 1; ; attempt++) {
                try {
                    (step.pause() ? victim.resume() : victim.start()).run();
                    recordFault(step.pause() ? "resume" : "start", victim.name());
                    return;
                } catch (TestbedException failed) {
                    // Retry, because the start may have failed only because a process that this one needs is still
                    // down.
                    if (attempt == ATTEMPTS) {
                        throw failed;
                    }
                    progressLog.accept(victim.name() + " did not start, and is tried again");
                    TimeUnit.SECONDS.sleep(1);
                }
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        } finally {
            down.remove(victim.name());
        }
    }

    private void recordFault(String what, String part) {
        done.add(new ProcessFault(Instant.now(), what, part));
    }

    /** Waits until everything is repaired and restarts processes that died by themselves. */
    void repairAll() throws InterruptedException {
        repairs.shutdown();
        if (!repairs.awaitTermination(5, TimeUnit.MINUTES)) {
            throw new TestbedException("these were not mended within 5 min: " + down);
        }
        for (ManagedProcess part : federation.parts().values()) {
            if (!part.alive()) {
                progressLog.accept(part.name() + " died by itself; starting it");
                recordFault("died", part.name());
                part.restart();
            }
        }
    }

    /** Returns all faults and repairs, ordered by time. */
    List<ProcessFault> done() {
        return List.copyOf(done);
    }

    @Override
    public void close() {
        repairs.shutdownNow();
    }
}
