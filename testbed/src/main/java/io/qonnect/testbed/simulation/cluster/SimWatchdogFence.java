package io.qonnect.testbed.simulation.cluster;

import io.qonnect.agent.fence.AgentSilenceTimer;
import io.qonnect.agent.fence.FenceLease;
import io.qonnect.agent.fence.FenceLeaseController;
import io.qonnect.kb.report.ReportPosition;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.model.SimSettings;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Simulates how a cluster that is cut off from Kafka stops the components that must never run in two clusters. The
 * agent renews a Kubernetes Lease while Kafka acknowledges its heartbeats. The watchdog stops the components when the
 * renewals end. It renews a second Lease to show the agent that it is running.
 *
 * <p>Both Leases are in the local API server, so network faults never separate the agent from the watchdog.
 */
final class SimWatchdogFence {
    /** How long the agent may be silent before the watchdog stops workloads, as with {@code QONNECT_PROFILE=fast}. */
    private static final long FENCE_TIMEOUT = 8_000 * DiscreteEventEngine.MS;

    /** Interval at which the watchdog reads the agent's Lease. */
    private static final long READ_EVERY = FENCE_TIMEOUT / 20;

    private static final long RENEW_EVERY = FENCE_TIMEOUT / 8;

    private final DiscreteEventEngine engine;
    private final String name;

    /** Stops the workloads that must never run in two clusters. The argument identifies the agent's current outage. */
    private final Consumer<String> stop;

    private FenceLeaseController fenceController;
    private int agent;
    private int watchdog;
    private AgentSilenceTimer silenceTimer;
    private long renewedAt;

    private @Nullable FenceLease lease;

    /** Resource version of the agent's Lease. */
    private int version;

    private int watchdogVersion;

    SimWatchdogFence(DiscreteEventEngine engine, String name, Consumer<String> stop) {
        this.engine = engine;
        this.name = name;
        this.stop = stop;
        fenceController = new FenceLeaseController(name, SimSettings.HEARTBEAT, engine.now());
        silenceTimer = new AgentSilenceTimer(FENCE_TIMEOUT, engine.now());
    }

    /** Starts a new agent in place of the old one. */
    void agent(String incarnation) {
        int ownIncarnation = ++agent;
        fenceController = new FenceLeaseController(incarnation, SimSettings.HEARTBEAT, engine.now());
        runIteration(ownIncarnation);
    }

    void acknowledged(long sequence, long sentAt) {
        fenceController.acknowledged(sequence, sentAt, engine.now());
    }

    boolean hasAckedHeartbeat() {
        return fenceController.hasRecentAck(engine.now());
    }

    boolean isAnswered(@Nullable ReportPosition position) {
        return fenceController.isCommandFresh(position, engine.now());
    }

    @Nullable
    Long fenceMillis() {
        return fenceController.fenceMillis(engine.now());
    }

    private void runIteration(int ownIncarnation) {
        if (ownIncarnation != agent) {
            return;
        }
        if (fenceController.tryStartWatchdogPoll(engine.now())) {
            fenceController.recordWatchdogLease(
                    watchdogVersion == 0 ? null : Integer.toString(watchdogVersion),
                    Duration.ofNanos(FENCE_TIMEOUT).toMillis(),
                    engine.now());
        }
        Optional<FenceLease> due = fenceController.due(engine.now());
        if (due.isEmpty()) {
            engine.after(engine.span(name, 200, 300), name + " probes", () -> runIteration(ownIncarnation));
            return;
        }
        int before = version;
        engine.after(engine.span(name, 1, 10), name + " renews", () -> {
            boolean writeSucceeds = version == before;
            if (writeSucceeds) {
                lease = due.get();
                version++;
            }
            engine.after(engine.span(name, 1, 10), name + " renewed", () -> {
                if (writeSucceeds && ownIncarnation == agent) {
                    fenceController.written(engine.now());
                }
                runIteration(ownIncarnation);
            });
        });
    }

    /** Kills the watchdog and starts another after the given time. */
    void restartWatchdog(long nanos) {
        int ownIncarnation = ++watchdog;
        engine.after(nanos, name + " watchdog starts", () -> {
            if (ownIncarnation == watchdog) {
                watch();
            }
        });
    }

    /** Starts a watchdog with empty memory. */
    void watch() {
        int ownIncarnation = ++watchdog;
        silenceTimer = new AgentSilenceTimer(FENCE_TIMEOUT, engine.now());
        renewedAt = engine.now() - RENEW_EVERY;
        poll(ownIncarnation);
    }

    private void poll(int ownIncarnation) {
        long requestedAt = engine.now();
        engine.after(engine.span(name, 1, 10), name + " watchdog asks", () -> {
            FenceLease read = lease;
            engine.after(engine.span(name, 1, 10), name + " watchdog", () -> {
                if (ownIncarnation != watchdog) {
                    return;
                }
                silenceTimer.read(requestedAt, read);
                if (requestedAt - renewedAt >= RENEW_EVERY) {
                    watchdogVersion++;
                    renewedAt = requestedAt;
                }
                if (silenceTimer.isExpired(engine.now())) {
                    stop.accept(silenceTimer.last());
                }
                engine.after(READ_EVERY, name + " watchdog looks", () -> {
                    if (ownIncarnation == watchdog) {
                        poll(ownIncarnation);
                    }
                });
            });
        });
    }
}
