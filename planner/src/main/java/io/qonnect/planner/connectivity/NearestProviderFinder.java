package io.qonnect.planner.connectivity;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Applies {@link ProviderRanking} to measured round-trip times. Times within a tolerance of the shortest count as equal.
 * A cluster that has the calls keeps them if it wins with any tolerance between a narrow and a wide one, so that noise
 * moves no calls. The only memory is the last record, which every lead reads.
 */
final class NearestProviderFinder {
    private static final double TOLERANCE_MILLIS = 5;
    private static final double TOLERANCE_SHARE = 0.2;

    /** The factor by which the wide tolerance is above the usual one, and the narrow one below. */
    private static final double MARGIN = 2;

    private final String caller;
    private final LinkPlanningContext context;

    NearestProviderFinder(String caller, LinkPlanningContext context) {
        this.caller = caller;
        this.context = context;
    }

    /**
     * Returns the cluster that the caller should use.
     *
     * @param clusters at least one cluster
     * @param previous the clusters that the caller used so far, best first
     */
    String among(List<String> clusters, List<String> previous) {
        if (clusters.contains(caller)) {
            return caller;
        }
        double shortest = clusters.stream()
                .flatMap(cluster -> Stream.ofNullable(context.millis(caller, cluster)))
                .min(Double::compare)
                .orElse(0.0);
        double tolerance = Math.max(TOLERANCE_MILLIS, TOLERANCE_SHARE * shortest);
        return previous.stream()
                .filter(clusters::contains)
                .findFirst()
                .filter(used -> mayStay(used, clusters, shortest, tolerance))
                .orElseGet(() -> best(clusters, shortest + tolerance));
    }

    private boolean mayStay(String used, List<String> clusters, double shortest, double tolerance) {
        Double millis = context.millis(caller, used);
        if (millis == null) {
            // a new lead knows no time of a cluster whose probes fail; the caller's agent avoids that cluster by itself
            return context.hasProbed(caller, used);
        }
        return millis <= shortest + tolerance * MARGIN
                && used.equals(best(clusters, Math.max(millis, shortest + tolerance / MARGIN)));
    }

    private String best(List<String> clusters, double equalUpTo) {
        return Collections.min(clusters, ProviderRanking.from(caller, cluster -> {
            Double millis = context.millis(caller, cluster);
            return millis == null ? null : Math.max(millis, equalUpTo);
        }));
    }
}
