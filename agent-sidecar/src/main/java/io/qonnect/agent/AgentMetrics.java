package io.qonnect.agent;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;
import io.qonnect.telemetry.Health;
import java.time.Duration;

/**
 * Health checks and metrics of the agent's process. This object is kept when the process replaces its {@link Agent}.
 */
final class AgentMetrics {
    /** Time without a heartbeat from the agent's event loop after which the loop counts as stuck. */
    private static final Duration STUCK_AFTER = Duration.ofMinutes(1);

    private volatile boolean active;
    private volatile long offeredNanos;
    private volatile long acknowledgedNanos;

    AgentMetrics(Health health) {
        health.setChecks(() -> !active || System.nanoTime() - offeredNanos < STUCK_AFTER.toNanos(), () -> active);
        Gauge.builder(
                        "qonnect.agent.heartbeat.age",
                        () -> active ? (System.nanoTime() - acknowledgedNanos) / 1e9 : Double.NaN)
                .baseUnit("seconds")
                .description("Time since Kafka acknowledged a heartbeat")
                .register(Metrics.globalRegistry);
    }

    void setActive(boolean now) {
        active = now;
    }

    void heartbeatOffered() {
        offeredNanos = System.nanoTime();
    }

    void heartbeatAcknowledged() {
        acknowledgedNanos = System.nanoTime();
    }
}
