package io.qonnect.testbed.simulation;

/** The invariants that every run checks; docs/verification.md lists them. */
public enum Invariant {
    /**
     * When a lead makes an effective decision, the lead knows all earlier effective decisions. Epochs never decrease in
     * log order.
     */
    S1,
    /**
     * No acknowledged application version is lost: generations never decrease, and replaying a trimmed log gives the
     * same state as replaying the whole log.
     */
    S2,
    /** Replaying any topic changes nothing. */
    S3,
    /**
     * An agent never acts on a command that has a lower decision stamp than a command it has already acted on for the
     * same component.
     */
    S4,
    /**
     * An object is deleted only if QONNECT created the object and a cause for the deletion is recorded. Missing
     * information is never a cause.
     */
    S5,
    /**
     * An old copy is retired only after the new one has been healthy for a while. No copy is given up because its image
     * is still being pulled.
     */
    S6,
    /** An exclusive component never runs twice. */
    S7,
    /** A decision uses the newest cluster scores that were computed for its version of the application. */
    S8,
    /** Leads that read the same records in a different order make the same decisions. */
    S9,
    /**
     * A cluster that is cut off keeps its workloads running. After reconnecting, the cluster converges without deleting
     * an object that is still wanted.
     */
    S10,
    /** After any finite sequence of faults the system converges. */
    Liveness,
    /** Data is deleted only with its component, and a component never moves away from its data. */
    Data,
    /**
     * A cluster counts as lost only because that cluster itself stopped sending heartbeats. No new copy is placed on a
     * silent cluster.
     */
    Silence,
    /**
     * While its spec is unchanged, a component moves to a better-scoring cluster only for a sufficient gain and after
     * its cooldown.
     */
    Choosing,
    /**
     * An outlier never enters a score. A source of readings that is silent or oscillates never causes a move to a worse
     * cluster.
     */
    Steady,
    /**
     * An object that every version of an application lists is never deleted just because the object was handed over to
     * another component.
     */
    Handover,
    /** In a planned move, no run of a CronJob is duplicated, skipped or aborted. */
    Once,
    /**
     * A move ends only when calls work over the new routes. An agent's silence never removes the only endpoints of a
     * Service.
     */
    Calls
}
