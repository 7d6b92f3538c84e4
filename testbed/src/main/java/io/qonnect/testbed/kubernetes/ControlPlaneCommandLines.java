package io.qonnect.testbed.kubernetes;

import io.qonnect.testbed.kubernetes.Credentials.User;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Builds the command lines of one cluster's control plane and fake kubelets.
 *
 * @param index number of the cluster, which selects its Service and pod CIDRs; the CIDRs repeat after 120 clusters
 * @param port port of the API server
 * @param kubeletPort port of the fake kubelets
 */
record ControlPlaneCommandLines(
        String name,
        int index,
        int port,
        int kubeletPort,
        String etcdEndpoint,
        Path folder,
        Credentials credentials,
        ExternalToolProvider.Kubernetes binaries,
        KubeOptions options) {
    private static final int RANGES = 120;

    /**
     * Limits a Go process to one thread. With more threads, each wake-up makes idle threads look for work, which costs
     * 50 % more CPU time when idle.
     */
    private static final Map<String, String> ONE_THREAD = Map.of("GOMAXPROCS", "1");

    /** Limits a Go process to one thread and makes it collect garbage less often, which trades memory for CPU time. */
    private static final Map<String, String> FEWER_COLLECTIONS = Map.of("GOMAXPROCS", "1", "GOGC", "400");

    /**
     * Makes the scheduler try a waiting pod again within a minute instead of five. On a busy machine, the scheduler of
     * Kubernetes 1.34 can miss that the pod's claim was bound: https://github.com/kubernetes/kubernetes/issues/93552.
     */
    private static final String EARLY_RETRY = "--pod-max-in-unschedulable-pods-duration=30s";

    String apiUrl() {
        return "https://127.0.0.1:" + port;
    }

    /** Returns the certificate that the API server creates at its first start; the file includes the CA certificate. */
    Path certificate() {
        return folder.resolve("cert").resolve("apiserver.crt");
    }

    Path auditLog() {
        return folder.resolve("audit.log");
    }

    Path auditPolicy() {
        return folder.resolve("audit-policy.yaml");
    }

    Path stages() {
        return folder.resolve("stages.yaml");
    }

    ChildProcessSpec apiServer() {
        List<String> command = new ArrayList<>(List.of(
                binaries.apiServer().toString(),
                "--etcd-servers=" + etcdEndpoint,
                "--etcd-prefix=/" + name,
                "--secure-port=" + port,
                "--bind-address=127.0.0.1",
                "--cert-dir=" + folder.resolve("cert"),
                "--service-account-issuer=https://kubernetes.default.svc",
                "--service-account-key-file=" + credentials.serviceAccountPublicKey(),
                "--service-account-signing-key-file=" + credentials.serviceAccountKey(),
                "--token-auth-file=" + credentials.tokenFile(),
                "--authorization-mode=RBAC",
                "--service-cluster-ip-range=10." + (1 + index % RANGES) + ".0.0/16",
                "--allow-privileged=true",
                "--endpoint-reconciler-type=none",
                "--profiling=false"));
        if (options.audit()) {
            command.addAll(List.of("--audit-policy-file=" + auditPolicy(), "--audit-log-path=" + auditLog()));
        }
        return spec("apiserver", command, FEWER_COLLECTIONS);
    }

    ChildProcessSpec controllerManager() {
        return lowPriority(
                "controller-manager",
                List.of(
                        binaries.controllerManager().toString(),
                        "--kubeconfig=" + credentials.kubeconfig(User.CONTROLLER_MANAGER),
                        "--service-account-private-key-file=" + credentials.serviceAccountKey(),
                        "--leader-elect=false",
                        "--secure-port=0",
                        "--profiling=false",
                        "--kube-api-qps=200",
                        "--kube-api-burst=400"));
    }

    ChildProcessSpec scheduler() {
        return lowPriority(
                "scheduler",
                List.of(
                        binaries.scheduler().toString(),
                        "--kubeconfig=" + credentials.kubeconfig(User.SCHEDULER),
                        EARLY_RETRY,
                        "--leader-elect=false",
                        "--secure-port=0",
                        "--profiling=false",
                        "--kube-api-qps=200",
                        "--kube-api-burst=400"));
    }

    ChildProcessSpec kubelets() {
        return lowPriority(
                "kwok",
                List.of(
                        binaries.kwok().toString(),
                        "--kubeconfig=" + credentials.kubeconfig(User.KUBELETS),
                        "--config=" + stages(),
                        "--manage-all-nodes=true",
                        "--node-lease-duration-seconds=8",
                        "--cidr=10." + (1 + RANGES + index % RANGES) + ".0.0/16",
                        "--server-address=127.0.0.1:" + kubeletPort));
    }

    /**
     * Returns the specification of a process with the lowest CPU priority. The low priority imitates production, where
     * a member cluster's controllers, scheduler and kubelets take no CPU time from QONNECT's processes.
     */
    private ChildProcessSpec lowPriority(String what, List<String> command) {
        List<String> nice = new ArrayList<>(List.of("nice", "-n", "19"));
        nice.addAll(command);
        return spec(what, List.copyOf(nice), ONE_THREAD);
    }

    private ChildProcessSpec spec(String what, List<String> command, Map<String, String> environment) {
        return new ChildProcessSpec(
                name + "-" + what, command, environment, folder.resolve(what + ".log"), options.detached());
    }
}
