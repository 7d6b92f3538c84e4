package io.qonnect.it.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.bench.observe.AgentWriteFingerprints;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OnFleet
@Tag("slow")
class RestartIT {
    private final Fleet fleet = Fleet.shared();

    @Test
    void agentRestartChangesNothing() {
        // set-up: the application tolerates a lost cluster, because with the fast profile the cluster counts as lost
        // before its agent has restarted
        App app = App.named("agent-restarts").component("web", "fog").tolerating(Fleet.PATIENCE);
        fleet.publishServing(app, 1);
        fleet.awaitPlaced(app.name(), Map.of("web", "fog-energy"));
        Map<String, String> before = specs("fog-energy", app.name());

        fleet.federation().agent("fog-energy").kill();
        fleet.federation().agent("fog-energy").restart();

        assertThat(specs("fog-energy", app.name())).isEqualTo(before);
        fleet.publish(app.image("2"));
        await().atMost(Fleet.PATIENCE)
                .until(() -> !specs("fog-energy", app.name()).equals(before));
        fleet.end(app);
    }

    @Test
    void replayedCommandsChangeNothing() {
        App app = App.named("replay").component("web", "fog");
        fleet.publish(app);
        fleet.awaitPlaced(app.name(), Map.of("web", "fog-energy"));
        fleet.publish(app.image("2"));
        await().atMost(Fleet.PATIENCE).until(() -> newestIsApplied(app));
        Map<String, String> before = specs("fog-energy", app.name());

        List<byte[]> log = fleet.read(Topics.commands("fog-energy"), 0);
        List<Command> replayed = new ArrayList<>();
        for (byte[] value : log) {
            Json.tryRead(value, Command.class).ifPresent(command -> {
                fleet.send(Topics.commands("fog-energy"), command.component().toString(), value);
                replayed.add(command);
            });
        }

        assertThat(replayed).hasSizeGreaterThan(1);
        App after = App.named("replay-after").component("web", "fog");
        fleet.publish(after);
        fleet.awaitPlaced(after.name(), Map.of("web", "fog-energy"));
        assertThat(specs("fog-energy", app.name())).isEqualTo(before);
        fleet.end(app);
        fleet.end(after);
    }

    @Test
    void dropsAndReportsStaleCommand() {
        App app = App.named("stale").component("web", "fog");
        fleet.publish(app);
        fleet.awaitPlaced(app.name(), Map.of("web", "fog-energy"));
        Map<String, String> before = specs("fog-energy", app.name());
        ComponentKey key = ComponentKey.parse("stale/stale/web");
        Command planted =
                Command.builder(key, new Stamp(1, 1), 0, Command.Action.Stop).build();

        fleet.send(Topics.commands("fog-energy"), key.toString(), Json.bytes(planted));

        await("the report of it")
                .atMost(Fleet.PATIENCE)
                .until(() -> fleet.read(Topics.reports("fog-energy"), 0).stream()
                        .flatMap(value -> Json.tryRead(value, Report.class).stream())
                        .anyMatch(report -> report.component() != null
                                && report.component().component().equals(key)
                                && "StaleCommand".equals(report.component().reason())));
        assertThat(specs("fog-energy", app.name())).isEqualTo(before);
        fleet.end(app);
    }

    @Test
    void losesNothingWhenBrokerRestarts() {
        List<App> apps = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            apps.add(App.named("burst-" + i).component("web", "fog"));
        }
        apps.subList(0, 10).forEach(fleet::publish);
        fleet.federation().broker().kill();
        fleet.federation().broker().restart();
        apps.subList(10, 20).forEach(fleet::publish);

        apps.forEach(app -> await(app.name())
                .atMost(Fleet.PATIENCE)
                .until(() -> fleet.available(app.name()).equals(Map.of("web", Set.of("fog-energy")))));
        apps.forEach(app -> fleet.delete(app.name()));
        apps.forEach(app -> fleet.awaitNothingLeft(app.name()));
    }

    @Test
    void otherStreamsInstanceTakesOver() {
        for (int n = 1; n <= 2; n++) {
            fleet.federation().streams(n).kill();
            App app = App.named("streams-" + n).component("web", "fog");
            fleet.publish(app);
            fleet.awaitPlaced(app.name(), Map.of("web", "fog-energy"));
            fleet.federation().streams(n).restart();
            fleet.end(app);
        }
    }

    private boolean newestIsApplied(App app) {
        return fleet.view("fog-energy")
                .get(ApiResource.DEPLOYMENTS, app.name(), "web")
                .map(d ->
                        d.at("/spec/template/spec/containers/0/image").asText().endsWith(":2"))
                .orElse(false);
    }

    private Map<String, String> specs(String cluster, String namespace) {
        ClusterApiClient view = fleet.view(cluster);
        Map<String, String> written = new TreeMap<>();
        for (ApiResource kind : List.of(ApiResource.DEPLOYMENTS, ApiResource.SERVICES)) {
            AgentWriteFingerprints.in(view, kind, namespace)
                    .forEach((name, how) -> written.put(kind.plural() + "/" + name, how));
        }
        view.get(ApiResource.NAMESPACES, null, namespace)
                .ifPresent(own -> written.put("namespace", AgentWriteFingerprints.of(own)));
        return written;
    }
}
