package io.qonnect.routes.kafka;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;
import io.qonnect.connections.LogThrottle;
import io.qonnect.connections.kafka.AuthFailureExplainer;
import io.qonnect.connections.kafka.topics.GroupBacklog;
import io.qonnect.kb.topic.Topics;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the consumer lag of the three stages of the Kafka Streams process (Intake, Assess and Score) as gauges. The
 * lag is measured here instead of in that process, because it matters most when that process is down.
 */
public final class StreamsLagGauges implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StreamsLagGauges.class);
    /**
     * Shortest time between two measurements of the lag. The lag is computed from committed offsets, and one of the
     * measured consumer groups commits only every five seconds.
     */
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Admin admin;
    private final StageGauges intake = new StageGauges("intake");
    private final StageGauges score = new StageGauges("score");
    private final StageGauges assess = new StageGauges("assess");
    private final LogThrottle throttle = new LogThrottle();
    private final ExecutorService thread = Executors.newSingleThreadExecutor(task -> new Thread(task, "streams-lag"));
    private CompletableFuture<?> measurement = CompletableFuture.completedFuture(true);
    private long measuredAt = System.nanoTime() - INTERVAL_NANOS;

    /** The gauges of one stage. Both are NaN while the offsets cannot be read from Kafka. */
    private static final class StageGauges {
        private volatile double lag = Double.NaN;
        private volatile double stalled = Double.NaN;
        private long read = -1;
        private long advanced;

        StageGauges(String name) {
            Gauge.builder("qonnect.streams.lag.records", () -> lag)
                    .description("Records that wait for a stage of Streams")
                    .tag("stage", name)
                    .register(Metrics.globalRegistry);
            Gauge.builder("qonnect.streams.stalled.seconds", () -> stalled)
                    .description("Time for which records have waited while the stage has read none")
                    .tag("stage", name)
                    .register(Metrics.globalRegistry);
        }

        void measured(List<GroupBacklog> partitions) {
            long nowRead = partitions.stream().mapToLong(GroupBacklog::next).sum();
            long waiting = partitions.stream().mapToLong(GroupBacklog::waiting).sum();
            long now = System.nanoTime();
            if (waiting == 0 || nowRead != read) {
                advanced = now;
            } else if (lag == 0) {
                // The lag is new since the previous measurement, which may be hours old. Report a stall of one interval
                // instead of all that time.
                advanced = now - INTERVAL_NANOS;
            }
            read = nowRead;
            lag = (double) waiting;
            stalled = (now - advanced) / 1e9;
        }

        void unknown() {
            lag = Double.NaN;
            stalled = Double.NaN;
            read = -1;
        }
    }

    /** Creates the gauges. Closing this object does not close the admin client. */
    public StreamsLagGauges(Admin admin) {
        this.admin = admin;
    }

    /** Starts a measurement unless one is running or recent, and returns the newest measurement. */
    public synchronized CompletableFuture<?> refresh() {
        if (measurement.isDone() && System.nanoTime() - measuredAt >= INTERVAL_NANOS && !thread.isShutdown()) {
            measuredAt = System.nanoTime();
            measurement = CompletableFuture.runAsync(this::measure, thread);
        }
        return measurement;
    }

    private void measure() {
        try {
            List<GroupBacklog> scored = GroupBacklog.read(admin, Topics.SCORE_GROUP);
            intake.measured(scored.stream().filter(GroupBacklog::isSpecsTopic).toList());
            score.measured(
                    scored.stream().filter(backlog -> !backlog.isSpecsTopic()).toList());
            assess.measured(GroupBacklog.read(admin, Topics.ASSESS_GROUP));
        } catch (ExecutionException | RuntimeException failed) {
            Stream.of(intake, score, assess).forEach(StageGauges::unknown);
            String why = AuthFailureExplainer.explain(failed);
            if (throttle.isDue(why, System.nanoTime())) {
                LOG.warn(
                        "The lag of Streams cannot be measured; a lead needs the rights of `qonnect acls lead`. why={}",
                        why);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public synchronized void close() {
        thread.shutdownNow();
    }
}
