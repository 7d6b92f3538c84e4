package io.qonnect.signals.camel;

import static io.qonnect.signals.camel.RunningSources.valuesOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.awaitility.Awaitility.await;

import io.qonnect.kb.reading.Reading;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the presets of the Prometheus source against a real server. Each case is the only content of one cluster. */
@SuppressWarnings("NullAway.Init") // the fields are set when the sources are started, before the tests
class PrometheusPresetsTest {
    /** Nodes of four CPUs. Those with a load draw 100 W, and 20 W more for each core at work. */
    private static final String KEPLER = """
            kepler_node_cpu_watts{rising,PACKAGE} 108 1.6
            kepler_node_cpu_usage_ratio{rising,NODE} 0.1 0.02
            kepler_node_cpu_watts{steady,PACKAGE} 160 0
            kepler_node_cpu_usage_ratio{steady,NODE} 0.75 0
            kepler_node_cpu_active_watts{steady,PACKAGE} 120 0
            kepler_node_cpu_idle_watts{steady,PACKAGE} 40 0
            kepler_node_cpu_watts{metered,PACKAGE} 160 0
            kepler_node_cpu_usage_ratio{metered,NODE} 0.75 0
            kepler_node_cpu_active_watts{metered,PACKAGE} 60 0
            kepler_node_cpu_idle_watts{metered,PACKAGE} 100 0
            kepler_node_cpu_watts{resting,PACKAGE} 105 0
            kepler_node_cpu_usage_ratio{resting,NODE} 0.01 0
            kepler_node_cpu_active_watts{resting,PACKAGE} 5 0
            kepler_node_cpu_idle_watts{resting,PACKAGE} 100 0
            kepler_node_cpu_watts{falling,PACKAGE} 160 -1
            kepler_node_cpu_usage_ratio{falling,NODE} 0.1 0.02
            kepler_node_cpu_watts{plain,PACKAGE} 70 0
            kepler_node_cpu_watts{zero,PACKAGE} 0 0
            kepler_node_cpu_watts{one-zero,PACKAGE} 100 0
            kepler_node_cpu_watts{one-zero,instance="2",zone="package"} 0 0
            kepler_node_cpu_watts{one-down,PACKAGE} 100 0
            up{one-down,NODE} 1 0
            up{one-down,instance="2"} 0 0
            kepler_node_cpu_watts{one-left,PACKAGE} 100 0
            up{one-left,NODE} 1 0
            up{one-left,instance="no-kepler"} 0 0
            kepler_platform_watts{whole,NODE} 216 3.2
            kepler_node_cpu_usage_ratio{whole,NODE} 0.1 0.02
            kepler_node_platform_joules_total{joules,NODE,mode="idle"} 0 1500
            kepler_node_platform_joules_total{joules,NODE,mode="dynamic"} 0 600
            kepler_container_bpf_cpu_time_ms_total{joules,NODE,pod="a"} 0 15000
            kepler_container_bpf_cpu_time_ms_total{joules,NODE,pod="b"} 0 15000
            kepler_node_platform_joules_total{still,NODE,mode="idle"} 7000 0
            """;

    private static final String OPENCOST = """
            node_total_hourly_cost{bare,node="1"} 0.2 0
            node_total_hourly_cost{bare,node="2"} 0.2 0
            node_total_hourly_cost{bare,node="3"} 4.1 0
            node_total_hourly_cost{pair,node="1"} 0.2 0
            node_total_hourly_cost{pair,node="2"} 4.1 0
            node_total_hourly_cost{typed,node="1",instance_type="m5.xlarge"} 0.2 0
            node_total_hourly_cost{typed,node="2",instance_type="m5.xlarge"} 0.06 0
            node_total_hourly_cost{typed,node="3",instance_type="g4dn.xlarge"} 0.5 0
            node_total_hourly_cost{free,node="1"} 0.2 0
            node_total_hourly_cost{free,node="2"} 0 0
            node_total_hourly_cost{unpriced,node="1"} 0.2 0
            kube_node_status_capacity_cpu_cores{unpriced,node="1"} 4 0
            kube_node_status_capacity_cpu_cores{unpriced,node="2"} 4 0
            """ + priced("1", "small", 0.2, 0.03, 0, 0)
            + priced("2", "small", 0.06, 0.01, 0, 1) + priced("3", "large", 4.1, 0.05, 1, 0);

    private static final String ISTIO = """
            istio_requests_total{ambient,WEB,reporter="waypoint",response_code="503"} 0 10
            istio_requests_total{grpc,WEB,reporter="destination",response_code="200",grpc_response_status="14"} 0 10
            istio_requests_total{not-found,WEB,reporter="destination",response_code="200",grpc_response_status="5"} 0 10
            istio_requests_total{half,WEB,reporter="destination",response_code="200"} 0 5
            istio_requests_total{half,WEB,reporter="source",response_code="200"} 0 5
            istio_requests_total{half,WEB,reporter="source",response_code="503",response_flags="UF"} 0 5
            istio_requests_total{unreachable,WEB,reporter="source",response_code="503",response_flags="URX,UF"} 0 5
            istio_requests_total{no-endpoint,reporter="source",response_code="503",response_flags="UH",destination_workload="unknown",destination_service_namespace="shop",destination_service_name="web"} 0 5
            istio_requests_total{thrice,WEB,reporter="destination",response_code="200"} 0 9
            istio_requests_total{thrice,WEB,reporter="destination",response_code="500"} 0 1
            istio_requests_total{thrice,WEB,reporter="waypoint",response_code="500"} 0 1
            istio_requests_total{thrice,WEB,reporter="source",response_code="500"} 0 1
            istio_requests_total{quiet,WEB,reporter="destination",response_code="500"} 3 0
            istio_requests_total{no-sidecar,WEB,reporter="source",response_code="200"} 0 9
            istio_request_duration_milliseconds_bucket{ambient,WEB,reporter="waypoint",le="100"} 0 100
            istio_request_duration_milliseconds_bucket{ambient,WEB,reporter="waypoint",le="+Inf"} 0 100
            istio_request_bytes_sum{sidecars,CALLER,reporter="source"} 0 1500
            istio_request_bytes_sum{sidecars,CALLER,reporter="destination"} 0 1500
            istio_response_bytes_sum{sidecars,CALLER,reporter="source"} 0 45000
            istio_tcp_received_bytes_total{sidecars,CALLER,reporter="source"} 0 150
            istio_tcp_sent_bytes_total{ambient,CALLER,reporter="source"} 0 30000
            istio_response_bytes_sum{ambient,CALLER,reporter="waypoint"} 0 27000
            """;

    @TempDir
    static Path folder;

    private static PreloadedPrometheus prometheus;
    private static RunningSources sources;

    private static String priced(String node, String type, double total, double core, int gpus, int spot) {
        String labels = "{full,node=\"" + node + "\",instance_type=\"" + type + "\"} ";
        return Map.of(
                        "node_total_hourly_cost",
                        total,
                        "node_cpu_hourly_cost",
                        core,
                        "node_ram_hourly_cost",
                        core / 10,
                        "node_gpu_hourly_cost",
                        3,
                        "node_gpu_count",
                        gpus,
                        "kubecost_node_is_spot",
                        spot)
                .entrySet()
                .stream()
                .map(one -> one.getKey() + labels + one.getValue() + " 0\n")
                .collect(Collectors.joining());
    }

    private static String expand(String series) {
        return series.replaceAll("\\{([-a-z]+),", "{cluster=\"$1\",")
                .replace("PACKAGE", "NODE,zone=\"package\"")
                .replace(
                        "CALLER",
                        "source_workload=\"web\",source_workload_namespace=\"shop\",destination_service_name=\"db\"")
                .replace("NODE", "instance=\"1\"")
                .replace("WEB", "destination_workload=\"web\",destination_workload_namespace=\"shop\"");
    }

    @BeforeAll
    static void start() throws Exception {
        String cpus = Stream.of("rising", "steady", "metered", "resting", "falling", "whole")
                .flatMap(cluster -> IntStream.range(0, 4)
                        .mapToObj(cpu -> "kepler_node_cpu_info{" + cluster + ",NODE,processor=\"" + cpu + "\"} 1 0\n"))
                .collect(Collectors.joining());
        String earlier = Stream.of("one-down", "one-left")
                .map(cluster -> "kepler_node_cpu_watts{" + cluster + ",instance=\"2\",zone=\"package\"} 300 "
                        + (Instant.now().getEpochSecond() - 900) + "\n")
                .collect(Collectors.joining());
        prometheus = new PreloadedPrometheus(folder, expand(KEPLER + cpus + OPENCOST + ISTIO), expand(earlier));
        sources = new RunningSources(
                folder,
                Stream.of(
                                "kepler",
                                "kepler-platform",
                                "kepler-joules",
                                "opencost",
                                "istio-errors",
                                "istio-p95",
                                "istio-traffic")
                        .map(preset -> "- {name: " + preset + ", preset: " + preset + ", type: prometheus, url: '"
                                + prometheus.url() + "', clusterLabel: cluster, period: 15s"
                                + (preset.startsWith("istio") ? ", component: shop/store/web}\n" : "}\n"))
                        .collect(Collectors.joining()));
    }

    @AfterAll
    static void stop() throws InterruptedException {
        try {
            sources.close();
        } finally {
            prometheus.stop();
        }
    }

    private static Reading reading(String source, String cluster, String metric) {
        return sources.some(
                source,
                reading -> cluster.equals(reading.subject().cluster())
                        && reading.metric().equals(metric)
                        && reading.subject().nodes() == null);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            kepler,          rising,      power.idle,          100
            kepler,          rising,      power.core,          20
            kepler,          metered,     power.idle,          100
            kepler,          metered,     power.core,          20
            kepler,          steady,      power.node,          160
            kepler,          plain,       power.node,          70
            kepler,          one-left,    power.node,          100
            kepler-platform, whole,       power.idle,          200
            kepler-platform, whole,       power.core,          40
            kepler-joules,   joules,      power.node,          140
            kepler-joules,   joules,      power.idle,          100
            kepler-joules,   joules,      power.core,          20
            opencost,        bare,        cost.node,           0.2
            opencost,        pair,        cost.node,           0.2
            opencost,        typed,       cost.node,           0.2
            opencost,        full,        cost.node,           0.2
            opencost,        full,        cost.core,           0.03
            opencost,        full,        cost.memory,         0.003
            opencost,        full,        cost.gpu,            3
            istio-errors,    ambient,     service.errors,      1
            istio-errors,    grpc,        service.errors,      1
            istio-errors,    not-found,   service.errors,      0
            istio-errors,    half,        service.errors,      0.5
            istio-errors,    unreachable, service.errors,      1
            istio-errors,    no-endpoint, service.errors,      1
            istio-errors,    thrice,      service.errors,      0.1
            istio-p95,       ambient,     service.latency.p95, 95
            istio-traffic,   sidecars,    traffic.requests.db,  110
            istio-traffic,   sidecars,    traffic.responses.db, 3000
            istio-traffic,   ambient,     traffic.responses.db, 2000
            """)
    void computesValue(String source, String cluster, String metric, double value) {
        Reading reading = reading(source, cluster, metric);
        assertThat(reading.problem()).isNull();
        assertThat(valuesOf(reading).get(0)).isCloseTo(value, withinPercentage(1));
    }

    /** In {@code steady}, Kepler's active watts would give 40 W for a core that adds 20. */
    @ParameterizedTest
    @ValueSource(strings = {"steady", "resting", "falling"})
    void givesNoWattsPerCoreThatTheSamplesDoNotShow(String cluster) {
        assertThat(reading("kepler", cluster, "power.core").isWithdrawal()).isTrue();
    }

    @Test
    void withdrawsOnceAndSaysNothingOfPartsWithoutTheirSeries() {
        await().atMost(Duration.ofMinutes(4))
                .until(() -> metricsOf("steady").filter("power.node"::equals).count() > 1);
        assertThat(metricsOf("steady")).containsOnlyOnce("power.core");
        assertThat(metricsOf("plain")).containsOnly("power.node");
    }

    private static Stream<String> metricsOf(String cluster) {
        return sources.soFar("kepler").stream()
                .filter(reading -> cluster.equals(reading.subject().cluster()))
                .map(Reading::metric);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            kepler,        zero,       power.node,     reports 0 W
            kepler,        one-zero,   power.node,     reports 0 W
            kepler-joules, still,      power.node,     stands still
            kepler,        one-down,   power.node,     1 of the nodes no longer report
            opencost,      free,       cost.node,      no price for 1 of the nodes
            opencost,      unpriced,   cost.node,      no price for 1 of the nodes
            istio-errors,  quiet,      service.errors, gets no calls
            istio-errors,  no-sidecar, service.errors, Only callers report
            """)
    void saysWhyItHasNoValue(String source, String cluster, String metric, String problem) {
        assertThat(reading(source, cluster, metric).problem()).contains(problem);
    }

    @ParameterizedTest
    @CsvSource({
        "small, on-demand, cost.node, 0.2",
        "small, spot, cost.node, 0.06",
        "small, spot, cost.core, 0.01",
        "large, on-demand, cost.node, 4.1",
        "large, on-demand, cost.gpu, 3"
    })
    void pricesEachKindOfNode(String type, String capacity, String metric, double value) {
        Map<String, String> nodes =
                Map.of("node.kubernetes.io/instance-type", type, "qonnect.io/capacity-type", capacity);
        assertThat(valuesOf(sources.some(
                        "opencost",
                        reading -> nodes.equals(reading.subject().nodes())
                                && reading.metric().equals(metric))))
                .containsExactly(value);
    }
}
