package io.qonnect.testbed.real;

import io.qonnect.testbed.access.CertificateAuthority.Identity;
import io.qonnect.testbed.kubernetes.Credentials;
import io.qonnect.testbed.kubernetes.Credentials.User;
import io.qonnect.testbed.process.ChildProcessSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Builds the command lines of one cluster's control plane, which runs on its own machine. */
record RealControlPlaneCommandLines(
        String cluster,
        Path folder,
        SimulatedMachine machine,
        ClusterAddresses addresses,
        Credentials credentials,
        KubernetesClientCertificates identities,
        KubernetesBinaries programs) {
    private static final int PORT = 6443;

    /**
     * Limits a Go program to one thread. With more threads, each wake-up makes the idle threads search for work, which
     * costs CPU time.
     */
    private static final Map<String, String> ONE_THREAD = Map.of("GOMAXPROCS", "1");

    /** Limits a Go program to one thread and makes it collect garbage less often, which trades memory for CPU time. */
    private static final Map<String, String> FEWER_COLLECTIONS = Map.of("GOMAXPROCS", "1", "GOGC", "400");

    private static final String ETCD = "http://127.0.0.1:2379";
    private static final String ETCD_PEER = "http://127.0.0.1:2380";

    static String apiUrl(ClusterAddresses addresses) {
        return "https://" + addresses.control() + ":" + PORT;
    }

    /** Returns the certificate that the API server creates at its first start; the file includes the CA certificate. */
    static Path certificate(Path folder) {
        return folder.resolve("cert").resolve("apiserver.crt");
    }

    ChildProcessSpec etcd() {
        return spec(
                "etcd",
                List.of(
                        programs.etcd().toString(),
                        "--data-dir=" + folder.resolve("etcd"),
                        "--listen-client-urls=" + ETCD,
                        "--advertise-client-urls=" + ETCD,
                        "--listen-peer-urls=" + ETCD_PEER,
                        "--initial-advertise-peer-urls=" + ETCD_PEER,
                        "--initial-cluster=default=" + ETCD_PEER,
                        "--unsafe-no-fsync",
                        "--log-level=warn"),
                ONE_THREAD);
    }

    ChildProcessSpec apiServer() {
        Identity client = identities.apiServer();
        return spec(
                "apiserver",
                List.of(
                        programs.apiServer().toString(),
                        "--etcd-servers=" + ETCD,
                        "--secure-port=" + PORT,
                        "--bind-address=" + addresses.control(),
                        "--cert-dir=" + folder.resolve("cert"),
                        "--client-ca-file=" + identities.authority(),
                        "--token-auth-file=" + credentials.tokenFile(),
                        "--kubelet-client-certificate=" + client.certificate(),
                        "--kubelet-client-key=" + client.key(),
                        "--kubelet-preferred-address-types=InternalIP",
                        "--service-account-issuer=https://kubernetes.default.svc",
                        "--service-account-key-file=" + credentials.serviceAccountPublicKey(),
                        "--service-account-signing-key-file=" + credentials.serviceAccountKey(),
                        "--service-cluster-ip-range=" + addresses.services(),
                        "--authorization-mode=Node,RBAC",
                        "--enable-admission-plugins=NodeRestriction",
                        "--allow-privileged=true",
                        "--profiling=false"),
                FEWER_COLLECTIONS);
    }

    ChildProcessSpec controllerManager() {
        return client(
                "controller-manager",
                programs.controllerManager(),
                User.CONTROLLER_MANAGER,
                "--use-service-account-credentials",
                "--service-account-private-key-file=" + credentials.serviceAccountKey(),
                "--root-ca-file=" + certificate(folder));
    }

    ChildProcessSpec scheduler() {
        return client("scheduler", programs.scheduler(), User.SCHEDULER);
    }

    private ChildProcessSpec client(String name, Path program, User user, String... more) {
        List<String> command = new ArrayList<>(List.of(
                program.toString(),
                "--kubeconfig=" + credentials.kubeconfig(user),
                "--leader-elect=false",
                "--secure-port=0",
                "--profiling=false"));
        command.addAll(List.of(more));
        return spec(name, command, ONE_THREAD);
    }

    /**
     * Returns the command line of CoreDNS for the cluster's pods.
     *
     * @param hosts hosts file with the Services of all clusters
     */
    ChildProcessSpec dns(Path hosts) {
        Path configuration = folder.resolve("Corefile");
        ConfigFiles.write(
                configuration, CoreDnsConfig.ofCluster(cluster, addresses.control(), identities.dns(), hosts));
        return spec("dns", List.of(programs.dns().toString(), "-conf", configuration.toString()), ONE_THREAD);
    }

    private ChildProcessSpec spec(String what, List<String> command, Map<String, String> environment) {
        return machine.inside(
                new ChildProcessSpec(cluster + "-" + what, command, environment, folder.resolve(what + ".log"), false));
    }
}
