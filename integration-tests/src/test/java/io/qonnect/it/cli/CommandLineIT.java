package io.qonnect.it.cli;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.cli.Main;
import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.connections.kafka.topics.TopicAdmin;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.DeadLetter;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.kafka.Broker;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommandLineIT {
    private static final String EXAMPLE = "../examples/bookinfo";

    @TempDir
    static Path folder;

    private static Broker broker;
    private static KafkaProducer<String, byte[]> producer;

    private StringWriter out = new StringWriter();
    private StringWriter err = new StringWriter();

    @BeforeAll
    static void start() {
        broker = Broker.start("broker", folder, false);
        try (var admin = broker.admin()) {
            new TopicAdmin(admin, Duration.ofSeconds(30)).ensure(Topics.shared());
        }
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.bootstrapServers()),
                new StringSerializer(),
                new ByteArraySerializer());
    }

    @AfterAll
    static void stop() {
        producer.close();
        broker.close();
    }

    @BeforeEach
    void clear() {
        out = new StringWriter();
        err = new StringWriter();
    }

    @Test
    void publishesReadableRecord() throws Exception {
        assertThat(run("publish", "-f", EXAMPLE)).isZero();
        ConsumerRecord<String, String> record = last(Topics.SPECS);
        assertThat(out.toString())
                .isEqualTo("bookinfo published: qonnect.specs.v1 partition 0 offset " + record.offset()
                        + " = generation " + record.offset() + "\n");
        assertThat(record.key()).isEqualTo("bookinfo/bookinfo");
        assertThat(header(record, "ce_type")).isEqualTo("io.qonnect.spec.v1");
        assertThat(header(record, "traceparent")).matches("00-[0-9a-f]{32}-[0-9a-f]{16}-00");
        assertThat(ApplicationReader.read(record.value().getBytes(StandardCharsets.UTF_8))
                        .isOk())
                .isTrue();
        assertThat(err.toString()).contains("Next: ./qonnect get components bookinfo -w");
    }

    @Test
    void publishesNothingThatIsRefused() throws Exception {
        long before = end(Topics.SPECS);
        assertThat(run("publish", "-f", "pom.xml")).isEqualTo(1);
        assertThat(end(Topics.SPECS)).isEqualTo(before);
        assertThat(err.toString()).startsWith("Refused; nothing was published.").doesNotContain("Exception");
    }

    @Test
    void reportsWhySpecWasRefused() throws Exception {
        long next = end(Topics.SPECS);
        DeadLetter letter = TestRecords.deadLetter(
                Topics.SPECS, 0, next, "OBJECT_OWNED", List.of("Service/web is of other/other."), null, 1, "0", "");
        send(Topics.deadLetters(Topics.SPECS), "bookinfo/bookinfo", letter);
        assertThat(run("publish", "-f", EXAMPLE, "--wait")).isEqualTo(1);
        assertThat(err.toString()).contains("Service/web is of other/other.");
    }

    @Test
    void reportsUnknownOutcomeAfterTimeout() {
        assertThat(run("publish", "-f", EXAMPLE + "/application-cost.yaml", "--wait", "--timeout", "300ms"))
                .isEqualTo(4);
        assertThat(err.toString()).contains("Not done within 300 ms: ").contains("It goes on by itself.");
    }

    @Test
    void setQosChangesOnlyWeights() throws Exception {
        assertThat(run("publish", "-f", EXAMPLE)).isZero();
        ConsumerRecord<String, String> published = last(Topics.SPECS);
        var application = ApplicationReader.read(published.value().getBytes(StandardCharsets.UTF_8))
                .orElseThrow();
        Wish wish = application.wish(published.offset());
        send(Topics.APPLICATIONS, "bookinfo/bookinfo", wish);
        assertThat(run("set", "qos", "bookinfo", "cost=3", "energy=1")).isZero();
        var changed = ApplicationReader.read(last(Topics.SPECS).value().getBytes(StandardCharsets.UTF_8))
                .orElseThrow();
        assertThat(changed.spec().components()).isEqualTo(application.spec().components());
        assertThat(changed.spec().qos().weights().values()).containsExactly(0.25, 0.75, 0.0);
        clear();
        assertThat(run("get", "apps", "-o", "json")).isZero();
        assertThat(Json.mapper()
                        .readTree(out.toString())
                        .at("/items/0/status/application")
                        .asText())
                .isEqualTo("bookinfo/bookinfo");
    }

    /**
     * The output of {@code get -o yaml} must be accepted by {@code apply}. Users need this when the original file is
     * lost, or when {@code set qos} has changed the spec since.
     */
    @Test
    void shownApplicationCanBeAppliedAgain() throws Exception {
        var application = ApplicationReader.read(dryRun()).orElseThrow();
        send(Topics.APPLICATIONS, "bookinfo/bookinfo", application.wish(end(Topics.SPECS)));
        assertThat(run("get", "app/bookinfo", "-o", "yaml")).isZero();
        assertThat(out.toString())
                .startsWith("apiVersion: qonnect.io/v1alpha1\n")
                .contains("\nstatus:\n");
        Path file = Files.writeString(folder.resolve("shown.yaml"), out.toString());
        assertThat(run("apply", "-f", file.toString())).isZero();
        var again = ApplicationReader.read(last(Topics.SPECS).value().getBytes(StandardCharsets.UTF_8))
                .orElseThrow();
        assertThat(ApplicationSpecHasher.of(again.spec())).isEqualTo(ApplicationSpecHasher.of(application.spec()));
    }

    @Test
    void takesNamesAndNamespacesAsKubectlDoes() throws Exception {
        var spec = ApplicationReader.read(dryRun()).orElseThrow().spec();
        for (String name : List.of("one", "two")) {
            send(Topics.APPLICATIONS, "team/" + name, new Application(new AppKey("team", name), spec).wish(0));
        }
        assertThat(run("get", "apps", "-n", "team", "-o", "name")).isZero();
        assertThat(out.toString()).isEqualTo("application/team/one\napplication/team/two\n");
        clear();
        assertThat(run("get", "app", "one", "three", "-n", "team", "-o", "name"))
                .isEqualTo(3);
        assertThat(out.toString()).isEqualTo("application/team/one\n");
        assertThat(err.toString()).contains("There is no app \"three\".");
        clear();
        assertThat(run("get", "component/team/one/reviews", "component/team/two/reviews", "-o", "name"))
                .isZero();
        assertThat(out.toString()).isEqualTo("component/team/one/reviews\ncomponent/team/two/reviews\n");
        clear();
        assertThat(run("get", "components", "application/team/one", "-n", "other", "-A", "-o", "name"))
                .isZero();
        assertThat(out.toString()).startsWith("component/team/one/").doesNotContain("team/two");
        assertThat(run("explain", "team/three", "reviews")).isEqualTo(3);
        assertThat(err.toString()).contains("There is no application \"team/three\".");
        assertThat(run("describe", "app", "one", "-n", "team")).isZero();
        assertThat(err.toString())
                .endsWith("Next: ./qonnect explain team/one --bootstrap-servers " + broker.bootstrapServers() + "\n");
        assertThat(run("delete", "app", "one", "three", "-n", "team")).isEqualTo(3);
        long before = end(Topics.SPECS);
        assertThat(run("delete", "app", "one", "two", "-n", "team")).isZero();
        assertThat(end(Topics.SPECS)).isEqualTo(before + 2);
    }

    @Test
    void describesACluster() {
        assertThat(run("join", "edge-9", "--tier", "edge", "--fact", "price=0.02 EUR/h"))
                .isZero();
        clear();
        assertThat(run("describe", "cluster", "edge-9")).isZero();
        assertThat(out.toString())
                .startsWith("edge-9: Silent. Its agent has reported nothing yet.\n")
                .containsPattern("TIER +edge\n");
        assertThat(run("describe", "cluster", "edge-0")).isEqualTo(3);
        assertThat(err.toString()).contains("There is no cluster \"edge-0\".");
    }

    /**
     * A change must build on the newest published spec, even if Streams has not accepted that spec yet because it lags
     * or is down. Streams later processes both records in order.
     */
    @Test
    void changeBuildsOnUnacceptedSpec() throws Exception {
        var first = ApplicationReader.read(dryRun()).orElseThrow();
        send(Topics.APPLICATIONS, "bookinfo/bookinfo", first.wish(end(Topics.SPECS) - 1));
        String second = new String(dryRun(), StandardCharsets.UTF_8).replace("1.20.3", "1.20.4");
        producer.send(new ProducerRecord<>(Topics.SPECS, "bookinfo/bookinfo", second.getBytes(StandardCharsets.UTF_8)))
                .get();
        assertThat(run("set", "qos", "bookinfo", "cost=1")).isZero();
        assertThat(last(Topics.SPECS).value()).contains("1.20.4").doesNotContain("1.20.3");
        assertThat(run("publish", "-f", "../examples/paper-form")).isZero();
        assertThat(run("delete", "app", "paper-bookinfo")).isZero();
    }

    @Test
    void joinsAClusterAndDeclaresItsPrice() throws Exception {
        assertThat(run("join", "edge-7", "--tier", "edge", "--fact", "price=0.02 EUR/h"))
                .isZero();
        try (var admin = broker.admin()) {
            assertThat(admin.listTopics().names().get())
                    .contains("qonnect.commands.edge-7.v1", "qonnect.reports.edge-7.v1");
        }
        assertThat(run("set", "cluster", "edge-7", "price=0.5 EUR/h", "region=Berlin"))
                .isZero();
        assertThat(run("join", "edge-7", "--tier", "edge")).isNotZero();
        assertThat(run("join", "edge-7", "--tier", "edge", "--if-absent")).isZero();
        ConsumerRecord<String, String> record = last(Topics.CLUSTERS);
        assertThat(record.key()).isEqualTo("edge-7");
        assertThat(Json.mapper().readTree(record.value()).at("/facts/cost.node").asText())
                .isEqualTo("0.5 EUR/h");
        assertThat(Json.mapper().readTree(record.value()).at("/region").asText())
                .isEqualTo("Berlin");
    }

    /**
     * A running follower must also read the topics of a cluster that joins later. The options {@code --watch} and
     * {@code --wait} rely on this.
     */
    @Test
    void followerReadsTopicsOfNewCluster() throws Exception {
        List<String> seen = new ArrayList<>();
        try (TopicFollower follower = new TopicFollower(
                KafkaConnectionSettings.open(broker.bootstrapServers()),
                topic -> topic.equals(Topics.EVENTS)
                        || Topics.REPORTS.matcher(topic).matches(),
                entry -> seen.add(entry.topic()))) {
            follower.readToEnd();
            assertThat(run("join", "edge-8", "--tier", "edge")).isZero();
            send(Topics.reports("edge-8"), "heartbeat", Map.of());
            await().until(() -> {
                follower.pollMore(Duration.ofMillis(50));
                return seen.contains(Topics.reports("edge-8"));
            });
        }
    }

    @Test
    void deletesWithNullValue() throws Exception {
        assertThat(run("delete", "app", "no-such-app")).isEqualTo(3);
        assertThat(err.toString()).contains("There is no application \"no-such-app\".");
        var application = ApplicationReader.read(dryRun()).orElseThrow();
        send(Topics.APPLICATIONS, "bookinfo/bookinfo", application.wish(end(Topics.SPECS)));
        assertThat(run("delete", "app", "bookinfo")).isZero();
        assertThat(last(Topics.SPECS).key()).isEqualTo("bookinfo/bookinfo");
        assertThat(last(Topics.SPECS).value()).isNull();
    }

    /**
     * Checks that {@code events} can filter by name. Every event concerns an application or a cluster, and the name may
     * be that of either.
     */
    @Test
    void showsWhatHappenedToAnApplicationOrACluster() throws Exception {
        send(
                Topics.EVENTS,
                "fog-7",
                Event.of(Instant.EPOCH, Severity.Warning, "ClusterLost", "lead-1", null, null, "fog-7", "It is lost."));
        assertThat(run("events", "fog-7")).isZero();
        assertThat(out.toString()).contains("ClusterLost  lead-1: It is lost.");
        clear();
        assertThat(run("events", "fog-8")).isZero();
        assertThat(out.toString()).isEmpty();
        assertThat(err.toString()).contains("There is no event of \"fog-8\"");
    }

    @Test
    void comparesAndRestoresVersions() throws Exception {
        long first = keep(0);
        long second = keep(1);

        assertThat(run("history", "diary")).isZero();
        assertThat(out.toString()).containsPattern(second + " +1970-01-01T00:00:00Z +ci +in force +changed web");
        assertThat(run("diff", "diary")).isEqualTo(1);
        assertThat(run("diff", "-f", diary(1))).isZero();
        assertThat(run("diff", "diary", "" + first, "-f", diary(1))).isEqualTo(1);
        assertThat(run("diff", "-f", "pom.xml")).isEqualTo(3);
        assertThat(run("diff")).isEqualTo(2);
        assertThat(run("history", "diary", "" + first)).isZero();
        assertThat(out.toString()).contains("*** (before)").doesNotContain("hunter");
        assertThat(run("publish", "-f", diary(2), "--if-generation", "" + first))
                .isEqualTo(3);
        assertThat(run("delete", "app", "diary", "--if-generation", "none")).isEqualTo(3);

        assertThat(run("rollback", "diary")).isZero();
        ConsumerRecord<String, String> sent = last(Topics.SPECS);
        assertThat(sent.value()).contains("hunter0");
        assertThat(header(sent, "ce_expectedgeneration")).isEqualTo("" + second);
        assertThat(run("rollback", "diary"))
                .as("the first one is not accepted yet")
                .isEqualTo(3);
        assertThat(run("set", "qos", "diary", "cost=1")).isZero();
        assertThat(header(last(Topics.SPECS), "ce_expectedgeneration")).isEqualTo("" + sent.offset());
    }

    /**
     * Publishes a version of the application, writes the records that Intake would write for it, and returns the
     * version's generation.
     */
    private long keep(int version) throws Exception {
        assertThat(run("publish", "-f", diary(version))).isZero();
        ConsumerRecord<String, String> published = last(Topics.SPECS);
        Wish wish = ApplicationReader.read(published.value().getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .wish(published.offset())
                .published("ci", Instant.EPOCH);
        send(Topics.VERSIONS, "diary/diary/" + version, wish);
        send(Topics.APPLICATIONS, "diary/diary", wish);
        return published.offset();
    }

    private static String diary(int version) throws Exception {
        return Files.writeString(folder.resolve("diary.yaml"), """
                apiVersion: qonnect.io/v1alpha1
                kind: Application
                metadata: {name: diary}
                spec:
                  components:
                  - name: web
                    manifests: [{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {key: hunter%d}}]
                """.formatted(version))
                .toString();
    }

    @Test
    void listsLeadsFromLog() throws Exception {
        send(Topics.DECISIONS, "", Decision.barrier(new Stamp(5, 0), "t", "s", Instant.EPOCH, "lead-1"));
        send(Topics.DECISIONS, "", Decision.barrier(new Stamp(9, 0), "u", "s", Instant.EPOCH, "lead-2"));
        assertThat(run("get", "leads")).isZero();
        assertThat(out.toString().lines().toList()).element(1).asString().startsWith("lead-2   LedLast   9");
    }

    @Test
    void reportsUnreachableBroker() {
        assertThat(Main.run(
                        new PrintWriter(out),
                        new PrintWriter(err),
                        "get",
                        "apps",
                        "--bootstrap-servers",
                        "127.0.0.1:1"))
                .isEqualTo(3);
        assertThat(err.toString()).startsWith("No Kafka broker answers at 127.0.0.1:1");
    }

    private byte[] dryRun() {
        assertThat(run("publish", "-f", EXAMPLE, "--dry-run=client", "-o", "json"))
                .isZero();
        byte[] bytes = out.toString().getBytes(StandardCharsets.UTF_8);
        clear();
        return bytes;
    }

    private int run(String... args) {
        List<String> all = new ArrayList<>(List.of(args));
        all.add("--bootstrap-servers");
        all.add(broker.bootstrapServers());
        return Main.run(new PrintWriter(out), new PrintWriter(err), all.toArray(String[]::new));
    }

    private static void send(String topic, String key, Object value) throws Exception {
        producer.send(new ProducerRecord<>(topic, key, Json.bytes(value))).get();
    }

    private static String header(ConsumerRecord<?, ?> record, String name) {
        return new String(record.headers().lastHeader(name).value(), StandardCharsets.UTF_8);
    }

    private static long end(String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        try (KafkaConsumer<String, String> consumer = consumer()) {
            return requireNonNull(consumer.endOffsets(List.of(partition)).get(partition));
        }
    }

    private static ConsumerRecord<String, String> last(String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        try (KafkaConsumer<String, String> consumer = consumer()) {
            consumer.assign(List.of(partition));
            consumer.seek(
                    partition,
                    requireNonNull(consumer.endOffsets(List.of(partition)).get(partition)) - 1);
            List<ConsumerRecord<String, String>> records = List.of();
            while (records.isEmpty()) {
                records = consumer.poll(Duration.ofSeconds(1)).records(partition);
            }
            return records.getLast();
        }
    }

    private static KafkaConsumer<String, String> consumer() {
        return new KafkaConsumer<>(
                Map.of("bootstrap.servers", broker.bootstrapServers()),
                new StringDeserializer(),
                new StringDeserializer());
    }
}
