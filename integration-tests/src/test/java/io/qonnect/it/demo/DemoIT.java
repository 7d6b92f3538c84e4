package io.qonnect.it.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.cli.Main;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.process.HttpProbe;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@NeedsTools
@Tag("slow")
class DemoIT {
    @TempDir
    Path folder;

    private StringWriter out = new StringWriter();
    private StringWriter err = new StringWriter();

    @Test
    void runsAllStepsOnSimulatedClusters() throws Exception {
        runOnNineClusters("sim");
    }

    @Test
    void runsOnRealControlPlanes() throws Exception {
        runOnNineClusters("kube");
    }

    @Test
    void reportsUserRequestsOnRealNodes() throws Exception {
        List<JsonNode> steps = runDemo("real");

        for (int moved : List.of(1, 2, 4, 5, 6)) {
            assertThat(steps.get(moved).at("/users/requests").asInt()).isPositive();
            assertThat(steps.get(moved).at("/users/failed").asInt()).isZero();
        }
    }

    @Test
    @Timeout(value = 90, unit = TimeUnit.MINUTES)
    void runsTheSensorsWithCamelK() throws Exception {
        List<JsonNode> steps = stepsOf("--clusters", "real", "--camel-k");

        JsonNode events = steps.getLast().path("events");
        assertThat(steps).hasSize(6);
        assertThat(events.path("out").asInt())
                .isPositive()
                .isEqualTo(events.path("in").asInt());
    }

    @Test
    void servesConsoleAndMetricsWhileItIsKept() throws Exception {
        Thread demo = new Thread(
                () -> Main.run(new PrintWriter(out), new PrintWriter(err), "demo", "--clusters", "sim", "--keep"));
        demo.start();
        try {
            await().atMost(Duration.ofMinutes(5))
                    .until(() -> !demo.isAlive() || err.toString().contains("until you interrupt"));
            Matcher addresses = Pattern.compile("Metrics for Prometheus: (.+)").matcher(err.toString());

            assertThat(addresses.find()).as(err.toString()).isTrue();
            assertThat(addresses.group(1).split(" "))
                    .anyMatch(address -> HttpProbe.answers("http://" + address + "/metrics", "qonnect_lead_leader 1"));
            Matcher console =
                    Pattern.compile("Console: (http://\\S+)/#token=\\w+").matcher(err.toString());
            assertThat(console.find()).as(err.toString()).isTrue();
            assertThat(HttpProbe.answers(console.group(1) + "/api/v1/applications", "bookinfo"))
                    .isTrue();
        } finally {
            demo.interrupt();
            demo.join();
        }
    }

    private List<JsonNode> stepsOf(String... flags) throws IOException {
        Path file = folder.resolve("report.json");
        out = new StringWriter();
        err = new StringWriter();
        String[] command = Stream.concat(Stream.of("demo", "--report", file.toString()), Stream.of(flags))
                .toArray(String[]::new);
        int code = Main.run(new PrintWriter(out), new PrintWriter(err), command);
        assertThat(code).as("%s%n%s", out, err).isZero();
        return Json.mapper().readTree(file.toFile()).path("steps").valueStream().toList();
    }

    private List<JsonNode> runDemo(String clusterKind) throws Exception {
        List<JsonNode> steps = stepsOf("--clusters", clusterKind);
        assertThat(out.toString().replaceAll("\\s+", " ")).containsPattern("g per hour after it, 9\\d % less");
        assertThat(steps).hasSize(7).allSatisfy(step -> {
            assertThat(step.path("ok").asBoolean()).isTrue();
            assertThat(step.path("millis").asLong()).isPositive();
        });
        return steps;
    }

    private void runOnNineClusters(String clusterKind) throws Exception {
        List<JsonNode> steps = runDemo(clusterKind);
        assertThat(steps.get(0).at("/placements/productpage").asText()).isEqualTo("cloud-energy");
        assertThat(steps.get(1).at("/placements/ratings").asText()).isEqualTo("edge-cost");
        assertThat(steps.get(2).at("/placements/reviews").asText()).isEqualTo("fog-performance");
        assertThat(steps.get(3).at("/placements/reviews").asText())
                .startsWith("fog-")
                .isNotEqualTo("fog-performance");
        for (int moved : List.of(1, 2, 4, 5, 6)) {
            assertThat(steps.get(moved).path("gapMillis").asDouble())
                    .as(steps.get(moved).toString())
                    .isZero();
        }
        assertThat(steps.get(0).at("/why/details/0").asText()).contains("energy decides");
        assertThat((out + "\n" + err).lines())
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(100));
        assertThat(steps.get(6).at("/placements/reviews").asText()).isEqualTo("fog-cost");
        assertThat(out.toString()).containsPattern("reviews +fog-energy +-> fog-cost");
        assertThat(err.toString()).contains("Next: ");
    }
}
