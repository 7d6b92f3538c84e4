package io.qonnect.testbed.simulation.cluster;

import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.Report;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.Fault;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimKafkaTopics;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The connection over which an agent's reports reach Kafka. Reports arrive in order, and some arrive twice. While the
 * cluster is cut off, only the newest report of each key is kept for sending. After a reconnect, the heartbeat that was
 * in flight arrives some time before the other reports.
 */
final class SimAgentConnection {
    private record SentReport(Report report, long at) {}

    private static final long LONG_CUT = 5_000 * DiscreteEventEngine.MS;

    private final SimEnvironment world;
    private final DiscreteEventEngine engine;
    private final String cluster;
    private final ClusterObserver observer;

    /** Callback that receives each acknowledged heartbeat and the time at which the heartbeat was sent. */
    private final ObjLongConsumer<Report> acknowledged;

    private final Map<String, SentReport> waiting = new TreeMap<>();
    private @Nullable SentReport inFlight;
    private boolean cut;

    /** Whether the connection is back but the waiting reports have not arrived yet. */
    private boolean late;

    private long returnedAt = -1;
    private long cutAt;
    private long cutUntil;
    private long arrives;

    /** When the cluster was last cut off or reconnected, or its node's readiness last changed; -1 = never. */
    private long changedAt = -1;

    SimAgentConnection(
            SimEnvironment world, String cluster, ObjLongConsumer<Report> acknowledged, ClusterObserver observer) {
        this.world = world;
        this.observer = observer;
        this.engine = world.engine;
        this.cluster = cluster;
        this.acknowledged = acknowledged;
    }

    /** Drops the waiting reports, because their agent is gone. */
    void clear() {
        waiting.clear();
        inFlight = null;
    }

    boolean isCut() {
        return cut;
    }

    /** Returns when the connection last came back; -1 = it was never cut. */
    long returnedAt() {
        return returnedAt;
    }

    /** Cuts the connection for at least the given time. */
    void cut(long nanos) {
        if (!cut) {
            engine.trace(() -> cluster + " is cut off");
            cutAt = engine.now();
        }
        cut = true;
        changedAt = engine.now();
        cutUntil = Math.max(cutUntil, engine.now() + nanos);
        engine.after(nanos, "heal", () -> {
            if (engine.now() >= cutUntil) {
                heal();
            }
        });
    }

    void heal() {
        if (!cut) {
            return;
        }
        engine.trace(() -> cluster + " is back");
        cut = false;
        cutUntil = 0;
        changedAt = engine.now();
        if (engine.now() - cutAt > LONG_CUT) {
            world.count("returned after long");
        }
        returnedAt = engine.now();
        if (inFlight != null) {
            deliver(Report.HEARTBEAT_KEY, inFlight);
            inFlight = null;
        }
        late = true;
        engine.after(engine.span(cluster + " returns", 1, 200), cluster + " catches up", this::catchUp);
    }

    private void catchUp() {
        if (cut) {
            return;
        }
        late = false;
        Map<String, SentReport> kept = new TreeMap<>(waiting);
        waiting.clear();
        kept.entrySet().stream()
                .sorted(Comparator.comparingLong(e -> e.getValue().report().sequence()))
                .forEach(e -> deliver(e.getKey(), e.getValue()));
    }

    /**
     * Records that the node's readiness changed, so that {@link #isStable} is false for a while. Like a network cut,
     * such a change can make the lead declare the cluster lost or alive.
     */
    void recordReadinessChange() {
        changedAt = engine.now();
    }

    /** Whether the connection has been stable long enough for all reports to have been read. */
    boolean isStable() {
        return !cut && (changedAt < 0 || engine.now() - changedAt > 10_000 * DiscreteEventEngine.MS);
    }

    void send(String key, Report report) {
        SentReport sent = new SentReport(report, engine.now());
        arrives = Math.max(arrives, engine.now() + engine.span(cluster, 1, 15));
        engine.after(arrives - engine.now(), cluster + " reports", () -> {
            boolean first = cut && !late && inFlight == null && waiting.isEmpty();
            if (first && key.equals(Report.HEARTBEAT_KEY)) {
                inFlight = sent;
            } else if (cut || late) {
                waiting.put(key, sent);
            } else {
                deliver(key, sent);
            }
        });
    }

    private void deliver(String key, SentReport sent) {
        Report report = sent.report();
        ComponentReport component = report.component();
        if (component != null) {
            observer.reportDelivered(cluster, component);
        }
        world.log.append(SimKafkaTopics.reports(cluster), key, report);
        if (world.injects(cluster, Fault.ReportTwice)) {
            world.log.append(SimKafkaTopics.reports(cluster), key, report);
        }
        if (world.hasWatchdogs && report.heartbeat() != null) {
            engine.after(engine.span(cluster, 1, 15), cluster + " is heard", () -> {
                if (!cut) {
                    acknowledged.accept(report, sent.at());
                }
            });
        }
    }
}
