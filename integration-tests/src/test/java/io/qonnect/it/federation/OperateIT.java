package io.qonnect.it.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.qonnect.cli.Main;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.federation.TestbedClusterSpec;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Operates clusters with the command line, as operators do. */
@OnFleet
@Tag("slow")
class OperateIT {
    private final Fleet fleet = Fleet.shared();
    private StringWriter out = new StringWriter();
    private StringWriter err = new StringWriter();

    @BeforeEach
    void clear() {
        out = new StringWriter();
        err = new StringWriter();
    }

    @Test
    void drainMovesEverythingWithoutDowntime() {
        App app = App.named("drained")
                .component("db", "cloud")
                .component("api", "cloud")
                .consuming("db")
                .component("web", "cloud")
                .consuming("api");
        fleet.publishServing(app, 3);
        fleet.awaitPlaced(app.name(), Map.of("web", "cloud-energy", "api", "cloud-energy", "db", "cloud-energy"));
        try (AvailabilityWatch watching = fleet.watch(app.name())) {
            assertThat(run("drain", "cloud-energy"))
                    .as("who ends the cluster's machines after this is held back")
                    .isEqualTo(ExitCode.UNKNOWN);
            int code = run("drain", "cloud-energy", "--timeout", "90s");

            assertThat(code).as(out + "\n" + err).isEqualTo(ExitCode.OK);
            assertThat(out.toString()).endsWith("cloud-energy is empty: no copy is left there\n");
            assertThat(err.toString()).contains("drained api goes to cloud-cost");
            fleet.awaitPlaced(app.name(), Map.of("web", "cloud-cost", "api", "cloud-cost", "db", "cloud-cost"));
            List.of("web", "api", "db")
                    .forEach(name ->
                            assertThat(watching.longestGap(name)).as(name).isEqualTo(Duration.ZERO));
        }
        assertThat(run("uncordon", "cloud-energy")).isEqualTo(ExitCode.OK);
        fleet.awaitPlaced(app.name(), Map.of("web", "cloud-energy", "api", "cloud-energy", "db", "cloud-energy"));
        end(app);
    }

    @Test
    void drainReportsAndKeepsWhatCannotMove() {
        App app = App.named("bound").component("web", "cloud").on("cloud-cost");
        fleet.publishServing(app, 1);
        fleet.awaitPlaced(app.name(), Map.of("web", "cloud-cost"));
        try (AvailabilityWatch watching = fleet.watch(app.name())) {
            assertThat(run("drain", "cloud-cost", "--wait")).isEqualTo(ExitCode.UNKNOWN);

            assertThat(out.toString())
                    .contains(
                            "bound web can go nowhere now: cloud-cost is being drained; no other cluster can take it now");
            fleet.awaitPlaced(app.name(), Map.of("web", "cloud-cost"));
            assertThat(watching.longestGap("web")).isEqualTo(Duration.ZERO);
        }
        assertThat(run("uncordon", "cloud-cost")).isEqualTo(ExitCode.OK);
        end(app);
    }

    @Test
    void dryRunPredictsMoves() {
        App app = App.named("asked").component("web", "cloud").wish("energy", 1);
        fleet.publishServing(app, 1);
        fleet.awaitPlaced(app.name(), Map.of("web", "cloud-energy"));

        assertThat(run("set", "qos", app.name(), "carbon=1", "--dry-run=server"))
                .as(err.toString())
                .isEqualTo(ExitCode.OK);
        assertThat(out.toString())
                .startsWith("Of 1 component of asked, 1 would move.\n")
                .containsPattern("web +cloud-energy +cloud-performance\n")
                .contains("web -> cloud-performance: carbon decides");
        fleet.awaitPlaced(app.name(), Map.of("web", "cloud-energy"));

        assertThat(run("set", "qos", app.name(), "carbon=1", "--wait"))
                .as(err.toString())
                .isEqualTo(ExitCode.OK);
        fleet.awaitPlaced(app.name(), Map.of("web", "cloud-performance"));
        end(app);
    }

    @Test
    void cordonKeepsCopiesAndAcceptsNoNewOnes() {
        App old = App.named("before").component("web", "cloud");
        fleet.publishServing(old, 1);
        fleet.awaitPlaced(old.name(), Map.of("web", "cloud-energy"));

        assertThat(run("cordon", "cloud-energy")).isEqualTo(ExitCode.OK);
        App late = App.named("after").component("web", "cloud");
        fleet.publish(late);

        fleet.awaitPlaced(late.name(), Map.of("web", "cloud-cost"));
        fleet.awaitPlaced(old.name(), Map.of("web", "cloud-energy"));
        assertThat(run("uncordon", "cloud-energy")).isEqualTo(ExitCode.OK);
        end(old);
        end(late);
    }

    @Test
    void removesEmptyClusterAndUsesItAfterRejoin() {
        List<App> apps = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            App app = App.named("load-" + i).component("web", "cloud").wish("performance", 1);
            fleet.publishServing(app, 1);
            apps.add(app);
        }
        App other = App.named("undisturbed").component("web", "cloud");
        fleet.publish(other);
        fleet.awaitPlaced(other.name(), Map.of("web", "cloud-energy"));
        apps.forEach(app -> fleet.awaitPlaced(app.name(), Map.of("web", "cloud-performance")));
        try (AvailabilityWatch watching = fleet.watch(other.name());
                AvailabilityWatch moved = fleet.watch("load-0")) {
            assertThat(run("remove", "cloud-performance")).isEqualTo(ExitCode.NOT_ACCEPTED);
            assertThat(err.toString())
                    .contains("cloud-performance is not removed: copies are there.")
                    .contains("load-0 web: Serving")
                    .contains("drain cloud-performance --wait");

            assertThat(run("drain", "cloud-performance", "--wait", "--timeout", "90s"))
                    .as(err.toString())
                    .isEqualTo(ExitCode.OK);
            assertThat(run("remove", "cloud-performance")).isEqualTo(ExitCode.OK);
            awaitUnregistered("cloud-performance");
            apps.forEach(app -> assertThat(fleet.available(app.name()).getOrDefault("web", Set.of()))
                    .doesNotContain("cloud-performance")
                    .hasSize(1));

            assertThat(run("join", "cloud-performance", "--tier", "cloud", "--if-absent"))
                    .isEqualTo(ExitCode.OK);
            apps.forEach(app -> fleet.awaitPlaced(app.name(), Map.of("web", "cloud-performance")));
            assertThat(watching.longestGap("web")).isEqualTo(Duration.ZERO);
            assertThat(moved.longestGap("web")).isEqualTo(Duration.ZERO);
        }
        declareAsBefore("cloud-performance");
        apps.add(other);
        apps.forEach(app -> fleet.delete(app.name()));
        apps.forEach(app -> fleet.awaitNothingLeft(app.name()));
    }

    /** Restores the registration with the facts that the testbed had declared, because other tests rely on them. */
    private void declareAsBefore(String cluster) {
        TestbedClusterSpec paper = fleet.federation().clusters().stream()
                .filter(c -> c.name().equals(cluster))
                .findFirst()
                .orElseThrow();
        fleet.send(Topics.CLUSTERS, cluster, Json.bytes(paper.registration()));
    }

    @Test
    void forgetsLostClusterAfterConfirmation() {
        App app = App.named("gone").component("web", "cloud").wish("performance", 1);
        fleet.publishServing(app, 1);
        fleet.awaitPlaced(app.name(), Map.of("web", "cloud-performance"));
        fleet.kill("cloud-performance");
        await("it runs elsewhere")
                .atMost(Fleet.PATIENCE)
                .until(() -> !fleet.available(app.name()).isEmpty());
        await("only a retirement is left")
                .atMost(Fleet.PATIENCE)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> {
                    clear();
                    run("remove", "cloud-performance", "--forget", "--yes-i-mean", "another");
                    return err.toString().contains("gone web: Retired")
                            && err.toString().contains("\"another\" is not \"cloud-performance\"; nothing was done.");
                });

        assertThat(run("remove", "cloud-performance", "--forget", "--yes-i-mean", "cloud-performance"))
                .as(err.toString())
                .isEqualTo(ExitCode.OK);

        awaitUnknown("cloud-performance");
        fleet.restart("cloud-performance");
        assertThat(run("join", "cloud-performance", "--tier", "cloud")).isEqualTo(ExitCode.OK);
        fleet.awaitPlaced(app.name(), Map.of("web", "cloud-performance"));
        declareAsBefore("cloud-performance");
        end(app);
    }

    private void awaitUnregistered(String cluster) {
        await(cluster + " is no member, and its agent runs")
                .atMost(Fleet.PATIENCE)
                .pollInterval(Duration.ofMillis(200))
                .until(() -> {
                    clear();
                    run("get", "clusters", cluster);
                    return out.toString().contains("Unregistered");
                });
    }

    private void awaitUnknown(String cluster) {
        await("nobody knows " + cluster)
                .atMost(Fleet.PATIENCE)
                .pollInterval(Duration.ofMillis(200))
                .until(() -> run("get", "clusters", cluster) == ExitCode.NOT_ACCEPTED);
    }

    private int run(String... args) {
        List<String> all = new ArrayList<>(List.of(args));
        all.addAll(List.of("--bootstrap-servers", fleet.federation().bootstrapServers()));
        return Main.run(new PrintWriter(out), new PrintWriter(err), all.toArray(String[]::new));
    }

    private void end(App app) {
        fleet.delete(app.name());
        fleet.awaitNothingLeft(app.name());
    }
}
