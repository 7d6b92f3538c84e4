package io.qonnect.routes.kafka;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;
import io.qonnect.kb.access.LogThrottle;
import io.qonnect.kb.access.kafka.AccessRefusal;
import io.qonnect.kb.topic.Topics;
import io.qonnect.kb.topic.kafka.GroupBacklog;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the consumer lag of each stage of Streams. The measurement runs in the leads, because the lag matters most
 * when no instance of Streams is running.
 */
public final class StreamsLagGauges implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StreamsLagGauges.class);
    private static final long INTERVAL_SECONDS = 15;

    private final Admin admin;
    private final Stage intake = new Stage("intake");
    private final Stage score = new Stage("score");
    private final Stage assess = new Stage("assess");
    private final LogThrottle throttle = new LogThrottle();
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "streams-lag"));

    /** The gauges of one stage. Both are NaN while the offsets cannot be read from Kafka. */
    private static final class Stage {
        private volatile double lag = Double.NaN;
        private volatile double stalled = Double.NaN;
        private long read = -1;
        private long advanced;

        Stage(String name) {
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

    public void start() {
        var unused = thread.scheduleWithFixedDelay(this::measure, 0, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    private void measure() {
        try {
            List<GroupBacklog> scored = GroupBacklog.read(admin, Topics.SCORE_GROUP);
            intake.measured(scored.stream().filter(GroupBacklog::isInbox).toList());
            score.measured(scored.stream().filter(backlog -> !backlog.isInbox()).toList());
            assess.measured(GroupBacklog.read(admin, Topics.ASSESS_GROUP));
        } catch (ExecutionException failed) {
            Stream.of(intake, score, assess).forEach(Stage::unknown);
            String why = AccessRefusal.explain(failed);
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
    public void close() {
        thread.shutdownNow();
    }
}
