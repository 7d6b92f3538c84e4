package io.qonnect.it.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.cli.Main;
import io.qonnect.client.context.FederationContext;
import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.usage.SavingsAggregator;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.testbed.federation.LocalGateway;
import io.qonnect.testbed.process.JvmCommand;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts {@code up --example regions}, and checks that the live federation goes on from the end of the past week. */
@NeedsTools
@Tag("slow")
class ExampleIT {
    @TempDir
    Path state;

    @Test
    void continuesThePastWeek() throws Exception {
        Instant started = Instant.now();
        assertThat(run(0, "up", "--example", "regions")).contains("the applications are ready", "This is an example");
        FederationContext context =
                FederationContext.read(FederationContext.DEFAULT_NAME, Map.of("XDG_STATE_HOME", state.toString()));
        assertThat(get(context, "session").path("example").asText()).startsWith("This is an example");
        assertThat(run(2, "up", "--profile", "fast")).contains("runs with --profile default");

        JsonNode reported =
                Json.mapper().readTree(run(0, "report", "-o", "json")).at("/total/perMonth/savedByChoice");
        JsonNode shown = get(context, "overview").at("/savings/perMonth/savedByChoice");
        for (String amount : List.of("/money/EUR", "/wattHours", "/grams")) {
            assertThat(shown.at(amount).asDouble())
                    .isPositive()
                    .isCloseTo(reported.at(amount).asDouble(), withinPercentage(1));
        }

        FederationView view = new FederationView();
        SavingsAggregator week = new SavingsAggregator(Instant.EPOCH, application -> true);
        try (TopicFollower topics = new TopicFollower(
                KafkaConnectionSettings.open(context.bootstrapServers()),
                topic -> topic.startsWith("qonnect."),
                record -> {
                    view.accept(record);
                    if (record.topic().equals(Topics.HISTORY)) {
                        week.accept(record);
                    }
                })) {
            topics.readToEnd();
            assertThat(week.savings().total().saved().money().get("EUR")).isGreaterThan(50);
            assertThat(view.events())
                    .filteredOn(event -> event.at().isAfter(started) && event.severity() == Event.Severity.Warning)
                    .isEmpty();
            // a new hour may begin during the start, and give a follower of the weather one reason to move
            for (AppStatus status : AppStatus.all(view)) {
                assertThat(view.moves(status.application()))
                        .filteredOn(move -> move.at().isAfter(started))
                        .hasSizeLessThanOrEqualTo("batch".equals(status.labels().get("kind")) ? 1 : 0)
                        .allSatisfy(move -> assertThat(move.cause()).isEqualTo(DecisionCause.BetterOffer.name()));
            }

            // the live lead and Score carry out and count a move of a component that the past lead has placed
            run(0, "drain", "dc-munich", "--wait");
            await().atMost(Duration.ofMinutes(2)).pollInSameThread().untilAsserted(() -> {
                topics.readToEnd();
                assertThat(week.savings().moves()).anySatisfy(move -> {
                    assertThat(move.at()).isAfter(started);
                    assertThat(move.move().component().toString()).isEqualTo("shop/search/index");
                    assertThat(move.move().from()).isEqualTo("dc-munich");
                });
            });
            assertThat(week.savings().unknown()).isEmpty();
        }
    }

    @AfterEach
    void endFederation() throws Exception {
        run(0, "down");
    }

    private static JsonNode get(FederationContext context, String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(
                        LocalGateway.of(context).orElseThrow().address().resolve("/api/v1/" + path))
                .build();
        return Json.mapper()
                .readTree(HttpClient.newHttpClient()
                        .send(request, HttpResponse.BodyHandlers.ofString())
                        .body());
    }

    /** Runs a command in a process of its own, because {@code up} takes its folder from the environment. */
    private String run(int exitCode, String... arguments) throws IOException, InterruptedException {
        Path output = state.resolve("output");
        ProcessBuilder command = new ProcessBuilder(JvmCommand.of().mainClass(Main.class.getName(), arguments))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        command.environment().put("XDG_STATE_HOME", state.toString());
        int code = command.start().waitFor();
        assertThat(code).as(Files.readString(output)).isEqualTo(exitCode);
        return Files.readString(output);
    }
}
