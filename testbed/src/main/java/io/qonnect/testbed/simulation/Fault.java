package io.qonnect.testbed.simulation;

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
    /** The lead gets an error when it writes a decision to Kafka. In half of the cases the record is written anyway. */
    AppendUnknown(0.003, false),
    /** An append of a decision takes 0.1 to 4 s. */
    AppendSlow(0.02, false),
    /** The lead gets an error when it writes to a cluster's command topic or to the {@code placements} topic. */
    CarryFailed(0.02, false),
    /**
     * A record for a command topic or the {@code placements} topic arrives 0.5 to 5 s late, even if another replica
     * leads by then.
     */
    CarryLate(0.01, false),
    /** A record is written twice to a command topic or to the {@code placements} topic. */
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
    /** An image pull takes 1 to 8 s, which can exceed the time that the lead allows a component for starting. */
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
    /** An output record of a Kafka Streams task arrives 0.1 to 5 s late, so newer records overtake it. */
    PublishedLate(0.05, false),
    /** A decision is in the log twice. */
    AppendTwice(0.005, false),
    /** etcd is restored from a recent backup: the lease is gone, and an epoch may be granted twice. */
    EtcdRestored(0.5, true),
    /** The decision log gets a record that none of the lead replicas wrote; see {@code ForeignRecordWriter}. */
    StrayRecord(0.5, true),
    /** An agent reads no new commands for 0.5 to 6 s, though its reports arrive. */
    AgentDeaf(0.7, true),
    /** The watchdog of a connected cluster is down for up to 3.5 s, and its successor starts with empty memory. */
    WatchdogRestarted(0.3, true),
    /** An agent's API request to create or start a component with {@code fencing: Strict} arrives 0.5 to 20 s late. */
    WriteLate(0.1, false),
    /** A cluster applies no cross-cluster Service routes for 0.5 to 8 s, though its agent still executes commands. */
    LinksRefused(1.5, true),
    /** Services that a cluster newly exports have no endpoints for 0.5 to 8 s. */
    ExportsLate(1.5, true),
    /**
     * A cluster's water usage metric is not published for 1 to 15 s. Metrics use a clock that runs 60 times as fast, so
     * the code under test sees a gap of 1 to 15 minutes.
     */
    SourceSilent(2, true),
    /** One measurement is ten times higher or lower than any correct measurement. */
    Outlier(2, true),
    /** A cluster's water usage metric alternates between its lowest and its highest value for 1 to 10 s. */
    ValueSwings(2, true),
    /** For 10 to 100 ms, the report of a copy lacks its Jobs' runs and completion, its claims and its notes. */
    ReportGap(0.9, false),
    /** The pods of an available copy are not ready for 50 to 300 ms, mostly while its successor starts. */
    ReadinessBlip(0.6, false);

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
     * Whether {@code FaultInjector} injects the fault at random times. The other faults occur with a probability per
     * operation.
     */
    public boolean randomlyTimed() {
        return randomlyTimed;
    }
}
