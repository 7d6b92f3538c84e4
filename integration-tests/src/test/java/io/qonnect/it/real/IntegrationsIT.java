package io.qonnect.it.real;

import static io.qonnect.it.real.CamelFederation.BUILD_TIME;
import static io.qonnect.it.real.CamelFederation.CLUSTERS;
import static io.qonnect.it.real.CamelFederation.say;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.it.operations.Operator;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.federation.CamelPlatform;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.traffic.TrafficGenerator;
import io.qonnect.testbed.traffic.TrafficSummary;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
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
    private static final int STARTS = Integer.getInteger("qonnect.starts", 6);
    private static final String TIMER = "flows: [{from: {uri: 'timer:t', steps: [{to: 'log:t'}]}}]";
    private static final int MOVES = Integer.getInteger("qonnect.moves", 2);

    /** Camel K traits that shorten an integration's startup on a small machine. */
    private static final String LEAN = "container: {limitCPU: '1'}, jvm: {options: ['-XX:TieredStopAtLevel=1']}";

    /** A relay that commits each event, because Camel's consumer can stop without a last automatic commit. */
    private static final String COMMITTING_RELAY = """
            dependencies: ['camel:bean'], flows: [{from: {
              uri: 'kafka:relay.in?brokers=%1$s&groupId=relay&autoOffsetReset=earliest&autoCommitEnable=false&allowManualCommit=true',
              steps: [{to: 'kafka:relay.out?brokers=%1$s&lingerMs=0&synchronous=true'},
                      {script: {simple: '${header.CamelKafkaManualCommit.commit()}'}}]}}]
            """;

    private static final String PREBUILT = "container: {image: 'localhost/camel-runtime:1', limitCPU: '1'},"
            + " jvm: {jar: /deployments/quarkus-run.jar, options: ['-XX:TieredStopAtLevel=1']}";

    private static final String HEALTHY = PREBUILT + ", health: {enabled: true, readinessPeriod: 2}";

    private static final String SLEEPING = HEALTHY + ", " + """
              keda: {enabled: true, minReplicaCount: 0, maxReplicaCount: 1, pollingInterval: 2, cooldownPeriod: 10, triggers: [
                {type: kafka, metadata: {bootstrapServers: '%s', consumerGroup: %2$s, topic: %2$s.in, offsetResetPolicy: earliest}}]}\
            """;

    /**
     * An exclusive Pipe with a one-minute timer. By default, Camel K would run a timer with this period as a CronJob.
     */
    private static final String EXCLUSIVE_PIPE = """
            {apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: minute},
             spec: {failover: {fencing: Strict}, components: [{name: minute, tier: [fog, cloud], manifests: [
               {apiVersion: camel.apache.org/v1, kind: Pipe, metadata: {name: minute},
                spec: {source: {uri: 'timer:minute?period=60000'}, sink: {uri: 'log:minute'}, traits: {%s}}}]}]}}
            """;

    @SuppressWarnings("NullAway.Init")
    private RealFederation real;

    @SuppressWarnings("NullAway.Init")
    private CamelFederation camel;

    @BeforeAll
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void start() throws IOException {
        real = RealFederation.start(
                Distribution.find(), options -> options.withMembers(2).withLeads(1));
        camel = new CamelFederation(real);
    }

    @AfterAll
    void stop() {
        real.close();
    }

    @Test
    void aFailedPlatformGetsItsCatalogAfterAReset() {
        ClusterApiClient api = real.federation().real().cluster("fog-energy").view();
        String name = "failed-platform";
        CamelPlatform platform = new CamelPlatform(api, name);
        ObjectNode object = Json.mapper().createObjectNode();
        object.putObject("metadata").put("name", name);
        api.create(ApiResource.NAMESPACES, null, object);
        try {
            object.withObject("/spec/build/registry").put("address", "localhost:5000");
            api.create(
                    CamelPlatform.PLATFORMS,
                    name,
                    object.put("apiVersion", "camel.apache.org/v1").put("kind", "IntegrationPlatform"));
            real.await("the platform has its catalog", () -> {
                platform.resetIfFailed();
                return platform.hasCatalog();
            });
            api.list(CamelPlatform.CATALOGS, name, null)
                    .forEach(catalog -> api.delete(
                            CamelPlatform.CATALOGS,
                            name,
                            catalog.at("/metadata/name").asText()));
            // each change of the spec makes the operator look for the catalog, until its cache has seen the deletion
            AtomicInteger minutes = new AtomicInteger();
            real.await("the platform fails", () -> {
                object.withObject("/spec/build").put("timeout", minutes.incrementAndGet() + "m");
                return api.patch(CamelPlatform.PLATFORMS, name, name, object)
                        .at("/status/phase")
                        .asText()
                        .equals("Error");
            });
            assertThat(platform.hasCatalog()).isFalse();

            real.await("the catalog is created again", () -> {
                platform.resetIfFailed();
                return platform.hasCatalog();
            });
        } finally {
            api.delete(ApiResource.NAMESPACES, null, name);
        }
    }

    @Test
    void brokenInputsAreNamed() throws Exception {
        NumberedEvents.createTopics(real.federation(), "misspelt");
        try {
            Instant begun = Instant.now();
            camel.publish(
                    "nokamelet",
                    0,
                    "Pipe",
                    "source: {ref: {apiVersion: camel.apache.org/v1, kind: Kamelet, name: absent}}, sink: {uri: 'log:x'}");
            camel.publish(
                    "misspelt",
                    0,
                    "Integration",
                    relay("misspelt", "setBodi") + ", traits: {" + sleeping("misspelt") + "}");
            camel.publish(
                    "nojar",
                    1,
                    "Integration",
                    "dependencies: ['mvn:org.example:absent:1'], flows: [{from: {uri: 'timer:t', steps: [{to: 'log:t'}]}}]");

            Map<String, String> causes = new TreeMap<>(Map.of(
                    "nokamelet",
                    "has no Kamelet absent",
                    "misspelt",
                    "setBodi",
                    "nojar",
                    "Could not resolve dependencies"));
            Awaitility.await("the cause of each")
                    .atMost(BUILD_TIME)
                    .pollInterval(Duration.ofSeconds(3))
                    .untilAsserted(() -> {
                        causes.entrySet().removeIf(cause -> camel.isSaid(cause.getKey(), cause.getValue(), begun));
                        assertThat(causes).isEmpty();
                    });
            assertThat(camel.events("misspelt")).extracting(Event::reason).doesNotContain("CopyServing");
            assertThat(real.run("describe", "app", "nojar")).contains("the log of Camel K's operator");
            assertThat(camel.operatorLog(CLUSTERS.get(1))).contains("Could not find artifact org.example:absent");
        } finally {
            Stream.of("nokamelet", "misspelt", "nojar").forEach(name -> real.run("delete", "app", name));
        }
    }

    @Test
    void buildsWhereTheImageCannotBePulled() throws Exception {
        String pipe = "source: {ref: {apiVersion: camel.apache.org/v1, kind: Kamelet, name: qonnect-events-source},"
                + " properties: {bootstrapServers: '" + camel.kafka()
                + "', group: audit}}, sink: {uri: 'log:audit'}, traits: {" + LEAN + "}";
        try {
            camel.serve("audit", 0, "Pipe", pipe);
            Folders.delete(real.folder().resolve("camel-k/registry/docker/registry/v2/repositories/kits"));
            int before = camel.builds();

            camel.serve("audit", 1, "Pipe", pipe);

            assertThat(camel.warnings("audit")).anyMatch(warning -> warning.contains("pull"));
            assertThat(camel.builds()).isEqualTo(before + 1);
        } finally {
            camel.delete("audit");
        }
    }

    @Test
    void movesARelayWithOneBuild() throws Exception {
        String relay = COMMITTING_RELAY.formatted(camel.kafka()) + ", replicas: 2, traits: {" + LEAN + "}";
        int before = camel.builds();
        try (NumberedEvents events = new NumberedEvents(real.federation(), "relay")) {
            camel.serve("relay", 0, "Integration", relay);
            events.start(100);
            for (int move = 1; move <= MOVES; move++) {
                camel.serve("relay", move, "Integration", relay);
            }
            events.stop();
            real.await("every event has come back", () -> events.missing() == 0);
            System.out.println("[camel] " + events.sent() + " events, " + events.doubled() + " doubled");

            assertThat(camel.builds()).isEqualTo(before + 1);
            assertThat(camel.warnings("relay")).isEmpty();
            assertThat(events.doubled()).isZero();
        } finally {
            camel.delete("relay");
        }
    }

    @Test
    void aSleeperIsProvedWakesAndMoves() throws Exception {
        String relay = relay("lazy", "setBody") + ", traits: {" + sleeping("lazy") + "}";
        try (NumberedEvents events = new NumberedEvents(real.federation(), "lazy")) {
            for (int cluster = 0; cluster < CLUSTERS.size(); cluster++) {
                camel.serve("lazy", cluster, "Integration", relay);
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
            assertThat(camel.warnings("lazy")).isEmpty();
        } finally {
            camel.delete("lazy");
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
        int before = camel.builds();
        try (Ticks ticks = new Ticks(real.federation(), "clock")) {
            for (int move = 0; move <= MOVES; move++) {
                camel.serve("clock", timer.formatted(move % 2 == 0 ? "fog" : "cloud", LEAN, camel.kafka()));
            }
            camel.serve("clock", timer.formatted("fog, cloud", LEAN, camel.kafka()));
            camel.serve("minute", EXCLUSIVE_PIPE.formatted(HEALTHY));
            int pods = ticks.turns().size();

            // stop the agent, so that the cluster counts as lost although its pods could keep running
            camel.scale(CLUSTERS.get(0), "qonnect-system", "qonnect-agent", 0);
            Instant begun = Instant.now();
            real.await(
                    "the timer ticks in the other cluster", () -> ticks.turns().size() > pods);
            say("the timer has failed over after", begun, ticks.count() + " ticks in all");
            real.await(
                    "the Pipe has a pod in the other cluster",
                    () -> Operator.pods(real.federation(), "minute").stream()
                            .anyMatch(pod -> pod.startsWith(CLUSTERS.get(1))));
            assertThat(Operator.pods(real.federation(), "minute")).hasSize(1);
            camel.scale(CLUSTERS.get(0), "qonnect-system", "qonnect-agent", 1);
            real.awaitClusters();

            assertThat(ticks.turns()).hasSizeGreaterThan(MOVES + 1).doesNotHaveDuplicates();
            assertThat(camel.builds()).isEqualTo(before + 1);
        } finally {
            camel.delete("clock");
            camel.delete("minute");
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
            // set-up: configuring the service trait makes Camel K own the Service, which is also the situation after an
            // upgrade of QONNECT
            camel.serve("hello", hello.formatted("fog", HEALTHY + ", service: {type: ClusterIP}"));
            String operators = camel.address(CLUSTERS.get(0), "hello");
            camel.serve("hello", hello.formatted("fog", HEALTHY));
            assertThat(camel.address(CLUSTERS.get(0), "hello")).isEqualTo(operators);
            assertThat(camel.warnings("hello")).isEmpty();

            String address = camel.address(CLUSTERS.get(1), "hello");
            try (TrafficGenerator calls = TrafficGenerator.at(address, "hello", 80, "/hello", 10)) {
                // the changed trait replaced the pod, and calls may fail until the caller's cluster has dropped it
                real.await(
                        "the replaced pod is gone",
                        () -> Operator.pods(real.federation(), "hello").size() == 1);
                calls.awaitNoFailures(RealFederation.PATIENCE);
                real.federation().real().forgetUnansweredConnections();
                calls.awaitAnswer(RealFederation.PATIENCE);
                camel.serve("hello", hello.formatted("cloud", HEALTHY));
                camel.serve("hello", hello.formatted("fog", HEALTHY));

                TrafficSummary seen = calls.takeSummary();
                System.out.println("[camel] " + seen.text());
                assertThat(seen.failed()).isEmpty();
            }
        } finally {
            camel.delete("hello");
        }
    }

    @Test
    void namesTheMissingOperator() throws Exception {
        CLUSTERS.forEach(cluster -> camel.scale(cluster, "camel-k", "camel-k-operator", 0));
        try {
            real.await("no cluster reports an operator", () -> camel.operators() == 0);
            Instant begun = Instant.now();
            camel.publish("alone", 0, "Integration", TIMER + ", traits: {" + HEALTHY + "}");
            real.await("the cause", () -> camel.isSaid("alone", "operator of Camel K", begun));
        } finally {
            CLUSTERS.forEach(cluster -> camel.scale(cluster, "camel-k", "camel-k-operator", 1));
        }
        real.await(
                "it serves once the operator is back",
                () -> real.run("get", "apps").contains(" Serving"));
        real.await("every cluster reports its operator again", () -> camel.operators() == CLUSTERS.size());
        camel.delete("alone");
    }

    /**
     * Starts three integrations at a time, so that Camel K's own probe finds pods that are not ready yet. No start may
     * cause a warning.
     */
    @Test
    void startsRepeatedlyWithoutAWarning() throws Exception {
        for (int round = 0; round < STARTS / 3; round++) {
            String traits = round % 2 == 0 ? HEALTHY : PREBUILT;
            List<String> names = List.of("start-a" + round, "start-b" + round, "start-c" + round);
            Instant begun = Instant.now();
            for (String name : names) {
                camel.publish(name, name.hashCode() & 1, "Integration", TIMER + ", traits: {" + traits + "}");
            }
            real.await(names + " serve", () -> names.stream().allMatch(camel::hasServed));
            say("three starts took", begun, traits.equals(HEALTHY) ? "with health" : "without health");
            for (String name : names) {
                assertThat(camel.warnings(name)).as(name).isEmpty();
                real.run("delete", "app", name);
            }
        }
    }

    private String relay(String name, String step) {
        return ("flows: [{from: {uri: 'kafka:%1$s.in?brokers=%2$s&groupId=%1$s&autoOffsetReset=earliest',"
                        + " steps: [{%3$s: {simple: '${body}'}}, {to: 'kafka:%1$s.out?brokers=%2$s&lingerMs=0'}]}}]")
                .formatted(name, camel.kafka(), step);
    }

    private String sleeping(String name) {
        return SLEEPING.formatted(camel.kafka(), name);
    }
}
