package io.qonnect.it.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.component.Activity;
import io.qonnect.client.status.component.AppState;
import io.qonnect.client.status.component.Health;
import io.qonnect.gateway.hub.ResourceHealth;
import io.qonnect.gateway.hub.ResourceStatus;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that Argo CD's health check and kstatus report a resource as healthy only if, and whenever, its application
 * serves as declared, or its Jobs wait for their planned start.
 */
@NeedsTools
@Tag("slow")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class HealthChecksIT {
    private static final String HEALTHY = "Healthy Current";
    private static final String PROGRESSING = "Progressing InProgress";
    private static final String DEGRADED = "Degraded Failed";

    private final List<Object> resources = new ArrayList<>();
    private final List<String> expected = new ArrayList<>();

    @Test
    void judgesEveryState(@TempDir Path folder) throws IOException, InterruptedException {
        Set<AppState> ready = Set.of(AppState.Serving, AppState.Retiring, AppState.Scheduled);
        Set<AppState> stuck = Set.of(
                AppState.Stalled, AppState.Pending, AppState.Partial, AppState.NotAvailable, AppState.Disconnected);
        for (AppState state : AppState.values()) {
            String verdict = ready.contains(state) ? HEALTHY : stuck.contains(state) ? DEGRADED : PROGRESSING;
            expect(verdict, 2, health(state, 1, false));
            // expectation: a resource that was already Ready stays healthy while its application moves, because the
            // move is only an optimization
            expect(
                    state == AppState.Moving || state == AppState.Placing ? HEALTHY : verdict,
                    2,
                    health(state, 1, true));
            expect(PROGRESSING, 1, health(state, 1, true));
        }
        expect(PROGRESSING, 2, health(AppState.Moving, 0, true));
        expect(DEGRADED, 2, new ResourceHealth(ResourceHealth.Kind.Stalled, "Refused", "over its quota"));
        expect(PROGRESSING, ResourceStatus.NONE);

        assertThat(verdicts(folder)).isEqualTo(expected);
    }

    private static ResourceHealth health(AppState state, int serving, boolean wasReady) {
        return ResourceHealth.of(
                new AppStatus(
                        AppKey.parse("shop"),
                        7,
                        state,
                        1,
                        serving,
                        Map.of(),
                        Map.of(),
                        null,
                        null,
                        null,
                        List.of(),
                        List.of(),
                        List.of(),
                        null,
                        Map.of(),
                        Health.UP,
                        Activity.None,
                        null,
                        Map.of(),
                        null),
                wasReady);
    }

    private void expect(String verdict, long observed, ResourceHealth health) {
        expect(
                verdict,
                new ResourceStatus(
                        observed,
                        null,
                        null,
                        health.conditions(observed, ResourceStatus.NONE, Instant.EPOCH),
                        List.of(),
                        null,
                        null,
                        List.of(),
                        null,
                        null,
                        null,
                        null));
    }

    private void expect(String verdict, ResourceStatus status) {
        expected.add(verdict);
        resources.add(Map.of(
                "apiVersion",
                ApplicationReader.API_VERSION,
                "kind",
                ApplicationReader.KIND,
                "metadata",
                Map.of("name", "shop", "generation", 2),
                "status",
                status));
    }

    private List<String> verdicts(Path folder) throws IOException, InterruptedException {
        JsonNode settings = StrictDocumentParser.readAll(
                        Files.readAllBytes(Path.of("../examples/gitops/argo-cd/health.yaml")))
                .orElseThrow()
                .get(0)
                .value();
        Path check = Files.writeString(
                folder.resolve("health.lua"),
                settings.at("/data/resource.customizations.health.qonnect.io_Application")
                        .asText());
        Path input = Files.write(
                folder.resolve("resources.jsonl"),
                resources.stream().map(Json::text).toList());
        Process go = new ProcessBuilder("go", "run", "-mod=readonly", ".", check.toString())
                .directory(Path.of("src/test/go/health").toFile())
                .redirectInput(input.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        List<String> lines = new String(go.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList();
        assertThat(go.waitFor()).isZero();
        return lines;
    }
}
