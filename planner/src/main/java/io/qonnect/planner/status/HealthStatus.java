package io.qonnect.planner.status;

/** Whether users are served, from best to worst. */
public enum HealthStatus {
    Up,
    /** Users are served in part, or whether they are served is not known. */
    Degraded,
    Down
}
