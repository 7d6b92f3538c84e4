package io.qonnect.planner.copies.input;

import org.jspecify.annotations.Nullable;

/**
 * A change after which an application is planned again.
 *
 * @param cluster for {@link Kind#Cluster}, the name of the cluster
 */
public record AwaitedChange(Kind kind, @Nullable String cluster) {
    public static final AwaitedChange ROUND_TRIP_TIMES = new AwaitedChange(Kind.RoundTripTimes, null);
    public static final AwaitedChange NETWORK_PATHS = new AwaitedChange(Kind.NetworkPaths, null);
    public static final AwaitedChange CLUSTER_ATTRIBUTES = new AwaitedChange(Kind.ClusterAttributes, null);

    /** What changes. */
    public enum Kind {
        /** A cluster has more capacity, or accepts copies again. */
        Cluster,
        RoundTripTimes,
        NetworkPaths,
        /** A cluster has another tier or other labels, or has joined or left. */
        ClusterAttributes
    }

    public static AwaitedChange of(String cluster) {
        return new AwaitedChange(Kind.Cluster, cluster);
    }
}
