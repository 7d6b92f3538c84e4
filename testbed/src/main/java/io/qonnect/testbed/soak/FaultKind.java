package io.qonnect.testbed.soak;

/** The kinds of processes that a soak test kills and pauses. */
public enum FaultKind {
    /** The leading replica. */
    lead,
    streams,
    agent,
    broker,
    /** A whole member cluster except its agent. A pause stops only the cluster's API server. */
    cluster,
    /**
     * The Kafka producer that publishes specs. Operations that have no response when the producer is killed keep an
     * unknown outcome.
     */
    publisher
}
