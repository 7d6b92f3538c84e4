package io.qonnect.it.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.cli.Main;
import io.qonnect.client.analysis.advice.Advice;
import io.qonnect.client.analysis.advice.AdviceReport;
import io.qonnect.client.analysis.advice.Saving;
import io.qonnect.client.analysis.whatif.WhatIfAnswer;
import io.qonnect.client.analysis.whatif.WhatIfEvaluator;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.context.FederationContext;
import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.TopicRecord;
import io.qonnect.client.text.EstimateFormat;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.planner.status.HealthStatus;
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
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Makes each kind of advice real in {@code up --example regions}, and prints what was promised beside what was observed.
 * The observed amounts are those that Score writes to the history, which knows nothing of the dry run.
 */
@NeedsTools
@Tag("slow")
class AdviceIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @TempDir
    Path state;

    private @Nullable String silenced;
    private final FederationView view = new FederationView();
    private final Map<AppKey, Rate> rates = new HashMap<>();

    /** What an application used per hour in the period of its newest total. */
    private record Rate(Instant from, Instant until, EstimatedConsumption perHour) {}

    @Test
    void eachKindComesTrue() throws Exception {
        run("up", "--example", "regions");
        FederationContext context =
                FederationContext.read(FederationContext.DEFAULT_NAME, Map.of("XDG_STATE_HOME", state.toString()));
        System.out.println(run("advise"));
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(ofGateway(context).findValuesAsText("kind"))
                        .contains("Tier", "Uncordon", "ClusterLoss", "IdleWeight"));

        try (TopicFollower topics = new TopicFollower(
                KafkaConnectionSettings.open(context.bootstrapServers()),
                topic -> topic.startsWith("qonnect."),
                this::accept)) {
            takeOutWeight(topics, largest(Advice.Kind.IdleWeight));
            save(topics, largest(Advice.Kind.Tier));
            save(topics, largest(Advice.Kind.Uncordon));
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(ofGateway(context).findValuesAsText("kind"))
                            .doesNotContain("Uncordon", "IdleWeight"));
            lose(topics, context, largest(Advice.Kind.ClusterLoss));
        }
    }

    private void takeOutWeight(TopicFollower topics, Advice advice) throws Exception {
        topics.readToEnd();
        Map<String, String> before = places(advice);
        follow(advice, "--wait");
        topics.readToEnd();

        print(advice, "moves " + advice.preview().moves(), "places " + places(advice) + ", before " + before);
        assertThat(advice.preview().moves()).isEmpty();
        assertThat(places(advice)).isEqualTo(before);
    }

    private void save(TopicFollower topics, Advice advice) throws Exception {
        topics.readToEnd();
        Saving saving = Objects.requireNonNull(advice.saving());
        double before = perHour(advice, saving.unit());
        // Advice is for a week's values, which MonthlyFiguresTest checks. Only the present hour can be observed here.
        WhatIfAnswer thisHour = WhatIfEvaluator.answer(
                        DryRunSnapshot.of(view), Objects.requireNonNull(advice.question()), Instant.now())
                .only(advice.applications()::contains);
        Map<String, String> promised = new TreeMap<>(places(advice));
        thisHour.moves()
                .forEach(move -> promised.put(
                        move.application().component(move.component()).toString(), move.to()));

        follow(advice);
        eventually(topics, advice, () -> {
            assertThat(places(advice)).isEqualTo(promised);
            assertThat(components(advice))
                    .allSatisfy(component -> assertThat(component.copies()).hasSize(1));
        });
        Instant settled = Instant.now();
        eventually(
                topics,
                advice,
                () -> assertThat(advice.applications())
                        .allSatisfy(key -> assertThat(
                                        Objects.requireNonNull(rates.get(key)).from())
                                .isAfter(settled)));

        double after = perHour(advice, saving.unit());
        double promisedAfter = thisHour.after().byUnit().getOrDefault(saving.unit(), Double.NaN);
        print(
                advice,
                promised + ", "
                        + change(
                                thisHour.before().byUnit().getOrDefault(saving.unit(), Double.NaN),
                                promisedAfter,
                                saving.unit()),
                places(advice) + ", " + change(before, after, saving.unit()));
        assumeSameHour(advice);
        assertThat(after).isCloseTo(thisHour.moves().isEmpty() ? before : promisedAfter, withinPercentage(2));
    }

    private void lose(TopicFollower topics, FederationContext context, Advice advice) throws Exception {
        List<String> promised = advice.preview().unplaced().stream()
                .map(one -> one.application().component(one.component()).toString())
                .sorted()
                .toList();
        silenced = context.content().at("/pids/agent-" + advice.cluster()).asText();
        signal("-STOP");
        Supplier<List<String>> down = () -> AppStatus.all(view).stream()
                .flatMap(status -> ComponentStatus.of(view, status.application()).stream())
                .filter(component -> component.health().status() == HealthStatus.Down)
                .map(AdviceIT::name)
                .sorted()
                .toList();
        eventually(topics, advice, () -> {
            assertThat(components(advice))
                    .filteredOn(component -> promised.contains(name(component)))
                    .allMatch(component -> component.pending() != null);
            assertThat(down.get()).isEqualTo(promised);
        });

        print(advice, "down " + promised, "down " + down.get());
        assertThat(promised).hasSize(advice.components());
    }

    private void eventually(TopicFollower topics, Advice advice, Runnable check) {
        await().atMost(PATIENCE).pollInSameThread().untilAsserted(() -> {
            assumeSameHour(advice);
            topics.readToEnd();
            check.run();
        });
    }

    /** Ends the test without a verdict when the example's hourly prices and weather have changed, since advice holds for the values of its time. */
    private static void assumeSameHour(Advice advice) {
        Assumptions.assumeTrue(
                advice.examinedAt()
                        .truncatedTo(ChronoUnit.HOURS)
                        .equals(Instant.now().truncatedTo(ChronoUnit.HOURS)),
                "a new hour has begun");
    }

    private static String change(double before, double after, String unit) {
        return EstimateFormat.amount(before, unit) + " -> " + EstimateFormat.amount(after, unit) + " per hour, "
                + EstimateFormat.percent(1 - after / before) + " less";
    }

    private static void print(Advice advice, String promised, String observed) {
        System.out.println(advice.title() + "\n  promised: " + promised + "\n  observed: " + observed);
    }

    private void accept(TopicRecord record) {
        view.accept(record);
        if (record.topic().equals(Topics.HISTORY)) {
            HistoryRecord history = Json.tryRead(Objects.requireNonNull(record.value()), HistoryRecord.class)
                    .orElseThrow();
            history.totals().stream()
                    .filter(total -> total.seconds() > 0)
                    .forEach(total -> rates.merge(
                            total.application(),
                            new Rate(
                                    history.at().minusMillis(Math.round(total.seconds() * 1000)),
                                    history.at(),
                                    total.used().times(3600 / total.seconds())),
                            (old, next) -> next.until().isBefore(old.until()) ? old : next));
        }
    }

    private double perHour(Advice advice, String unit) {
        return advice.applications().stream()
                .mapToDouble(key -> Objects.requireNonNull(rates.get(key))
                        .perHour()
                        .byUnit()
                        .getOrDefault(unit, Double.NaN))
                .sum();
    }

    private List<ComponentStatus> components(Advice advice) {
        return advice.applications().stream()
                .flatMap(key -> ComponentStatus.of(view, key).stream())
                .toList();
    }

    private Map<String, String> places(Advice advice) {
        return components(advice).stream()
                .collect(Collectors.toMap(
                        AdviceIT::name,
                        component -> String.valueOf(component.cluster()),
                        (one, other) -> one,
                        TreeMap::new));
    }

    private static String name(ComponentStatus component) {
        return component.application().component(component.component()).toString();
    }

    /** Asks anew, because each change that was made real alters the other advice. */
    private Advice largest(Advice.Kind kind) throws Exception {
        run("advise", "-o", "json", "--time-limit", "3m");
        return Json.read(Files.readAllBytes(state.resolve("output")), AdviceReport.class).items().stream()
                .filter(advice -> advice.kind() == kind)
                .findFirst()
                .orElseThrow();
    }

    /** Runs the commands of a piece of advice as they are printed. */
    private void follow(Advice advice, String... options) throws Exception {
        assertThat(advice.commands()).isNotEmpty();
        for (String command : advice.commands()) {
            run(Stream.concat(Stream.of(command.split(" ")).skip(1), Stream.of(options))
                    .toArray(String[]::new));
        }
    }

    private static JsonNode ofGateway(FederationContext context) throws IOException, InterruptedException {
        LocalGateway gateway = LocalGateway.of(context).orElseThrow();
        HttpRequest request = HttpRequest.newBuilder(gateway.address().resolve("/api/v1/advice"))
                .build();
        return Json.mapper()
                .readTree(HttpClient.newHttpClient()
                        .send(request, HttpResponse.BodyHandlers.ofString())
                        .body())
                .path("items");
    }

    @AfterEach
    void endFederation() throws Exception {
        signal("-CONT");
        run("down");
    }

    /** Sends a signal to the agent of the cluster that is lost, if there is one. */
    private void signal(String signal) throws IOException, InterruptedException {
        if (silenced != null) {
            assertThat(new ProcessBuilder("kill", signal, silenced).start().waitFor())
                    .isZero();
        }
    }

    /** Runs a command in a process of its own, because {@code up} takes its folder from the environment. */
    private String run(String... arguments) throws IOException, InterruptedException {
        Path output = state.resolve("output");
        Path errors = state.resolve("errors");
        ProcessBuilder command = new ProcessBuilder(JvmCommand.of().mainClass(Main.class.getName(), arguments))
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile());
        command.environment().put("XDG_STATE_HOME", state.toString());
        assertThat(command.start().waitFor())
                .as(() -> String.join(" ", arguments) + ": " + Assertions.contentOf(errors.toFile()))
                .isZero();
        return Files.readString(output);
    }
}
