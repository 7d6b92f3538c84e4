package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.store.FederationView;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.it.operations.Gauges;
import io.qonnect.it.operations.Operator;
import io.qonnect.it.operations.Prometheus;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.traffic.TrafficGenerator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that metric values in a real Prometheus move Bookinfo between real nodes while users request its page. Also
 * checks that short spikes and oscillating values cause no move. Two small applications beside Bookinfo miss their
 * service levels because of simulated latencies. {@code -Dqonnect.silence=PT10M} stops Prometheus for ten minutes
 * instead of two.
 */
@NeedsRealNodes
@Tag("slow")
class SignalsIT {

    private static final String CLOUD = "cloud-performance";
    private static final String FOG = "fog-energy";
    private static final String EDGE = "edge-cost";
    private static final Duration POLL = Duration.ofSeconds(5);
    private static final Duration SILENCE = Duration.parse(System.getProperty("qonnect.silence", "PT2M"));

    private static final String SOURCES = """
            sources:
            - {name: water, type: prometheus, url: "%1$s", period: 5s, clusterLabel: cluster,
               query: water, metric: water.usage, unit: l/kWh}
            - {name: place, type: prometheus, url: "%1$s", period: 5s, clusterLabel: cluster,
               query: place, metric: service.latency.p95, unit: ms, component: place/place/details}
            - {name: program, type: prometheus, url: "%1$s", period: 5s, clusterLabel: cluster,
               query: program, metric: service.latency.p95, unit: ms, component: program/program/details}
            """;

    private static final String WITH_SERVICE_LEVEL = """
            apiVersion: qonnect.io/v1alpha1
            kind: Application
            metadata: {name: %s}
            spec:
              components:
              - name: details
                tier: [fog, cloud]
                serviceLevel: {latencyP95: 200ms, window: 30s}
                manifestFiles: [details.yaml]
            """;

    @Test
    void followsAValueAndNoDisturbance() throws Exception {
        try (RealFederation real = RealFederation.start(1);
                Gauges gauges = new Gauges()) {
            Map.of(CLOUD, 3.0, FOG, 2.0, EDGE, 5.0).forEach((cluster, water) -> {
                gauges.set("water", cluster, water);
                gauges.set("place", cluster, cluster.equals(FOG) ? 500 : 50);
                gauges.set("program", cluster, 500);
            });
            TrafficGenerator users;
            try (Prometheus prometheus = new Prometheus(real.folder(), List.of(gauges.address()))) {
                users = start(real, prometheus);
                followChange(real, gauges);
                disturb(real, gauges);
            }
            try (users) {
                expectNoMove(real, SILENCE);
                assertThat(new Operator(real.federation().bootstrapServers())
                                .attempt("doctor")
                                .out())
                        .contains("source water has no value since", "The request to 127.0.0.1");
                System.out.println("[users] " + users.takeSummary().text() + "\n" + real.run("report")
                        + real.run("explain", "program"));
                assertThat(users.takeSummary().failed()).isEmpty();
            }
            assertThat(moves(real, "place")).extracting(Event::cluster).containsExactly(CLOUD);
            assertThat(moves(real, "program")).extracting(Event::cluster).containsExactly(CLOUD, FOG);
            assertThat(real.run("events", "--last", "1000")).contains("ServiceLevelImproved", "PlaceNotTheCause");
        }
    }

    private static TrafficGenerator start(RealFederation real, Prometheus prometheus) throws IOException {
        Path folder = real.folder();
        real.federation()
                .startSignals(
                        Distribution.find(),
                        Files.writeString(folder.resolve("sources.yaml"), SOURCES.formatted(prometheus.url())));
        real.awaitClusters();
        real.await(
                "every cluster has a reading",
                () -> Stream.of(CLOUD, FOG, EDGE)
                        .allMatch(cluster ->
                                real.run("describe", "cluster", cluster).contains("water.usage")));
        real.run("publish", "-f", BookinfoTraffic.APPLICATION, "--wait", "--timeout", "240s");
        real.run("set", "qos", "bookinfo", "water.usage=1", "--wait", "--timeout", "240s");
        Files.copy(Path.of("../examples/bookinfo/manifests/details.yaml"), folder.resolve("details.yaml"));
        for (String name : List.of("place", "program")) {
            real.run(
                    "publish",
                    "-f",
                    Files.writeString(folder.resolve(name + ".yaml"), WITH_SERVICE_LEVEL.formatted(name))
                            .toString());
        }
        assertThat(moves(real, "bookinfo")).isEmpty();
        return BookinfoTraffic.startUsers(real.federation(), 20);
    }

    private static void followChange(RealFederation real, Gauges gauges) {
        gauges.set("water", FOG, 4);
        Instant scraped = gauges.awaitScrape();
        real.await("three components move", () -> moves(real, "bookinfo").size() == 3);
        real.await(
                "the moves are over",
                () -> !real.run("get", "components", "bookinfo").contains(FOG));

        List<Event> moves = moves(real, "bookinfo");
        assertThat(moves).extracting(Event::cluster).containsOnly(CLOUD);
        System.out.println("[signals] from the scrape to the first decision: "
                + Duration.between(scraped, moves.get(0).at()));
    }

    /**
     * Checks that neither a spike nor oscillations of the water metric cause a move. Bookinfo starts in the cloud,
     * which uses 3 l/kWh, while the fog uses 4 l/kWh.
     */
    private static void disturb(RealFederation real, Gauges gauges) {
        gauges.set("water", CLOUD, 30);
        expectNoMove(real, POLL);
        gauges.set("water", CLOUD, 3);
        expectNoMove(real, POLL.multipliedBy(3));
        for (int swing = 0; swing < 6; swing++) {
            gauges.set("water", CLOUD, swing % 2 == 0 ? 6 : 3);
            expectNoMove(real, POLL.multipliedBy(4));
        }
    }

    private static void expectNoMove(RealFederation real, Duration time) {
        Awaitility.await("Bookinfo stays")
                .during(time)
                .atMost(time.plus(RealFederation.PATIENCE))
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL)
                .until(() -> moves(real, "bookinfo").size() == 3);
    }

    private static List<Event> moves(RealFederation real, String application) {
        FederationView view = new FederationView();
        try (TopicFollower events = new TopicFollower(
                KafkaConnectionSettings.open(real.federation().bootstrapServers()),
                Topics.EVENTS::equals,
                view::accept)) {
            events.readToEnd();
        }
        return view.events().stream()
                .filter(event -> event.reason().equals("MoveStarted")
                        && AppKey.parse(application).toString().equals(event.application()))
                .toList();
    }
}
