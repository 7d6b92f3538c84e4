package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.client.kafka.Follower;
import io.qonnect.client.view.View;
import io.qonnect.it.operations.Operator;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.kubernetes.Resource;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.traffic.Traffic;
import io.qonnect.testbed.traffic.TrafficSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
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
    private static final int STARTS = Integer.getInteger("qonnect.starts", 30);
    private static final String TIMER = "flows: [{from: {uri: 'timer:t', steps: [{to: 'log:t'}]}}]";
    private static final int MOVES = Integer.getInteger("qonnect.moves", 10);

    private static final String APPLICATION = """
            {apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: %1$s},
             spec: {components: [{name: %1$s, tier: [cloud, fog], placement: {clusterAffinity: {clusterNames: [%2$s]}},
               manifests: [{apiVersion: camel.apache.org/v1, kind: %3$s, metadata: {name: %1$s}, spec: {%4$s}}]}]}}
            """;

    /** Traits that keep a start short on a small machine. */
    private static final String LEAN = "container: {limitCPU: '1'}, jvm: {options: ['-XX:TieredStopAtLevel=1']}";

    private static final String PREBUILT = "container: {image: 'localhost/camel-runtime:1', limitCPU: '1'},"
            + " jvm: {jar: /deployments/quarkus-run.jar, options: ['-XX:TieredStopAtLevel=1']}";

    private static final String HEALTHY = PREBUILT + ", health: {enabled: true, readinessPeriod: 2}";

    private static final String SLEEPING = HEALTHY + ", " + """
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
        real.federation().real().installWatchdogs(kafka());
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
                real.await(
                        "its last pod has ended",
                        () -> Operator.pods(real.federation(), "lazy").isEmpty());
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

    @Test
    void movesATimerThatNeverTicksTwice() throws Exception {
        String timer = """
                {apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: clock},
                 spec: {failover: {fencing: Strict}, components: [{name: clock, tier: [%s], manifests: [
                   {apiVersion: camel.apache.org/v1, kind: Integration, metadata: {name: clock}, spec: {traits: {%s},
                    flows: [{from: {uri: 'timer:clock?period=250', steps: [
                      {setBody: {simple: '${date:now:yyyyMMddHHmmssSSS} ${env:HOSTNAME}'}}, {to: 'kafka:clock.out?brokers=%s'}]}}]}}]}]}}
                """;
        int before = builds();
        try (Ticks ticks = new Ticks(real.federation(), "clock")) {
            for (int move = 0; move <= MOVES; move++) {
                serve("clock", timer.formatted(move % 2 == 0 ? "fog" : "cloud", LEAN, kafka()));
            }
            serve("clock", timer.formatted("fog, cloud", LEAN, kafka()));
            int pods = ticks.turns().size();

            // without its agent the cluster counts as lost, though its pods could go on
            scale(CLUSTERS.get(0), "qonnect-system", "qonnect-agent", 0);
            Instant begun = Instant.now();
            real.await(
                    "the timer ticks in the other cluster", () -> ticks.turns().size() > pods);
            say("the timer has failed over after", begun, ticks.count() + " ticks in all");
            scale(CLUSTERS.get(0), "qonnect-system", "qonnect-agent", 1);
            real.awaitClusters();

            assertThat(ticks.turns()).hasSizeGreaterThan(MOVES + 1).doesNotHaveDuplicates();
            assertThat(builds()).isEqualTo(before + 1);
        } finally {
            delete("clock");
        }
    }

    @Test
    void isCalledByNameWhileItMovesToItsCallerAndAway() throws Exception {
        String hello = """
                {apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: hello}, spec: {components: [
                  {name: caller, tier: cloud, manifests: [{apiVersion: v1, kind: ConfigMap, metadata: {name: caller}, data: {url: 'http://hello'}}]},
                  {name: hello, tier: %s, manifests: [{apiVersion: camel.apache.org/v1, kind: Integration, metadata: {name: hello},
                    spec: {traits: {%s}, flows: [{from: {uri: 'platform-http:/hello', steps: [{setBody: {constant: hello}}]}}]}}]}]}}
                """;
        try {
            serve("hello", hello.formatted("fog", HEALTHY));
            String address = real.federation()
                    .member(CLUSTERS.get(1))
                    .view()
                    .get(Resource.SERVICES, "hello", "hello")
                    .orElseThrow()
                    .at("/spec/clusterIP")
                    .asText();
            try (Traffic calls = Traffic.at(address, "hello", 80, "/hello", 10)) {
                calls.awaitAnswer(RealFederation.PATIENCE);
                serve("hello", hello.formatted("cloud", HEALTHY));
                serve("hello", hello.formatted("fog", HEALTHY));

                TrafficSummary seen = calls.seen();
                System.out.println("[camel] " + seen.text());
                assertThat(seen.failed()).isEmpty();
            }
        } finally {
            delete("hello");
        }
    }

    @Test
    void namesTheMissingOperator() throws Exception {
        CLUSTERS.forEach(cluster -> scale(cluster, "camel-k", "camel-k-operator", 0));
        try {
            real.await(
                    "no operator runs",
                    () -> Operator.pods(real.federation(), "camel-k").isEmpty());
            Instant begun = Instant.now();
            publish("alone", 0, "Integration", TIMER + ", traits: {" + HEALTHY + "}");
            real.await("the cause", () -> isSaid("alone", "operator of Camel K", begun));
        } finally {
            CLUSTERS.forEach(cluster -> scale(cluster, "camel-k", "camel-k-operator", 1));
        }
        real.await(
                "it serves once the operator is back",
                () -> real.run("get", "apps").contains(" Serving"));
        real.await("every cluster reports its operator again", this::haveOperators);
        delete("alone");
    }

    /** Three start at a time, so that Camel K's own probe meets pods that are not ready yet. */
    @Test
    void startsThirtyTimesWithoutAWarning() throws Exception {
        for (int round = 0; round < STARTS / 3; round++) {
            String traits = round % 2 == 0 ? HEALTHY : PREBUILT;
            List<String> names = List.of("start-a" + round, "start-b" + round, "start-c" + round);
            Instant begun = Instant.now();
            for (String name : names) {
                publish(name, name.hashCode() & 1, "Integration", TIMER + ", traits: {" + traits + "}");
            }
            real.await(names + " serve", () -> names.stream().allMatch(this::hasServed));
            say("three starts took", begun, traits.equals(HEALTHY) ? "with health" : "without health");
            for (String name : names) {
                assertThat(warnings(name)).as(name).isEmpty();
                real.run("delete", "app", name);
            }
        }
    }

    private boolean haveOperators() {
        View view = view(topic -> Topics.clusterOfReports(topic).isPresent());
        return CLUSTERS.stream()
                .allMatch(cluster -> view.servedApi(cluster)
                        .map(ServedApi::operators)
                        .filter(operators -> operators.contains(ServedApi.CAMEL_K))
                        .isPresent());
    }

    private boolean hasServed(String name) {
        return events(name).stream().anyMatch(event -> event.reason().equals("CopyServing"));
    }

    private void scale(String cluster, String namespace, String deployment, int replicas) {
        ObjectNode patch = Json.mapper().createObjectNode();
        patch.putObject("spec").put("replicas", replicas);
        real.federation().member(cluster).view().patch(Resource.DEPLOYMENTS, namespace, deployment, patch);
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
    private static String application(String name, int place, String kind, String spec) {
        return APPLICATION.formatted(name, CLUSTERS.get(place % CLUSTERS.size()), kind, spec);
    }

    private void publish(String name, int place, String kind, String spec) throws IOException {
        real.run("publish", "-f", file(name, application(name, place, kind, spec)));
    }

    private void serve(String name, int place, String kind, String spec) throws IOException {
        serve(name, application(name, place, kind, spec));
    }

    private void serve(String name, String application) throws IOException {
        Instant begun = Instant.now();
        real.run("publish", "-f", file(name, application), "--wait", "--timeout", BUILD_TIME.toSeconds() + "s");
        say(name + " serves after", begun, "");
    }

    private String file(String name, String application) throws IOException {
        return Files.writeString(real.folder().resolve(name + ".yaml"), application)
                .toString();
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

    private View view(Predicate<String> topics) {
        View view = new View();
        try (Follower follower = new Follower(real.federation().broker().access(), topics, view::accept)) {
            follower.toEnd();
        }
        return view;
    }

    private List<Event> events(String name) {
        return view(Topics.EVENTS::equals).events().stream()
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
