package io.qonnect.client.status.component;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.planner.status.ComponentProgress;
import java.util.List;

/**
 * What is being done with a component, whatever its {@link Health}. The activity of an application is the first of
 * these constants that one of its components has.
 */
public enum Activity {
    /** The component starts in another cluster, after a failover too. */
    Moving,
    /** The component starts for the first time, or in a further cluster. */
    Starting,
    /** The component's pods are being replaced in their cluster. */
    RollingOut,
    /** The component serves, but cannot leave a cluster that it should leave, or its roll-out has stopped. */
    Held,
    /** The component runs nowhere, or in too few clusters, and waits for a cluster that can take it. */
    Waiting,
    /** The component's Jobs wait for their planned start. */
    Scheduled,
    /** Old copies are still to be removed. */
    CleaningUp,
    None;

    /** Returns the activity of a component with these copies. */
    public static Activity of(ComponentProgress progress, List<Copy> copies) {
        boolean starts = has(copies, CopyState.Preparing);
        return switch (progress.phase()) {
            case Serving, Down, Deleted -> None;
            case Retiring, Draining, Deleting -> CleaningUp;
            case RollingOut -> RollingOut;
            case Scheduled -> Scheduled;
            case Replacing, MovingData -> Moving;
            case FailingOver -> starts ? Moving : has(copies, CopyState.Serving) ? CleaningUp : Waiting;
            case Starting, Absent ->
                progress.spread() != null || copies.stream().allMatch(copy -> copy.state() == CopyState.Preparing)
                        ? Starting
                        : Moving;
            case Partial -> Waiting;
            case Halted -> Held;
            case Pending -> has(copies, CopyState.Serving) ? Held : Waiting;
        };
    }

    private static boolean has(List<Copy> copies, CopyState state) {
        return copies.stream().anyMatch(copy -> copy.state() == state);
    }
}
