package io.qonnect.kb.decision;

import io.qonnect.kb.event.EventReasons;

/**
 * The reasons for which a component waits although a cluster may fit, the most important first. Records store the codes, beside those of
 * rejected clusters and those that only other releases know.
 */
public enum PendingReason {
    /** The component has sealed Secrets, and the lead lacks the key that opens them. */
    KEY_MISSING(EventReasons.KEY_MISSING),
    /** The component has Secrets, and what is declared of the cluster that has or claims it does not allow them there. */
    SECRETS_WITHHELD(EventReasons.SECRETS_WITHHELD),
    /** The component must never run twice, and may still run in an unreachable cluster. */
    FENCE_AWAITED(EventReasons.FENCE_AWAITED),
    /**
     * The component stays in the cluster that has its data or results, although it should move or cannot
     * run in that cluster.
     */
    DATA_KEPT(EventReasons.DATA_KEPT),
    /** The component should move with its data, and the last attempt has failed. */
    DATA_MOVE_FAILED(EventReasons.DATA_MOVE_FAILED),
    /** The component should move, and waits until its application is unpaused. */
    PAUSED("Paused"),
    /** The component should move, and waits because a new copy would lack something that is in force. */
    IN_FORCE("InForce"),
    /** The component should move, and waits until its Job has finished. */
    JOB_RUNS("JobRuns"),
    /** The component failed on several clusters and is not retried. */
    REPEATEDLY_FAILED("RepeatedlyFailed"),
    /** The component is stopped while its data moves. */
    DATA_MOVING(EventReasons.DATA_MOVING),
    /** The component runs, and moves with its data when its cluster has sent that of another component. */
    DATA_QUEUED("DataQueued"),
    /** Further copies wait until leads of earlier releases have learnt that they must not lead. */
    SPREAD_AWAITED("SpreadAwaited");

    private final String code;

    PendingReason(String code) {
        this.code = code;
    }

    /** Returns the code as written in records. */
    public String code() {
        return code;
    }
}
