package io.qonnect.testbed.simulation.truth;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All that a seed determines of a run.
 *
 * @param announcesPrices whether electricity prices are published a day ahead; false = they are measured
 * @param restartSecond when Streams starts again from its stored state
 * @param absence null = all clusters stay
 */
public record Scenario(
        long seed,
        long seconds,
        int tickSeconds,
        List<TrueCluster> clusters,
        List<TrueApplication> applications,
        boolean announcesPrices,
        long restartSecond,
        @Nullable Absence absence) {
    /** A time in which a cluster is drained, or has failed with all its pods. */
    public record Absence(String cluster, boolean drained, long from, long until) {}

    public TrueCluster cluster(String name) {
        return clusters.stream()
                .filter(cluster -> cluster.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    public List<TrueComponent> components() {
        return applications.stream()
                .flatMap(application -> application.components().stream())
                .toList();
    }

    public boolean isDown(String cluster, long second) {
        return absence != null && !absence.drained() && covers(absence, cluster, second);
    }

    public boolean isDrained(String cluster, long second) {
        return absence != null && absence.drained() && covers(absence, cluster, second);
    }

    private static boolean covers(Absence absence, String cluster, long second) {
        return absence.cluster().equals(cluster) && absence.from() <= second && second < absence.until();
    }

    /** Returns one line for each cluster and each application. */
    public Stream<String> describe() {
        return Stream.concat(clusters.stream(), applications.stream()).map(Object::toString);
    }
}
