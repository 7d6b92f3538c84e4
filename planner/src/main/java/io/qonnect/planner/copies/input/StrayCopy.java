package io.qonnect.planner.copies.input;

/**
 * A component that a cluster runs although no decision placed it there. Possible causes: the API server was restored
 * from a backup, or the cluster was removed for good and came back.
 */
public record StrayCopy(String component, String cluster) {}
