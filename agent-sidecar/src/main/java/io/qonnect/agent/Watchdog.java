package io.qonnect.agent;

import io.qonnect.agent.fence.AgentSilenceTimer;
import io.qonnect.agent.kubernetes.ExclusiveWorkloadStopper;
import io.qonnect.agent.kubernetes.client.KubeClients;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import io.qonnect.agent.kubernetes.stores.FenceLeaseStore;
import io.qonnect.agent.reconcile.api.ApiFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops the workloads that must never run in two clusters (exclusive workloads) when the cluster's agent no longer
 * reaches Kafka, so that they can safely start elsewhere. The agent renews a Lease while Kafka acknowledges its
 * heartbeats. If the renewals cease for the fence timeout, the watchdog keeps these workloads at zero replicas until
 * the renewals resume.
 *
 * <p>The watchdog talks only to the API server and stores nothing locally, so several watchdogs may run for one
 * cluster, and each may be restarted at any time.
 */
final class Watchdog implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(Watchdog.class);
    private static final int CHECKS_PER_FENCE = 20;

    /**
     * Number of times that the watchdog renews its own Lease within the time for which an agent may be silent. Renewals
     * are frequent, because a starting agent waits for a renewal to learn that a watchdog is running.
     */
    private static final int RENEWALS_PER_FENCE = CHECKS_PER_FENCE;

    private final String name;
    private final Duration fence;
    private final FenceLeaseStore leases;
    private final ExclusiveWorkloadStopper exclusives;
    private final Runnable onWatching;
    private final String holder = UUID.randomUUID().toString();
    private final AgentSilenceTimer silence;
    private long renewedAt;
    private boolean watching;
    private boolean silent;
    private boolean stopsOperated;
    private long checks;

    /**
     * Creates the watchdog of one cluster.
     *
     * @param kubeconfig path of the kubeconfig; null = use the credentials of the pod
     * @param fence time without a heartbeat of the agent after which workloads are stopped
     * @param onWatching called once, when the watchdog has begun to watch
     */
    Watchdog(@Nullable Path kubeconfig, Duration fence, Runnable onWatching) throws IOException {
        this.name = kubeconfig == null ? "this cluster" : kubeconfig.toString();
        this.fence = fence;
        this.onWatching = onWatching;
        KubeHttpClient http = KubeClients.ofWatchdog(kubeconfig);
        leases = new FenceLeaseStore(http);
        exclusives = new ExclusiveWorkloadStopper(http);
        silence = new AgentSilenceTimer(fence.toNanos(), System.nanoTime());
    }

    @Override
    public void run() {
        try {
            while (true) {
                check();
                Thread.sleep(fence.toMillis() / CHECKS_PER_FENCE);
            }
        } catch (InterruptedException end) {
            Thread.currentThread().interrupt();
        }
    }

    private void check() {
        try {
            long requestedAt = System.nanoTime();
            Optional<FenceLeaseStore.AgentLeaseState> agent = leases.agent();
            if (!watching
                    && agent.filter(a -> a.written().isBefore(Instant.now().minus(fence)))
                            .isPresent()) {
                silence.shortenFirstWait(requestedAt);
            }
            silence.read(
                    requestedAt,
                    agent.map(FenceLeaseStore.AgentLeaseState::beat).orElse(null));
            if (!watching || requestedAt - renewedAt >= fence.toNanos() / RENEWALS_PER_FENCE) {
                leases.writeWatchdog(holder, fence, stopsOperated);
                renewedAt = requestedAt;
                if (!watching) {
                    watching = true;
                    onWatching.run();
                }
            }
            if (!stopsOperated && checks++ % CHECKS_PER_FENCE == 0) {
                stopsOperated = exclusives.mayStopOperated();
            }
        } catch (ApiFailure unanswered) {
            LOG.warn("the leases cannot be read or written cluster={} why={}", name, unanswered.getMessage());
        }
        try {
            stopExclusives();
        } catch (ApiFailure failure) {
            LOG.warn("not all exclusive workloads are stopped yet cluster={} why={}", name, failure.getMessage());
        }
    }

    private void stopExclusives() throws ApiFailure {
        boolean now = silence.isExpired(System.nanoTime());
        if (now != silent) {
            silent = now;
            LOG.info(
                    now
                            ? "the agent is silent: stopping exclusive workloads cluster={} beat={}"
                            : "the agent is heard again cluster={} beat={}",
                    name,
                    silence.last());
        }
        if (now) {
            List<String> stopped = exclusives.stop(silence.last());
            if (!stopped.isEmpty()) {
                LOG.warn("exclusive workloads stopped cluster={} workloads={}", name, stopped);
            }
        }
    }
}
