package io.qonnect.testbed.command;

import static java.util.Objects.requireNonNull;

import io.qonnect.cli.help.CommandGroup;
import io.qonnect.cli.help.OptionSorter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the Markdown reference of all commands from their {@code --help} texts, in the groups of the help. */
final class CommandsPage {
    /** The groups on the page. The commands for contributors are documented on separate pages. */
    private static final List<CommandGroup> GROUPS = Stream.of(CommandGroup.values())
            .filter(group -> group != CommandGroup.Develop)
            .toList();

    private final CommandLine program;

    /** How many commands have each row of an option. */
    private final Map<String, Long> rows;

    private CommandsPage(CommandLine program) {
        this.program = program;
        rows = GROUPS.stream()
                .flatMap(group -> commands(program, group))
                .flatMap(CommandsPage::leaves)
                .flatMap(command -> command.options().stream())
                .map(CommandsPage::row)
                .collect(Collectors.groupingBy(row -> row, TreeMap::new, Collectors.counting()));
    }

    static String of(CommandLine program) {
        return new CommandsPage(program).text();
    }

    private static Stream<CommandSpec> commands(CommandLine program, CommandGroup group) {
        return group.commands().stream()
                .filter(name -> !name.equals("help"))
                .map(name -> requireNonNull(program.getSubcommands().get(name)).getCommandSpec());
    }

    /** Returns the command, or its subcommands if it has any. */
    private static Stream<CommandSpec> leaves(CommandSpec command) {
        return command.subcommands().isEmpty()
                ? Stream.of(command)
                : command.subcommands().values().stream().distinct().flatMap(sub -> leaves(sub.getCommandSpec()));
    }

    private String text() {
        StringBuilder page = new StringBuilder();
        for (CommandGroup group : GROUPS) {
            page.append("\n## " + group + "\n");
            commands(program, group).flatMap(CommandsPage::leaves).forEach(command -> page.append(section(command)));
        }
        page.append("\n## Shared options\n\n| Option | Meaning |\n|---|---|\n");
        rows.forEach((row, count) -> page.append(count > 1 ? row : ""));
        page.append("\n## Exit codes\n\n| Code | Meaning |\n|---|---|\n");
        program.getCommandSpec()
                .usageMessage()
                .exitCodeList()
                .forEach((code, means) -> page.append("| " + code + " | " + cell(means) + " |\n"));
        return page.toString();
    }

    private String section(CommandSpec command) {
        List<String> own = new ArrayList<>();
        List<String> shared = new ArrayList<>();
        command.positionalParameters().stream().map(CommandsPage::row).forEach(own::add);
        OptionSorter.sorted(command).stream()
                .filter(option -> !option.usageHelp())
                .forEach(option -> {
                    if (rows.getOrDefault(row(option), 0L) > 1) {
                        shared.add("`" + option.longestName() + "`");
                    } else {
                        own.add(row(option));
                    }
                });
        shared.sort(Comparator.naturalOrder());
        String path = command.qualifiedName();
        String names = Stream.concat(Stream.of(path.substring(path.indexOf(' ') + 1)), Stream.of(command.aliases()))
                .collect(Collectors.joining(", "));
        String description = Stream.of(command.usageMessage().description())
                .map(paragraph -> wrapped(prose(paragraph)))
                .collect(Collectors.joining("\n\n"));
        String table = own.isEmpty() ? "" : "\n| Argument or option | Meaning |\n|---|---|\n" + String.join("", own);
        String also = shared.isEmpty()
                ? ""
                : "\n" + wrapped("[Shared options](#shared-options): " + String.join(", ", shared)) + "\n";
        return "\n### " + names + "\n\n" + description + "\n" + table + also;
    }

    /**
     * Returns the row of an option or argument. Alternatives are separate pieces of code, because GitHub needs a
     * backslash before a bar in a table's code, and Python-Markdown would show that backslash.
     */
    private static String row(ArgSpec arg) {
        String label = arg.paramLabel().startsWith("<") ? "FORMAT" : arg.paramLabel();
        String name = arg instanceof OptionSpec option
                ? String.join("`, `", option.names()) + (option.arity().max() == 0 ? "" : " " + label)
                : label;
        return "| `" + name.replace("|", "` or `") + "` | " + cell(String.join(" ", arg.description())) + " |\n";
    }

    private static String cell(String text) {
        return prose(text).replace("|", "\\|");
    }

    /** Returns a text of the help in one line. Options become code, and an asterisk outside of code is escaped. */
    private static String prose(String text) {
        String outsideCode = "(?=[^`]*(`[^`]*`[^`]*)*$)";
        return text.replaceAll("%n|\\s+", " ")
                .replace("%%", "%")
                .replaceAll("(?<![\\w-])--[a-z][a-z-]*" + outsideCode, "`$0`")
                .replaceAll("\\*" + outsideCode, "\\\\*")
                .strip();
    }

    private static String wrapped(String text) {
        StringBuilder lines = new StringBuilder();
        int length = 0;
        for (String word : text.split(" ", -1)) {
            boolean fits = length + 1 + word.length() <= 118;
            lines.append(length == 0 ? "" : fits ? " " : "\n").append(word);
            length = length > 0 && fits ? length + 1 + word.length() : word.length();
        }
        return lines.toString();
    }
}
