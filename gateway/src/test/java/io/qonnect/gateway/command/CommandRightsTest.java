package io.qonnect.gateway.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.served.CommandRequest;
import io.qonnect.gateway.access.NamespaceSet;
import io.qonnect.gateway.access.Rights;
import io.qonnect.gateway.fixture.Documents;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.kb.name.AppKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandRightsTest {
    private static final AppKey OWN = AppKey.parse(RecordedGateway.OWN);
    private static final Map<String, Rights> RIGHTS = Map.of(
            "team",
            CommandUsers.TEAM,
            "operator",
            new Rights(NamespaceSet.ALL, NamespaceSet.NONE, true),
            "editor",
            new Rights(NamespaceSet.ALL, NamespaceSet.ALL, false),
            "admin",
            Rights.ALL,
            "viewer",
            Rights.VIEW_ALL);

    @AutoClose
    private final RecordedGateway gateway = new RecordedGateway();

    private final CommandUsers users = new CommandUsers(gateway);

    private static String document(String namespace) {
        return Documents.withSecret(namespace, "shop", "x");
    }

    @Test
    void letsAViewerWriteNothing() {
        CommandLines.all(OWN, "fog-energy")
                .forEach(line -> users.run(Rights.VIEW_ALL, line, document(OWN.namespace())));
        assertThat(users.written).isEmpty();
    }

    @Test
    void tellsAUserWithoutRightsNothing() {
        for (String line : CommandLines.all(OWN, "fog-energy")) {
            CommandUsers.Result result =
                    users.run(Rights.NONE, line, document(OWN.namespace())).is(ExitCode.NOT_ACCEPTED);
            assertThat(result.out()).as(line).isEmpty();
            assertThat(result.err()).as(line).containsPattern("You may not|no rights");
        }
        assertThat(users.written).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "publish -f -, team, operator",
        "set qos hello cost=1, team, operator",
        "delete app hello, team, operator",
        "pause hello --timeout 1ms, team, operator",
        "resume --deletions -n hello, team, operator",
        "resume --deletions, editor, team",
        "resume --deletions, editor, operator",
        "cordon fog-energy, operator, editor",
        "drain fog-energy, operator, editor",
        "revoke fog-energy --timeout 1ms, operator, editor",
        "set cluster fog-energy region=north, operator, editor",
        "set tenant hello --cpu 8, admin, team",
        "set tenant hello --cpu 8, admin, editor",
        "set tenant hello --cpu 8, admin, operator"
    })
    void writesOnlyWithTheRightAndNamesTheVerifiedAuthor(String line, String allowed, String refused) {
        assertThat(users.run(Objects.requireNonNull(RIGHTS.get(refused)), line, document(OWN.namespace()))
                        .is(ExitCode.NOT_ACCEPTED)
                        .err())
                .contains("You may not");
        assertThat(users.written).isEmpty();
        users.run(Objects.requireNonNull(RIGHTS.get(allowed)), line, document(OWN.namespace()));
        assertThat(users.written)
                .singleElement()
                .extracting(change -> change.headers().author())
                .isEqualTo(CommandUsers.NAME);
    }

    @ParameterizedTest
    @ValueSource(strings = {"diff -f -", "publish -f - --dry-run=server"})
    void letsNoViewerTestAGuessOfASecret(String line) {
        gateway.accept(document(OWN.namespace()));
        assertThat(users.run(Rights.VIEW_ALL, line, document(OWN.namespace()))
                        .is(ExitCode.NOT_ACCEPTED)
                        .err())
                .contains("You may not change");
    }

    @Test
    void findsTheRightsInANamespaceWithoutApplications() {
        NamespaceSet empty = NamespaceSet.of(Set.of(RecordedGateway.EMPTY));
        Rights found = new Rights(empty, empty, false);
        Function<String, Rights> login = namespace -> empty.contains(namespace) ? found : Rights.NONE;
        users.run(
                        Rights.NONE,
                        login,
                        new CommandRequest(
                                List.of("publish", "-f", "-"), CommandUsers.PIPE, document(RecordedGateway.EMPTY)))
                .is(ExitCode.OK);
        users.run(found, "delete app empty/shop").is(ExitCode.OK);
        assertThat(gateway.models().present().namespaces()).doesNotContain(RecordedGateway.EMPTY);
        users.run(
                        Rights.NONE,
                        login,
                        new CommandRequest(List.of("history", "shop", "-nempty"), CommandUsers.PIPE, null))
                .is(ExitCode.OK);
    }

    @Test
    void writesNothingAndWarnsReadersWhileKafkaIsAway() {
        gateway.pass(Duration.ofMinutes(1));
        assertThat(users.run(Rights.ALL, "get apps").is(ExitCode.OK).err()).containsOnlyOnce("Kafka does not answer");
        users.run(Rights.ALL, "cordon fog-energy").is(ExitCode.NOT_ACCEPTED);
        users.run(CommandUsers.TEAM, "doctor").is(ExitCode.REFUSED);
        assertThat(users.written).isEmpty();
    }

    @Test
    void namesTheClustersForAnUnknownOne() {
        assertThat(users.run(Rights.ALL, "cordon fog-0")
                        .is(ExitCode.NOT_ACCEPTED)
                        .err())
                .contains("There is no cluster \"fog-0\"", "fog-energy");
    }
}
