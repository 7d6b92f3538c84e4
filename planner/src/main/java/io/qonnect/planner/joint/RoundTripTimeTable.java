package io.qonnect.planner.joint;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.UnknownValuePolicy;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The round-trip times between the clusters in which an application may run, and the score penalty for each. Calls
 * within a cluster have no penalty. The penalty grows linearly with the round-trip time, up to the weight of the
 * application's {@code latency} objective.
 */
public final class RoundTripTimeTable {
    /**
     * The shortest round-trip time that can get the full score penalty, in milliseconds. Without this minimum, 1 ms
     * would get the full penalty when all clusters are at one site.
     */
    private static final double MIN_SCALE = 10;

    /** Added to the score penalty of an unknown round-trip time, so that it ranks just below the longest known one. */
    private static final double UNKNOWN_PENALTY = 0.001;

    /** Looks up the round-trip times between clusters. */
    public interface Source {
        /** Returns the round-trip time between two different clusters; null = unknown. */
        @Nullable
        RoundTripTime distance(String one, String other);
    }

    private final List<String> clusters;
    private final Map<String, Integer> indexes = new HashMap<>();
    private final @Nullable RoundTripTime[][] distances;
    private final UnknownValuePolicy whenUnknown;
    private final double weight;
    private final double scale;
    private final double unknown;

    /**
     * Builds the table for one application.
     *
     * @param clusterNames all clusters that the components are in or may move to, and the addresses that the components
     *     name
     * @param weighedBefore whether earlier choices weighed round-trip times; if so, they are weighed even if none is
     *     known now
     */
    public RoundTripTimeTable(
            ApplicationSpec spec, Collection<String> clusterNames, Source source, boolean weighedBefore) {
        clusters = List.copyOf(new TreeSet<>(clusterNames));
        distances = new RoundTripTime[clusters.size()][clusters.size()];
        double longest = -1;
        for (int i = 0; i < clusters.size(); i++) {
            indexes.put(clusters.get(i), i);
            for (int j = 0; j < i; j++) {
                RoundTripTime distance = source.distance(clusters.get(i), clusters.get(j));
                distances[i][j] = distance;
                distances[j][i] = distance;
                longest = distance == null ? longest : Math.max(longest, distance.millis());
            }
        }
        whenUnknown = spec.qos().whenUnknown();
        weight = longest >= 0 || weighedBefore ? spec.qos().weight(Objective.latency) : 0;
        scale = Math.max(MIN_SCALE, longest);
        unknown = UNKNOWN_PENALTY + (whenUnknown == UnknownValuePolicy.Ignore && longest >= 0 ? longest / scale : 1);
    }

    /** Whether round-trip times can affect the placement of an application at all. */
    public static boolean affects(ApplicationSpec spec) {
        return hasLimits(spec) || (spec.qos().weight(Objective.latency) > 0 && hasConnections(spec));
    }

    /** Whether any component declares a connection to another component or to an address. */
    public static boolean hasConnections(ApplicationSpec spec) {
        return spec.components().stream()
                .anyMatch(c -> !c.connectivity().isEmpty() || !c.addresses().isEmpty());
    }

    /** Whether any connection of an application has a {@code maxLatency}. */
    public static boolean hasLimits(ApplicationSpec spec) {
        return spec.components().stream()
                .anyMatch(c -> c.connectivity().stream().anyMatch(dependency -> dependency.maxLatency() != null)
                        || c.addresses().stream().anyMatch(called -> called.maxLatency() != null));
    }

    /**
     * Whether longer round-trip times lower a placement's score. Limits such as {@code maxLatency} apply either way.
     */
    public boolean isWeighed() {
        return weight > 0;
    }

    /** Whether an unknown round-trip time forbids a connection, even a connection without a {@code maxLatency}. */
    boolean excludesUnknown() {
        return isWeighed() && whenUnknown == UnknownValuePolicy.Exclude;
    }

    List<String> clusters() {
        return clusters;
    }

    int index(String cluster) {
        return indexes.getOrDefault(cluster, PlacementOption.NOWHERE);
    }

    /**
     * Returns the round-trip time between two clusters in milliseconds; NaN = unknown.
     *
     * @param conservative whether to return the worst case, including measurement noise
     */
    double millis(int one, int other, boolean conservative) {
        RoundTripTime distance =
                one == PlacementOption.NOWHERE || other == PlacementOption.NOWHERE ? null : distances[one][other];
        if (distance == null) {
            return one == other ? 0 : Double.NaN;
        }
        return distance.millis() + (conservative ? distance.noise() : 0);
    }

    /** Returns the score loss of a connection for a round-trip time returned by {@link #millis}. */
    double loss(double millis, boolean conservative) {
        if (Double.isNaN(millis)) {
            return weight * (conservative ? 1 + UNKNOWN_PENALTY : unknown);
        }
        return weight * Math.min(1, millis / scale);
    }
}
