package io.qonnect.agent;

import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.telemetry.Health;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the agents of many clusters in this JVM, for tests that have too many clusters for a process each. */
public final class InProcessAgents implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(InProcessAgents.class);

    private final List<Agent> agents = new ArrayList<>();

    /** Starts an agent for a cluster, and returns at once. */
    public void start(String cluster, Path kubeconfig, String bootstrapServers) throws IOException {
        AgentSettings.ParseResult read = AgentSettings.of(Map.of(
                KafkaConnectionSettings.SERVERS,
                bootstrapServers,
                "QONNECT_CLUSTER",
                cluster,
                "QONNECT_KUBECONFIG",
                kubeconfig.toString()));
        Agent agent = new Agent(
                Objects.requireNonNull(read.settings(), read.problems()::toString), new AgentMetrics(new Health()));
        agents.add(agent);
        Thread thread = new Thread(() -> run(agent), "agent-" + cluster);
        thread.setDaemon(true);
        thread.start();
    }

    private static void run(Agent agent) {
        try {
            agent.run();
        } catch (InterruptedException interrupted) {
            LOG.warn("An agent was interrupted.", interrupted);
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        stopAll();
    }

    /** Stops all agents at once, since each waits for Kafka to take its last heartbeat. */
    public void stopAll() {
        List<CompletableFuture<Void>> stops = agents.stream()
                .map(agent -> CompletableFuture.runAsync(agent::close, task -> new Thread(task, "stop").start()))
                .toList();
        stops.forEach(CompletableFuture::join);
        agents.clear();
    }
}
