package io.qonnect.it.lead;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.qonnect.client.etcd.EtcdHttpClient;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.RecordHeaders;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.federation.Distribution;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsTools
class LeadIT {
    private static final Duration SOON = Duration.ofSeconds(20);
    private static final String A = "edge-a";
    private static final String B = "edge-b";

    @TempDir
    private static Path servers;

    private static LeadEnvironment environment;

    @TempDir
    private Path folder;

    private LeadProcesses leads;

    @BeforeAll
    static void startServers() {
        environment = new LeadEnvironment(servers);
    }

    @AfterAll
    static void stopServers() {
        environment.close();
    }

    @BeforeEach
    void start() {
        leads = new LeadProcesses(environment, folder);
        environment.join(A);
        environment.join(B);
    }

    @AfterEach
    void stop() throws Exception {
        leads.close();
        environment.renew();
    }

    private void awaitPlace(String app, String cluster) {
        await().atMost(SOON)
                .pollInterval(Duration.ofMillis(50))
                .until(() -> environment.log().place(app).equals(cluster));
    }

    private List<ConsumerRecord<byte[], byte[]>> awaitRecords(String topic, int atLeast) {
        await().atMost(SOON).until(() -> environment.records(topic).size() >= atLeast);
        return environment.records(topic);
    }

    private ConsumerRecord<byte[], byte[]> last(String topic) {
        List<ConsumerRecord<byte[], byte[]>> records = awaitRecords(topic, 1);
        return records.getLast();
    }

    private Placement lastView() {
        return Json.tryRead(last(Topics.PLACEMENTS).value(), Placement.class).orElseThrow();
    }

    @Test
    void writesDecisionCommandAndPlacement() throws Exception {
        leads.start("lead-1");
        environment.publish("shop", 7, A, B);
        awaitPlace("shop", A);

        ConsumerRecord<byte[], byte[]> sent =
                awaitRecords(Topics.commands(A), 1).get(0);
        Command command = Json.read(sent.value(), Command.class);
        assertThat(new String(sent.key(), StandardCharsets.UTF_8)).isEqualTo("shop/shop/front");
        assertThat(command.generation()).isEqualTo(7);
        assertThat(command.action()).isEqualTo(Command.Action.Run);
        assertThat(command.objects()).isNotEmpty();
        assertThat(sent.headers().lastHeader("ce_type").value()).asString().isEqualTo("io.qonnect.command.v1");

        // Wait for a placement with copies. The wish and its score sheet are on different topics, so the lead may first
        // write a placement without copies.
        await().atMost(SOON).until(() -> !lastView().copies().isEmpty());
        Placement placement = lastView();
        assertThat(placement.copies()).singleElement().satisfies(copy -> {
            assertThat(copy.cluster()).isEqualTo(A);
            assertThat(copy.stamp()).isEqualTo(command.stamp());
        });
        assertThat(last(Topics.PLACEMENTS).partition())
                .isEqualTo(environment.records(Topics.APPLICATIONS).get(0).partition());

        String trace = RecordHeaders.trace(
                        environment.records(Topics.SCORE_SHEETS).get(0).headers())
                .orElseThrow();
        assertThat(RecordHeaders.trace(sent.headers())).contains(trace);
    }

    @Test
    void failsOverAfterKill() {
        leads.start("lead-1");
        environment.publish("first", 1, A);
        awaitPlace("first", A);
        leads.start("lead-2");

        leads.get("lead-1").kill();
        environment.publish("second", 2, B);
        awaitPlace("second", B);

        LeadEnvironment.Log log = environment.log();
        assertThat(log.effective().stream().map(Decision::epoch).distinct())
                .hasSize(2)
                .isSorted();
        assertThat(log.others()).isZero();
    }

    @Test
    void failsOverAtOnceAfterCleanStop() {
        leads.start("lead-1");
        environment.publish("first", 1, A);
        awaitPlace("first", A);
        leads.start("lead-2");
        environment.publish("warm", 2, A);
        awaitPlace("warm", A);

        leads.get("lead-1").terminate();
        await().atMost(SOON)
                .until(() -> environment.log().effective().stream()
                        .anyMatch(d -> d.lead().equals("lead-2")));
        environment.publish("second", 3, B);
        awaitPlace("second", B);

        assertThat(environment.log().others()).isZero();
    }

    @Test
    void ignoresStalePlantedDecision() throws Exception {
        leads.start("lead-1");
        environment.publish("shop", 1, A, B);
        awaitPlace("shop", A);
        awaitRecords(Topics.commands(A), 1);
        Decision real = environment.log().fold().decision(AppKey.parse("shop")).orElseThrow();

        String text = Json.text(real);
        String older = text.replace("\"epoch\":" + real.epoch(), "\"epoch\":" + (real.epoch() - 1))
                .replace("\"" + A + "\"", "\"" + B + "\"");
        environment.send(Topics.DECISIONS, "shop/shop", older.getBytes(StandardCharsets.UTF_8));
        environment.publish("marker", 2, A);
        awaitPlace("marker", A);
        await().atMost(SOON).until(() -> environment.records(Topics.commands(A)).size() >= 2);

        assertThat(environment.records(Topics.commands(B))).isEmpty();
        assertThat(environment.log().others()).isEqualTo(1);
    }

    @Test
    void ignoresCamelHeadersOfRecords() {
        leads.start("lead-1");
        environment.publish("shop", 1, A, B);
        awaitPlace("shop", A);
        Decision real = environment.log().fold().decision(AppKey.parse("shop")).orElseThrow();

        ProducerRecord<byte[], byte[]> planted =
                new ProducerRecord<>(Topics.DECISIONS, "shop/shop".getBytes(StandardCharsets.UTF_8), Json.bytes(real));
        for (String name : List.of(
                "CamelKafkaOverrideTopic",
                "kafka.OVERRIDE_TOPIC",
                "camelkafkaoverridetopic",
                "CamelKafkaLastPollRecord")) {
            planted.headers().add(name, Topics.commands(B).getBytes(StandardCharsets.UTF_8));
        }
        environment.send(planted);
        environment.publish("marker", 2, A);
        awaitPlace("marker", A);
        List<ConsumerRecord<byte[], byte[]>> commands = awaitRecords(Topics.commands(A), 2);

        assertThat(environment.records(Topics.commands(B))).isEmpty();
        assertThat(commands)
                .allSatisfy(command -> assertThat(command.headers().toArray())
                        .noneMatch(
                                header -> header.key().toLowerCase(Locale.ROOT).startsWith("camel")
                                        || header.key().startsWith("kafka.")));
    }

    @Test
    void resumesAfterEmptyEtcdIsAdopted() {
        leads.start("lead-1");
        environment.publish("first", 1, A);
        awaitPlace("first", A);
        // Set-up: raise the epoch base in etcd, so that the empty replacement etcd will grant lower epochs than the log
        // already has.
        leads.get("lead-1").terminate();
        new EtcdHttpClient(environment.etcd.endpoint()).put("/qonnect/" + LeadEnvironment.SYSTEM + "/base", "100");
        leads.start("lead-2");
        environment.publish("second", 2, A);
        awaitPlace("second", A);
        long highest = environment.log().fold().epoch();

        environment.etcd.replaceEmpty();
        await().atMost(SOON)
                .until(() -> environment.records(Topics.EVENTS).stream()
                        .map(r -> Json.tryRead(r.value(), Event.class).orElseThrow())
                        .anyMatch(e ->
                                e.reason().equals("epoch-floor") && e.message().contains("above " + highest)));
        new EtcdHttpClient(environment.etcd.endpoint())
                .put("/qonnect/" + LeadEnvironment.SYSTEM + "/base", Long.toString(highest));
        environment.publish("third", 3, B);
        awaitPlace("third", B);

        assertThat(environment.log().fold().epoch()).isGreaterThan(highest);
    }

    /**
     * This test is run only by hand, because {@code RestartIT} already tests a broker restart with the whole
     * federation.
     */
    @Test
    @Tag("slow")
    void losesNothingWhenBrokerRestarts() {
        leads.start("lead-1");
        leads.start("lead-2");
        int apps = 100;
        for (int i = 0; i < apps; i++) {
            if (i == apps / 2) {
                environment.flush();
                environment.broker.kill();
                environment.broker.restart();
            }
            environment.publish("app-" + i, i, i % 2 == 0 ? A : B);
        }
        environment.flush();

        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(200))
                .until(() -> {
                    LeadEnvironment.Log log = environment.log();
                    return IntStream.range(0, apps)
                            .noneMatch(i -> log.place("app-" + i).isEmpty());
                });
        await().atMost(SOON)
                .until(() -> environment.records(Topics.commands(A)).stream()
                                        .map(r -> new String(r.key(), StandardCharsets.UTF_8))
                                        .distinct()
                                        .count()
                                + environment.records(Topics.commands(B)).stream()
                                        .map(r -> new String(r.key(), StandardCharsets.UTF_8))
                                        .distinct()
                                        .count()
                        == apps);
    }

    @Test
    void runsUserRoutesOnlyOnLeader() {
        Path routes = Distribution.find().home().resolve("examples/routes");
        leads.start("lead-1", routes);
        environment.publish("first", 1, A);
        awaitPlace("first", A);
        leads.start("lead-2", routes);
        awaitSaid("lead-1", "first");
        assertThat(said("lead-2")).isEmpty();

        leads.get("lead-1").kill();
        environment.publish("second", 2, B);
        awaitPlace("second", B);
        awaitSaid("lead-2", "second");
    }

    private void awaitSaid(String lead, String app) {
        await("the route in " + lead + " says " + app)
                .atMost(SOON)
                .until(() -> said(lead).stream().anyMatch(line -> line.contains("\"" + app + "/" + app + "\"")));
    }

    private List<String> said(String lead) {
        return leads.log(lead).lines().filter(l -> l.contains("decisions-said")).toList();
    }

    @Test
    void usesClusterThatJoinsLater() {
        leads.start("lead-1");
        environment.join("edge-c");
        environment.publish("shop", 1, "edge-c");

        awaitPlace("shop", "edge-c");
        awaitRecords(Topics.commands("edge-c"), 1);
    }

    @Test
    void ignoresOpenTransactionsOfOthers() {
        leads.start("lead-1");
        try (KafkaProducer<String, byte[]> stranger = new KafkaProducer<>(
                Map.of("bootstrap.servers", environment.broker.bootstrapServers(), "transactional.id", "stranger"),
                new StringSerializer(),
                new ByteArraySerializer())) {
            stranger.initTransactions();
            stranger.beginTransaction();
            for (String topic : List.of(Topics.APPLICATIONS, Topics.SCORE_SHEETS, Topics.reports(A))) {
                for (PartitionInfo at : stranger.partitionsFor(topic)) {
                    var _ = stranger.send(new ProducerRecord<>(topic, at.partition(), "open", new byte[1]));
                }
            }
            stranger.flush();

            environment.publish("shop", 1, A);
            awaitPlace("shop", A);
            awaitRecords(Topics.commands(A), 1);
        }
    }

    @Test
    void rewritesCommandsToRecreatedTopic() throws Exception {
        leads.start("lead-1");
        environment.publish("shop", 1, A, B);
        awaitPlace("shop", A);
        ConsumerRecord<byte[], byte[]> before =
                awaitRecords(Topics.commands(A), 1).get(0);
        int decisions = environment.log().effective().size();

        environment.recreateTopic(Topics.commands(A));

        ConsumerRecord<byte[], byte[]> after =
                awaitRecords(Topics.commands(A), 1).get(0);
        assertThat(after.value()).isEqualTo(before.value());
        assertThat(environment.log().effective())
                .as("nothing was decided for it")
                .hasSize(decisions);
    }
}
