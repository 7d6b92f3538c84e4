package io.qonnect.gateway.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.cli.Main;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.console.Terminal;
import io.qonnect.cli.served.CommandRequest;
import io.qonnect.cli.served.ServedCommands;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.gateway.access.Rights;
import io.qonnect.gateway.fixture.Documents;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Checks that no command line makes the gateway read a file or connect anywhere. */
class CommandConfinementTest {
    private static final String CONTENT = "content-of-a-file";
    private static final Map<String, CommandLine> COMMANDS =
            Main.commandLine("qonnect").getSubcommands();
    private static final List<String> LINES = CommandLines.all(AppKey.parse(RecordedGateway.OWN), "fog-energy");

    @AutoClose
    private final RecordedGateway gateway = new RecordedGateway();

    private final CommandUsers users = new CommandUsers(gateway);

    @TempDir
    Path folder;

    private static Stream<CommandLine> served() {
        return COMMANDS.entrySet().stream()
                .filter(one -> ServedCommands.isServed(one.getKey()))
                .map(Map.Entry::getValue)
                .distinct()
                .flatMap(one ->
                        one.getSubcommands().isEmpty() ? Stream.of(one) : one.getSubcommands().values().stream());
    }

    private static Optional<String> lineOf(CommandLine command) {
        String name = command.getCommandSpec().qualifiedName().replaceFirst("qonnect ", "");
        return LINES.stream().filter(line -> line.startsWith(name + " ")).findFirst();
    }

    @Test
    void theTestsOfRightsRunEveryServedCommand() {
        assertThat(served().filter(command -> lineOf(command).isEmpty()).map(CommandLine::getCommandName))
                .isEmpty();
    }

    @Test
    void servesEachCommandUnderAllItsNamesOrUnderNone() {
        COMMANDS.forEach((name, command) -> assertThat(ServedCommands.isServed(name))
                .as(name)
                .isEqualTo(ServedCommands.isServed(command.getCommandName())));
    }

    @Test
    void refusesAllOtherCommands() {
        Stream.concat(COMMANDS.keySet().stream(), Stream.of("", "--version", "@get"))
                .filter(name -> !ServedCommands.isServed(name))
                .forEach(name -> assertThat(
                                users.run(Rights.ALL, name).is(ExitCode.USAGE).err())
                        .contains("The gateway does not run"));
    }

    /** Gives each option that takes a value the name of a file, and the address of a server of this test. */
    @Test
    void noOptionReadsAFileOrConnects() throws IOException {
        Path file = Files.writeString(folder.resolve("application.yaml"), Documents.withSecret("hello", CONTENT, "x"));
        Path words = Files.writeString(folder.resolve("words"), "--" + CONTENT);
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + server.getLocalPort();
            served().forEach(command -> {
                for (OptionSpec option : command.getCommandSpec().options()) {
                    for (String value : option.arity().max() == 0
                            ? List.<String>of()
                            : List.of(file.toString(), "@" + words, address, "http://" + address)) {
                        String line = lineOf(command).orElseThrow() + " " + option.longestName() + " " + value;
                        // without rights to view, a command ends before it computes much, and still has read its input
                        CommandUsers.Result result = users.run(
                                isHarmless(option) ? Rights.NONE : Rights.ALL,
                                line,
                                Documents.withSecret("hello", "shop", "x"));
                        assertThat(result.toString()).as(line).doesNotContain(CONTENT);
                        assertThat(result.code()).as(line + ": " + result).isNotEqualTo(ExitCode.INTERNAL);
                        if (!isHarmless(option)) {
                            assertThat(result.code())
                                    .as(line + ": " + result)
                                    .isIn(ExitCode.USAGE, ExitCode.NOT_ACCEPTED);
                        }
                    }
                }
            });
            server.setSoTimeout(1);
            assertThatThrownBy(server::accept).isInstanceOf(SocketTimeoutException.class);
        }
        assertThat(users.written).isEmpty();
    }

    /** Whether an option names neither a file nor a server, by its type and its label in the help. */
    private static boolean isHarmless(ArgSpec option) {
        return !List.of(option.auxiliaryTypes()).contains(Path.class)
                && !option.paramLabel().matches(".*(FILE|FOLDER|URL|HOST).*");
    }

    @Test
    void readsNoFileThatADocumentNames() throws IOException {
        Path file = Files.writeString(
                folder.resolve("map.yaml"), "{apiVersion: v1, kind: ConfigMap, metadata: {name: " + CONTENT + "}}");
        String document =
                "{apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: hello}, spec: {components: [{name: web, manifestFiles: ['"
                        + file + "']}]}}";
        assertThat(users.run(Rights.ALL, "publish -f - --dry-run=client -o json", document)
                        .is(ExitCode.REFUSED)
                        .toString())
                .doesNotContain(CONTENT);
        users.run(Rights.ALL, "publish -f -").is(ExitCode.USAGE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"logs", "logs lead-1", "logs lead-1 --context default"})
    void showsNoLogOfAProcess(String line) {
        assertThat(users.run(Rights.ALL, line).is(ExitCode.NOT_ACCEPTED).err()).contains("the gateway cannot do it");
    }

    @Test
    void printsForTheTerminalOfItsUser() {
        gateway.accept(Documents.withSecret("hello", "shop", "x"));
        Terminal terminal = new Terminal("kubectl qonnect", 60, true, true, false);
        CommandUsers.Result listed = users.run(
                Rights.ALL,
                any -> Rights.ALL,
                new CommandRequest(List.of("get", "apps", "--context", "prod"), terminal, null));
        assertThat(listed.out()).contains("\u001b[33mAccepted");
        assertThat(listed.err()).contains("Next: kubectl qonnect describe app APP --context prod");
        assertThat(users.run(
                                Rights.ALL,
                                any -> Rights.ALL,
                                new CommandRequest(List.of("explain", "none"), terminal, null))
                        .err())
                .startsWith("\u001b[31m")
                .contains("kubectl qonnect get apps");
        assertThat(users.run(Rights.ALL, "explain none").err())
                .contains(": qonnect get apps")
                .doesNotContain("\u001b");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jsonpath={range $..*}{range $..*}{$}",
                "jsonpath={range $..*}{range $..*}{range $..*}{'padding of a few characters'}"
            })
    void refusesATemplateThatWouldFillItsMemory(String format) {
        CommandUsers.Result result = users.run(
                Rights.ALL,
                any -> Rights.ALL,
                new CommandRequest(List.of("get", "apps", "-o", format), CommandUsers.PIPE, null));
        assertThat(result.out().length()).isZero();
        assertThat(result.is(ExitCode.NOT_ACCEPTED).err()).contains("too much for the gateway");
    }

    @Test
    void refusesColumnsThatWouldFillItsMemory() {
        users.run(Rights.ALL, "get apps -o custom-columns=" + "A:..*,".repeat(500) + "B:.kind")
                .is(ExitCode.NOT_ACCEPTED);
        users.run(Rights.ALL, "get apps -L " + "x".repeat(64)).is(ExitCode.USAGE);
        users.run(Rights.ALL, "get apps -L " + "x,".repeat(17)).is(ExitCode.USAGE);
        users.run(Rights.ALL, "get apps -L example.org/" + "x".repeat(63)).is(ExitCode.OK);
    }

    @ParameterizedTest
    @ValueSource(strings = {"apps", "clusters", "components", "claims"})
    void printsAListItemByItemAsIfItWereOneDocument(String kind) throws IOException {
        String json = users.run(Rights.ALL, "get " + kind + " -o json")
                .is(ExitCode.OK)
                .out();
        JsonNode list = Json.mapper().readTree(json);
        assertThat(json).isEqualTo(DisplayFormatter.json(list));
        assertThat(users.run(Rights.ALL, "get " + kind + " -o yaml").out()).isEqualTo(DisplayFormatter.yaml(list));
    }
}
