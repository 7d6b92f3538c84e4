package io.qonnect.testbed.bench.proc;

/** The categories into which a federation's processes are grouped when their CPU time is summed. */
public enum ProcessCategory {
    /** QONNECT itself: leads, Streams instances and agents. */
    qonnect,
    kafka,
    /** The leads' etcd. */
    etcd,
    /** The member clusters: control planes with their etcd, or the simulation. */
    members,
    /** The measurement itself. */
    bench;

    /** Returns the category of the process with the given name. */
    public static ProcessCategory of(String part) {
        if (part.startsWith("lead-") || part.startsWith("streams-") || part.startsWith("agent-")) {
            return qonnect;
        }
        if (part.matches("broker(-[0-9]+)?")) {
            return kafka;
        }
        return part.matches("etcd(-[0-9]+)?") ? etcd : members;
    }
}
