package io.qonnect.gateway.hub.kubernetes;

import io.kubernetes.client.extended.leaderelection.LeaderElectionConfig;
import io.kubernetes.client.extended.leaderelection.LeaderElector;
import io.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Uses a Kubernetes Lease to elect the gateway replica that mirrors Application resources to Kafka. A brief overlap of
 * two leaders is harmless: writes to Kubernetes are conditional on the resource version, and a spec that is published
 * twice changes nothing.
 */
final class HubElection implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HubElection.class);
    private static final String LEASE = "qonnect-hub";

    private final LeaderElectionConfig config;
    private final Runnable onElected;
    private final Consumer<Throwable> onFailure;
    private volatile boolean isLeader;
    private boolean closed;
    private @Nullable LeaderElector elector;

    HubElection(ApiClient api, String namespace, Runnable onElected, Consumer<Throwable> onFailure) {
        this.onElected = onElected;
        this.onFailure = onFailure;
        String identity = System.getenv().getOrDefault("HOSTNAME", "gateway") + "_" + UUID.randomUUID();
        // the same timings as Kubernetes' own controllers use
        config = new LeaderElectionConfig(
                new LeaseLock(namespace, LEASE, identity, api),
                Duration.ofSeconds(15),
                Duration.ofSeconds(10),
                Duration.ofSeconds(2));
    }

    /**
     * Takes part in the election, and joins it again whenever this replica loses the leadership, until {@link #close}
     * is called.
     */
    void campaign() {
        for (LeaderElector next = nextElector(); next != null; next = nextElector()) {
            next.run(this::onStartedLeading, this::onStoppedLeading);
        }
    }

    /**
     * Closes the previous elector and creates one for the next attempt to become leader. Returns null after
     * {@link #close}.
     */
    private synchronized @Nullable LeaderElector nextElector() {
        closeElector();
        elector = closed ? null : new LeaderElector(config, onFailure);
        return elector;
    }

    private void onStartedLeading() {
        LOG.info("This gateway mirrors the hub now.");
        isLeader = true;
        onElected.run();
    }

    private void onStoppedLeading() {
        LOG.info("This gateway no longer mirrors the hub.");
        isLeader = false;
    }

    boolean isLeader() {
        return isLeader;
    }

    /** Ends the elector's threads, and gives up the Lease if this replica holds it. */
    private void closeElector() {
        Optional.ofNullable(elector).ifPresent(LeaderElector::close);
        elector = null;
    }

    @Override
    public synchronized void close() {
        closed = true;
        isLeader = false;
        closeElector();
    }
}
