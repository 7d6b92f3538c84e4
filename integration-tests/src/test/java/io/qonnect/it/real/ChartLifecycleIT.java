package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.it.operations.Operator;
import io.qonnect.it.operations.Shell;
import io.qonnect.testbed.kubernetes.ApiResource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Takes {@code examples/chart} from Helm, then splits, upgrades and drains it while a client writes. */
@NeedsRealNodes
@Tag("slow")
class ChartLifecycleIT {
    private static final String NAME = "guestbook";
    private static final Path CHART = Path.of("../examples/chart/guestbook").toAbsolutePath();
    private static final String TIMEOUT = "--timeout=" + RealFederation.PATIENCE.toSeconds() + "s";

    private final DataFederation federation = DataFederation.shared();
    private final RealFederation real = federation.real();
    private final Path file = real.folder().resolve("guestbook/application.yaml");

    ChartLifecycleIT() throws IOException {}

    @Test
    void noWriteIsLostAndEachMigrationRunsOnce() throws IOException {
        shell("helm install guestbook " + CHART + " -n guestbook --create-namespace --set schema=2 --wait");
        try (GuestbookClient client = GuestbookClient.toAnyPod(real.federation())) {
            List<String> pods = Operator.pods(real.federation(), NAME);
            adopt();
            edit("split: false", "split: true");
            publish("--wait");
            assertThat(Operator.pods(real.federation(), NAME))
                    .as("pods after adoption and split")
                    .isEqualTo(pods);
            assertServes(client, "2");

            letMove();
            publish("--wait");
            real.run("move", "guestbook/web", DataFederation.CLOUD, "--wait", TIMEOUT);
            assertServes(client, "2");

            publish("--wait", "--set=schema=3");
            assertServes(client, "2", "3");

            failMigrationTwice();
            assertServes(client, "2", "3");
            real.run("rollback", NAME, "--wait", TIMEOUT);
            assertServes(client, "2", "3");

            publish("--wait", "--set=schema=4");
            drain("app=db");
            drain("app=web");
            assertServes(client, "2", "3", "4");
        }
        real.run("delete", "app", NAME, "--wait", TIMEOUT);
    }

    /** Runs the commands that {@code init} prints. */
    private void adopt() {
        List<String> commands = shell("./qonnect init " + CHART + " --release guestbook --cluster " + DataFederation.FOG
                        + " --out " + file + " 2>&1")
                .lines()
                .filter(line -> line.startsWith("  ") && line.contains("kubectl"))
                .toList();
        assertThat(commands).hasSize(3);
        commands.forEach(command -> shell(command.replace(
                "--wait",
                "--wait " + TIMEOUT + " --bootstrap-servers "
                        + real.federation().bootstrapServers())));
        assertThat(shell("helm list -q -n guestbook")).isBlank();
    }

    private void failMigrationTwice() {
        Operator.Result failed = new Operator(real.federation().bootstrapServers())
                .attempt(
                        "publish",
                        "-f",
                        file.toString(),
                        "--set=schema=4,migration=no such statement",
                        "--wait",
                        TIMEOUT);
        assertThat(failed.out()).contains("hook Job", "has failed");
        assertThat(failed.code()).isEqualTo(4);

        List<String> pods = Operator.pods(real.federation(), NAME);
        real.run("resume", NAME);
        real.await("the hook runs again", () -> !pods.containsAll(Operator.pods(real.federation(), NAME)));
        real.awaitAsserted(() -> assertThat(real.run("get", "components", NAME)).contains("has failed"));
        UserShell.print(real.run("describe", "app", NAME));
    }

    private void letMove() throws IOException {
        Files.writeString(file.resolveSibling("store.yaml"), federation.store().secretManifest("store"));
        edit("(?s)  adopt: true.*", """
              components:
              - {name: db, select: [StatefulSet/db], data: {store: store, maxPause: 3m}, manifestFiles: [store.yaml]}
            """);
    }

    private void drain(String selector) {
        String cluster = clusterOf(selector);
        try {
            real.run("drain", cluster, "--wait", TIMEOUT);
        } finally {
            real.run("uncordon", cluster);
        }
    }

    private String clusterOf(String selector) {
        return real.federation().clusterNames().stream()
                .filter(cluster -> !real.federation()
                        .member(cluster)
                        .view()
                        .list(ApiResource.PODS, NAME, selector)
                        .isEmpty())
                .findFirst()
                .orElseThrow();
    }

    private void assertServes(GuestbookClient client, String... migrations) {
        client.assertServes(migrations);
        UserShell.print("migrations " + List.of(migrations) + ", web in " + clusterOf("app=web") + ", db in "
                + clusterOf("app=db"));
    }

    private void edit(String pattern, String replacement) throws IOException {
        Files.writeString(file, Files.readString(file).replaceFirst(pattern, replacement));
    }

    private void publish(String... options) {
        real.run(Stream.concat(Stream.of("publish", "-f", file.toString(), TIMEOUT), Stream.of(options))
                .toArray(String[]::new));
    }

    private String shell(String line) {
        return Shell.run(real.federation().member(DataFederation.FOG).kubeconfig(), line);
    }
}
