package io.qonnect.testbed.simulation.faults;

/**
 * Faults that are injected in the first phase of a run. The seed disables about half of the kinds and determines the
 * rates of the others.
 */
public enum Fault {
    /** A cluster is cut off in both directions for 0.2 to 6 s. */
    ClusterCut(2, true),
    /**
     * A cluster is cut off in both directions for 5 to 30 s, beginning just before an application is published. Often
     * the cluster can send reports again before it can receive commands.
     */
    ClusterCutForLong(0.7, true),
    /** The reports of a cluster do not arrive for 0.2 to 20 s, though the cluster still receives commands. */
    ClusterMuted(0.5, true),
    /** An agent restarts and reads its whole topic again. */
    AgentRestarted(1, true),
    /** etcd loses the lease of the leading replica. */
    LeaseDropped(1, true),
    /** A random lead replica is paused for 0.1 to 6 s. */
    LeadPaused(1, true),
    /** The leading replica is paused for 1 to 5 s. */
    LeaderPaused(1, true),
    /** A random lead replica is killed and restarts with empty memory. */
    LeadKilled(1, true),
    /** An append of a decision has an unknown outcome. In half of the cases the record is in the log. */
    AppendUnknown(0.003, false),
    /** An append of a decision takes 0.1 to 4 s. */
    AppendSlow(0.02, false),
    /** Sending a command or placement fails, and the lead gets the error. */
    CarryFailed(0.02, false),
    /** A command or placement arrives 0.5 to 5 s late, even if another replica leads by then. */
    CarryLate(0.01, false),
    /** A command or placement arrives twice. */
    CarryTwice(0.03, false),
    /** A request to delete old records of the decision log has an unknown outcome. */
    TrimUnknown(0.2, false),
    /** A report arrives twice. */
    ReportTwice(0.03, false),
    /** A lease renewal is not sent. */
    RenewalUnsent(0.05, false),
    /** A roll-out fails. */
    RolloutFails(0.08, false),
    /** Available pods crash up to 3 s after they became available. Half of these crashes are permanent. */
    PodsCrash(0.15, false),
    /** An image pull takes 1 to 8 s, which can exceed the start deadline of a copy. */
    PullSlow(0.05, false),
    /** The node of a cluster is not ready for 0.2 to 6 s, so the cluster is not scored as a candidate. */
    NodeNotReady(1, true),
    /** The power, price and bandwidth readings of a cluster change. */
    ReadingsDrift(2, true),
    /** An operator cordons a cluster for 0.5 to 10 s. */
    ClusterCordoned(0.7, true),
    /** An operator drains a cluster and uncordons it after 0.5 to 15 s. */
    ClusterDrained(0.7, true),
    /** A Kafka Streams task restarts and reads again from its last commit. */
    StreamsRestarted(0.7, true),
    /** A cluster profile or a score sheet arrives 0.1 to 5 s late, so newer records overtake it. */
    PublishedLate(0.05, false),
    /** A decision is in the log twice. */
    AppendTwice(0.005, false),
    /** etcd is restored from a recent backup: the lease is gone, and an epoch may be granted twice. */
    EtcdRestored(0.5, true),
    /**
     * {@link ForeignRecordWriter} appends a record that no current lead wrote to the decision log, or begins a second
     * term with the same epoch as a lead's term.
     */
    StrayRecord(0.5, true),
    /** An agent reads no new commands for 0.5 to 6 s, though its reports arrive. */
    AgentDeaf(0.7, true),
    /** The watchdog of a connected cluster is down for up to 3.5 s, and its successor starts with empty memory. */
    WatchdogRestarted(0.3, true),
    /** The API write with which an agent starts an exclusive component arrives 0.5 to 20 s late. */
    WriteLate(0.1, false),
    /** A cluster applies no cross-cluster Service routes for 0.5 to 8 s, though its agent still executes commands. */
    LinksRefused(1.5, true),
    /** Services that a cluster newly exports have no endpoints for 0.5 to 8 s. */
    ExportsLate(1.5, true),
    /**
     * The meter of a cluster sends no readings for 1 to 15 s. Readings use a clock that runs 60 times as fast, so the
     * gap is 1 to 15 minutes on that clock.
     */
    SourceSilent(2, true),
    /** One measurement is ten times higher or lower than any correct measurement. */
    Outlier(2, true),
    /** The readings of a cluster go from the lowest value to the highest and back for 1 to 10 s. */
    ValueSwings(2, true);

    private final double maxRate;
    private final boolean randomlyTimed;

    Fault(double maxRate, boolean randomlyTimed) {
        this.maxRate = maxRate;
        this.randomlyTimed = randomlyTimed;
    }

    /**
     * Returns the upper limit of this fault's rate. For a randomly timed fault, the rate is a relative weight. For any
     * other fault, the rate is a probability per operation.
     */
    public double maxRate() {
        return maxRate;
    }

    /**
     * Whether {@link FaultInjector} injects the fault at random times. The other faults occur with a probability per
     * operation.
     */
    boolean randomlyTimed() {
        return randomlyTimed;
    }
}
