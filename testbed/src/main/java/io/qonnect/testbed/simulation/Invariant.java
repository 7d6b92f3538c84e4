package io.qonnect.testbed.simulation;

/** The invariants that every run checks; docs/development/verification.md lists them. */
public enum Invariant {
    /**
     * A lead's decision takes effect only if the lead knew all decisions that took effect before it. The leader epochs
     * of these decisions never decrease in log order.
     */
    S1,
    /**
     * No acknowledged wish is lost: generations never decrease, and replaying a trimmed log gives the same state as
     * replaying the whole log.
     */
    S2,
    /** Replaying any topic changes nothing. */
    S3,
    /** Once an agent has executed a command for a component, it never executes a command from an older decision. */
    S4,
    /**
     * An object is deleted only if QONNECT created it and the cause of the deletion is recorded. The mere absence of a
     * record never causes a deletion.
     */
    S5,
    /**
     * A moving component is removed from its old cluster only after it has been healthy in the new cluster for a while.
     * A slow image pull never counts as a failed start.
     */
    S6,
    /** A component with {@code fencing: Strict} never runs in two clusters at once. */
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
     * Faulty metrics do not affect placement. An outlier never enters a cluster's score. A metric that stops arriving
     * or oscillates never moves a component to a worse cluster.
     */
    Steady,
    /**
     * A Kubernetes object is not deleted just because a new version of the application lists it under another
     * component.
     */
    Handover,
    /** In a planned move, no Job and no run of a CronJob is duplicated, skipped or aborted. */
    Once,
    /** A component stays with every claim that it uses, whoever lists or creates the claim. */
    Pinned,
    /** An object that a new version drops stays while a serving pod uses it, or while its successor does not serve. */
    Pruning,
    /**
     * No planned move starts while an application is paused, or while the move would drop something that is in force.
     */
    Held,
    /** A short gap in a report, or a short failure of readiness, ends no wait. */
    Blip,
    /**
     * Calls between components keep working. A move ends only when calls work over the new routes. A Service does not
     * lose its only endpoints just because the agent of their cluster stops reporting.
     */
    Calls,
    /** A cluster's value for a component is what the component adds there. It does not depend on whether the component runs there. */
    OwnLoad,
    /** A component moves for a better value only if its true value gets better, and passes over no clear and lasting gain. */
    Gain,
    /** A cluster gets no Secret outside the declaration of its component, whatever it reports. */
    Secrets,
    /** After a restore, a copy with Secrets outside its declaration is neither stopped nor replaced before its user answers. */
    Undeclared,
    /** A revoked cluster gets no command and keeps no copy in use, and every Secret is on record before it is sent. */
    Revoked,
    /** The numbered slots of a component share no cluster, and no value of the label that {@code across} names. */
    Apart,
    /** No voluntary step lowers the number of slots that serve, and only one slot at a time moves for gain. */
    Count,
    /** The copy at a site stops only for a drain, a declared label or a wish: never for its nodes, silence, a restore or a new lead. */
    Site,
    /** A version passes no wave before it has soaked, removes sites only with its waves, and going back to the baseline deletes no claim. */
    Waves,
    /** Calls to a spread component are never left without endpoints while one of its copies answers. */
    Switch,
    /** A component does not stay down while some cluster could start it at once, unless that cluster has lately found no node for it. */
    Soonest,
    /** A component does not stay down while pods of a lower priority hold the room that it needs. */
    Priority,
    /** No pod of a component with {@code data} starts on empty, stale or half-restored claims. */
    Permit,
    /** A move with data overwrites or deletes nothing that no snapshot has had. */
    Expendable,
    /** A component with {@code data} never has running pods in two clusters. */
    OneWriter,
    /** The claims that serve have every acknowledged write, also those of ordinals that are scaled down. */
    Acknowledged,
    /** A Job with a deadline starts in time while a lead runs and a cluster has room. */
    StartsInTime,
    /** A Job with a deadline runs once for each run that was asked for. */
    RunsOnce
}
