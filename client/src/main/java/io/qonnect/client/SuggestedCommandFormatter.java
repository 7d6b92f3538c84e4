package io.qonnect.client;

import java.util.List;
import java.util.function.IntSupplier;
import java.util.regex.Matcher;
import java.util.stream.Collectors;

/**
 * Formats command lines that are suggested to the user. A suggested command acts on the same federation as the command
 * that suggests it, so the options that selected the federation are repeated.
 *
 * @param program how this program is called
 * @param connection the options that selected the federation, each with a leading space; empty when none were given
 */
public record SuggestedCommandFormatter(String program, String connection) {

    /** The name under which this process was started, such as {@code ./qonnect}. */
    public static final String PROGRAM = System.getProperty("qonnect.program", "./qonnect");

    /** The name that the user typed whose command this thread runs. A gateway runs the commands of many users. */
    private static final ThreadLocal<String> TYPED = ThreadLocal.withInitial(() -> PROGRAM);

    /** Returns the name of the program as the user typed it. */
    public static String programName() {
        return TYPED.get();
    }

    /** Runs a command on this thread, for a user who calls the program by the given name. */
    public static int runAs(String programName, IntSupplier command) {
        TYPED.set(programName);
        try {
            return command.getAsInt();
        } finally {
            TYPED.remove();
        }
    }

    /** Quotes an argument for a shell, if necessary. */
    public static String shellQuote(String argument) {
        return argument.matches("[\\w./:@%,=+-]+") ? argument : "'" + argument.replace("'", "'\\''") + "'";
    }

    /**
     * Returns a complete command line.
     *
     * @param arguments without the program's name; a trailing {@code # comment} stays at the end
     */
    public String of(String arguments) {
        String whole = arguments.replaceFirst("(?=\\s+#|$)", Matcher.quoteReplacement(connection));
        return String.join(" ", program, whole);
    }

    /** Returns the command line with these arguments, quoted for a shell. */
    public static String command(List<String> words) {
        return programName() + " "
                + words.stream().map(SuggestedCommandFormatter::shellQuote).collect(Collectors.joining(" "));
    }
}
