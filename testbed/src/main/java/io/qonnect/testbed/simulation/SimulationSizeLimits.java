package io.qonnect.testbed.simulation;

/** Upper limits for the size of the simulated federations and the length of their runs. */
public enum SimulationSizeLimits {
    /** Up to 5 leads, 9 clusters and 6 applications; up to a minute of faults. */
    small(9, 6, 20, 60, 40),
    /** Up to 5 leads, 36 clusters and 16 applications; up to five minutes of faults. */
    large(36, 16, 60, 300, 60);

    private final int clusters;
    private final int applications;
    private final int minSeconds;
    private final int maxSeconds;
    private final int calmSeconds;

    SimulationSizeLimits(int clusters, int applications, int minSeconds, int maxSeconds, int calmSeconds) {
        this.clusters = clusters;
        this.applications = applications;
        this.minSeconds = minSeconds;
        this.maxSeconds = maxSeconds;
        this.calmSeconds = calmSeconds;
    }

    int clusters() {
        return clusters;
    }

    int applications() {
        return applications;
    }

    int leastSeconds() {
        return minSeconds;
    }

    int mostSeconds() {
        return maxSeconds;
    }

    int calmSeconds() {
        return calmSeconds;
    }
}
