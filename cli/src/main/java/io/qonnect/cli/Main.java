package io.qonnect.cli;

import io.qonnect.cli.console.ArgumentFiles;
import io.qonnect.cli.console.KubectlArguments;
import io.qonnect.cli.console.StandardOutput;
import io.qonnect.cli.console.Terminal;
import io.qonnect.cli.remote.CommandForwarder;
import io.qonnect.cli.served.ServedCommands;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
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
        Terminal terminal = Terminal.ofProcess();
        String[] args = KubectlArguments.normalize(typed);
        OptionalInt forwarded = ArgumentFiles.expand(args)
                .map(KubectlArguments::normalize)
                .filter(Main::runsWhollyInGateway)
                .map(words -> CommandForwarder.forward(List.of(words), System.getenv(), terminal, out, err))
                .orElse(OptionalInt.empty());
        return forwarded.isPresent() ? forwarded.getAsInt() : CommandExecutor.run(terminal, out, err, args);
    }

    /** Whether a command needs nothing of the user's machine after a login. Those that read files send themselves to the gateway. */
    private static boolean runsWhollyInGateway(String[] args) {
        return args.length > 0
                && ServedCommands.isServed(args[0])
                && !Set.of("publish", "apply", "diff").contains(args[0]);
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
