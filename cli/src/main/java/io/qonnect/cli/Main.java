package io.qonnect.cli;

import io.qonnect.cli.console.KubectlArguments;
import io.qonnect.cli.console.StandardOutput;
import io.qonnect.cli.console.Terminal;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine;

/** Entry of {@code qonnect}. */
public final class Main {
    private Main() {}

    public static void main(String[] args) {
        if (System.getProperty("qonnect.log") == null) {
            // nothing is logged without that property, so a command need not spend time on configuring Logback
            System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
            System.setProperty("slf4j.internal.verbosity", "WARN");
        }
        System.exit(run(
                new PrintWriter(new OutputStreamWriter(StandardOutput.ofProcess(), StandardCharsets.UTF_8), false),
                new PrintWriter(new OutputStreamWriter(System.err, StandardCharsets.UTF_8), false),
                args));
    }

    /** Runs one command and returns its exit code. Tests call this with their own writers. */
    public static int run(PrintWriter out, PrintWriter err, String... typed) {
        return CommandExecutor.run(Terminal.ofProcess(), out, err, KubectlArguments.normalize(typed));
    }

    /**
     * Returns the parser of all commands.
     *
     * @param program the name in the help; kubectl's plugin passes {@code kubectl qonnect}
     */
    public static CommandLine commandLine(String program) {
        return CommandExecutor.parser(program);
    }
}
