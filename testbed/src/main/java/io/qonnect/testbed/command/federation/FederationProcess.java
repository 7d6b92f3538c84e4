package io.qonnect.testbed.command.federation;

import io.qonnect.cli.console.LocalErrorHints;
import io.qonnect.client.RequestFailed;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.example.ExampleWorld;
import io.qonnect.testbed.federation.ClusterKind;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.FederationOptions;
import io.qonnect.testbed.federation.IstioMesh;
import io.qonnect.testbed.federation.LocalHubCluster;
import io.qonnect.testbed.federation.MeshLayout;
import io.qonnect.testbed.federation.ProcessSupervisor;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The background process behind {@code qonnect up}: starts the federation, writes its context file, and restarts
 * processes that die. All processes of the federation end with this process.
 *
 * <p>The arguments are, in order: context name, folder, members, leads, profile, cluster kind, whether to start the
 * watchdog, whether to serve metrics, the file of sources or an empty text, whether to add Camel K, whether to start
 * the gateway, whether to start a hub, Streams instances, servers, whether to estimate clouds, to require declared labels, to seal, and to move data, and the layout of the mesh or an empty text.
 * The folder says which example to start, if any: see {@link ExampleMark}.
 */
public final class FederationProcess {
    static final String LOCK_FILE = "keeper.lock";

    private final String name;
    private final Path file;
    private final FederationOptions options;
    private final boolean watchdog;
    private final String sources;
    private final boolean camelK;
    private final boolean gateway;
    private final boolean hub;
    private final boolean data;
    private final String istio;
    private final Optional<ExampleWorld> example;
    private final CountDownLatch ending = new CountDownLatch(1);
    private volatile boolean running;

    /**
     * The channel that holds the file lock. It is kept in a field, because a garbage-collected channel releases its
     * lock.
     */
    private @Nullable FileChannel lock;

    private FederationProcess(String[] args, FederationOptions options) {
        this.name = args[0];
        this.file = options.folder().resolve("context.json");
        this.options = options;
        this.watchdog = Boolean.parseBoolean(args[6]);
        this.sources = args[8];
        this.camelK = Boolean.parseBoolean(args[9]);
        this.gateway = Boolean.parseBoolean(args[10]);
        this.hub = Boolean.parseBoolean(args[11]);
        this.data = Boolean.parseBoolean(args[17]);
        this.istio = args[18];
        this.example = ExampleMark.read(options.folder()).map(ExampleWorld::named);
    }

    public static void main(String[] args) throws InterruptedException {
        Path folder = Path.of(args[1]);
        FederationOptions options = FederationOptions.paper(folder)
                .withMembers(Integer.parseInt(args[2]))
                .withLeads(Integer.parseInt(args[3]))
                .withStreams(Integer.parseInt(args[12]))
                .withServers(Integer.parseInt(args[13]))
                .withCloudEstimates(Boolean.parseBoolean(args[14]))
                .withRequireDeclaredLabels(Boolean.parseBoolean(args[15]))
                .withSealing(Boolean.parseBoolean(args[16]))
                .withProfile(args[4])
                .withClusterKind(ClusterKind.valueOf(args[5]))
                .withMetrics(Boolean.parseBoolean(args[7]));
        new FederationProcess(args, options).run();
    }

    private void run() throws InterruptedException {
        Thread watcher = new Thread(this::endIfAbandoned, "keeper-watch");
        watcher.setDaemon(true);
        watcher.start();
        Federation federation;
        try {
            if (!tryAcquireLock()) {
                printLine("failed: another process already starts or runs this federation in the same folder");
                System.exit(3);
            }
            federation = example.isPresent()
                    ? ExampleStarter.start(
                            example.get(),
                            options,
                            !UnfinishedStart.isMarked(options.folder()),
                            FederationProcess::printLine)
                    : Federation.start(options, Distribution.find(), FederationProcess::printLine);
            startOptionalParts(federation);
        } catch (TestbedException | UncheckedIOException | RequestFailed e) {
            LocalErrorHints.of(e)
                    .orElse(List.of(String.valueOf(e.getMessage())))
                    .forEach(line -> printLine("failed: " + line));
            System.exit(3);
            return;
        }
        CountDownLatch ended = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> end(federation, ended), "keeper-end"));
        running = true;
        writeContext(federation);
        UnfinishedStart.finish(options.folder());
        printLine("running");
        new ProcessSupervisor(federation.parts(), FederationProcess::printLine, () -> writeContext(federation))
                .keepUntil(ending);
        ended.countDown();
    }

    /**
     * Ends this process if {@code qonnect up} ends before the federation runs. The command holds this process's input
     * open, and the system closes it even if the command is killed.
     */
    private void endIfAbandoned() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException closed) {
            printLine("the input from `up` has failed: " + closed.getMessage());
        }
        if (!running) {
            printLine("failed: `up` has ended before the federation ran");
            System.exit(3);
        }
    }

    /**
     * Starts the optional processes that the flags of {@code qonnect up} ask for. If one fails to start, shuts down the
     * whole federation and rethrows.
     */
    private void startOptionalParts(Federation federation) {
        try {
            if (hub) {
                printLine("starting the hub");
                federation.startHub(FederationProcess::printLine);
            }
            if (gateway) {
                printLine("starting the gateway");
                Map<String, String> settings = new HashMap<>(
                        federation.hub().map(LocalHubCluster::environment).orElse(Map.of()));
                settings.put(
                        "QONNECT_GATEWAY_EXAMPLE",
                        example.map(ExampleWorld::notice).orElse(""));
                federation.startGateway(Distribution.find(), settings);
            }
            if (!sources.isEmpty()) {
                printLine("starting the sources of " + sources);
                federation.startSignals(Distribution.find(), Path.of(sources));
            }
            if (data) {
                federation.enableDataMoves(Distribution.find(), FederationProcess::printLine);
            }
            if (!istio.isEmpty()) {
                IstioMesh.install(federation, MeshLayout.valueOf(istio), FederationProcess::printLine);
            }
            if (camelK) {
                federation.real().installCamelK(federation.bootstrapServers(), FederationProcess::printLine);
            }
            if (watchdog && options.clusterKind() == ClusterKind.real) {
                federation.real().installWatchdogs(federation.bootstrapServers());
            } else if (watchdog) {
                federation.startWatchdog(federation.clusterNames());
            }
            if (example.isPresent()) {
                ExampleStarter.awaitServing(federation, FederationProcess::printLine);
            }
        } catch (RuntimeException failed) {
            federation.close();
            throw failed;
        }
    }

    /**
     * Locks the federation's folder until this process exits, so that two {@code qonnect up} commands cannot start the
     * same federation. Returns false if another process holds the lock.
     */
    private boolean tryAcquireLock() {
        try {
            lock = FileChannel.open(
                    options.folder().resolve(LOCK_FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            return lock.tryLock() != null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Writes {@code context.json}, from which other commands learn the federation's addresses and process ids. Called
     * after the start and after each restart of a process. Synchronized, because restarts may overlap.
     */
    private synchronized void writeContext(Federation federation) {
        ContextFileWriter.write(file, name, options, sources, camelK, istio, federation);
    }

    /** Stops restarting dead processes, then ends the federation. */
    private void end(Federation federation, CountDownLatch ended) {
        ending.countDown();
        try {
            if (!ended.await(30, TimeUnit.SECONDS)) {
                printLine("a restart is still going on; everything is ended now");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        federation.close();
        printLine("ended");
    }

    private static void printLine(String line) {
        System.out.println(Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + line);
    }
}
