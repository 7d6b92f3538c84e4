package io.qonnect.planner.status;

/** Why a component or an application has its {@link HealthStatus}. The constants are ordered by harm, the worst first. */
public enum HealthCause {
    /** The cluster that served the component is lost, and no replacement serves yet. */
    ClusterLost(HealthStatus.Down),
    /** The copy that should serve has no ready pod. */
    NoReadyPod(HealthStatus.Down),
    /** The lead has stopped the only copy, as for the move of an exclusive component, and no other serves yet. */
    Stopped(HealthStatus.Down),
    /** The cluster of the serving copy does not report, so the state of its pods is not known. */
    ClusterSilent(HealthStatus.Degraded),
    /** Calls that the application is known to make do not arrive. */
    CallsFail(HealthStatus.Degraded),
    /** A spread component serves in some clusters, and its copy in another one fails. */
    CopiesFail(HealthStatus.Degraded),
    /** A spread component serves in fewer clusters than it asks for. Sites that are offline do not count. */
    CopiesMissing(HealthStatus.Degraded),
    /** Some pods serve, and a fault keeps others from starting, such as those of a new version. */
    PodsFail(HealthStatus.Degraded),
    /** Fewer pods are ready than wanted. */
    PodsMissing(HealthStatus.Degraded),
    /** The pods serve, but a run cannot start, an entry has no address, or a claim came back empty. */
    WorkUndone(HealthStatus.Degraded),
    /** Some components of the application serve, and another never ran. */
    Incomplete(HealthStatus.Degraded),
    /** The component has never served, and no cluster fits or its start fails. */
    NeverRan(HealthStatus.Down),
    /** The component is stopped as planned while its data moves, or starts after that, and nothing is wrong. */
    DataMoving(HealthStatus.Down),
    /** The component starts for the first time, and nothing is wrong. */
    NotUpYet(HealthStatus.Down),
    Serves(HealthStatus.Up),
    /** The component has no pod, as its manifests or its autoscaler want it. */
    ScaledToZero(HealthStatus.Up),
    /** The component's Jobs wait for their planned start. */
    Scheduled(HealthStatus.Up),
    /** The component's Jobs have run to completion. */
    Completed(HealthStatus.Up),
    /** The component or its application was deleted, so nobody expects it to serve. */
    Removed(HealthStatus.Up);

    private final HealthStatus status;

    HealthCause(HealthStatus status) {
        this.status = status;
    }

    public HealthStatus status() {
        return status;
    }

    /** Whether users have lost a service that they had. A pause that the application allows does not count. */
    public boolean isOutage() {
        return status == HealthStatus.Down && this != NeverRan && !isExpected();
    }

    /** Whether the component does not serve for a reason that needs nobody to act. */
    public boolean isExpected() {
        return this == NotUpYet || this == DataMoving;
    }
}
