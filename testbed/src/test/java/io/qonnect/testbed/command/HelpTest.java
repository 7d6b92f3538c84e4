package io.qonnect.testbed.command;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.cli.Main;
import io.qonnect.cli.console.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Checks the help of every command, those for contributors included. */
class HelpTest {
    private static final CommandLine PROGRAM = Main.commandLine("./qonnect");

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(String... args) {
        return Main.run(new PrintWriter(out), new PrintWriter(err), args);
    }

    /**
     * Expects that only the main command has {@code --version}. A subcommand has no version, so the option would print
     * an empty line.
     */
    @ParameterizedTest
    @MethodSource("everyCommand")
    void onlyMainCommandHasVersionOption(List<String> command) {
        List<String> args = new ArrayList<>(command);
        args.add("--help");
        run(args.toArray(String[]::new));
        assertThat(out.toString()).doesNotContain("--version");
    }

    @ParameterizedTest
    @MethodSource("everyCommand")
    void helpHasExample(List<String> command) {
        List<String> args = new ArrayList<>(command);
        args.add("--help");
        assertThat(run(args.toArray(String[]::new))).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).containsPattern("Examples?:\\R  qonnect " + String.join(" ", command));
    }

    /**
     * Expects that every help line fits the terminal width, because terminals break longer lines in the middle of a
     * word.
     */
    @ParameterizedTest
    @MethodSource("everyCommand")
    void helpFitsTerminalWidth(List<String> command) {
        CommandLine line = PROGRAM;
        for (String name : command) {
            line = requireNonNull(line.getSubcommands().get(name));
        }
        assertThat(line.getUsageMessage().lines()).allMatch(l -> l.length() <= 80);
        assertThat(line.getCommandSpec().usageMessage().footer()).allMatch(l -> l.length() <= 80);
    }

    /** Expects that a list of commands can show each in one line, and that its own help begins with a short synopsis. */
    @ParameterizedTest
    @MethodSource("everyCommand")
    void hasOneLineSummaryAndSynopsis(List<String> command) {
        CommandLine line = PROGRAM;
        for (String name : command) {
            line = requireNonNull(line.getSubcommands().get(name));
        }
        assertThat(line.getCommandSpec().usageMessage().header())
                .singleElement()
                .asString()
                .matches("[A-Z].{0,59}[^.]");
        assertThat(line.getUsageMessage())
                .containsPattern("\\AUsage: qonnect " + String.join(" ", command) + " .*\n\n\\S");
    }

    @Test
    void overviewWithTheTestbedFitsSeventyLines() {
        run("--help");
        assertThat(out.toString().lines()).hasSizeLessThanOrEqualTo(70).allMatch(l -> l.length() <= 80);
        assertThat(out.toString()).containsPattern("\nTry:\n  demo +Watch").containsPattern("\n  soak +Test");
    }

    static List<List<String>> everyCommand() {
        List<List<String>> all = new ArrayList<>();
        collect(PROGRAM, List.of(), all);
        return all;
    }

    private static void collect(CommandLine line, List<String> path, List<List<String>> all) {
        line.getSubcommands().forEach((name, sub) -> {
            if (!name.equals(sub.getCommandName())) {
                return; // skip aliases, so that each command is collected only once
            }
            List<String> own = new ArrayList<>(path);
            own.add(name);
            all.add(own);
            collect(sub, own, all);
        });
    }
}
