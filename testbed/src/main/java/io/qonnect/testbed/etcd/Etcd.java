package io.qonnect.testbed.etcd;

import io.qonnect.testbed.access.CertificateAuthority;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.process.HttpProbe;
import io.qonnect.testbed.process.ManagedChildProcess;
import io.qonnect.testbed.process.PortAllocator;
import io.qonnect.testbed.process.ReadinessWaiter;
import io.qonnect.testbed.process.ServerLocation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One etcd server on a loopback port, or several that form a cluster. Restarts keep port and data. */
public final class Etcd extends ManagedChildProcess {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /**
     * Environment variables of the server. The first variable lets etcd 3.4, as shipped by Linux distributions, start
     * on arm64. The server is also limited to one Go thread, because further threads would only waste CPU time while
     * idle.
     */
    private static final Map<String, String> ENVIRONMENT = Map.of("ETCD_UNSUPPORTED_ARCH", "arm64", "GOMAXPROCS", "1");

    /**
     * Options of an etcd server.
     *
     * @param fsync false to skip flushing writes, which is safe against a killed process but not against a power cut
     * @param fastLeases whether to use shorter raft timings, which allow leases of 1 s
     * @param detached whether the server outlives this JVM
     * @param quotaBytes storage quota; beyond it, etcd refuses writes until its alarm is cleared
     * @param authority authority of the accepted client certificates; null for plain text without authentication
     * @param place where the server runs
     */
    public record Options(
            boolean fsync,
            boolean fastLeases,
            boolean detached,
            long quotaBytes,
            @Nullable CertificateAuthority authority,
            ServerLocation place) {
        private static final long GIBIBYTE = 1L << 30;

        /** Options for tests: no fsync, short leases, and the server ends with this JVM. */
        public static final Options TEST = new Options(false, true, false, GIBIBYTE, null, ServerLocation.LOOPBACK);

        /** Options for the etcd that QONNECT uses for leader election. Acknowledged writes are flushed to disk. */
        public static final Options LEADS = new Options(true, true, false, GIBIBYTE, null, ServerLocation.LOOPBACK);

        /** Returns a copy with another quota. */
        public Options quota(long bytes) {
            return new Options(fsync, fastLeases, detached, bytes, authority, place);
        }

        /** Returns a copy that accepts only clients with a certificate of the given authority. */
        public Options secured(CertificateAuthority by) {
            return new Options(fsync, fastLeases, detached, quotaBytes, by, place);
        }

        /** Returns a copy of these options with another listen address and network namespace. */
        public Options at(ServerLocation other) {
            return new Options(fsync, fastLeases, detached, quotaBytes, authority, other);
        }
    }

    private final Path data;
    private final String endpoint;
    private final String health;

    private Etcd(ChildProcess proc, Path data, String endpoint, String health) {
        super(proc);
        this.data = data;
        this.endpoint = endpoint;
        this.health = health;
    }

    /**
     * Starts a server and returns when it is healthy.
     *
     * @param binary path of the {@code etcd} program
     * @param folder folder for data and log
     */
    public static Etcd start(String name, Path binary, Path folder, Options options) {
        Etcd etcd = launch(name, binary, folder, options, Map.of(name, peer()));
        etcd.awaitHealthy();
        return etcd;
    }

    /** Starts one etcd cluster of several servers, named {@code etcd-1} and so on; returns when all are healthy. */
    public static List<Etcd> start(int members, Path binary, Path folder, Options options) {
        Map<String, String> peers = new TreeMap<>();
        for (int i = 1; i <= members; i++) {
            peers.put("etcd-" + i, peer());
        }
        List<Etcd> all = peers.keySet().stream()
                .map(name -> launch(name, binary, folder.resolve(name), options, peers))
                .toList();
        all.forEach(Etcd::awaitHealthy);
        return all;
    }

    private static String peer() {
        return "http://127.0.0.1:" + PortAllocator.free();
    }

    private static Etcd launch(String name, Path binary, Path folder, Options options, Map<String, String> peers) {
        boolean open = options.authority() == null;
        String endpoint = (open ? "http" : "https") + "://" + options.place().address() + ":" + PortAllocator.free();
        // a server that requires client certificates answers health checks on a separate port
        String health = open ? endpoint : "http://127.0.0.1:" + PortAllocator.free();
        Path data = folder.resolve("data");
        ChildProcess proc = ChildProcess.start(options.place()
                .enter()
                .apply(new ChildProcessSpec(
                        name,
                        command(name, binary, data, endpoint, health, options, peers),
                        ENVIRONMENT,
                        folder.resolve("etcd.log"),
                        options.detached())));
        return new Etcd(proc, data, endpoint, health);
    }

    /**
     * Returns the command line of a server.
     *
     * @param peers peer URLs of all servers of the etcd cluster, by name
     */
    private static List<String> command(
            String name,
            Path binary,
            Path data,
            String endpoint,
            String health,
            Options options,
            Map<String, String> peers) {
        List<String> command = new ArrayList<>(List.of(
                binary.toString(),
                "--name=" + name,
                "--data-dir=" + data,
                "--listen-client-urls=" + endpoint,
                "--advertise-client-urls=" + endpoint,
                "--listen-peer-urls=" + peers.get(name),
                "--initial-advertise-peer-urls=" + peers.get(name),
                "--initial-cluster="
                        + peers.entrySet().stream()
                                .map(e -> e.getKey() + "=" + e.getValue())
                                .collect(Collectors.joining(",")),
                "--log-level=warn",
                "--quota-backend-bytes=" + options.quotaBytes(),
                "--auto-compaction-mode=periodic",
                "--auto-compaction-retention=30m"));
        CertificateAuthority authority = options.authority();
        if (authority != null) {
            CertificateAuthority.Identity own = authority.identity(name);
            command.addAll(List.of(
                    "--cert-file=" + own.certificate(),
                    "--key-file=" + own.key(),
                    "--client-cert-auth",
                    "--trusted-ca-file=" + authority.certificate(),
                    "--listen-metrics-urls=" + health));
        }
        if (!options.fsync()) {
            command.add("--unsafe-no-fsync");
        }
        if (options.fastLeases()) {
            command.addAll(List.of("--heartbeat-interval=20", "--election-timeout=200"));
        }
        return command;
    }

    private void awaitHealthy() {
        ReadinessWaiter.awaitOrKill(
                proc(), TIMEOUT, () -> HttpProbe.answers(health + "/health", "\"health\":\"true\""));
    }

    /** Returns the client URL, for example {@code http://127.0.0.1:20379}. */
    public String endpoint() {
        return endpoint;
    }

    /** Deletes the server's data and starts it again on the same port, as after the loss of its disk. */
    public synchronized void replaceEmpty() {
        proc().kill();
        Folders.delete(data);
        restart();
    }

    @Override
    public synchronized void restart() {
        proc().restart();
        awaitHealthy();
    }
}
