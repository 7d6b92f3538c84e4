package io.qonnect.planner.connectivity.values;

import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import org.jspecify.annotations.Nullable;

/** Chooses the host that replaces {@code ${target.host}}. Pods restart when that host changes. */
public final class PlaceholderHostResolver {
    private static final String CLUSTER_SET = ".clusterset.local";

    private PlaceholderHostResolver() {}

    /**
     * Returns the host for a Service: its local name if the caller is in the same cluster, else the gateway of its
     * cluster, else its name in the Multi-Cluster Services API.
     *
     * @param to cluster of the Service; null = the Service runs nowhere yet
     */
    public static String host(String namespace, String service, ClusterNetwork from, @Nullable ClusterNetwork to) {
        // a pod's resolver adds the domain of the cluster
        String local = service + "." + namespace + ".svc";
        if (to != null && to.cluster().equals(from.cluster())) {
            return local;
        }
        String gateway = to == null ? null : to.gateway();
        return gateway == null ? local + CLUSTER_SET : gateway;
    }

    /** Whether a host resolves to the Service in all clusters that have it, rather than in a single cluster. */
    public static boolean isClusterSetHost(String host) {
        return host.endsWith(CLUSTER_SET);
    }
}
