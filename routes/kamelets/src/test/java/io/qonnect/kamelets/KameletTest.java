package io.qonnect.kamelets;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.reading.ReadingParser;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.reading.Reading;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.kafka.Broker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.main.Main;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the Kamelets and the example that uses them, by running them in Camel against a real broker. */
class KameletTest {
    private static final Path EXAMPLES = Path.of("../../examples");

    /** Camel headers that override the topic of an endpoint. */
    private static final List<String> OVERRIDES = List.of("kafka.OVERRIDE_TOPIC", "CamelKafkaOverrideTopic");

    private static final BlockingQueue<String> HEARD = new LinkedBlockingQueue<>();
    private static final BlockingQueue<String> PLACED = new LinkedBlockingQueue<>();
    private static final BlockingQueue<String> MOVES = new LinkedBlockingQueue<>();
    private static final Main CAMEL = new Main();

    @TempDir
    static Path folder;

    @SuppressWarnings("NullAway.Init") // the broker is assigned in start(), before the tests run
    private static Broker broker;

    @SuppressWarnings("NullAway.Init") // the server is assigned during set-up, before the tests run
    private static HttpServer maps;

    @BeforeAll
    static void start() throws Exception {
        broker = Broker.start("broker", folder.resolve("broker"), false);
        String pipe = Files.readString(EXAMPLES.resolve("camel-k/warnings.yaml"));
        Path routes = folder.resolve("warnings.yaml");
        Files.writeString(
                routes,
                // plain Camel would parse the colon as part of the URI that it creates for a Pipe; RAW() prevents that
                pipe.replace("kafka.example.org:9092", "RAW(" + broker.bootstrapServers() + ")")
                        .replace("group: warnings", "group: warnings\n      begin: earliest")
                        .replace("log:warnings", "direct:heard"));
        CAMEL.configure().withRoutesIncludePattern("file:" + routes + ",file:" + carbonPipe());
        CAMEL.configure().addRoutesBuilder(new RouteBuilder() {
            @Override
            public void configure() {
                from("direct:heard").process(e -> HEARD.add(e.getMessage().getBody(String.class)));
                from("kamelet:qonnect-placements-source?group=test&begin=earliest&bootstrapServers="
                                + broker.bootstrapServers())
                        .process(e -> PLACED.add(e.getMessage().getBody(String.class)));
                from("kamelet:qonnect-events-source?group=moves&begin=earliest&reason=Move&bootstrapServers="
                                + broker.bootstrapServers())
                        .process(e -> MOVES.add(e.getMessage().getBody(String.class)));
            }
        });
        try (Admin admin = Admin.create(client())) {
            admin.createTopics(List.of(
                            new NewTopic(Topics.EVENTS, 1, (short) 1),
                            new NewTopic(Topics.PLACEMENTS, 1, (short) 1),
                            new NewTopic(Topics.READINGS, 1, (short) 1),
                            new NewTopic(Topics.SPECS, 1, (short) 1)))
                    .all()
                    .get();
        }
        CAMEL.start();
    }

    /** Starts a local mock of the Electricity Maps API, and writes a copy of the example Pipe that calls the mock. */
    private static Path carbonPipe() throws IOException {
        maps = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        maps.createContext("/v4/carbon-intensity/latest", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody()
                        .write(Json.bytes(Map.of(
                                "zone",
                                "DE",
                                "carbonIntensity",
                                302,
                                "datetime",
                                Instant.now().toString())));
            }
        });
        maps.start();
        String pipe = Files.readString(EXAMPLES.resolve("camel-k/carbon.yaml"))
                .replaceFirst(
                        "url: https://[^/]+",
                        "url: http://127.0.0.1:" + maps.getAddress().getPort())
                .replace(
                        "/etc/keys/maps-key",
                        Files.writeString(folder.resolve("key"), "key").toString())
                .replace("kafka.example.org:9092", broker.bootstrapServers())
                .replaceAll("(url|keyFile|selector|bootstrapServers): (.*)", "$1: RAW($2)");
        assertThat(pipe).contains("url: RAW(http://127.0.0.1:");
        return Files.writeString(folder.resolve("carbon.yaml"), pipe);
    }

    @Test
    void publishesReadingsInPipe() {
        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(client(), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(new TopicPartition(Topics.READINGS, 0)));
            consumer.seekToBeginning(consumer.assignment());
            ConsumerRecord<byte[], byte[]> first =
                    consumer.poll(Duration.ofSeconds(90)).iterator().next();
            assertThat(first.headers().lastHeader(Reading.KIND_HEADER).value())
                    .asString(StandardCharsets.UTF_8)
                    .isEqualTo("life-cycle");
            Reading reading = ReadingParser.read(first.value(), Instant.now()).orElseThrow();
            assertThat(reading.problem()).isNull();
            assertThat(reading.subject().selector()).isEqualTo(Map.of("region", "de"));
            assertThat(reading.intervals()).extracting(Reading.Interval::value).containsExactly(302.0);
        }
    }

    @AfterAll
    static void stop() {
        CAMEL.stop();
        maps.stop(0);
        broker.close();
    }

    @Test
    void filtersWarningsInPipe() throws Exception {
        for (Event.Severity severity : List.of(Event.Severity.Normal, Event.Severity.Warning)) {
            send(
                    Topics.EVENTS,
                    Json.bytes(Event.of(Instant.EPOCH, severity, "Tried", "a test", null, null, null, "tried")));
        }
        String heard = Objects.requireNonNull(HEARD.poll(60, TimeUnit.SECONDS), "no event was received");
        assertThat(heard).contains("\"severity\":\"Warning\"").contains("\"reason\":\"Tried\"");
        assertThat(HEARD).isEmpty();
    }

    @Test
    void filtersEventsByReason() throws Exception {
        for (String reason : List.of("CopyServing", "MoveStarted")) {
            send(
                    Topics.EVENTS,
                    Json.bytes(Event.of(
                            Instant.EPOCH, Event.Severity.Normal, reason, "a test", null, null, null, "tried")));
        }

        assertThat(MOVES.poll(60, TimeUnit.SECONDS)).contains("\"reason\":\"MoveStarted\"");
    }

    @Test
    void deliversPlacementsToRoute() throws Exception {
        send(Topics.PLACEMENTS, "{}".getBytes(StandardCharsets.UTF_8));
        assertThat(PLACED.poll(60, TimeUnit.SECONDS)).isEqualTo("{}");
    }

    private static void send(String topic, byte[] value) throws Exception {
        try (KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(client(), new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>(topic, value)).get();
        }
    }

    @Test
    void publishesApplicationDespiteForgedHeaders() throws Exception {
        String text = Files.readString(EXAMPLES.resolve("camel-k/application.yaml"));
        String sink = "kamelet:qonnect-application-sink?bootstrapServers=" + broker.bootstrapServers();
        for (String header : OVERRIDES) {
            CAMEL.getCamelTemplate().sendBodyAndHeaders(sink, text, Map.of(header, "elsewhere", "kafka.KEY", "no"));
        }

        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(client(), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            TopicPartition inbox = new TopicPartition(Topics.SPECS, 0);
            consumer.assign(List.of(inbox));
            consumer.seekToBeginning(List.of(inbox));
            assertThat(consumer.endOffsets(List.of(inbox))).containsEntry(inbox, 2L);
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofSeconds(30))) {
                assertThat(record.key()).isNull();
                assertThat(new String(record.value(), StandardCharsets.UTF_8)).isEqualTo(text);
                assertThat(ApplicationReader.read(record.value()).problems()).isEmpty();
            }
        }
    }

    private static Properties client() {
        Properties client = new Properties();
        client.put("bootstrap.servers", broker.bootstrapServers());
        return client;
    }
}
