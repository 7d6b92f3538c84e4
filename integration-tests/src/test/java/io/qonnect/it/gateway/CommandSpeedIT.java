package io.qonnect.it.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.qonnect.gateway.fixture.ApiClient;
import io.qonnect.it.operations.Release;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.bench.proc.MemoryUse;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.FederationOptions;
import io.qonnect.testbed.federation.LocalGateway;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Prints how long {@code get apps} takes through a gateway, beside the last release whose command line reads only topics. {@code -Dqonnect.applications=10000} needs {@code QONNECT_JAVA_OPTIONS=-Xmx1g}. */
@NeedsTools
@Tag("slow")
@Timeout(value = 40, unit = TimeUnit.MINUTES)
class CommandSpeedIT {
    private static final Release RELEASED = new Release(Path.of("../cli/src/test/released/dc45c84b"));
    private static final int ROUNDS = Integer.getInteger("qonnect.rounds", 5);
    private static final int MANY = Integer.getInteger("qonnect.applications", 300);
    private static final String APPLICATION = """
    {"apiVersion": "qonnect.io/v1alpha1", "kind": "Application", "metadata": {"name": "%1$s", "namespace": "%2$s"},
     "spec": {"components": [{"name": "settings", "manifests": [
       {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "%1$s"}, "data": {"a": "b"}}]}]}}""";

    @TempDir
    Path folder;

    /** A command line, and how it reaches the federation. */
    private record Way(String name, Distribution build, Map<String, String> environment) {}

    @Test
    void listsTheSameApplicationsInEachWay() throws Exception {
        Distribution released = RELEASED.build();
        FederationOptions options = FederationOptions.paper(folder)
                .withMembers(3)
                .withLeads(1)
                .withStreams(1)
                .withProfile("default");
        try (Federation federation = Federation.start(options, Distribution.find(), ProgressListener.SILENT)) {
            LocalGateway gateway = federation.startGateway(Distribution.find());
            ApiClient api = new ApiClient(gateway.address().getPort());
            Map<String, String> kafka = Map.of("QONNECT_BOOTSTRAP_SERVERS", federation.bootstrapServers());
            List<Way> ways = List.of(
                    new Way(RELEASED.toString(), released, kafka),
                    new Way(
                            "gateway",
                            Distribution.find(),
                            Map.of("QONNECT_GATEWAY", gateway.address().toString(), "QONNECT_TOKEN", gateway.token())));
            int published = 0;
            for (int count : List.of(10, MANY)) {
                publish(federation, published, count);
                published = count;
                await().atMost(Duration.ofMinutes(20))
                        .pollInterval(Duration.ofSeconds(2))
                        .until(() -> api.get("/overview").json().path("serving").asInt() == count);
                measure(ways, count);
            }
            System.out.printf(
                    "[commands] the gateway has %d MB resident%n",
                    MemoryUse.of(federation.product("gateway").pid()).rssBytes() >> 20);
        }
    }

    private static void publish(Federation federation, int from, int to) {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", federation.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            for (int i = from; i < to; i++) {
                AppKey key = new AppKey("team-" + i % 10, "app-" + i);
                var _ = producer.send(new ProducerRecord<>(
                        Topics.SPECS, key.toString(), APPLICATION.formatted(key.name(), key.namespace())));
            }
        }
    }

    /** Takes the ways in turn, so that a change of the machine's load hits all of them. */
    private void measure(List<Way> ways, int count) throws IOException, InterruptedException {
        Map<Way, List<Long>> millis = new LinkedHashMap<>();
        for (int round = 0; round < ROUNDS; round++) {
            for (Way way : ways) {
                millis.computeIfAbsent(way, first -> new ArrayList<>())
                        .add(list(way, count).toMillis());
            }
        }
        millis.forEach((way, all) -> System.out.printf(
                "[commands] get apps, %d applications, %s: median %d ms of %s; load %.1f%n",
                count,
                way.name(),
                all.stream().sorted().toList().get(ROUNDS / 2),
                all,
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage()));
    }

    private Duration list(Way way, int count) throws IOException, InterruptedException {
        Path out = folder.resolve("out");
        Path err = folder.resolve("err");
        ProcessBuilder command = new ProcessBuilder(
                        way.build().home().resolve("qonnect").toString(), "get", "apps")
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        command.environment().keySet().removeIf(name -> name.startsWith("QONNECT_"));
        command.environment().putAll(way.environment());
        command.environment().put("QONNECT_SKIP_BUILD", "1");
        long began = System.nanoTime();
        int exitCode = command.start().waitFor();
        Duration took = Duration.ofNanos(System.nanoTime() - began);
        assertThat(exitCode).as("%s: %s", way.name(), Files.readString(err)).isZero();
        assertThat(Files.readAllLines(out).stream()
                        .filter(line -> line.contains("app-"))
                        .count())
                .as(way.name())
                .isEqualTo(count);
        return took;
    }
}
