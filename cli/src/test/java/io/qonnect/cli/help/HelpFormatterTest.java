package io.qonnect.cli.help;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.cli.Main;
import io.qonnect.cli.console.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Checks the layout of the help without the testbed, whose commands {@code HelpTest} adds. */
class HelpFormatterTest {
    private static String help(String line) {
        StringWriter out = new StringWriter();
        assertThat(Main.run(new PrintWriter(out), new PrintWriter(new StringWriter()), line.split(" ")))
                .isEqualTo(ExitCode.OK);
        return out.toString();
    }

    @Test
    void everyCommandIsInExactlyOneGroup() {
        List<String> commands = Main.commandLine("./qonnect").getSubcommands().values().stream()
                .filter(command -> !command.getCommandSpec().usageMessage().hidden())
                .map(CommandLine::getCommandName)
                .distinct()
                .toList();

        assertThat(Stream.of(CommandGroup.values()).flatMap(group -> group.commands().stream()))
                .containsExactlyInAnyOrderElementsOf(commands);
    }

    @Test
    void overviewHasOneLineForEachCommand() {
        String overview = help("--help");

        assertThat(overview.lines()).hasSizeLessThanOrEqualTo(70).allMatch(line -> line.length() <= 80);
        for (CommandGroup group : CommandGroup.values()) {
            assertThat(overview)
                    .containsPattern("\n\n" + group + ":\n  " + String.join("  +[A-Z].*\n  ", group.commands())
                            + "  +[A-Z].*\n\n");
        }
        assertThat(overview).doesNotContainPattern("(?i)\\b(paper|wish|lead)");
        assertThat(help("help")).isEqualTo(overview);
    }

    @ParameterizedTest
    @CsvSource({
        "publish, qonnect publish [OPTIONS] -f FILE|FOLDER",
        "diff, qonnect diff [OPTIONS] [APP] [FROM] [TO]",
        "join, qonnect join [OPTIONS] NAME",
        "set qos, qonnect set qos [OPTIONS] APP OBJECTIVE=WEIGHT...",
        "keys, qonnect keys COMMAND [OPTIONS]"
    })
    void synopsisNamesOnlyRequiredOptionsAndArguments(String command, String synopsis) {
        assertThat(help(command + " --help")).startsWith("Usage: " + synopsis + "\n\n");
    }

    @Test
    void usualOptionsComeFirstAndConnectionOptionsLast() {
        assertThat(help("publish --help"))
                .containsSubsequence(
                        "Alias: apply\n",
                        "\nOptions:\n  -f, --file",
                        "   --wait",
                        "   --hooks",
                        "-h, --help",
                        "\nConnection options:\n      --context",
                        "   --kafka-config",
                        "\nExamples:\n");
    }

    @Test
    void optionsThatCreateAContextAreNoConnectionOptions() {
        assertThat(help("install --help")).contains("--context").doesNotContain("Connection options");
    }

    @Test
    void resumeAndPauseNameUnpause() {
        assertThat(help("resume --help").replace('\n', ' ')).contains("does not undo `pause`: use `unpause`");
        assertThat(help("pause --help")).contains("`unpause`");
    }
}
