package io.qonnect.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.telemetry.Health;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.FutureTask;

/** A whole agent in the JVM of a test, which can run more of them than a machine can run processes. */
public final class EmbeddedAgent implements AutoCloseable {
    private final Agent agent;
    private final FutureTask<Boolean> run;

    /** Starts an agent, and returns at once. */
    public EmbeddedAgent(Map<String, String> environment) throws IOException {
        AgentSettings.ParseResult read = AgentSettings.of(environment);
        agent = new Agent(
                Objects.requireNonNull(read.settings(), read.problems().toString()), new AgentMetrics(new Health()));
        run = new FutureTask<>(agent::run);
        new Thread(run, "agent").start();
    }

    @Override
    public void close() {
        agent.close();
        assertThat(run).succeedsWithin(Duration.ofMinutes(1));
    }
}
