package io.qonnect.it.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.kubernetes.ApiResource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks with a real Prometheus, whose watts follow the pods, that a component does not flee its own load, and that it moves once to a cluster that needs less per core. Each case has two clusters to itself. {@code -Dqonnect.watch=PT30M} watches for 30 minutes instead of 8.
 */
@Tag("slow")
class MeasuredPowerIT {
    private static final Duration WATCH = Duration.parse(System.getProperty("qonnect.watch", "PT8M"));
    /** Long enough for a meter to be seen at one load. */
    private static final Duration SETTLE = Duration.ofSeconds(130);

    /** The cores of the nodes that have a whole Kepler. */
    private static final int CORES = 6;

    private static final double IDLE_WATTS = 100;
    private static final double WATTS_PER_CORE = 20;

    private static final String APPLICATION = """
   apiVersion: qonnect.io/v1alpha1
   kind: Application
   metadata: {name: %1$s}
   spec:
     qos: {algorithm: Proportional, weights: {energy: 1}}
     placement: {clusterAffinity: {clusterNames: %2$s}}
     components:
     - name: web
       manifests:
       - apiVersion: apps/v1
         kind: Deployment
         metadata: {name: %1$s}
         spec:
           selector: {matchLabels: {app: %1$s}}
           template:
             metadata: {labels: {app: %1$s}}
             spec: {containers: [{name: web, image: "web:1", resources: {requests: {cpu: %3$d, memory: 64Mi}}}]}
   """;

    /** Two clusters with equal nodes, and their application.
     *
     * @param wholeKepler whether the meter has all of Kepler's series, or only the watts
     * @param thrifty whether the second cluster needs 30 % less per core, and has a neighbour that shows it
     */
    private record Pair(String application, String first, String second, boolean wholeKepler, boolean thrifty) {}

    @Test
    void movesOnlyForATrueGain(@TempDir Path folder) throws Exception {
        ScheduledExecutorService meter = Executors.newSingleThreadScheduledExecutor();
        try (Federation federation = Federation.start(
                        Operator.simulated(folder, 8),
                        Distribution.find(),
                        line -> System.out.println("[power] " + line));
                Gauges gauges = new Gauges();
                Prometheus prometheus = new Prometheus(folder, List.of(gauges.address()))) {
            Operator operator = new Operator(federation.bootstrapServers());
            operator.awaitClusters(8);
            List<String> names = federation.clusters().stream()
                    .map(cluster -> cluster.name())
                    .toList();
            List<Pair> pairs = List.of(
                    new Pair("equal-kepler", "cloud-energy", "fog-energy", true, false),
                    new Pair("equal-watts", "cloud-cost", "edge-energy", false, false),
                    new Pair("thrifty-kepler", "fog-cost", "edge-cost", true, true),
                    new Pair("thrifty-watts", "cloud-performance", "fog-performance", false, true));
            Future<?> measuring = meter.scheduleWithFixedDelay(
                    () -> pairs.forEach(pair -> measure(federation, gauges, pair)), 0, 3, TimeUnit.SECONDS);
            federation.startSignals(
                    Distribution.find(),
                    Files.writeString(
                            folder.resolve("sources.yaml"),
                            "sources: [{name: kepler, type: prometheus, url: '%s', preset: kepler, period: 15s, clusterLabel: cluster}]"
                                    .formatted(prometheus.url())));
            // The source's first poll may precede the first scrape. The nodes' labels then count, and they differ.
            Operator.eventually(() -> names.forEach(name -> assertThat(operator.run("describe", "cluster", name))
                    .containsPattern("power\\.node +100\\.00 W +kepler")));

            for (Pair pair : pairs) {
                operator.run("cordon", pair.second());
                publish(operator, folder, pair.application(), List.of(pair.first(), pair.second()), 3);
                operator.run("uncordon", pair.second());
            }
            expect(operator, pairs, pair -> 0, SETTLE);
            for (Pair pair : pairs) {
                if (pair.thrifty()) {
                    publish(operator, folder, pair.application() + "-neighbour", List.of(pair.second()), 2);
                }
            }
            expect(operator, pairs, pair -> pair.thrifty() ? 1 : 0, WATCH);

            for (Pair pair : pairs) {
                System.out.println("[power] " + operator.run("explain", pair.application()));
            }
            System.out.println("[power] " + operator.run("report"));
            assertThat(measuring.isDone()).as("the meter has failed").isFalse();
        } finally {
            meter.shutdownNow();
        }
    }

    private static void publish(Operator operator, Path folder, String name, List<String> clusters, int cores)
            throws IOException {
        Path file = Files.writeString(folder.resolve(name + ".yaml"), APPLICATION.formatted(name, clusters, cores));
        operator.run("publish", "-f", file.toString(), "--wait", "--timeout", "180s");
    }

    private static void measure(Federation federation, Gauges gauges, Pair pair) {
        for (String cluster : List.of(pair.first(), pair.second())) {
            double atWork = federation.member(cluster).view().list(ApiResource.PODS, null, null).stream()
                    .mapToDouble(pod ->
                            pod.at("/spec/containers/0/resources/requests/cpu").asDouble())
                    .sum();
            double watts =
                    IDLE_WATTS + atWork * WATTS_PER_CORE * (pair.thrifty() && cluster.equals(pair.second()) ? 0.7 : 1);
            gauges.set("kepler_node_cpu_watts", cluster, "zone=\"package\"", watts);
            if (pair.wholeKepler()) {
                // Kepler splits the watts in proportion to the use of the CPUs
                gauges.set("kepler_node_cpu_usage_ratio", cluster, atWork / CORES);
                gauges.set("kepler_node_cpu_active_watts", cluster, "zone=\"package\"", watts * atWork / CORES);
                gauges.set("kepler_node_cpu_idle_watts", cluster, "zone=\"package\"", watts * (1 - atWork / CORES));
                IntStream.range(0, CORES)
                        .forEach(cpu -> gauges.set("kepler_node_cpu_info", cluster, "processor=\"" + cpu + "\"", 1));
            }
        }
    }

    /** Waits until each application has moved so often, and checks that this stays so. */
    private static void expect(Operator operator, List<Pair> pairs, ToIntFunction<Pair> moves, Duration time) {
        Awaitility.await()
                .during(time)
                .atMost(time.plus(Operator.PATIENCE.multipliedBy(2)))
                .pollInterval(Duration.ofSeconds(20))
                .untilAsserted(() -> {
                    for (Pair pair : pairs) {
                        assertThat(operator.run("events", pair.application()).lines())
                                .filteredOn(line -> line.contains("MoveStarted"))
                                .as(() -> operator.run("explain", pair.application()))
                                .hasSize(moves.applyAsInt(pair));
                    }
                });
    }
}
