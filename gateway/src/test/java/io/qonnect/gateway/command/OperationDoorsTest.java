package io.qonnect.gateway.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.gateway.access.Rights;
import io.qonnect.gateway.fixture.ApiClient;
import io.qonnect.gateway.fixture.ClusterLosses;
import io.qonnect.gateway.fixture.Documents;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.gateway.fixture.ShopFleet;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionBuilder;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Runs one table of cases through the command line and through the API, and compares what the two answer and write. */
class OperationDoorsTest {
    private static final String DOCUMENT = Documents.withSecret("hello", "shop", "x");
    private static final String WITH_CLAIM = DOCUMENT.replace(
            "manifests:",
            "manifests:\n    - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: uploads}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}");

    /** A gateway for each situation, which the cases share until one changes what that gateway knows. */
    private static final Map<Situation, RecordedGateway> GATEWAYS = new EnumMap<>(Situation.class);

    enum Outcome {
        Written(ExitCode.OK, 202),
        /** The change is written, and the command waits in vain, because no lead runs. */
        Begun(ExitCode.UNKNOWN, 202),
        Previewed(ExitCode.OK, 200),
        Invalid(ExitCode.REFUSED, 422),
        Owned(ExitCode.NOT_ACCEPTED, 422),
        Conflict(ExitCode.NOT_ACCEPTED, 409),
        NotFound(ExitCode.NOT_ACCEPTED, 404),
        Forbidden(ExitCode.NOT_ACCEPTED, 403);

        final int exitCode;
        final int status;

        Outcome(int exitCode, int status) {
            this.exitCode = exitCode;
            this.status = status;
        }
    }

    enum Situation {
        REST,
        /** The shop has a claim, which its earlier version lacks. */
        CLAIM,
        /** A hub owns the shop, and holds its deletion. */
        OWNED,
        /** A hub has limited the namespace to the components that it has. */
        TENANT,
        /** The cluster fog-cost was revoked and removed. */
        REMOVED,
        /** The cluster fog-new has no copies. */
        EMPTY_CLUSTER,
        MASS_FAILURE,
        FAILED_ROLLOUT,
        /** The shop has the generations 0, 1 and a newer one. An event tells that 1 was rolled back. */
        FAILED_BEFORE
    }

    @AfterAll
    static void closeGateways() {
        GATEWAYS.values().forEach(RecordedGateway::close);
        GATEWAYS.clear();
    }

    @ParameterizedTest(name = "{2} as {1}: {4}")
    @CsvFileSource(resources = "/operations.csv", delimiter = '|', quoteCharacter = '\'')
    void bothDoorsGiveTheSameResult(
            Situation situation,
            String user,
            String command,
            @Nullable String request,
            Outcome outcome,
            @Nullable String words)
            throws IOException {
        String expected = Objects.requireNonNullElse(words, "");
        Answer byApi = request == null
                ? null
                : ask(situation, gateway -> {
                    String[] parts = request.split(" ", 3);
                    String body = command.startsWith("publish") ? DOCUMENT : parts.length == 3 ? parts[2] : "";
                    int before = gateway.written().size();
                    ApiClient.Reply reply =
                            gateway.as(user).send(parts[0], parts[1], body).is(outcome.status);
                    return new Answer(
                            reply.text(),
                            gateway.written().stream().skip(before).toList());
                });
        Answer byCommand = ask(situation, gateway -> {
            CommandUsers users = new CommandUsers(gateway);
            Rights rights = Objects.requireNonNull(RecordedGateway.USERS.get(user));
            CommandUsers.Result result = users.run(rights, command, DOCUMENT).is(outcome.exitCode);
            return new Answer(result.out() + result.err(), users.written);
        });

        assertThat(byCommand.text()).contains(expected);
        assertThat(byCommand.text().contains("You may not"))
                .as(byCommand.text())
                .isEqualTo(outcome == Outcome.Forbidden);
        assertThat(byCommand.written()).hasSize(outcome.status == 202 ? 1 : 0);
        if (byApi != null) {
            assertThat(byApi.text()).contains(expected);
            assertThat(withoutAuthorAndTime(byApi.written())).isEqualTo(withoutAuthorAndTime(byCommand.written()));
            if (outcome.status == 202) {
                assertThat(Json.mapper().readTree(byApi.text()).path("warnings"))
                        .allSatisfy(warning -> assertThat(byCommand.text()).containsOnlyOnce(warning.asText()));
            }
        }
    }

    private record Answer(String text, List<RecordedGateway.Written> written) {}

    private static Answer ask(Situation situation, Function<RecordedGateway, Answer> door) {
        RecordedGateway gateway = GATEWAYS.computeIfAbsent(situation, OperationDoorsTest::start);
        List<?> before = changeableState(gateway);
        try {
            return door.apply(gateway);
        } finally {
            if (!changeableState(gateway).equals(before)) {
                GATEWAYS.remove(situation);
                gateway.close();
            }
        }
    }

    private static List<?> changeableState(RecordedGateway gateway) {
        return gateway.read(state -> List.of(
                Map.copyOf(state.view().wishes()),
                Map.copyOf(state.view().registrations()),
                Map.copyOf(state.view().tenants())));
    }

    @Test
    void thePreviewOfAClusterHasTheWarningsOfTheChange() {
        try (RecordedGateway gateway = start(Situation.REST)) {
            ApiClient api = gateway.as("admin");
            String values = "{\"expose\": \"load-balancer\", \"distance.fog-0\": \"5ms\"}";

            assertThat(api.send("PUT", "/clusters/fog-cost/values?dryRun=true", values)
                            .is(200)
                            .json()
                            .path("warnings"))
                    .hasSize(2)
                    .isEqualTo(api.send("PUT", "/clusters/fog-cost/values", values)
                            .json()
                            .path("warnings"));
        }
    }

    @Test
    void aRolledBackVersionLeadsToItsCauseAndNotToARetry() {
        try (RecordedGateway gateway = start(Situation.FAILED_ROLLOUT)) {
            // the lead's decision on the version that the command is about to publish
            long next = 50_001;
            Decision last = gateway.read(state ->
                    state.view().decisionState().decision(ShopFleet.SHOPS).orElseThrow());
            Rollout failed = new Rollout(
                    Rollout.State.RolledBack, 1L, next, 1, 4, List.of("till"), "it crashes", Map.of(), List.of());
            gateway.add(
                    Topics.DECISIONS,
                    ShopFleet.SHOPS.toString(),
                    new DecisionBuilder()
                            .from(last)
                            .seq(last.seq() + 1)
                            .generation(next)
                            .rollout(failed)
                            .build());

            CommandUsers.Result result = new CommandUsers(gateway)
                    .run(
                            Objects.requireNonNull(RecordedGateway.USERS.get("admin")),
                            "set qos shops carbon=1 --wait --timeout 5s");

            assertThat(result.err()).contains("describe app shops").doesNotContain("Next: qonnect resume");
        }
    }

    @Test
    void neitherWarningsNorRefusalsNameAHiddenApplication() {
        try (RecordedGateway gateway = start(Situation.FAILED_ROLLOUT)) {
            ApiClient team = gateway.as("team");

            assertThat(team.send("POST", "/clusters/aachen-1/drain?dryRun=true", "")
                            .is(200)
                            .text())
                    .doesNotContain("shops");
            assertThat(team.send("POST", "/applications/hello/shops/pause", "")
                            .is(404)
                            .text())
                    .doesNotContain("shops/shops");
        }
    }

    private static List<String> withoutAuthorAndTime(List<RecordedGateway.Written> records) {
        return records.stream()
                .map(record -> {
                    String value = StrictDocumentParser.inspect(record.value().getBytes(StandardCharsets.UTF_8))
                            .document()
                            .map(document -> document.value().toString())
                            .orElse(record.value());
                    return record.key()
                            + value.replaceFirst("\"at\":\"[^\"]*\"", "")
                            + record.headers().withAuthor(null);
                })
                .toList();
    }

    private static RecordedGateway start(Situation situation) {
        RecordedGateway gateway = switch (situation) {
            case MASS_FAILURE -> ClusterLosses.massFailure();
            case FAILED_ROLLOUT -> ShopFleet.rolledBack();
            default -> new RecordedGateway();
        };
        switch (situation) {
            case CLAIM -> {
                gateway.add(Topics.VERSIONS, "hello/shop/0", wish(DOCUMENT.replace("energy", "water.usage")));
                gateway.accept(WITH_CLAIM);
            }
            case FAILED_BEFORE -> {
                gateway.add(Topics.VERSIONS, "hello/shop/8", wish(DOCUMENT).withGeneration(0));
                gateway.add(Topics.VERSIONS, "hello/shop/9", wish(DOCUMENT.replace("energy", "cost")));
                gateway.add(
                        Topics.EVENTS,
                        "hello/shop",
                        Event.of(
                                gateway.now(),
                                Event.Severity.Warning,
                                EventReasons.ROLLED_BACK,
                                "lead-1",
                                "hello/shop",
                                null,
                                null,
                                "generation 1 of web failed in wave 1 of 2, and is rolled back to generation 0"));
                gateway.accept(WITH_CLAIM);
            }
            case OWNED -> {
                gateway.add(Topics.APPLICATIONS, "hello/shop", wish(WITH_CLAIM).ownedBy("hub/prod"));
                gateway.add(
                        Topics.EVENTS,
                        "hello/shop",
                        new Event(
                                gateway.now(),
                                Event.Severity.Warning,
                                EventReasons.DELETION_HELD,
                                "hub/prod",
                                "hello/shop",
                                null,
                                null,
                                "held",
                                null,
                                null));
            }
            case TENANT ->
                gateway.add(
                        Topics.TENANTS,
                        "hello",
                        Map.of(
                                "namespace",
                                "hello",
                                "generation",
                                1,
                                "deleted",
                                false,
                                "clusters",
                                List.of(),
                                "hosts",
                                List.of(),
                                "kinds",
                                List.of(),
                                "owner",
                                "hub/prod",
                                "quota",
                                Map.of("components", 1)));
            case EMPTY_CLUSTER -> gateway.add(Topics.CLUSTERS, "fog-new", Map.of("name", "fog-new", "tier", "fog"));
            case REMOVED ->
                gateway.add(
                        Topics.CLUSTERS,
                        "fog-cost",
                        Map.of("name", "fog-cost", "tier", "fog", "revoked", true, "forgotten", true));
            default -> {}
        }
        return gateway;
    }

    private static Wish wish(String document) {
        return ApplicationReader.read(document.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .wish(1);
    }
}
