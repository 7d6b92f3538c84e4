package io.qonnect.agent;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;
import io.qonnect.agent.link.RunnerUpProber;
import io.qonnect.telemetry.Health;
import java.time.Duration;

/**
 * Health checks and metrics of the agent's process. This object is kept when the process replaces its {@link Agent}.
 */
final class AgentMetrics implements RunnerUpProber.Meter {
    /** Time without a heartbeat from the agent's event loop after which the loop counts as stuck. */
    private static final Duration STUCK_AFTER = Duration.ofMinutes(1);

    private volatile boolean active;
    private volatile long offeredNanos;
    private volatile long acknowledgedNanos;
    private volatile int runnersUpInUse;
    private final Counter switches = Counter.builder("qonnect.agent.route.switches")
            .description("Switches of a Service's calls to the runner-up")
            .register(Metrics.globalRegistry);

    AgentMetrics(Health health) {
        health.setChecks(() -> !active || System.nanoTime() - offeredNanos < STUCK_AFTER.toNanos(), () -> active);
        Gauge.builder(
                        "qonnect.agent.heartbeat.age",
                        () -> active ? (System.nanoTime() - acknowledgedNanos) / 1e9 : Double.NaN)
                .baseUnit("seconds")
                .description("Time since Kafka acknowledged a heartbeat")
                .register(Metrics.globalRegistry);
        Gauge.builder("qonnect.agent.switched.routes", () -> active ? runnersUpInUse : 0)
                .description("Services whose calls go to the runner-up")
                .register(Metrics.globalRegistry);
    }

    @Override
    public void countSwitch() {
        switches.increment();
    }

    @Override
    public void setRunnersUpInUse(int count) {
        runnersUpInUse = count;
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
