package io.qonnect.agent;

import io.qonnect.agent.kubernetes.client.KubeClients;
import io.qonnect.agent.kubernetes.stores.ActiveAgentStore;
import io.qonnect.agent.kubernetes.watch.ObjectChangeWatch;
import io.qonnect.agent.reconcile.api.ApiFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers this agent as the active one of its cluster, and notices when that is no longer true. The same requests show
 * whether the API server is reachable.
 */
final class ActiveAgentMonitor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ActiveAgentMonitor.class);

    /**
     * Time without a response after which the agent probes the API server's {@code /livez}. Also the timeout of that
     * probe.
     */
    private static final Duration API_SERVER_TIMEOUT = Duration.ofSeconds(4);

    private final String incarnation;
    private final FenceLeaseClient fencing;
    private final Consumer<String> onSuperseded;
    private final Runnable onClusterRestored;
    private final ActiveAgentStore activeAgents;
    private final ApiServerProbe probe;
    private final ObjectChangeWatch activeAgentWatch;

    /** Number of times that a new agent has taken over this cluster, including this agent's takeover. */
    private volatile long takeoverNumber;

    /**
     * Creates the monitor without starting it.
     *
     * @param incarnation random id of this agent's process
     * @param onSuperseded receives the random id of another agent that has taken over
     * @param onClusterRestored called when the cluster has gone back to a state before this agent's takeover
     */
    ActiveAgentMonitor(
            KubeClients clients,
            String incarnation,
            FenceLeaseClient fencing,
            Consumer<String> onSuperseded,
            Runnable onClusterRestored) {
        this.incarnation = incarnation;
        this.fencing = fencing;
        this.onSuperseded = onSuperseded;
        this.onClusterRestored = onClusterRestored;
        this.activeAgents = new ActiveAgentStore(clients.calls());
        this.probe = new ApiServerProbe(
                this::checkActiveAgent,
                () -> clients.calls().isAlive(API_SERVER_TIMEOUT),
                this::isProbeIdle,
                API_SERVER_TIMEOUT);
        this.activeAgentWatch = new ObjectChangeWatch(
                clients.watches(), ActiveAgentStore.COLLECTION, ActiveAgentStore.NAME, probe::wake);
    }

    void takeOver() throws ApiFailure {
        takeoverNumber = activeAgents.take(incarnation, Instant.now());
    }

    void start() {
        probe.start();
        activeAgentWatch.start();
    }

    boolean isApiServerReachable() {
        return probe.isReachable();
    }

    /**
     * Returns whether the API server may be polled less often: a watch would show that another agent took over, and no
     * {@link Watchdog} expects this agent to renew its Lease.
     */
    private boolean isProbeIdle() {
        return activeAgentWatch.isConnected() && !fencing.hasWatchdogLease();
    }

    /**
     * Checks that this agent is still the active one, and renews the Lease that the {@link Watchdog} reads.
     *
     * @return whether the API server answered, even if with an error; a server that rejects the agent's credentials
     *     counts as unreachable
     */
    private boolean checkActiveAgent() {
        try {
            if (!activeAgents.isHeldBy(incarnation)) {
                Optional<ActiveAgentStore.ActiveAgent> activeAgent = activeAgents.activeAgent();
                if (activeAgent.isEmpty()) {
                    takeOver();
                } else if (activeAgent.get().turn() < takeoverNumber) {
                    onClusterRestored.run();
                    return true;
                } else if (!activeAgent.get().incarnation().equals(incarnation)) {
                    onSuperseded.accept(activeAgent.get().incarnation());
                    return true;
                }
            }
            fencing.renewLeaseIfDue();
            return true;
        } catch (ApiFailure failure) {
            LOG.debug("the active agent cannot be read why={}", failure.getMessage());
            return failure.isServerResponse();
        }
    }

    @Override
    public void close() {
        probe.stop();
        activeAgentWatch.close();
    }
}
