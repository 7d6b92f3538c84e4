package io.qonnect.agent;

import io.qonnect.agent.link.PeerProber;
import io.qonnect.kb.link.ProbePeers;
import io.qonnect.kb.report.NetworkReport;
import java.time.Duration;
import java.util.List;

/**
 * Probes the network connections to a list of peers, such as other clusters, in rounds. The probing thread is started
 * only when there is a peer to probe.
 */
final class PeerProbeScheduler implements AutoCloseable {
    private final PeriodicTaskRunner timer;
    private final Runnable roundEnded;
    private final PeerProber prober = new PeerProber();
    private volatile ProbePeers peers = new ProbePeers(List.of(), false);
    private volatile List<NetworkReport.Connection> results = List.of();
    private boolean started;

    PeerProbeScheduler(String name, Duration quietInterval, Runnable roundEnded) {
        this.timer = new PeriodicTaskRunner(name, quietInterval);
        this.roundEnded = roundEnded;
    }

    /** Replaces the peers to probe, and begins a round of probes if they have changed. */
    synchronized void probe(List<ProbePeers.Peer> newest) {
        if (newest.equals(peers.peers())) {
            return;
        }
        peers = new ProbePeers(newest, false);
        timer.execute(this::round);
        if (!started) {
            started = true;
            timer.repeat(this::round);
        }
    }

    /** Returns the newest result for each peer that has been probed. */
    List<NetworkReport.Connection> results() {
        return results;
    }

    private void round() {
        results = prober.round(peers);
        roundEnded.run();
    }

    @Override
    public void close() {
        timer.close();
    }
}
