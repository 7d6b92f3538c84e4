package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.cli.Main;
import io.qonnect.testbed.federation.ClusterKind;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.FederationOptions;
import io.qonnect.testbed.process.Folders;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;

/** A federation of three clusters with real nodes, and its command line. */
final class RealFederation implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofMinutes(4);

    private final Path folder;
    private final Federation federation;

    private RealFederation(Path folder, Federation federation) {
        this.folder = folder;
        this.federation = federation;
    }

    static RealFederation start(int leads) throws IOException {
        Path folder = Files.createTempDirectory("qonnect-real");
        FederationOptions options = FederationOptions.paper(folder)
                .withMembers(3)
                .withLeads(leads)
                .withProfile("default")
                .withClusterKind(ClusterKind.real);
        return new RealFederation(
                folder, Federation.start(options, Distribution.find(), line -> System.out.println("[real] " + line)));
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
        List<String> line = new ArrayList<>(List.of(command));
        line.addAll(List.of("--bootstrap-servers", federation.bootstrapServers()));
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = Main.run(new PrintWriter(out), new PrintWriter(err), line.toArray(new String[0]));
        assertThat(code).as("%s%n%s%n%s", line, out, err).isZero();
        return out.toString();
    }

    void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what)
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(500))
                .until(condition);
    }

    @Override
    public void close() {
        federation.close();
        if (System.getenv("QONNECT_KEEP_LOGS") == null) {
            Folders.delete(folder);
        }
    }
}
