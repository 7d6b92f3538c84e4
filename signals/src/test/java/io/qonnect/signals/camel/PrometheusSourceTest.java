package io.qonnect.signals.camel;

import static io.qonnect.signals.camel.RunningSources.valuesOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.reading.Reading;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the Prometheus source against a real Prometheus server. The server is preloaded with samples of the last
 * minutes, which promtool writes.
 */
@SuppressWarnings("NullAway.Init") // the field is set when the sources are started, before the tests
class PrometheusSourceTest {
    /** The test series, one per line: name, first value, and increase per 15 seconds. */
    private static final String SERIES = """
            price{cluster="a",note="1+1 & 100% ${body} {{x}} #'ü"} 0.25 0
            price{cluster="b"} 0.00001 0
            kepler_node_cpu_watts{cluster="a",instance="1",zone="package",socket="0"} 30 0
            kepler_node_cpu_watts{cluster="a",instance="1",zone="package",socket="1"} 10 0
            kepler_node_cpu_watts{cluster="a",instance="1",zone="core"} 25 0
            kepler_node_cpu_watts{cluster="a",instance="2",zone="package"} 60 0
            kepler_platform_watts{instance="1",job="kepler"} 120 0
            kepler_platform_watts{instance="2",job="other"} 900 0
            kepler_node_platform_joules_total{instance="1",mode="idle"} 0 300
            kepler_node_platform_joules_total{instance="1",mode="dynamic"} 0 150
            scaph_host_power_microwatts{instance="1"} 45000000 0
            node_total_hourly_cost{node="1"} 0.1 0
            node_total_hourly_cost{node="2"} 0.3 0
            istio_requests_total{WEB,reporter="destination",response_code="200"} 0 90
            istio_requests_total{WEB,reporter="destination",response_code="503"} 0 10
            istio_requests_total{WEB,reporter="source",response_code="503"} 0 500
            istio_requests_total{DB,reporter="destination",response_code="200"} 0 90
            istio_request_duration_milliseconds_bucket{WEB,reporter="destination",le="100"} 0 90
            istio_request_duration_milliseconds_bucket{WEB,reporter="destination",le="200"} 0 100
            istio_request_duration_milliseconds_bucket{WEB,reporter="destination",le="+Inf"} 0 100
            istio_request_duration_milliseconds_bucket{DB,reporter="destination",le="100"} 7 0
            istio_request_duration_milliseconds_bucket{DB,reporter="destination",le="+Inf"} 7 0
            """.replace("WEB", workload("web")).replace("DB", workload("db-v1"));

    private static final String SOURCES = """
            - {name: by-label, PROM, query: price, metric: cost.node, unit: EUR/h, clusterLabel: cluster, period: 20s}
            - name: text
              type: prometheus
              url: URL/
              query: |
                price{note="1+1 & 100% ${body} {{x}} #'ü"} # a comment
              metric: water.usage
              selector: {region: de, tier: edge}
            - {name: scalar, PROM, query: "2 * 3", WATTS}
            - {name: empty, PROM, query: nothing, metric: power.node, unit: W, clusterLabel: cluster}
            - {name: several, PROM, query: price, WATTS}
            - {name: unlabelled, PROM, query: "sum(price)", metric: power.node, unit: W, clusterLabel: cluster}
            - {name: infinite, PROM, query: "1 / 0", WATTS}
            - {name: range, PROM, query: "price[1m]", WATTS}
            - {name: malformed, PROM, query: "price{", WATTS}
            - {name: old, PROM, query: old_watts, maxAge: 1m, WATTS}
            - {name: kepler, PROM, preset: kepler, clusterLabel: cluster}
            - {name: kepler-platform, PROM, preset: kepler-platform, filter: 'job="kepler"', cluster: a}
            - {name: kepler-joules, PROM, preset: kepler-joules, cluster: a}
            - {name: scaphandre, PROM, preset: scaphandre, cluster: a}
            - {name: opencost, PROM, preset: opencost, unit: EUR/h, cluster: a}
            - {name: p95, PROM, preset: istio-p95, component: shop/store/web, clusterLabel: destination_cluster}
            - {name: errors, PROM, preset: istio-errors, component: shop/store/web}
            - {name: no-errors, PROM, preset: istio-errors, component: shop/store/db, workload: db-v1}
            - {name: no-traffic, PROM, preset: istio-p95, component: shop/store/db, workload: db-v1}
            """.replace("PROM", "type: prometheus, url: 'URL'")
            .replace("WATTS", "metric: power.node, unit: W, cluster: a");

    @TempDir
    static Path folder;

    private static PreloadedPrometheus prometheus;
    private static RunningSources sources;

    private static String workload(String name) {
        return "destination_workload=\"" + name
                + "\",destination_workload_namespace=\"shop\",destination_cluster=\"a\"";
    }

    @BeforeAll
    static void start() throws Exception {
        prometheus = new PreloadedPrometheus(
                folder, SERIES, "old_watts 5 " + (Instant.now().getEpochSecond() - 90) + "\n");
        sources = new RunningSources(folder, SOURCES.replace("URL", prometheus.url()));
    }

    @AfterAll
    static void stop() throws InterruptedException {
        try {
            sources.close();
        } finally {
            prometheus.stop();
        }
    }

    @Test
    void emitsOneMeasurementForEachClusterThatHoldsForThreePeriods() {
        List<Reading> readings = sources.first("by-label", 2);
        assertThat(readings.stream().map(reading -> reading.subject().cluster() + " " + valuesOf(reading)))
                .containsExactlyInAnyOrder("a [0.25]", "b [1.0E-5]");
        Reading.Interval interval = readings.get(0).intervals().get(0);
        assertThat(Duration.between(interval.from(), interval.until())).hasSeconds(60);
        assertThat(readings.get(0).measured()).isTrue();
    }

    @Test
    void sendsTheQueryAsItIsWritten() {
        assertThat(valuesOf(sources.first("text"))).containsExactly(0.25);
        assertThat(sources.first("text").subject().selector()).isEqualTo(Map.of("region", "de", "tier", "edge"));
    }

    @ParameterizedTest
    @CsvSource({
        "scalar, power.node, 6",
        "kepler, power.node, 50",
        "kepler-platform, power.node, 120",
        "kepler-joules, power.node, 30",
        "scaphandre, power.node, 45",
        "opencost, cost.node, 0.2",
        "p95, service.latency.p95, 150",
        "errors, service.errors, 0.1",
        "no-errors, service.errors, 0"
    })
    void computesValue(String source, String metric, double value) {
        Reading reading = sources.first(source);
        assertThat(reading.problem()).isNull();
        assertThat(reading.metric()).isEqualTo(metric);
        assertThat(valuesOf(reading).get(0)).isCloseTo(value, within(1e-6));
    }

    @Test
    void namesComponentAndCluster() {
        assertThat(sources.first("p95").subject().component()).isEqualTo(new AppKey("shop", "store").component("web"));
        assertThat(sources.first("p95").subject().cluster()).isEqualTo("a");
    }

    @ParameterizedTest
    @CsvSource({
        "empty, returned no series",
        "several, 2 series instead of one",
        "unlabelled, lacks the label cluster",
        "infinite, returned +Inf",
        "no-traffic, returned NaN",
        "range, returns a matrix",
        "malformed, HTTP 400: invalid parameter"
    })
    void saysWhyItHasNoValue(String source, String problem) {
        assertThat(sources.first(source).problem()).contains(problem);
    }

    /**
     * An old sample must be reported as a problem. The message varies, because Prometheus versions that support
     * {@code lookback_delta} omit the old sample themselves.
     */
    @Test
    void ignoresOldSample() {
        assertThat(sources.first("old").problem()).containsAnyOf("older than maxAge", "returned no series");
    }
}
