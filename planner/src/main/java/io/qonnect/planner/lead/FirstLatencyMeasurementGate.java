package io.qonnect.planner.lead;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ScoreSheet;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Delays the placement of a new application version until the clusters have measured their round-trip times to the
 * outside addresses that it calls. Otherwise its components would start in whichever cluster reports first, and then
 * move.
 */
public final class FirstLatencyMeasurementGate {
    /**
     * Maximum wait for round-trip measurements. It allows for a connection attempt, which takes up to 2 s. The wait
     * needs a limit because agents of earlier releases never report these measurements.
     */
    public static final long MAX_WAIT_NANOS = Duration.ofSeconds(5).toNanos();

    private FirstLatencyMeasurementGate() {}

    /** Returns the time at which the wait ends at the latest; empty = nothing is awaited. */
    static OptionalLong awaitedUntil(AppState state, ClusterStore clusters) {
        ApplicationSpec spec = state.wish == null ? null : state.wish.spec();
        ScoreSheet sheet = state.sheet;
        long until = state.wishReadAt + MAX_WAIT_NANOS;
        if (spec == null
                || sheet == null
                || clusters.nanos() >= until
                || (state.decision != null && state.decision.generation() >= sheet.generation())) {
            return OptionalLong.empty();
        }
        boolean missing = spec.addresses().stream()
                .anyMatch(address -> sheet.components().stream()
                        .flatMap(scores -> scores.candidates().stream())
                        .map(CandidateCluster::cluster)
                        .anyMatch(cluster -> clusters.state(cluster).receivesHeartbeats()
                                && !clusters.distances().hasTried(cluster, address)));
        return missing ? OptionalLong.of(until) : OptionalLong.empty();
    }
}
