package io.qonnect.planner.status;

/** What one slot of a spread component offers to users. The constants are ordered by the attention that they need. */
public enum SlotState {
    /** The slot's copy has a fault, or has lost all of its ready pods. */
    Failing,
    /** No cluster can take the slot. */
    Pending,
    /** The slot's cluster does not report. Its pods may serve on. */
    Offline,
    /** The slot's copy has no ready pod yet, and nothing is wrong. */
    Starting,
    /** The slot is not wanted any more, and its copy is being removed. */
    Leaving,
    Serving
}
