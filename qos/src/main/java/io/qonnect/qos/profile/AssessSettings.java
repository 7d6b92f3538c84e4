package io.qonnect.qos.profile;

import java.time.Duration;

/**
 * Timeouts and change threshold of the Assess stage.
 *
 * @param silentAfter time without a heartbeat after which a cluster is no longer ready. The limit is generous, because
 *     every application is scored again when a cluster stops being ready. The leader stops using a silent cluster much
 *     earlier
 * @param staleAfter how long a measured value stays valid after it was reported
 * @param band relative change of a measured value that is too small to publish a new profile
 * @param cloudEstimates whether values that nothing states are estimated for the nodes of known clouds
 * @param requireDeclaredLabels whether only declared labels satisfy the selector of a component with Secrets
 */
public record AssessSettings(
        Duration silentAfter, Duration staleAfter, double band, boolean cloudEstimates, boolean requireDeclaredLabels) {
    private static final double BAND = 0.02;

    /** Creates settings with the options turned off. */
    public static AssessSettings of(Duration silentAfter, Duration staleAfter, double band) {
        return new AssessSettings(silentAfter, staleAfter, band, false, false);
    }

    public AssessSettings withCloudEstimates(boolean wanted) {
        return new AssessSettings(silentAfter, staleAfter, band, wanted, requireDeclaredLabels);
    }

    public AssessSettings withRequireDeclaredLabels(boolean wanted) {
        return new AssessSettings(silentAfter, staleAfter, band, cloudEstimates, wanted);
    }

    /**
     * Returns the settings for {@code QONNECT_PROFILE=default}, whose timeouts suit clusters connected over a wide area
     * network.
     */
    public static AssessSettings defaults() {
        return of(Duration.ofSeconds(30), Duration.ofMinutes(5), BAND);
    }

    /**
     * Returns the settings for {@code QONNECT_PROFILE=fast}, whose short heartbeat timeout suits a single site and
     * benchmarks.
     */
    public static AssessSettings fast() {
        return of(Duration.ofSeconds(5), Duration.ofMinutes(5), BAND);
    }
}
