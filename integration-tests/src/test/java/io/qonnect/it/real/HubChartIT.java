package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.bench.Percentiles;
import io.qonnect.testbed.federation.LocalHubCluster;
import io.qonnect.testbed.real.RealCluster;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests the hub as the chart installs it, on real nodes and only through kubectl. Prints the output of kubectl and the
 * times.
 */
@NeedsRealNodes
@Tag("slow")
@Timeout(value = 25, unit = TimeUnit.MINUTES)
class HubChartIT {
    private static final String WAIT = "--timeout=" + RealFederation.PATIENCE.toSeconds() + "s";

    private static RealFederation real;
    private static RealCluster hub;

    @BeforeAll
    static void start() throws IOException {
        real = RealFederation.start(1);
        hub = real.federation()
                .real()
                .cluster(real.federation().clusters().get(0).name());
    }

    @AfterAll
    static void end() {
        if (real != null) {
            real.close();
        }
    }

    @Test
    void servesBookinfoAfterKubectlApply() throws Exception {

        real.awaitClusters();
        helm("--set", "gateway.login=kubernetes,gateway.replicas=1,hub.enabled=true");
        kubectl("-n", "qonnect", "rollout", "status", "deployment/qonnect-1-gateway", WAIT);
        kubectl("create", "namespace", "bookinfo");
        ObjectNode bookinfo = (ObjectNode) Json.mapper()
                .readTree(real.run("publish", "-f", BookinfoTraffic.APPLICATION, "--dry-run=client", "-o", "json"));

        refuses(bookinfo.deepCopy());
        serves(bookinfo);
        followsEdits();
        outlivesTheChart();

        kubectl("-n", "bookinfo", "delete", "qapp", "bookinfo", WAIT);
        real.await("Bookinfo is deleted", () -> !real.run("get", "apps").contains("bookinfo"));
    }

    private void refuses(ObjectNode wrong) throws IOException, InterruptedException {
        wrong.withObject("/spec/qos/weights").put("enrgy", 1);
        List<String> apply = List.of("apply", "--dry-run=server", "-f", file(wrong));
        real.await(
                "the API server reaches the webhook",
                () -> run("kubectl", apply, false).contains("denied the request"));
        assertThat(run("kubectl", apply, false)).contains("spec.qos.weights.enrgy", "energy");
    }

    private void serves(JsonNode bookinfo) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        kubectl("apply", "-f", file(bookinfo));
        BookinfoTraffic.startUsers(real.federation(), 5).close();
        System.out.printf(
                Locale.ROOT,
                "[hub] the first request was served %.1f s after kubectl apply%n",
                (System.nanoTime() - begun) / 1e9);
        kubectl("-n", "bookinfo", "wait", "--for=condition=Ready", "qapp/bookinfo", WAIT);
        assertThat(kubectl("-n", "bookinfo", "get", "qapp")).containsPattern("bookinfo +True +Serving +4/4");
        assertThat(kubectl("-n", "bookinfo", "get", "qapp", "bookinfo", "-o", "jsonpath={.status.components[0].why}"))
                .startsWith("productpage -> ");
        assertThat(kubectl("-n", "bookinfo", "events", "--for", "applications.qonnect.io/bookinfo"))
                .contains("Serving");
        assertThat(kubectl("explain", "qapp.spec.qos.algorithm")).contains("Proportional");
    }

    /** Measures edits of an application that is Ready, and then edits that follow each other without a pause. */
    private void followsEdits() throws IOException, InterruptedException {
        int threshold = 5;
        for (boolean fromRest : List.of(true, false)) {
            List<Long> admitted = new ArrayList<>();
            List<Long> reported = new ArrayList<>();
            for (int edit = 0; edit < 40; edit++) {
                long begun = System.nanoTime();
                JsonNode generation = edit(++threshold);
                admitted.add(System.nanoTime() - begun);
                awaitResource(
                        resource -> resource.at("/status/observedGeneration").equals(generation));
                reported.add(System.nanoTime() - begun);
                if (fromRest) {
                    awaitResource(HubChartIT::isReady);
                }
            }
            System.out.println("[hub] edits " + (fromRest ? "when Ready" : "without a pause") + ": stored after "
                    + summary(admitted) + "; status after " + summary(reported) + "; load "
                    + ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
        }
        kubectl("-n", "bookinfo", "wait", "--for=condition=Ready", "qapp/bookinfo", WAIT);
    }

    /** Changes the resource, and returns its new generation. */
    private JsonNode edit(int threshold) {
        ObjectNode patch = Json.mapper().createObjectNode();
        patch.withObject("/spec/rescheduling").put("minImprovementPercent", threshold);
        return hub.view()
                .patch(LocalHubCluster.APPLICATIONS, "bookinfo", "bookinfo", patch)
                .at("/metadata/generation");
    }

    private void awaitResource(Predicate<JsonNode> condition) {
        Awaitility.await()
                .atMost(RealFederation.PATIENCE)
                .pollInterval(Duration.ofMillis(40))
                .until(() -> condition.test(hub.view()
                        .get(LocalHubCluster.APPLICATIONS, "bookinfo", "bookinfo")
                        .orElseThrow()));
    }

    private static boolean isReady(JsonNode resource) {
        return resource.at("/status/conditions")
                .valueStream()
                .anyMatch(condition -> condition.path("type").asText().equals("Ready")
                        && condition.path("status").asText().equals("True"));
    }

    private static String summary(List<Long> nanos) {
        Percentiles times = new Percentiles(nanos);
        return "p50 " + times.millis(50) + " ms, p95 " + times.millis(95) + " ms";
    }

    private void outlivesTheChart() throws IOException, InterruptedException {
        helm("--set", "hub.enabled=false");
        assertThat(kubectl("-n", "bookinfo", "get", "qapp")).contains("bookinfo");
        assertThat(real.run("get", "apps")).containsPattern("bookinfo +[0-9]+ +Serving");
        helm("--set", "hub.enabled=true");
    }

    private String file(JsonNode resource) throws IOException {
        return Files.write(real.folder().resolve("resource.json"), Json.bytes(resource))
                .toString();
    }

    private void helm(String... flags) throws IOException, InterruptedException {
        run(
                ExternalToolProvider.ofUser().helm().toString(),
                Stream.concat(
                                Stream.of(
                                        "upgrade",
                                        "qonnect-1",
                                        "../charts/qonnect-control",
                                        "-n",
                                        "qonnect",
                                        "--reuse-values"),
                                Stream.of(flags))
                        .toList(),
                true);
    }

    private String kubectl(String... arguments) throws IOException, InterruptedException {
        return run("kubectl", List.of(arguments), true);
    }

    private String run(String program, List<String> arguments, boolean mustSucceed)
            throws IOException, InterruptedException {
        ProcessBuilder command = new ProcessBuilder(
                        Stream.concat(Stream.of(program), arguments.stream()).toList())
                .redirectErrorStream(true);
        command.environment().put("KUBECONFIG", hub.kubeconfig().toString());
        Process process = command.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        System.out.println("[hub] $ " + String.join(" ", command.command()) + "\n" + output);
        assertThat(process.waitFor() == 0 || !mustSucceed).as(output).isTrue();
        return output;
    }
}
