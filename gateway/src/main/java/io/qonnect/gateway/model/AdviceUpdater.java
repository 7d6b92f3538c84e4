package io.qonnect.gateway.model;

import io.qonnect.client.analysis.advice.Advisor;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the gateway's advice up to date on a thread of its own. After each step it rests for so long that it uses no
 * more than {@link #CPU_SHARE} of one core.
 */
public final class AdviceUpdater implements AutoCloseable {
    /** The share of one core that advice may use, over time. */
    static final double CPU_SHARE = 0.1;

    /** The CPU time that may be spent without a rest, so that a small federation has its advice at once. */
    static final Duration BURST = Duration.ofSeconds(5);

    /** How often the federation is looked at for new questions and changed answers. */
    static final Duration PLAN_INTERVAL = Duration.ofSeconds(10);

    /** The rest after a step that failed, whose CPU time is not known. */
    static final Duration REST_AFTER_FAILURE = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(AdviceUpdater.class);
    private static final Duration IDLE_POLL = Duration.ofSeconds(1);

    private final GatewayModels models;
    private final InstantSource clock;
    private final LongSupplier cpuNanos;

    /** A dry run scores with parallel streams. These stay in the pool that starts them, so this pool confines them to one thread. */
    private final ForkJoinPool worker =
            new ForkJoinPool(1, AdviceUpdater::newThread, null, false, 0, 1, 1, pool -> true, 1, TimeUnit.DAYS);

    private Instant nextPlan = Instant.MIN;

    /** The time at which the CPU time spent so far is paid for by rests. */
    private Instant paidAt = Instant.MIN;

    public AdviceUpdater(GatewayModels models) {
        this(models, InstantSource.system(), AdviceUpdater::threadCpuNanos);
    }

    AdviceUpdater(GatewayModels models, InstantSource clock, LongSupplier cpuNanos) {
        this.models = models;
        this.clock = clock;
        this.cpuNanos = cpuNanos;
    }

    private static ForkJoinWorkerThread newThread(ForkJoinPool pool) {
        ForkJoinWorkerThread thread = ForkJoinPool.defaultForkJoinWorkerThreadFactory.newThread(pool);
        thread.setName("advice");
        return thread;
    }

    /** Returns the CPU time of this thread, or else the elapsed time, which is no less. */
    private static long threadCpuNanos() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return threads.isCurrentThreadCpuTimeSupported() && threads.isThreadCpuTimeEnabled()
                ? threads.getCurrentThreadCpuTime()
                : System.nanoTime();
    }

    public void start() {
        worker.execute(() -> {
            try {
                while (!worker.isShutdown()) {
                    Thread.sleep(stepAndLogFailure().toMillis());
                }
            } catch (InterruptedException closing) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Takes a {@link #step}, and returns how long to rest. The gateway works without advice, so not even an Error ends the thread. */
    Duration stepAndLogFailure() {
        try {
            return step();
        } catch (RuntimeException | Error e) {
            LOG.error(
                    "Updating the advice failed. The old advice stays, and the next attempt is in {} s.",
                    REST_AFTER_FAILURE.toSeconds(),
                    e);
            return REST_AFTER_FAILURE;
        }
    }

    /** Plans anew or examines one question, and returns how long to rest. */
    Duration step() {
        Instant now = clock.instant();
        Advisor advisor = models.advisor();
        // while Kafka is away every cluster would look silent; the old answers stay, with their age
        if (!models.present().isCurrent(now) || (now.isBefore(nextPlan) && !advisor.hasWork())) {
            return IDLE_POLL;
        }
        boolean planning = !now.isBefore(nextPlan);
        long before = cpuNanos.getAsLong();
        try {
            if (planning) {
                advisor.plan(
                        models.present().read(state -> DryRunSnapshot.of(state.view())),
                        models.past().valueHistory(now),
                        any -> true,
                        now);
            } else {
                advisor.examineNext();
            }
        } catch (RuntimeException e) {
            LOG.error(
                    planning
                            ? "The questions for advice could not be listed. The old advice stays until a later attempt succeeds."
                            : "A question for advice failed. It is listed as not examined, and is tried again later.",
                    e);
        }
        Duration price = Duration.ofNanos(Math.round((cpuNanos.getAsLong() - before) / CPU_SHARE));
        paidAt = (paidAt.isAfter(now) ? paidAt : now).plus(price);
        if (planning) {
            // in a large federation planning takes time too, and must leave most of the share to the questions
            nextPlan = now.plus(Collections.max(List.of(PLAN_INTERVAL, price.multipliedBy(5))));
        }
        Duration rest = Duration.between(clock.instant(), paidAt).minusNanos(Math.round(BURST.toNanos() / CPU_SHARE));
        return rest.isNegative() ? Duration.ZERO : rest;
    }

    @Override
    public void close() {
        worker.shutdownNow();
    }
}
