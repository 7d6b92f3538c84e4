package io.qonnect.kb.access.etcd;

/** The etcd keys of an installation, derived from its system id. Leads write them; the command line reads them. */
public final class LeaseKeys {
    private LeaseKeys() {}

    /** Key that the lead holds, bound to its lease. Its create revision determines the epoch. */
    public static String leader(String systemId) {
        return of(systemId) + "leader";
    }

    /**
     * Key of the number that is added to create revisions, so that epochs keep rising when etcd is replaced; absent =
     * 0.
     */
    public static String base(String systemId) {
        return of(systemId) + "base";
    }

    /**
     * Prefix of the keys of the replicas that do not lead. The name of a replica follows, and the value is its version.
     * Only {@code doctor} reads them.
     */
    public static String standbys(String systemId) {
        return of(systemId) + "standbys/";
    }

    private static String of(String systemId) {
        return "/qonnect/" + systemId + "/";
    }
}
