package io.qonnect.it.real;

import io.qonnect.it.operations.Operator;
import io.qonnect.testbed.federation.ClusterKind;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.FederationOptions;
import io.qonnect.testbed.process.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;

/** A federation of three clusters with real nodes, and its command line. */
final class RealFederation implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofMinutes(4);

    /** The federation that waits for further test classes. A machine has room for only one, so the start of another ends it. */
    private static final AtomicReference<@Nullable RealFederation> KEPT = new AtomicReference<>();

    private final Path folder;
    private final Federation federation;

    private RealFederation(Path folder, Federation federation) {
        this.folder = folder;
        this.federation = federation;
    }

    static RealFederation start(int leads) throws IOException {
        return start(Distribution.find(), options -> options.withLeads(leads));
    }

    static RealFederation start(Distribution version, UnaryOperator<FederationOptions> changes) throws IOException {
        closeKept();
        Path folder = Files.createTempDirectory("qonnect-real");
        FederationOptions options = FederationOptions.paper(folder)
                .withMembers(3)
                .withProfile("default")
                .withClusterKind(ClusterKind.real);
        return new RealFederation(
                folder,
                Federation.start(changes.apply(options), version, line -> System.out.println("[real] " + line)));
    }

    /** Leaves the federation running until another one starts, or the JVM ends. */
    void keepRunning() {
        KEPT.set(this);
        Runtime.getRuntime().addShutdownHook(new Thread(RealFederation::closeKept, "real-federation-end"));
    }

    boolean isKeptRunning() {
        return KEPT.get() == this;
    }

    private static void closeKept() {
        RealFederation kept = KEPT.getAndSet(null);
        if (kept != null) {
            kept.close();
        }
    }

    Path folder() {
        return folder;
    }

    Federation federation() {
        return federation;
    }

    void awaitClusters() {
        await(
                "every cluster is ready",
                () -> run("get", "clusters")
                                .lines()
                                .filter(line -> line.contains(" Ready "))
                                .count()
                        == federation.clusters().size());
    }

    /** Runs a command, which must succeed, and returns its output. */
    String run(String... command) {
        return new Operator(federation.bootstrapServers()).run(command);
    }

    void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what)
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(500))
                .until(condition);
    }

    void awaitAsserted(ThrowingRunnable assertion) {
        Awaitility.await().atMost(PATIENCE).pollInterval(Duration.ofMillis(500)).untilAsserted(assertion);
    }

    @Override
    public void close() {
        federation.close();
        if (System.getenv("QONNECT_KEEP_LOGS") == null) {
            Folders.delete(folder);
        }
    }
}
