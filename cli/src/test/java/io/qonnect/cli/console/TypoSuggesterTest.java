package io.qonnect.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.cli.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class TypoSuggesterTest {
    private static final String DESTRUCTIVE =
            "(?s).*\\b(remove|delete|deletions|rollback|undo|restore|drain|down|force|orphan|take-over)\\b.*";

    /** Returns the word with each letter dropped, doubled, replaced and swapped, and each of its beginnings and ends. */
    private static Set<String> typosOf(String word) {
        Set<String> typos = new TreeSet<>();
        for (int i = 0; i < word.length(); i++) {
            String head = word.substring(0, i);
            String tail = word.substring(i + 1);
            typos.addAll(
                    List.of(head + tail, head + word.charAt(i) + word.substring(i), head + "e" + tail, head, tail));
            if (!tail.isEmpty()) {
                typos.add(head + tail.charAt(0) + word.charAt(i) + tail.substring(1));
            }
        }
        return typos;
    }

    private static Optional<String> suggestion(CommandLine command, String typed) {
        return TypoSuggester.suggestionFor(new CommandLine.UnmatchedArgumentException(command, List.of(typed)));
    }

    private static Stream<CommandLine> withSubcommands(CommandLine command) {
        return Stream.concat(
                Stream.of(command),
                command.getSubcommands().values().stream().flatMap(TypoSuggesterTest::withSubcommands));
    }

    @Test
    void suggestsNothingDestructiveForAnyTypoOfAnyCommandOrOption() {
        List<String> suggestions = new ArrayList<>();
        withSubcommands(Main.commandLine("qonnect"))
                .forEach(command -> Stream.concat(
                                command.getSubcommands().keySet().stream(),
                                command.getCommandSpec().optionsMap().keySet().stream())
                        .flatMap(word -> typosOf(word).stream())
                        .forEach(typo -> suggestion(command, typo).ifPresent(suggestions::add)));
        assertThat(suggestions).hasSizeGreaterThan(5000).noneMatch(text -> text.matches(DESTRUCTIVE));
    }

    private static String answer(String line) {
        StringWriter err = new StringWriter();
        assertThat(Main.run(new PrintWriter(new StringWriter()), new PrintWriter(err), line.split(" ")))
                .isEqualTo(ExitCode.USAGE);
        return err.toString();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "remov x",
                "delte app x",
                "dwon",
                "rollbak x",
                "restor",
                "drian x",
                "rollout udno x",
                "rm x",
                "remove x --froce",
                "delete app x --orphn",
                "set tenat x"
            })
    void namesNothingDestructiveAfterTheError(String line) {
        assertThat(answer(line).lines().skip(1).filter(text -> !text.startsWith("See: ")))
                .noneMatch(text -> text.matches(DESTRUCTIVE));
    }

    @ParameterizedTest
    @CsvSource({
        "mvoe, qonnect move",
        "desc app x, qonnect describe",
        "rollout staus x, qonnect rollout status",
        "get apps --sortby=x, --sort-by",
        "get apps --no-header, --no-headers",
        "get clsuters, clusters"
    })
    void suggestsWhatIsHarmless(String line, String meant) {
        assertThat(answer(line)).contains("Did you mean: " + meant + "?");
    }

    @Test
    void suggestsTheKindThatIsMissingBeforeAName() {
        assertThat(answer("delete hello --wait")).contains("delete app hello");
        assertThat(answer("get hello")).contains("get apps hello");
        assertThat(answer("delete service hello")).doesNotContain("is an application");
    }
}
