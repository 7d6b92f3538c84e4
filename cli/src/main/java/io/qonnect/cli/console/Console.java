package io.qonnect.cli.console;

import io.qonnect.cli.render.Colours;
import io.qonnect.cli.render.LineWrapper;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.reason.Warning;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/**
 * The output of a command: data goes to standard output, everything else to standard error.
 *
 * @param out for data
 * @param err for progress, warnings and the next command
 * @param commands formats the commands that are suggested next
 */
public record Console(PrintWriter out, PrintWriter err, SuggestedCommandFormatter commands, Terminal terminal) {
    private static final int NARROWEST = 60;

    /** The connection options that are copied into suggested commands, so that those reach the same installation. */
    public static final List<String> CONNECTION = List.of("--context", "--bootstrap-servers", "--kafka-config");

    /** Returns the console of a command, after its arguments were parsed. */
    public static Console of(CommandSpec command) {
        CommandLine line = command.commandLine();
        ParseResult parseResult = line.getParseResult();
        String connection = CONNECTION.stream()
                .filter(parseResult::hasMatchedOption)
                .map(option -> " " + option + " "
                        + SuggestedCommandFormatter.shellQuote(parseResult.matchedOptionValue(option, "")))
                .collect(Collectors.joining());
        Terminal terminal =
                command.root().userObject() instanceof Terminal.Owner owner ? owner.terminal() : Terminal.ofProcess();
        return new Console(
                line.getOut(), line.getErr(), new SuggestedCommandFormatter(terminal.program(), connection), terminal);
    }

    /** Colours for what goes to standard output. */
    public Colours colours() {
        return new Colours(terminal.outColours());
    }

    /** Shows a spinner on standard error until it is closed. */
    public Spinner spinner(String text) {
        return Spinner.start(err, terminal.errInteractive(), text);
    }

    /**
     * Returns the width at which human-readable text is wrapped, which is the terminal width that the launcher passes.
     * In a pipe there is no limit, so that a row or a sentence stays on one line for grep and awk.
     */
    public int width() {
        int columns = terminal.columns();
        return columns > 0 ? Math.max(NARROWEST, columns) : Integer.MAX_VALUE;
    }

    /** Prints human-readable text, wrapped to the terminal's width and with the names of states in colour. */
    public void page(String text) {
        raw(colours().states(LineWrapper.wrap(text, width())));
    }

    /** Prints data, followed by a line break. */
    public void data(String text) {
        out.println(text);
        out.flush();
    }

    /** Prints data that is empty or ends with its own line break. */
    public void raw(String text) {
        out.print(text);
        out.flush();
    }

    /** Prints progress or a warning to standard error. */
    public void message(String line) {
        err.println(line);
        err.flush();
    }

    public void message(Warning warning) {
        message(warning.text());
    }

    /** Suggests the next command. */
    public void suggestNext(String arguments) {
        printNext(commands.of(arguments));
    }

    /** Suggests a command that is written out with the program's name. */
    public void printNext(String command) {
        message("Next: " + command);
    }
}
