package io.qonnect.it.operations;

import static io.qonnect.it.operations.Operator.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.kafka.RecordSender;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.kafka.Broker;
import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.process.HttpProbe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Watches a federation with a real Prometheus and an OTLP endpoint. The tests build on each other. */
@NeedsTools
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class MonitoringIT {
    private static final Deque<AutoCloseable> STARTED = new ArrayDeque<>();

    @TempDir
    static Path folder;

    private static SpanCollector collector;
    private static Map<String, String> environment;
    private static Federation federation;
    private static Operator operator;
    private static RecordSender sender;
    private static Prometheus prometheus;

    @BeforeAll
    static void start() throws IOException {
        assumeTrue(Prometheus.isInstalled() || System.getenv("CI") != null, "prometheus is not installed");
        collector = closeAtEnd(new SpanCollector());
        Broker broker = closeAtEnd(Broker.start("broker", folder.resolve("broker"), false));
        environment = Map.of(
                KafkaConnectionSettings.SERVERS,
                broker.bootstrapServers(),
                "OTEL_EXPORTER_OTLP_ENDPOINT",
                collector.endpoint(),
                "QONNECT_SKIP_BUILD",
                "1");
        federation = closeAtEnd(Federation.start(
                Operator.simulated(folder, 2).withMetrics(true),
                environment,
                Distribution.find(),
                ProgressListener.SILENT));
        prometheus =
                closeAtEnd(new Prometheus(folder, federation.metricsAddresses().values()));
        sender = closeAtEnd(new RecordSender(broker.access()));
        operator = new Operator(broker.bootstrapServers());
        operator.awaitClusters(2);
    }

    private static <T extends AutoCloseable> T closeAtEnd(T part) {
        STARTED.push(part);
        return part;
    }

    @AfterAll
    static void end() throws Exception {
        while (!STARTED.isEmpty()) {
            STARTED.pop().close();
        }
    }

    @Test
    @Order(1)
    void healthyFederationIsReadyAndRaisesNoAlert() {
        assertThat(federation.metricsAddresses().values())
                .hasSize(4)
                .allSatisfy(address -> eventually(() -> {
                    assertThat(HttpProbe.answers("http://" + address + "/livez", "ok"))
                            .isTrue();
                    assertThat(HttpProbe.answers("http://" + address + "/readyz", "ok"))
                            .isTrue();
                }));
        eventually(() -> assertThat(prometheus.query("sum(qonnect_ready) == 4 and sum(qonnect_lead_leader) == 1"))
                .hasSize(1));
        eventually(() -> assertThat(prometheus.firing()).isEmpty());
    }

    @Test
    @Order(2)
    void traceLeadsFromPublishToPods() {
        List<String> command = List.of("../qonnect", "publish", "-f", "../examples/hello.yaml", "--wait");
        try (ChildProcess publish = ChildProcess.start(
                new ChildProcessSpec("publish", command, environment, folder.resolve("publish.log"), false))) {
            assertThat(publish.waitExit(Operator.PATIENCE)).isTrue();
            assertThat(publish.exitCode()).isZero();
        }
        eventually(() -> assertThat(collector.tree())
                .map(line -> line.replaceAll("^ *| at .*", ""))
                .containsSubsequence("publish", "accept", "score", "decide", "apply", "start pods", "decide"));
        collector.tree().forEach(System.out::println);
    }

    @Test
    @Order(3)
    void everyPanelShowsData() throws IOException {
        Operator.publish(sender, "broken", "kind: Nonsense");
        Operator.publish(sender, "greedy", Operator.application("greedy").replace("cpu: 100m", "cpu: 1000"));
        operator.run("set", "qos", "hello", "cost=1", "--wait");
        operator.run("drain", home(), "--wait");

        JsonNode dashboard = Json.mapper()
                .readTree(Prometheus.FILES.resolve("dashboard.json").toFile());
        assertThat(dashboard.findValuesAsText("expr"))
                .isNotEmpty()
                .allSatisfy(expression ->
                        eventually(() -> assertThat(prometheus.query(expression.replace("$__rate_interval", "5m")))
                                .as(expression)
                                .isNotEmpty()));
        eventually(() -> assertThat(prometheus.query("qonnect_moves_total{cause='ClusterDrained'} == 1"))
                .hasSize(1));
        eventually(() -> assertThat(prometheus.query("qonnect_wishes_total{outcome='refused'} == 1"))
                .hasSize(1));
    }

    private static String home() {
        return operator.get("components").stream()
                .filter(component -> component.path("application").asText().equals("hello/hello"))
                .findFirst()
                .orElseThrow()
                .path("cluster")
                .asText();
    }

    @Test
    @Order(4)
    void referenceListsEveryMetric() throws Exception {
        operator.run("publish-reading", "--all", "water.usage", "1.8 l/kWh");
        beginRolloutToSites();
        List<String> listed = Pattern.compile("\n\\| `(qonnect_(?!hub_|sealing_)\\w+)")
                .matcher(Files.readString(Path.of("../docs/reference/monitoring.md")))
                .results()
                .map(row -> row.group(1))
                .toList();

        eventually(() -> assertThat(prometheus.query("group by (__name__) ({__name__=~'qonnect_.*'})").stream()
                        .map(series ->
                                series.at("/metric/__name__").asText().replaceFirst("_(bucket|count|sum|max)$", ""))
                        .collect(Collectors.toSet()))
                .containsExactlyInAnyOrderElementsOf(listed));
        assertThat(prometheus.query("qonnect_source_silent == 0")).hasSize(1);

        // the loss of a mere site raises no alert
        operator.run("delete", "app", "till", "--wait");
    }

    /** Leaves a roll-out in its first wave, and one cluster with nothing but a site. Some metrics exist only then. */
    private static void beginRolloutToSites() throws IOException {
        federation.clusters().forEach(cluster -> operator.run("uncordon", cluster.name()));
        String till = Operator.application("till")
                .replace("\n  components:", "\n  rollout: {waves: [1], soak: 1h}\n  components:")
                .replace("\n    manifests:", "\n    spread: {clusters: All}\n    manifests:");
        operator.run(
                "publish",
                "-f",
                Files.writeString(folder.resolve("till.yaml"), till).toString(),
                "--wait");
        Operator.publish(sender, "till", till.replace("cpu: 100m", "cpu: 200m"));
    }

    @Test
    @Order(5)
    void alertsFire() throws IOException, InterruptedException {
        awaitAlert("QonnectComponentNotAsWished greedy/greedy");
        assertThat(prometheus.query("qonnect_component_unhealthy{application='greedy/greedy', cause='NeverRan'}"))
                .isNotEmpty();
        assertThat(prometheus.firing()).doesNotContain("QonnectComponentDown greedy/greedy");
        String cluster = federation.clusters().get(0).name();
        federation.killCluster(cluster);
        federation.streams(1).kill();
        Operator.publish(sender, "late", Operator.application("late"));
        awaitAlert("QonnectClusterLost " + cluster);
        awaitAlert("QonnectWishesNotTakenIn");
        federation.lead(1).kill();
        awaitAlert("QonnectNoLead");
    }

    private static void awaitAlert(String alert) {
        Awaitility.await()
                .atMost(Prometheus.REAL_TIMES ? Duration.ofMinutes(12) : Operator.PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(prometheus.firing()).contains(alert));
        System.out.println(Instant.now() + " " + alert + " fires");
    }
}
