package io.qonnect.connections.etcd;

/**
 * The etcd keys by which the replicas of the lead, the process that places components, elect their leader. Each key
 * contains the installation's name ({@code systemId}), so that installations can share an etcd.
 */
public final class LeaderElectionKeys {
    private LeaderElectionKeys() {}

    /**
     * Returns the key that the current leader holds under its etcd lease. The key's create revision determines the
     * epoch, the number of this leader's term.
     */
    public static String leader(String systemId) {
        return of(systemId) + "leader";
    }

    /**
     * Returns the key of a number that is added to the create revision of the {@link #leader} key to get the leader
     * epoch. A new etcd restarts its revisions, and this number keeps the epochs rising. A missing key means 0.
     */
    public static String base(String systemId) {
        return of(systemId) + "base";
    }

    /**
     * Returns the key prefix of the standby replicas. Each key ends with a replica's name, and its value is that
     * replica's version. Only {@code qonnect doctor} reads these keys.
     */
    public static String standbys(String systemId) {
        return of(systemId) + "standbys/";
    }

    private static String of(String systemId) {
        return "/qonnect/" + systemId + "/";
    }
}
