package io.qonnect.planner.liveness;

import io.qonnect.planner.liveness.LivenessChange.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Prevents clusters from being declared Lost during an apparent mass failure. The breaker trips when at least two
 * clusters are silent together, and the silent clusters exceed a given share of all clusters that are not Lost. The
 * fault is then probably on the leader's side. The breaker resets when enough heartbeats arrive again or an operator
 * resumes.
 *
 * <p>Clusters that are only sites are not counted at all, because nothing fails over from them. So many silent sites
 * block no failover, and many living ones hide no mass failure. While the breaker holds, no site becomes Lost either.
 * Quiet clusters seem alive for minutes, so the other clusters can trip the breaker without them.
 */
final class FailoverCircuitBreaker {
    private final double share;
    private final Map<String, ClusterLiveness> members;
    private final Predicate<String> isOnlySite;
    private boolean tripped;

    /**
     * Creates a circuit breaker that has not tripped.
     *
     * @param share maximum share of silent clusters, 0 to 1
     * @param members live view of all clusters
     */
    FailoverCircuitBreaker(double share, Map<String, ClusterLiveness> members, Predicate<String> isOnlySite) {
        this.isOnlySite = isOnlySite;
        this.share = share;
        this.members = members;
    }

    boolean holds() {
        return tripped;
    }

    /** Whether no cluster may become Lost now. Trips the breaker if too many clusters are silent. */
    boolean forbidsLoss(List<LivenessChange> changes, long heardSince) {
        if (!tripped && tooMany(heardSince)) {
            tripped = true;
            asChange().ifPresent(changes::add);
        }
        return tripped;
    }

    /** Allows failovers again if enough clusters send heartbeats. Returns whether this call unblocked them. */
    boolean endIfRecovered(long heardSince) {
        return tripped && !tooMany(heardSince) && ends();
    }

    /** Allows failovers again. Returns whether they were blocked. */
    boolean ends() {
        boolean wasTripped = tripped;
        tripped = false;
        return wasTripped;
    }

    /** Returns the liveness change that announces the mass failure; empty = failovers are not blocked. */
    Optional<LivenessChange> asChange() {
        return tripped
                ? Optional.of(new LivenessChange(
                        Kind.MassFailure,
                        null,
                        countSilent() + " of " + countNotLost()
                                + " clusters stopped responding at once, more than the share of " + share
                                + "; none is declared lost until they respond again or an operator resumes"))
                : Optional.empty();
    }

    /** A cluster is not silent if its agent has reported after {@code heardSince} that only the API server is away. */
    private boolean tooMany(long heardSince) {
        return tooMany(member -> true, heardSince) || tooMany(member -> member.quietInterval == 0, heardSince);
    }

    private boolean tooMany(Predicate<ClusterLiveness> group, long heardSince) {
        long silent = count(member -> group.test(member)
                && member.state == ClusterState.Suspected
                && !(member.wasExcused() && member.excusedAt > heardSince));
        return silent >= 2 && silent > share * count(group.and(member -> member.state != ClusterState.Lost));
    }

    long countSilent() {
        return count(member -> member.state == ClusterState.Suspected);
    }

    private long countNotLost() {
        return count(member -> member.state == ClusterState.Suspected
                || (member.state != ClusterState.Lost && member.quietInterval == 0));
    }

    private long count(Predicate<ClusterLiveness> inState) {
        return members.entrySet().stream()
                .filter(member -> member.getValue().hasSentHeartbeat && inState.test(member.getValue()))
                .filter(member -> !isOnlySite.test(member.getKey()))
                .count();
    }
}
