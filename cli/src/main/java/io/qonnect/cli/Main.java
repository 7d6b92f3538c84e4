package io.qonnect.cli;

import io.qonnect.cli.command.RootCommand;
import io.qonnect.cli.command.TestbedCommand;
import io.qonnect.cli.console.Console;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.console.KubectlArguments;
import io.qonnect.cli.console.KubectlHints;
import io.qonnect.cli.console.LocalErrorHints;
import io.qonnect.cli.console.OutputClosedException;
import io.qonnect.cli.console.StandardOutput;
import io.qonnect.cli.console.TemplateOutput;
import io.qonnect.cli.console.TypoSuggester;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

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
        String[] args = KubectlArguments.normalize(typed);
        CommandLine commandLine = commandLine(SuggestedCommandFormatter.PROGRAM, args.length == 0 ? "" : args[0])
                .setOut(out)
                .setErr(err);
        int code = execute(commandLine, args);
        out.flush();
        err.flush();
        return code;
    }

    private static int execute(CommandLine commandLine, String... args) {
        try {
            return commandLine.execute(args);
        } catch (OutOfMemoryError e) {
            long mebibytes = Runtime.getRuntime().maxMemory() >> 20;
            commandLine
                    .getErr()
                    .println(Console.errColours()
                            .fault("Out of memory: " + mebibytes
                                    + " MiB of heap are not enough. Run the command again with more:"
                                    + " QONNECT_JAVA_OPTIONS=-Xmx2g"));
            return ExitCode.UNKNOWN;
        }
    }

    /**
     * Returns the parser of all commands.
     *
     * @param program the name in the help; kubectl's plugin passes {@code kubectl qonnect}
     */
    public static CommandLine commandLine(String program) {
        return commandLine(program, "");
    }

    private static CommandLine commandLine(String program, String firstWord) {
        CommandLine help = new CommandLine(new CommandLine.HelpCommand());
        help.getCommandSpec().usageMessage().footer("", "Example:", "  qonnect help publish");
        CommandLine line = new CommandLine(new RootCommand());
        // wrap each command in a CommandLine here: otherwise picocli ignores its modelTransformer, which DiffCommand
        // needs
        RootCommand.subcommands(firstWord).forEach(command -> line.addSubcommand(new CommandLine(command)));
        line.addSubcommand(help);
        addTestbedCommands(line.getCommandSpec());
        line.setCaseInsensitiveEnumValuesAllowed(true)
                .setAbbreviatedOptionsAllowed(false)
                .setUsageHelpWidth(80)
                .setUsageHelpAutoWidth(false)
                .setExecutionStrategy(Main::runParsed)
                .setParameterExceptionHandler(Main::usageError)
                .setExecutionExceptionHandler(Main::handleException);
        TemplateOutput.addFormats(line);
        if (program.startsWith("kubectl ")) {
            rename(line, program);
        }
        return line;
    }

    /**
     * Replaces each {@link TestbedCommand} placeholder, such as {@code up} or {@code demo}, with its implementation
     * from the {@code testbed} module. If that module is not on the class path, the placeholder stays, accepts any
     * arguments, and prints how to start the command.
     */
    private static void addTestbedCommands(CommandSpec program) {
        if (program.subcommands().values().stream()
                .noneMatch(listed -> listed.getCommand() instanceof TestbedCommand)) {
            return;
        }
        Map<String, CommandLine> testbed = ServiceLoader.load(TestbedCommand.class).stream()
                .map(command -> new CommandLine(command.get()))
                .collect(Collectors.toMap(CommandLine::getCommandName, Function.identity()));
        for (CommandLine listed : new LinkedHashSet<>(program.subcommands().values())) {
            String name = listed.getCommandName();
            listed.setUnmatchedArgumentsAllowed(listed.getCommand() instanceof TestbedCommand);
            program.removeSubcommand(name);
            program.addSubcommand(name, testbed.getOrDefault(name, listed));
        }
    }

    private static void rename(CommandLine line, String program) {
        line.setCommandName(program);
        renameExamples(line, program);
    }

    private static void renameExamples(CommandLine line, String program) {
        var usage = line.getCommandSpec().usageMessage();
        usage.footer(Arrays.stream(usage.footer())
                .map(l -> l.replaceFirst("^  qonnect ", "  " + program + " "))
                .toArray(String[]::new));
        line.getSubcommands().values().forEach(sub -> renameExamples(sub, program));
    }

    /**
     * Runs the parsed command. picocli prints help outside of any command, so this method handles a failure to write
     * the help.
     */
    private static int runParsed(CommandLine.ParseResult parsed) {
        try {
            List<CommandLine> commands = parsed.asCommandLineList();
            TemplateOutput.install(commands.get(commands.size() - 1));
            return new CommandLine.RunLast().execute(parsed);
        } catch (OutputClosedException closed) {
            return ExitCode.UNREAD;
        } catch (RequestFailed unwritten) {
            return printFailure(unwritten, parsed.commandSpec().commandLine().getErr());
        }
    }

    private static int usageError(CommandLine.ParameterException problem, String[] args) {
        CommandLine command = problem.getCommandLine();
        PrintWriter err = command.getErr();
        err.println(problem.getMessage());
        Optional<String> suggestion = KubectlHints.suggestionFor(args);
        if (suggestion.isPresent()) {
            err.println(
                    "The command here is: " + String.join(" ", SuggestedCommandFormatter.PROGRAM, suggestion.get()));
        } else {
            TypoSuggester.suggestionFor(problem).ifPresent(err::println);
        }
        var spec = command.getCommandSpec();
        String path = spec.qualifiedName().substring(spec.root().name().length());
        err.println("See: " + SuggestedCommandFormatter.PROGRAM + path + " --help");
        return ExitCode.USAGE;
    }

    private static int printFailure(RequestFailed failure, PrintWriter err) {
        failure.sentences().forEach(s -> err.println(Console.errColours().fault(s)));
        return ExitCode.of(failure);
    }

    private static int handleException(Exception problem, CommandLine command, CommandLine.ParseResult parsed) {
        PrintWriter err = command.getErr();
        List<Throwable> causes = Stream.<Throwable>iterate(problem, Objects::nonNull, Throwable::getCause)
                .toList();
        if (causes.stream().anyMatch(OutputClosedException.class::isInstance)) {
            return ExitCode.UNREAD;
        }
        Optional<RequestFailed> failure = causes.stream()
                .filter(RequestFailed.class::isInstance)
                .map(RequestFailed.class::cast)
                .findFirst();
        if (failure.isPresent()) {
            return printFailure(failure.get(), err);
        }
        if (problem instanceof CommandLine.ParameterException misuse) {
            return usageError(misuse, new String[0]);
        }
        var fault = LocalErrorHints.of(problem);
        if (fault.isPresent()) {
            fault.get().forEach(s -> err.println(Console.errColours().fault(s)));
            return ExitCode.NOT_ACCEPTED;
        }
        err.println("Internal error: " + problem.getClass().getSimpleName() + ": " + problem.getMessage()
                + " This is a bug of qonnect; QONNECT_DEBUG=1 shows where.");
        if (System.getenv("QONNECT_DEBUG") != null) {
            problem.printStackTrace(err);
        }
        return ExitCode.INTERNAL;
    }
}
