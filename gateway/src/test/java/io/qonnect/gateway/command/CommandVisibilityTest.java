package io.qonnect.gateway.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.gateway.access.NamespaceSet;
import io.qonnect.gateway.access.Rights;
import io.qonnect.gateway.fixture.Documents;
import io.qonnect.gateway.fixture.Neighbourhood;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.kb.report.ExpiringClaim;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SecretSealer;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.topic.Topics;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs every served command, and looks for what its user may not see. */
class CommandVisibilityTest {
    private static final AppKey OWN = AppKey.parse(RecordedGateway.OWN);
    private static final AppKey FOREIGN = AppKey.parse("bookinfo");
    private static final AppKey CALLER = new AppKey(RecordedGateway.OWN, "caller");
    private static final String MARK = "marked-namespace";
    private static final String CLUSTER = "fog-energy";

    @AutoClose
    private final RecordedGateway gateway = new RecordedGateway();

    @AutoClose
    private final RecordedGateway other = new RecordedGateway();

    private final CommandUsers users = new CommandUsers(gateway);

    private static String document(AppKey key, String password) {
        return Documents.withSecret(key.namespace(), key.name(), password);
    }

    /** Leaves the name of a namespace in each kind of record. */
    private void mark() {
        AppKey marked = new AppKey(MARK, OWN.name());
        Instant now = gateway.now();
        gateway.accept(document(marked, "x"));
        gateway.add(Topics.TENANTS, MARK, Tenant.builder(MARK, 1).build());
        gateway.add(
                Topics.HISTORY,
                "totals",
                new HistoryRecord(
                        now,
                        null,
                        List.of(TestRecords.total(
                                marked, 300, new EstimatedConsumption(Map.of(), 4242.0, null), null, Map.of()))));
        gateway.add(
                Topics.EVENTS,
                "",
                Event.of(
                        now,
                        Event.Severity.Warning,
                        EventReasons.CLUSTER_SUSPECTED,
                        "lead",
                        null,
                        null,
                        CLUSTER,
                        MARK + " is hit"));
        gateway.add(
                Topics.EVENTS,
                marked.toString(),
                Event.of(
                        now,
                        Event.Severity.Warning,
                        EventReasons.SPEC_ACCEPTED,
                        "lead",
                        marked.toString(),
                        null,
                        CLUSTER,
                        MARK));
        gateway.add(
                Topics.deadLetters(Topics.SPECS),
                "",
                TestRecords.deadLetter(Topics.SPECS, 0, 40_000, "SYNTAX", List.of(MARK), null, 1, "", ""));
        gateway.add(
                Topics.deadLetters(Topics.SPECS),
                MARK + "/new",
                TestRecords.deadLetter(Topics.SPECS, 0, 40_001, "SYNTAX", List.of(MARK), MARK + "/new", 1, "", ""));
        gateway.add(
                Topics.reports(CLUSTER),
                Report.EXPIRING_KEY,
                Map.of(
                        "incarnation",
                        "agent",
                        "sequence",
                        1,
                        "expiring",
                        List.of(new ExpiringClaim(marked, MARK, now.plusSeconds(60)))));
    }

    @Test
    void showsNothingOfAnotherNamespace() {
        mark();
        gateway.accept(document(OWN, "old"));
        for (String line : List.of(
                "get apps",
                "get tenants",
                "get claims",
                "events",
                "report --since 3650d",
                "describe cluster " + CLUSTER)) {
            assertThat(users.run(Rights.VIEW_ALL, line).toString()).as(line).contains(MARK);
        }
        for (String line : CommandLines.all(OWN, CLUSTER)) {
            CommandUsers.Result result = users.run(CommandUsers.TEAM_OPERATOR, line, document(OWN, "new"));
            assertThat(result.toString())
                    .as(line)
                    .doesNotContain(MARK, "4242", "bookinfo", "productpage", "ratings", "connected/", "tie/");
            assertThat(result.code()).as(line + ": " + result).isNotIn(ExitCode.USAGE, ExitCode.INTERNAL);
        }
    }

    @Test
    void answersAlikeForAForeignApplicationAndForNone() {
        AppKey missing = AppKey.parse("nowhere");
        List<String> lines = CommandLines.all(FOREIGN, CLUSTER).stream()
                .filter(line -> line.contains("bookinfo") || line.contains("-f -"))
                .toList();
        for (String line : lines) {
            assertThat(users.run(CommandUsers.TEAM, line, document(FOREIGN, "x"))
                            .toString()
                            .replace("bookinfo", "nowhere"))
                    .as(line)
                    .isEqualTo(users.run(CommandUsers.TEAM, line.replace("bookinfo", "nowhere"), document(missing, "x"))
                            .toString());
        }
        assertThat(users.written).isEmpty();
    }

    @Test
    void showsNoValueOfASecretEvenWithAllRights() {
        gateway.accept(document(OWN, "marked-password-1"));
        users.run(Rights.ALL, "publish -f -", document(OWN, "marked-password-2"))
                .is(ExitCode.OK);
        assertThat(users.run(Rights.ALL, "get app hello -o yaml").out()).contains("***");
        long generation = gateway.read(state -> state.versions().of(OWN).get(0).generation());
        for (String line : Stream.concat(
                        Stream.of("history hello " + generation), CommandLines.all(OWN, CLUSTER).stream())
                .toList()) {
            // the second text is how base64 writes the beginning of the first
            assertThat(users.run(Rights.ALL, line, document(OWN, "marked-password-3"))
                            .toString())
                    .as(line)
                    .doesNotContain("marked-password", "bWFya2VkLXBhc3N3b3Jk");
        }
    }

    @Test
    void changesWeightsWithoutLosingTheMaskedValues() {
        gateway.accept(document(OWN, "marked-password"));
        users.run(CommandUsers.TEAM, "set qos hello cost=1").is(ExitCode.OK);
        assertThat(users.written)
                .singleElement()
                .extracting(RecordedGateway.Written::value)
                .asString()
                .contains("marked-password")
                .doesNotContain("***");
    }

    @Test
    void callsAClusterEmptyOnlyIfItIsForAllNamespaces() {
        String cluster = gateway.read(state -> state.view()
                .decisionState()
                .decision(FOREIGN)
                .orElseThrow()
                .copies()
                .get(0)
                .cluster());
        Rights onlyOperate = new Rights(NamespaceSet.NONE, NamespaceSet.NONE, true);
        assertThat(users.run(onlyOperate, "drain " + cluster)
                        .is(ExitCode.UNKNOWN)
                        .out())
                .contains("namespaces that you may not view")
                .doesNotContain("is empty", "bookinfo");
        assertThat(users.run(onlyOperate, "describe cluster " + cluster).out()).doesNotContain("is empty");
    }

    @ParameterizedTest
    @CsvSource({
        "false, false,",
        "false, true, hello/caller",
        "true, true,",
        "true, true, telltale/other",
        "true, false, ''"
    })
    void printsTheSameWhetherANeighbourExistsOrNot(boolean declaresCall, boolean tenants, @Nullable String callers) {
        caller(gateway, declaresCall, tenants).runNeighbour(Neighbourhood.NEAR, callers);
        caller(other, declaresCall, tenants);
        assertSameForTheTeam(declaresCall);
    }

    @Test
    void saysThatACallIntoAHiddenNamespaceWorksButNotWhereItIsAnswered() {
        caller(gateway, true, true).runNeighbour(Neighbourhood.NEAR, "hello/*");
        caller(other, true, true).runNeighbour(Neighbourhood.HOME, "hello/*");
        assertThat(users.run(CommandUsers.TEAM, "get app hello/caller").out()).contains("Serving");
        assertThat(users.run(Rights.VIEW_ALL, "describe app hello/caller").out())
                .contains(Neighbourhood.NEAR);
        assertSameForTheTeam(true);
    }

    private void assertSameForTheTeam(boolean declaresCall) {
        CommandUsers others = new CommandUsers(other);
        String document = Neighbourhood.caller(CALLER, declaresCall);
        // the lead's count of decisions, like the capacity of a cluster, is that of all namespaces
        for (String line : Stream.concat(
                        CommandLines.reading(CALLER, Neighbourhood.NEAR).stream()
                                .filter(one -> !one.startsWith("get leads")),
                        Stream.of("publish -f - --dry-run=server", "publish -f -"))
                .toList()) {
            assertThat(withoutTimes(users.run(CommandUsers.TEAM, line, document)))
                    .as(line)
                    .doesNotContain(Neighbourhood.TELLTALE)
                    .isEqualTo(withoutTimes(others.run(CommandUsers.TEAM, line, document)));
        }
    }

    private static String withoutTimes(CommandUsers.Result result) {
        return result.toString().replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z|\\d+ (s|min|h)\\b", "TIME");
    }

    private static Neighbourhood caller(RecordedGateway gateway, boolean declaresCall, boolean tenants) {
        DecisionLogReducer log = gateway.read(state -> state.view().decisionState());
        Neighbourhood records =
                new Neighbourhood(gateway::add, log.systemId().orElseThrow(), log.epoch() + 1, gateway.now());
        if (tenants) {
            gateway.add(
                    Topics.TENANTS,
                    Tenant.DEFAULT,
                    Tenant.builder(Tenant.DEFAULT, 1).build());
        }
        records.run(
                Neighbourhood.caller(CALLER, declaresCall),
                Neighbourhood.HOME,
                declaresCall && tenants ? List.of("db.next-door") : List.of());
        return records;
    }

    @Test
    void showsNeitherASealedValueNorAHashThatWouldConfirmAGuess() throws SealException {
        JsonNode sealed = StrictDocumentParser.read(document(OWN, "x").getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .value();
        SecretSealer.seal(sealed, OWN.namespace(), Keyring.generate().newest());
        gateway.accept(document(OWN, "clear"));
        String hash = gateway.read(
                state -> Objects.requireNonNull(state.view().wishes().get(OWN)).hash());
        CommandLines.reading(OWN, CLUSTER)
                .forEach(line -> assertThat(users.run(Rights.VIEW_ALL, line).toString())
                        .as(line)
                        .doesNotContain(hash));
        gateway.accept(sealed.toString());
        assertThat(sealed.toString()).contains("sealed:ey");
        CommandLines.all(OWN, CLUSTER)
                .forEach(line -> assertThat(
                                users.run(Rights.ALL, line, sealed.toString()).toString())
                        .as(line)
                        .doesNotContain("sealed:ey"));
    }
}
