package io.qonnect.testbed.simulation;

/** The invariants that every run checks; docs/verification.md lists them. */
public enum Invariant {
    /**
     * The lead knew all earlier effective decisions when it took an effective one; epochs never decrease in log order.
     */
    S1,
    /** No acknowledged wish is lost: generations never decrease, and a trimmed log folds to the same state. */
    S2,
    /** Replaying any topic changes nothing. */
    S3,
    /** An agent never acts on a command below the stamp it has already acted on for that component. */
    S4,
    /** Nothing is deleted that the system did not create, without a recorded cause, or because data is missing. */
    S5,
    /**
     * An old copy is retired only after the new one has been healthy for a while. No copy is given up because its image
     * is still being pulled.
     */
    S6,
    /** An exclusive component never runs twice. */
    S7,
    /** A decision cites the newest score sheet of its own wish. */
    S8,
    /** Leads that read the same records in another order decide the same. */
    S9,
    /**
     * A cluster that is cut off keeps its workloads running. When it returns, it converges without deleting a wanted
     * object.
     */
    S10,
    /** After any finite sequence of faults the system converges. */
    Liveness,
    /** Data is deleted only with its component, and a component never moves away from its data. */
    Data,
    /** A cluster counts as lost only because of its own silence. No new copy is placed on a silent cluster. */
    Silence,
    /** Within a generation, a component moves to a better cluster only for a sufficient gain and after its cooldown. */
    Choosing,
    /** An outlier is never scored, and a silent or swinging source moves nothing to a worse cluster. */
    Steady,
    /** An object that every version lists is never deleted because it changed its component. */
    Handover,
    /** In a planned move, no run of a CronJob is doubled, skipped or cut short. */
    Once,
    /** A move ends only when the new way carries calls. An agent's silence never takes away the only endpoints. */
    Calls
}
