package io.qonnect.cli.help;

import static java.util.Objects.requireNonNull;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_DESCRIPTION;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_EXIT_CODE_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_FOOTER;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_PARAMETER_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_SYNOPSIS;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Formats the sections of {@code --help}. A list of commands shows the {@code header} of each in one line, and a
 * command's own help shows its {@code description}.
 */
public final class HelpFormatter {
    private HelpFormatter() {}

    /** Gives the program an overview in groups, and every command that it has by now a help of the same layout. */
    public static void install(CommandLine program) {
        Map<String, IHelpSectionRenderer> command = new LinkedHashMap<>();
        command.put(SECTION_KEY_SYNOPSIS, HelpFormatter::synopsis);
        command.put(SECTION_KEY_DESCRIPTION, help -> "\n" + description(help));
        command.put(SECTION_KEY_COMMAND_LIST, HelpFormatter::subcommands);
        command.put(SECTION_KEY_PARAMETER_LIST, help -> section("Arguments", help.parameterList()));
        command.put(SECTION_KEY_OPTION_LIST, HelpFormatter::options);
        command.put(SECTION_KEY_FOOTER, Help::footer);
        program.setHelpSectionKeys(List.copyOf(command.keySet())).setHelpSectionMap(command);

        Map<String, IHelpSectionRenderer> overview = new LinkedHashMap<>();
        overview.put(SECTION_KEY_SYNOPSIS, HelpFormatter::synopsis);
        overview.put(SECTION_KEY_DESCRIPTION, HelpFormatter::description);
        overview.put(SECTION_KEY_COMMAND_LIST, HelpFormatter::groups);
        overview.put(SECTION_KEY_EXIT_CODE_LIST, HelpFormatter::exitCodes);
        program.getCommandSpec()
                .usageMessage()
                .sectionKeys(List.copyOf(overview.keySet()))
                .sectionMap(overview);
    }

    /** Returns a synopsis that names only the required options and the arguments. */
    private static String synopsis(Help help) {
        CommandSpec command = help.commandSpec();
        List<String> words = new ArrayList<>(List.of("Usage:", command.qualifiedName()));
        if (!command.subcommands().isEmpty()) {
            words.add("COMMAND");
        }
        words.add("[OPTIONS]");
        command.options().stream()
                .filter(OptionSpec::required)
                .forEach(option -> words.add(option.shortestName() + " " + option.paramLabel()));
        command.positionalParameters().stream()
                .filter(argument -> !argument.hidden())
                .forEach(argument -> words.add(label(argument)));
        return wrap(String.join(" ", words), help);
    }

    private static String label(PositionalParamSpec argument) {
        String label = argument.paramLabel()
                + (argument.isMultiValue() && argument.splitRegex().isEmpty() ? "..." : "");
        return argument.arity().min() == 0 ? "[" + label + "]" : label;
    }

    private static String description(Help help) {
        String aliases = String.join(", ", help.commandSpec().aliases());
        return Stream.of(help.commandSpec().usageMessage().description())
                        .map(paragraph -> wrap(paragraph, help))
                        .collect(Collectors.joining("\n"))
                + (aliases.isEmpty() ? "" : "\nAlias: " + aliases + "\n");
    }

    private static String groups(Help help) {
        Map<String, CommandLine> commands = help.commandSpec().subcommands();
        int width = nameWidth(commands.values());
        StringBuilder text = new StringBuilder();
        for (CommandGroup group : CommandGroup.values()) {
            // a command line that names a command builds only the parser of that one
            List<CommandLine> members = group.commands().stream()
                    .filter(commands::containsKey)
                    .map(name -> requireNonNull(commands.get(name)))
                    .toList();
            text.append(section(group.name(), lines(members, width)));
        }
        return text.toString();
    }

    private static String subcommands(Help help) {
        Collection<CommandLine> commands =
                new LinkedHashSet<>(help.commandSpec().subcommands().values());
        return section("Commands", lines(commands, nameWidth(commands)));
    }

    private static int nameWidth(Collection<CommandLine> commands) {
        return commands.stream()
                .mapToInt(command -> command.getCommandName().length())
                .max()
                .orElse(0);
    }

    private static String lines(Collection<CommandLine> commands, int nameWidth) {
        return commands.stream()
                .map(CommandLine::getCommandSpec)
                .filter(command -> !command.usageMessage().hidden())
                .map(command -> "  " + command.name()
                        + " ".repeat(nameWidth - command.name().length() + 2)
                        + String.join(" ", command.usageMessage().header()) + "\n")
                .collect(Collectors.joining());
    }

    private static String options(Help help) {
        List<OptionSpec> options = OptionSorter.sorted(help.commandSpec());
        return section("Options", rows(help, options, false))
                + section("Connection options", rows(help, options, true));
    }

    private static String rows(Help help, List<OptionSpec> options, boolean connection) {
        Help.Layout layout = help.createDefaultLayout();
        options.stream()
                .filter(option -> OptionSorter.isConnection(option) == connection)
                .forEach(option -> layout.addOption(option, help.parameterLabelRenderer()));
        return layout.toString();
    }

    private static String exitCodes(Help help) {
        String codes = help.commandSpec().usageMessage().exitCodeList().entrySet().stream()
                .map(code -> code.getKey() + " = " + code.getValue())
                .collect(Collectors.joining("; ", "Exit codes: ", "."));
        return "\n" + wrap(codes, help);
    }

    private static String section(String heading, String lines) {
        return lines.isEmpty() ? "" : "\n" + heading + ":\n" + lines;
    }

    /** Wraps a paragraph at spaces only. picocli also breaks within {@code --flags}, {@code a.b} and {@code a/b}. */
    private static String wrap(String paragraph, Help help) {
        int width = help.commandSpec().usageMessage().width();
        StringBuilder text = new StringBuilder();
        int lineStart = 0;
        for (String word : paragraph.split(" ", -1)) {
            if (text.length() - lineStart + 1 + word.length() > width) {
                lineStart = text.append('\n').length();
            } else if (!text.isEmpty()) {
                text.append(' ');
            }
            text.append(word);
        }
        return text.append('\n').toString();
    }
}
