package io.qonnect.testbed.simulation.truth;

/**
 * The size of a cluster's nodes, and what one node draws without cooling.
 *
 * @param coreWatts what one busy core adds; a pod keeps the cores busy that it requests
 */
public record Hardware(int cores, int gibibytes, double idleWatts, double coreWatts) {}
