package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.kafka.Follower;
import io.qonnect.client.view.View;
import io.qonnect.it.operations.Operator;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.kubernetes.Resource;
import io.qonnect.testbed.process.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** Places, moves and breaks integrations under the real operators of Camel K and KEDA, in two clusters with real nodes. */
@NeedsRealNodes
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.MethodName.class)
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class IntegrationsIT {
    private static final List<String> CLUSTERS = List.of("fog-energy", "cloud-performance");
    private static final Resource BUILDS = new Resource("camel.apache.org/v1", "builds");
    private static final Duration BUILD_TIME = Duration.ofMinutes(10);
    private static final int MOVES = Integer.getInteger("qonnect.moves", 10);

    private static final String APPLICATION = """
            {apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: %1$s},
             spec: {components: [{name: %1$s, tier: [cloud, fog], placement: {clusterAffinity: {clusterNames: [%2$s]}},
               manifests: [{apiVersion: camel.apache.org/v1, kind: %3$s, metadata: {name: %1$s}, spec: {%4$s}}]}]}}
            """;

    /** Traits that keep a start short on a small machine. */
    private static final String LEAN = "container: {limitCPU: '1'}, jvm: {options: ['-XX:TieredStopAtLevel=1']}";

    private static final String SLEEPING = """
            container: {image: 'localhost/camel-runtime:1', limitCPU: '1'}, health: {enabled: true, readinessPeriod: 2},
              jvm: {jar: /deployments/quarkus-run.jar, options: ['-XX:TieredStopAtLevel=1']},
              keda: {enabled: true, minReplicaCount: 0, maxReplicaCount: 1, pollingInterval: 2, cooldownPeriod: 10, triggers: [
                {type: kafka, metadata: {bootstrapServers: '%s', consumerGroup: %2$s, topic: %2$s.in, offsetResetPolicy: earliest}}]}\
            """;

    @SuppressWarnings("NullAway.Init")
    private RealFederation real;

    @BeforeAll
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void start() throws IOException {
        real = RealFederation.start(
                Distribution.find(), options -> options.withMembers(2).withLeads(1));
        real.federation().real().installCamelK(kafka(), line -> System.out.println("[real] " + line));
        real.awaitClusters();
    }

    @AfterAll
    void stop() {
        real.close();
    }

    @Test
    void brokenInputsAreNamed() throws Exception {
        NumberedEvents.createTopics(real.federation(), "misspelt");
        try {
            Instant begun = Instant.now();
            publish(
                    "nokamelet",
                    0,
                    "Pipe",
                    "source: {ref: {apiVersion: camel.apache.org/v1, kind: Kamelet, name: absent}}, sink: {uri: 'log:x'}");
            publish(
                    "misspelt",
                    0,
                    "Integration",
                    relay("misspelt", "setBodi") + ", traits: {" + sleeping("misspelt") + "}");
            publish(
                    "nojar",
                    1,
                    "Integration",
                    "dependencies: ['mvn:org.example:absent:1'], flows: [{from: {uri: 'timer:t', steps: [{to: 'log:t'}]}}]");

            Map<String, String> causes = new TreeMap<>(
                    Map.of("nokamelet", "has no Kamelet absent", "misspelt", "setBodi", "nojar", "org.example:absent"));
            Awaitility.await("the cause of each")
                    .atMost(BUILD_TIME)
                    .pollInterval(Duration.ofSeconds(3))
                    .untilAsserted(() -> {
                        causes.entrySet().removeIf(cause -> isSaid(cause.getKey(), cause.getValue(), begun));
                        assertThat(causes).isEmpty();
                    });
            assertThat(events("misspelt")).extracting(Event::reason).doesNotContain("CopyServing");
        } finally {
            Stream.of("nokamelet", "misspelt", "nojar").forEach(name -> real.run("delete", "app", name));
        }
    }

    private boolean isSaid(String name, String cause, Instant begun) {
        Optional<String> line = real.run("describe", "app", name)
                .lines()
                .filter(one -> one.contains(cause))
                .findFirst();
        line.ifPresent(said -> say(name + ", after", begun, said.strip()));
        return line.isPresent();
    }

    @Test
    void buildsWhereTheImageCannotBePulled() throws Exception {
        String pipe = "source: {ref: {apiVersion: camel.apache.org/v1, kind: Kamelet, name: qonnect-events-source},"
                + " properties: {bootstrapServers: '" + kafka()
                + "', group: audit}}, sink: {uri: 'log:audit'}, traits: {" + LEAN + "}";
        try {
            serve("audit", 0, "Pipe", pipe);
            Folders.delete(real.folder().resolve("camel-k/registry/docker/registry/v2/repositories/kits"));
            int before = builds();

            serve("audit", 1, "Pipe", pipe);

            assertThat(warnings("audit")).anyMatch(warning -> warning.contains("pull"));
            assertThat(builds()).isEqualTo(before + 1);
        } finally {
            delete("audit");
        }
    }

    @Test
    void movesARelayWithOneBuild() throws Exception {
        String relay = relay("relay", "setBody") + ", replicas: 2, traits: {" + LEAN + "}";
        int before = builds();
        try (NumberedEvents events = new NumberedEvents(real.federation(), "relay")) {
            serve("relay", 0, "Integration", relay);
            events.start(100);
            for (int move = 1; move <= MOVES; move++) {
                serve("relay", move, "Integration", relay);
            }
            events.stop();
            real.await("every event has come back", () -> events.missing() == 0);
            System.out.println("[camel] " + events.sent() + " events, " + events.doubled() + " doubled");

            assertThat(builds()).isEqualTo(before + 1);
            assertThat(warnings("relay")).isEmpty();
            assertThat(events.doubled()).isZero();
        } finally {
            delete("relay");
        }
    }

    @Test
    void aSleeperIsProvedWakesAndMoves() throws Exception {
        String relay = relay("lazy", "setBody") + ", traits: {" + sleeping("lazy") + "}";
        try (NumberedEvents events = new NumberedEvents(real.federation(), "lazy")) {
            for (int cluster = 0; cluster < CLUSTERS.size(); cluster++) {
                serve("lazy", cluster, "Integration", relay);
                real.await(
                        "it sleeps", () -> real.run("get", "components", "lazy").contains(" idle"));
                Instant begun = Instant.now();
                events.sendOne();
                real.await("the event has come back", () -> events.missing() == 0);
                say("the first event after zero took", begun, "");
            }
            assertThat(warnings("lazy")).isEmpty();
        } finally {
            delete("lazy");
        }
    }

    private String kafka() {
        return real.federation().bootstrapServers();
    }

    private String relay(String name, String step) {
        return ("flows: [{from: {uri: 'kafka:%1$s.in?brokers=%2$s&groupId=%1$s&autoOffsetReset=earliest',"
                        + " steps: [{%3$s: {simple: '${body}'}}, {to: 'kafka:%1$s.out?brokers=%2$s&lingerMs=0'}]}}]")
                .formatted(name, kafka(), step);
    }

    private String sleeping(String name) {
        return SLEEPING.formatted(kafka(), name);
    }

    /** @param place the clusters take turns */
    private void publish(String name, int place, String kind, String spec, String... flags) throws IOException {
        Path file = real.folder().resolve(name + ".yaml");
        Files.writeString(file, APPLICATION.formatted(name, CLUSTERS.get(place % CLUSTERS.size()), kind, spec));
        real.run(Stream.concat(Stream.of("publish", "-f", file.toString()), Stream.of(flags))
                .toArray(String[]::new));
    }

    private void serve(String name, int place, String kind, String spec) throws IOException {
        Instant begun = Instant.now();
        publish(name, place, kind, spec, "--wait", "--timeout", BUILD_TIME.toSeconds() + "s");
        say(name + " serves in " + CLUSTERS.get(place % CLUSTERS.size()) + " after", begun, "");
    }

    private void delete(String name) {
        real.run("delete", "app", name, "--wait");
        assertThat(Operator.pods(real.federation(), name)).isEmpty();
    }

    private int builds() {
        return CLUSTERS.stream()
                .mapToInt(cluster -> real.federation()
                        .member(cluster)
                        .view()
                        .list(BUILDS, null, null)
                        .size())
                .sum();
    }

    private List<Event> events(String name) {
        View view = new View();
        try (Follower follower =
                new Follower(real.federation().broker().access(), Topics.EVENTS::equals, view::accept)) {
            follower.toEnd();
        }
        return view.events().stream()
                .filter(event -> (name + "/" + name).equals(event.application()))
                .toList();
    }

    private List<String> warnings(String name) {
        return events(name).stream()
                .filter(event -> event.severity() == Event.Severity.Warning)
                .map(Event::message)
                .toList();
    }

    private static void say(String what, Instant begun, String more) {
        System.out.println(
                "[camel] " + what + " " + Duration.between(begun, Instant.now()).toSeconds() + " s " + more);
    }
}
