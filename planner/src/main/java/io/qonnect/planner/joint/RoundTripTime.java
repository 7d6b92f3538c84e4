package io.qonnect.planner.joint;

/**
 * The round-trip time between two clusters.
 *
 * @param noise by how many milliseconds the true value may differ; 0 for a declared value
 */
public record RoundTripTime(double millis, double noise) {}
