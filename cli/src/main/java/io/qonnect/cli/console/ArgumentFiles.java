package io.qonnect.cli.console;

import java.util.Arrays;
import java.util.Optional;
import picocli.CommandLine;

/** Replaces arguments such as {@code @options.txt} by the words in those files, as the parser does. A gateway cannot read the user's files. */
public final class ArgumentFiles {
    private ArgumentFiles() {}

    /** Returns the arguments with the files' words; empty = a file cannot be read, which the parser reports. */
    public static Optional<String[]> expand(String... arguments) {
        if (Arrays.stream(arguments).noneMatch(argument -> argument.startsWith("@"))) {
            return Optional.of(arguments);
        }
        return Picocli.expand(arguments);
    }

    /** Keeps picocli from being loaded for a command line without such a file. */
    private static final class Picocli {
        static Optional<String[]> expand(String... arguments) {
            try {
                return Optional.of(new CommandLine(CommandLine.Model.CommandSpec.create())
                        .setUnmatchedArgumentsAllowed(true)
                        .parseArgs(arguments)
                        .expandedArgs()
                        .toArray(String[]::new));
            } catch (CommandLine.InitializationException unreadable) {
                return Optional.empty();
            }
        }
    }
}
