package io.qonnect.testbed.kafka;

import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.testbed.access.KafkaUsers;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.process.JvmCommand;
import io.qonnect.testbed.process.ManagedChildProcess;
import io.qonnect.testbed.process.PortAllocator;
import io.qonnect.testbed.process.ReadinessWaiter;
import io.qonnect.testbed.process.ServerLocation;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;

/** One Kafka broker, which is also a KRaft controller, in its own JVM. Restarts keep port and data. */
public final class Broker extends ManagedChildProcess {
    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    private final String address;
    private final int port;
    private final Path data;
    private final KafkaConnectionSettings access;

    private Broker(ChildProcess proc, String address, int port, Path data, KafkaConnectionSettings access) {
        super(proc);
        this.data = data;
        this.address = address;
        this.port = port;
        this.access = access;
    }

    /**
     * Starts a broker and returns when it answers.
     *
     * @param folder folder for data, settings and log
     * @param detached whether the broker outlives this JVM
     */
    public static Broker start(String name, Path folder, boolean detached) {
        return start(name, folder, detached, Map.of());
    }

    /**
     * Starts a broker that some clients reach only through proxies. Each proxy needs its own listener, because clients
     * connect to the address that a listener advertises.
     *
     * @param proxyPorts ports of the proxies, by the listener's port
     */
    public static Broker start(String name, Path folder, boolean detached, Map<Integer, Integer> proxyPorts) {
        return start(name, folder, detached, null, proxyPorts, ServerLocation.LOOPBACK);
    }

    /** Starts a broker that accepts only the given users; it ends with this JVM. */
    public static Broker start(String name, Path folder, KafkaUsers users) {
        return start(name, folder, users, ServerLocation.LOOPBACK);
    }

    /** Starts a broker at the given location that accepts only the given users; it ends with this JVM. */
    public static Broker start(String name, Path folder, KafkaUsers users, ServerLocation location) {
        return start(name, folder, false, users, Map.of(), location);
    }

    /** Starts a broker at the given location; it ends with this JVM. */
    public static Broker start(String name, Path folder, ServerLocation location) {
        return start(name, folder, false, null, Map.of(), location);
    }

    /**
     * Starts one Kafka cluster of several brokers, named {@code broker-1} and so on; returns when all answer. The
     * brokers end with this JVM.
     *
     * @param launched receives each broker before it answers, so that the caller can end the broker after a failure
     */
    public static List<Broker> start(int count, Path folder, ServerLocation location, Consumer<Broker> launched) {
        KraftQuorum quorum = KraftQuorum.of(count);
        List<Broker> brokers = new ArrayList<>();
        for (int nodeId = 1; nodeId <= count; nodeId++) {
            String name = "broker-" + nodeId;
            Broker broker =
                    launch(new Node(name, quorum, nodeId), folder.resolve(name), false, null, Map.of(), location);
            launched.accept(broker);
            brokers.add(broker);
        }
        brokers.forEach(Broker::awaitReady);
        return brokers;
    }

    private static Broker start(
            String name,
            Path folder,
            boolean detached,
            @Nullable KafkaUsers users,
            Map<Integer, Integer> proxyPorts,
            ServerLocation location) {
        Broker broker = launch(new Node(name, KraftQuorum.of(1), 1), folder, detached, users, proxyPorts, location);
        broker.awaitReady();
        return broker;
    }

    private record Node(String name, KraftQuorum quorum, int id) {}

    private static Broker launch(
            Node node,
            Path folder,
            boolean detached,
            @Nullable KafkaUsers users,
            Map<Integer, Integer> proxyPorts,
            ServerLocation location) {
        int port = PortAllocator.free();
        Path data = folder.resolve("data");
        Path settings = Folders.create(folder).resolve("server.properties");
        Path logging = folder.resolve("logback.xml");
        write(settings, BrokerSettings.of(location.address(), port, node.quorum(), node.id(), data, users, proxyPorts));
        copyResource("logback.xml", logging);
        ChildProcess proc = ChildProcess.start(location.enter()
                .apply(new ChildProcessSpec(
                        node.name(),
                        // The heap has a fixed size, because each growth step needs a full collection. On busy cores
                        // such a collection takes most of a second, during which client sessions at the broker expire.
                        JvmCommand.of("-Xms384m", "-Xmx384m")
                                .property("logback.configurationFile", logging.toString())
                                .process(
                                        BrokerMain.class,
                                        settings.toString(),
                                        data.toString(),
                                        node.quorum().clusterId().toString()),
                        Map.of(),
                        folder.resolve("broker.log"),
                        detached)));
        String servers = location.address() + ":" + port;
        return new Broker(
                proc,
                location.address(),
                port,
                data,
                users == null ? KafkaConnectionSettings.open(servers) : users.access(servers, KafkaUsers.ADMIN));
    }

    private static void write(Path file, Map<String, String> settings) {
        try {
            Files.writeString(
                    file,
                    settings.entrySet().stream()
                            .map(entry -> entry.getKey() + "=" + entry.getValue() + "\n")
                            .collect(Collectors.joining()));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static void copyResource(String name, Path target) {
        try (InputStream in = Objects.requireNonNull(Broker.class.getResourceAsStream(name), name)) {
            Files.copy(in, target, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Returns the bootstrap servers, for example {@code 127.0.0.1:19092}. */
    public String bootstrapServers() {
        return access.bootstrapServers();
    }

    /** Returns the settings with which a client connects to this broker as an administrator. */
    public KafkaConnectionSettings access() {
        return access;
    }

    /** Creates an administration client; the caller closes it. */
    public Admin admin() {
        return Admin.create(access.client(Map.of(
                "reconnect.backoff.ms",
                20,
                "reconnect.backoff.max.ms",
                100,
                "default.api.timeout.ms",
                30_000,
                "request.timeout.ms",
                10_000)));
    }

    /**
     * Waits until the broker answers. Checks the port first, as the client logs a warning for every failed connection.
     */
    private void awaitReady() {
        ReadinessWaiter.awaitOrKill(proc(), TIMEOUT, () -> PortAllocator.isListening(address, port));
        try (Admin admin = admin()) {
            ReadinessWaiter.awaitOrKill(proc(), TIMEOUT, () -> hasBroker(admin));
        }
    }

    private static boolean hasBroker(Admin admin) {
        try {
            return !admin.describeCluster().nodes().get(2, TimeUnit.SECONDS).isEmpty();
        } catch (ExecutionException | TimeoutException notYet) {
            return false;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public synchronized void restart() {
        proc().restart();
        awaitReady();
    }

    /** Replaces the broker by one without topics, at the same address. */
    public synchronized void replaceEmpty() {
        proc().kill();
        Folders.delete(data);
        restart();
    }
}
