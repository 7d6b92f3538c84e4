package io.qonnect.client.status.component;

import io.qonnect.planner.status.ComponentProgress;

/** The state of an application or a component. */
public enum AppState {
    /** Every component serves the newest application version, and no change is in progress. */
    Serving,
    /** The application version is accepted, and the leader has not decided on it yet. */
    Accepted,
    /** The Jobs of a component wait for their planned start, and all is well. */
    Scheduled,
    /** A component is starting for the first time. */
    Placing,
    /**
     * A component changes its cluster or its spec. It keeps serving meanwhile, unless it must never run in two
     * clusters.
     */
    Moving,
    /** A component serves, but its move or roll-out makes no progress, or some of its pods fail; a reason is shown. */
    Stalled,
    /** The cluster of a component is lost, and a replacement is being started. */
    FailingOver,
    /** No cluster can take a component now. */
    Pending,
    /** A spread component serves in fewer clusters than it asks for, because no further one can take it now. */
    Partial,
    /** A component is placed but cannot serve: its agent reports a failure. */
    NotAvailable,
    /** All components run, but a Service call that the application is known to make cannot reach its target. */
    Disconnected,
    /** All components serve, but some still have to be removed from clusters where they ran before. */
    Retiring,
    /** The application is deleted, but some of its components still have to be removed from their clusters. */
    Deleting,
    /** The application is deleted, and no cluster has any of its components. */
    Deleted;

    /** Returns the state that is shown for a component's progress. */
    static AppState of(ComponentProgress progress) {
        return switch (progress.phase()) {
            case Serving -> Serving;
            case Retiring -> Retiring;
            case Scheduled -> Scheduled;
            case Replacing, RollingOut, Draining, MovingData -> progress.stalled() ? Stalled : Moving;
            case Down -> NotAvailable;
            case Starting -> Placing;
            case Absent -> progress.decided() ? Moving : Accepted;
            case FailingOver -> FailingOver;
            case Pending -> Pending;
            case Partial -> Partial;
            case Halted -> Stalled;
            case Deleting -> Deleting;
            case Deleted -> Deleted;
        };
    }
}
