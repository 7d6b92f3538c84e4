package io.qonnect.cli;

import io.qonnect.cli.access.FederationAccess;
import io.qonnect.cli.access.GatewayCall;
import io.qonnect.cli.command.RootCommand;
import io.qonnect.cli.command.TestbedCommand;
import io.qonnect.cli.command.options.KindConverter;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.console.KubectlArguments;
import io.qonnect.cli.console.KubectlHints;
import io.qonnect.cli.console.LocalErrorHints;
import io.qonnect.cli.console.OutputClosedException;
import io.qonnect.cli.console.TemplateOutput;
import io.qonnect.cli.console.Terminal;
import io.qonnect.cli.console.TypoSuggester;
import io.qonnect.cli.help.HelpFormatter;
import io.qonnect.cli.jsonpath.TextLimit;
import io.qonnect.cli.render.Colours;
import io.qonnect.cli.served.CommandRequest;
import io.qonnect.cli.served.ServedCommands;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.connections.kafka.WrongProtocolDetector;
import io.qonnect.kb.problem.SafeText;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Parses and runs one command line, on the user's machine or in a gateway, and turns its failures into messages and exit codes. */
public final class CommandExecutor {
    private static final TextLimit TEMPLATES_IN_GATEWAY = new TextLimit(8 << 20);

    private final Terminal terminal;
    private final Optional<GatewayCall> gatewayCall;

    /** The bug that has ended a command in a gateway, whose details belong in the gateway's log. */
    private @Nullable Exception bug;

    private CommandExecutor(Terminal terminal, Optional<GatewayCall> gatewayCall) {
        this.terminal = terminal;
        this.gatewayCall = gatewayCall;
    }

    /**
     * Runs a command on the user's machine, and returns its exit code.
     *
     * @param args as {@link KubectlArguments#normalize} returns them
     */
    static int run(Terminal terminal, PrintWriter out, PrintWriter err, String... args) {
        CommandExecutor executor = new CommandExecutor(terminal, Optional.empty());
        try {
            return executor.execute(out, err, args);
        } catch (OutOfMemoryError e) {
            executor.printFault(err, describe(e));
            err.flush();
            return ExitCode.UNKNOWN;
        }
    }

    private static String describe(OutOfMemoryError error) {
        long mebibytes = Runtime.getRuntime().maxMemory() >> 20;
        String cause = WrongProtocolDetector.isFromReadingAnAnswer(error)
                ? "An answer from Kafka's address does not fit in " + mebibytes + " MiB of heap. Most likely the server"
                        + " is not a Kafka broker: check the host and the port. Otherwise, run the command again with more:"
                : "Out of memory: " + mebibytes + " MiB of heap are not enough. Run the command again with more:";
        return cause + " QONNECT_JAVA_OPTIONS=-Xmx2g";
    }

    /**
     * Runs a command in a gateway, and returns its exit code.
     *
     * @throws IllegalStateException if the command has a bug
     */
    public static int serve(CommandRequest request, FederationAccess federation, PrintWriter out, PrintWriter err) {
        String[] args = KubectlArguments.normalize(request.arguments().toArray(String[]::new));
        CommandExecutor executor =
                new CommandExecutor(request.terminal(), Optional.of(new GatewayCall(federation, request.document())));
        if (args.length == 0 || !ServedCommands.isServed(args[0])) {
            return executor.printFailure(
                    RequestFailed.usage("The gateway does not run the command "
                            + SafeText.quoted(args.length == 0 ? "" : args[0]) + ". Run it with a Kafka user."),
                    err);
        }
        int code =
                SuggestedCommandFormatter.runAs(request.terminal().program(), () -> executor.execute(out, err, args));
        if (executor.bug != null) {
            throw new IllegalStateException("the command " + args[0] + " failed", executor.bug);
        }
        return code;
    }

    private int execute(PrintWriter out, PrintWriter err, String... args) {
        int code = parser(terminal.program(), args.length == 0 ? "" : args[0])
                .setOut(out)
                .setErr(err)
                .execute(args);
        out.flush();
        err.flush();
        return code;
    }

    /** Returns the parser of all commands, with the given name in its help. */
    static CommandLine parser(String program) {
        return new CommandExecutor(Terminal.ofProcess(), Optional.empty()).parser(program, "");
    }

    private CommandLine parser(String program, String firstWord) {
        CommandLine help = new CommandLine(new CommandLine.HelpCommand());
        help.getCommandSpec()
                .usageMessage()
                .header("Show the options and examples of a command")
                .description(
                        "Shows the help of a command, as `COMMAND --help` does. Without a command, lists all commands.")
                .footer("", "Example:", "  qonnect help publish");
        CommandLine line = new CommandLine(new RootCommand(terminal, gatewayCall));
        // picocli ignores the modelTransformer of a command that is not wrapped, and DiffCommand needs its own
        RootCommand.subcommands(firstWord).forEach(command -> line.addSubcommand(new CommandLine(command)));
        line.addSubcommand(help);
        addTestbedCommands(line.getCommandSpec());
        line.setCaseInsensitiveEnumValuesAllowed(true)
                .setAbbreviatedOptionsAllowed(false)
                .setExpandAtFiles(gatewayCall.isEmpty())
                .setUsageHelpWidth(80)
                .setUsageHelpAutoWidth(false)
                .setExecutionStrategy(this::runParsed)
                .setParameterExceptionHandler(this::usageError)
                .setExecutionExceptionHandler(this::handleException);
        TemplateOutput.addFormats(line);
        HelpFormatter.install(line);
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
                .map(l -> l.replaceFirst("^  qonnect ", Matcher.quoteReplacement("  " + program + " ")))
                .toArray(String[]::new));
        line.getSubcommands().values().forEach(sub -> renameExamples(sub, program));
    }

    /** Runs the parsed command. picocli prints help outside of any command, so this method handles a failure to write the help. */
    private int runParsed(CommandLine.ParseResult parsed) {
        try {
            List<CommandLine> commands = parsed.asCommandLineList();
            if (gatewayCall.isPresent()) {
                commands.forEach(CommandExecutor::refuseLocalOptions);
            }
            TemplateOutput.install(commands.getLast(), gatewayCall.isPresent() ? TEMPLATES_IN_GATEWAY : TextLimit.NONE);
            return new CommandLine.RunLast().execute(parsed);
        } catch (OutputClosedException closed) {
            return ExitCode.UNREAD;
        } catch (RequestFailed unwritten) {
            return printFailure(unwritten, parsed.commandSpec().commandLine().getErr());
        }
    }

    private static void refuseLocalOptions(CommandLine command) {
        command.getParseResult().matchedOptions().stream()
                .map(CommandLine.Model.OptionSpec::longestName)
                .filter(ServedCommands::isLocalOption)
                .findFirst()
                .ifPresent(option -> {
                    throw RequestFailed.usage(
                            option
                                    + " does not go with a login: the gateway connects to nothing that a command names. Run the command with a Kafka user.");
                });
    }

    private int usageError(CommandLine.ParameterException problem, String[] args) {
        CommandLine command = problem.getCommandLine();
        PrintWriter err = command.getErr();
        err.println(problem.getMessage());
        Optional<String> suggestion = KubectlHints.suggestionFor(args);
        if (suggestion.isPresent()) {
            err.println("The command here is: " + String.join(" ", terminal.program(), suggestion.get()));
        } else {
            TypoSuggester.suggestionFor(problem)
                    .or(() -> missingKind(problem, args))
                    .ifPresent(err::println);
        }
        var spec = command.getCommandSpec();
        String path = spec.qualifiedName().substring(spec.root().name().length());
        err.println("See: " + terminal.program() + path + " --help");
        return ExitCode.USAGE;
    }

    /** Returns a hint for a command such as {@code delete hello}, which has a name in the place of the kind. */
    private static Optional<String> missingKind(CommandLine.ParameterException problem, String[] args) {
        String name = problem.getValue();
        var argument = problem.getArgSpec();
        if (name == null
                || argument == null
                || Stream.of(argument.converters()).noneMatch(KindConverter.class::isInstance)) {
            return Optional.empty();
        }
        int next = List.of(args).lastIndexOf(name) + 1;
        if (next < args.length && !args[next].startsWith("-")) {
            return Optional.empty(); // a name follows, so this word was meant as a kind
        }
        String command = problem.getCommandLine().getCommandName();
        return Stream.ofNullable(argument.completionCandidates())
                .flatMap(kinds -> StreamSupport.stream(kinds.spliterator(), false))
                .filter(kind -> kind.equals("app") || kind.equals("apps"))
                .findFirst()
                .map(kind -> "If " + name + " is an application, say so: " + command + " " + kind + " " + name);
    }

    private int printFailure(RequestFailed failure, PrintWriter err) {
        failure.sentences().forEach(sentence -> printFault(err, sentence));
        err.flush();
        return ExitCode.of(failure);
    }

    private void printFault(PrintWriter err, String sentence) {
        err.println(new Colours(terminal.errColours()).fault(sentence));
    }

    private int handleException(Exception problem, CommandLine command, CommandLine.ParseResult parsed) {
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
        if (gatewayCall.isPresent()) {
            bug = problem;
            return ExitCode.INTERNAL;
        }
        var fault = LocalErrorHints.of(problem);
        if (fault.isPresent()) {
            fault.get().forEach(sentence -> printFault(err, sentence));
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
