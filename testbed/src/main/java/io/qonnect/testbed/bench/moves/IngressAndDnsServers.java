package io.qonnect.testbed.bench.moves;

import io.qonnect.kb.application.EntrySpec;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.process.PortAllocator;
import io.qonnect.testbed.process.ReadinessWaiter;
import io.qonnect.testbed.real.KubernetesBinaries;
import io.qonnect.testbed.traffic.TrafficGenerator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs the servers that route users' requests to an Ingress. With the policy {@code Stays}, the Ingress remains in the
 * first cluster, and only that cluster gets Traefik as its ingress controller.
 *
 * <p>With the policy {@code Follows}, the Ingress moves with its component. Each cluster then gets Traefik on its own
 * loopback address, and an external-dns that writes to the etcd of a shared CoreDNS.
 */
final class IngressAndDnsServers implements AutoCloseable {
    private static final String HOST = "store.moves.test";
    private static final String ZONE = "moves.test";
    private static final String PAGE = "/stock.txt";

    /** The time-to-live that the application's Ingress asks for. */
    private static final Duration TTL = Duration.ofSeconds(5);

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Map<String, String> SOURCES = Map.of(
            "traefik", "micromamba install -p ~/.cache/qonnect/conda -c conda-forge traefik",
            "external-dns", "GOBIN=~/.cache/qonnect/conda/bin go install sigs.k8s.io/external-dns@v0.20.0");

    private final List<ChildProcess> processes = new ArrayList<>();
    private final int port = PortAllocator.free();
    private final int dnsPort = PortAllocator.free();
    private final EntrySpec.Policy policy;
    private final String namespace;
    private final Path folder;

    /**
     * Creates the servers without starting them.
     *
     * @param folder folder for logs and configuration
     */
    IngressAndDnsServers(EntrySpec.Policy policy, String namespace, Path folder) {
        this.policy = policy;
        this.namespace = namespace;
        this.folder = folder;
    }

    /** Fails with instructions if a program is not installed. */
    static void checkInstalled(EntrySpec.Policy policy) {
        program("traefik");
        if (policy == EntrySpec.Policy.Follows) {
            program("external-dns");
        }
    }

    /**
     * Starts the servers.
     *
     * @param kubeconfigs kubeconfigs of the clusters; with the policy {@code Stays}, the users' entry point is in the
     *     first cluster
     */
    void start(List<Path> kubeconfigs) {
        if (policy == EntrySpec.Policy.Stays) {
            startTraefik(0, kubeconfigs.get(0));
            return;
        }
        String etcd = startDns();
        for (int cluster = 0; cluster < kubeconfigs.size(); cluster++) {
            startTraefik(cluster, kubeconfigs.get(cluster));
            startExternalDns(cluster, kubeconfigs.get(cluster), etcd);
        }
    }

    /**
     * Starts sending user requests. If the Ingress stays in the first cluster, they go to that cluster's address. If it
     * moves with its component, they go to its DNS name.
     */
    TrafficGenerator users(int perSecond) {
        return policy == EntrySpec.Policy.Stays
                ? TrafficGenerator.at(address(0), HOST, port, PAGE, perSecond)
                : TrafficGenerator.withDnsCache("127.0.0.1:" + dnsPort, TTL, HOST, port, PAGE, perSecond);
    }

    private static String address(int cluster) {
        return "127.0.0." + (10 + cluster);
    }

    private void startTraefik(int cluster, Path kubeconfig) {
        ChildProcess traefik = start(
                "traefik",
                cluster,
                Map.of("KUBECONFIG", kubeconfig.toString()),
                "--global.checknewversion=false",
                "--global.sendanonymoususage=false",
                "--entrypoints.web.address=" + address(cluster) + ":" + port,
                "--providers.kubernetesingress.namespaces=" + namespace,
                "--providers.kubernetesingress.ingressendpoint.ip=" + address(cluster));
        ReadinessWaiter.await(traefik, TIMEOUT, () -> PortAllocator.isListening(address(cluster), port));
    }

    /** Starts CoreDNS with the etcd that holds its records, and returns the URL of that etcd. */
    private String startDns() {
        int etcdPort = PortAllocator.free();
        String url = "http://127.0.0.1:" + etcdPort;
        String peer = "http://127.0.0.1:" + PortAllocator.free();
        ChildProcess etcd = start(
                "etcd",
                0,
                Map.of(),
                "--data-dir=" + folder.resolve("etcd"),
                "--listen-client-urls=" + url,
                "--advertise-client-urls=" + url,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=default=" + peer,
                "--unsafe-no-fsync");
        ReadinessWaiter.await(etcd, TIMEOUT, () -> PortAllocator.isListening(etcdPort));
        Path corefile = folder.resolve("Corefile");
        try {
            Files.writeString(corefile, """
                %s:%d {
                    bind 127.0.0.1
                    etcd {
                        endpoint %s
                    }
                }
                """.formatted(ZONE, dnsPort, url));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        ReadinessWaiter.await(
                start("coredns", 0, Map.of(), "-conf", corefile.toString()),
                TIMEOUT,
                () -> PortAllocator.isListening(dnsPort));
        return url;
    }

    /**
     * Starts external-dns for a cluster. All instances share one owner id and never delete records, so that the DNS
     * name switches to a new address without a gap.
     */
    private void startExternalDns(int cluster, Path kubeconfig, String etcd) {
        int metrics = PortAllocator.free();
        ChildProcess externalDns = start(
                "external-dns",
                cluster,
                Map.of("ETCD_URLS", etcd),
                "--kubeconfig=" + kubeconfig,
                "--namespace=" + namespace,
                "--source=ingress",
                "--provider=coredns",
                "--domain-filter=" + ZONE,
                "--txt-owner-id=moves",
                "--policy=upsert-only",
                "--interval=5s",
                "--metrics-address=127.0.0.1:" + metrics);
        ReadinessWaiter.await(externalDns, TIMEOUT, () -> PortAllocator.isListening(metrics));
    }

    private ChildProcess start(String program, int number, Map<String, String> environment, String... arguments) {
        List<String> command = new ArrayList<>(List.of(program(program).toString()));
        command.addAll(List.of(arguments));
        String name = program + "-" + number;
        ChildProcess process = ChildProcess.start(
                new ChildProcessSpec(name, command, environment, folder.resolve(name + ".log"), false));
        processes.add(process);
        return process;
    }

    private static Path program(String name) {
        return KubernetesBinaries.findProgram(name)
                .orElseThrow(() -> new TestbedException("This measurement needs " + name + " on the PATH"
                        + (SOURCES.containsKey(name) ? ": " + SOURCES.get(name) : "")));
    }

    @Override
    public void close() {
        processes.forEach(ChildProcess::kill);
    }
}
