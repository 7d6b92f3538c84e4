package io.qonnect.cli.console;

import io.qonnect.cli.render.Colours;
import io.qonnect.client.SuggestedCommandFormatter;

/**
 * What the output of a command depends on, besides the federation.
 *
 * @param program the name of the program as the user typed it
 * @param columns the width of standard output; 0 = it is no terminal
 * @param errInteractive whether standard error is a terminal, on which a spinner may turn
 */
public record Terminal(String program, int columns, boolean outColours, boolean errColours, boolean errInteractive) {
    /** A root command that knows the terminal of its subcommands. */
    public interface Owner {
        Terminal terminal();
    }

    /** Returns the terminal of this process. Java cannot check each stream separately, so the launcher passes what it found in system properties. */
    public static Terminal ofProcess() {
        String terminals = System.getProperty("qonnect.terminals", "");
        return new Terminal(
                SuggestedCommandFormatter.PROGRAM,
                Integer.getInteger("qonnect.columns", 0),
                Colours.of(terminals.contains("out"), System.getenv()).on(),
                Colours.of(terminals.contains("err"), System.getenv()).on(),
                terminals.contains("err"));
    }
}
