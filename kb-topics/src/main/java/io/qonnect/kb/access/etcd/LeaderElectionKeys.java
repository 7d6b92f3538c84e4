package io.qonnect.kb.access.etcd;

/** The etcd keys of an installation, derived from its system id. Leads write them; the command line reads them. */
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
     * Returns the key of the epoch base, a number that is added to create revisions so that epochs (the numbers of
     * leader terms) keep rising when etcd is replaced. A missing key means 0.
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
