package io.qonnect.testbed.real;

import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import java.nio.file.Path;

/** Configuration of CoreDNS. */
final class CoreDnsConfig {
    /** Name of the user with which CoreDNS reads from the API server. */
    static final String USER = "system:coredns";

    private static final ApiResource ROLES = new ApiResource("rbac.authorization.k8s.io/v1", "clusterroles");
    private static final ApiResource BINDINGS = new ApiResource("rbac.authorization.k8s.io/v1", "clusterrolebindings");

    private CoreDnsConfig() {}

    /**
     * Returns the configuration of a cluster's DNS server, which also resolves the Services of other clusters.
     *
     * @param hosts hosts file with those Services
     */
    static String ofCluster(String cluster, String address, Path kubeconfig, Path hosts) {
        return server(address, hosts, """
                kubernetes cluster.local in-addr.arpa {
                    kubeconfig %s %s
                    ttl 1
                }
            """.formatted(kubeconfig, cluster));
    }

    /** Returns the Corefile of the DNS server for clients outside the clusters. It serves only the hosts file. */
    static String ofCore(String address, Path hosts) {
        return server(address, hosts, "");
    }

    private static String server(String address, Path hosts, String more) {
        return """
            .:53 {
                bind %s
                errors
                hosts %s clusterset.local {
                    ttl 1
                    reload 200ms
                    no_reverse
                }
            %s}
            """.formatted(address, hosts, more);
    }

    /** Grants CoreDNS read access to the objects it needs. */
    static void allow(ClusterApiClient view) {
        InitialObjectCreator.create(view, ROLES, ConfigFiles.json("""
            {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole", "metadata": {"name": "system:coredns"}, "rules": [
              {"apiGroups": [""], "resources": ["endpoints", "services", "pods", "namespaces"], "verbs": ["list", "watch"]},
              {"apiGroups": ["discovery.k8s.io"], "resources": ["endpointslices"], "verbs": ["list", "watch"]}]}
            """));
        InitialObjectCreator.create(view, BINDINGS, ConfigFiles.json("""
            {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRoleBinding", "metadata": {"name": "system:coredns"},
             "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "system:coredns"},
             "subjects": [{"apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": "system:coredns"}]}
            """));
    }
}
