package io.qonnect.cli.console;

import io.qonnect.kb.problem.DidYouMean;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Suggests what a mistyped command, option or kind was meant to be. It never suggests anything that destroys or changes much. */
public final class TypoSuggester {
    /** Matches the names of commands and options that somebody should type only on purpose. */
    private static final Pattern DANGEROUS = Pattern.compile(
            "remove|delet|rollback|undo|restore|drain|down|force|orphan|take-over|adopt|prune|purge|wipe|overwrite");

    private static final int MAX_SUGGESTIONS = 3;
    private static final int MAX_LENGTH = 64;

    private TypoSuggester() {}

    /** Returns a line for the first argument or value that a command does not know; empty = nothing harmless is like it. */
    public static Optional<String> suggestionFor(CommandLine.ParameterException problem) {
        if (problem instanceof CommandLine.UnmatchedArgumentException unknown) {
            return unknown.getUnmatched().stream()
                    .findFirst()
                    .flatMap(typed -> forArgument(problem.getCommandLine().getCommandSpec(), typed));
        }
        List<String> known = new ArrayList<>();
        Optional.ofNullable(problem.getArgSpec())
                .map(CommandLine.Model.ArgSpec::completionCandidates)
                .ifPresent(candidates -> candidates.forEach(known::add));
        return Optional.ofNullable(problem.getValue()).flatMap(typed -> question("", closest(typed, known)));
    }

    private static Optional<String> forArgument(CommandSpec command, String typed) {
        return typed.startsWith("-")
                ? question(
                        "",
                        closest(
                                typed.replaceFirst("=.*", ""),
                                command.options().stream()
                                        .filter(option -> !option.hidden())
                                        .map(OptionSpec::longestName)
                                        .toList()))
                : question(
                        command.qualifiedName() + " ",
                        closest(
                                typed,
                                command.subcommands().entrySet().stream()
                                        .filter(sub -> !sub.getValue()
                                                .getCommandSpec()
                                                .usageMessage()
                                                .hidden())
                                        .map(Map.Entry::getKey)
                                        .toList()));
    }

    private static Optional<String> question(String prefix, List<String> names) {
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(names.stream()
                        .map(name -> prefix + name)
                        .collect(Collectors.joining(" or ", "Did you mean: ", "?")));
    }

    /** Returns the harmless ones among the names that are closest to a word. A name that is further away is no substitute for a dangerous one. */
    private static List<String> closest(String typed, Collection<String> names) {
        String word = withoutDashes(typed).toLowerCase(Locale.ROOT);
        if (word.length() < 2 || word.length() > MAX_LENGTH) {
            return List.of();
        }
        int best = names.stream()
                .mapToInt(name -> distance(word, withoutDashes(name)))
                .min()
                .orElse(Integer.MAX_VALUE);
        return best > (word.length() > 4 ? 2 : 1)
                ? List.of()
                : names.stream()
                        .filter(name -> distance(word, withoutDashes(name)) == best
                                && !DANGEROUS.matcher(name).find())
                        .limit(MAX_SUGGESTIONS)
                        .toList();
    }

    private static String withoutDashes(String name) {
        return name.replaceFirst("^-+", "");
    }

    /** Returns the edit distance, except that the beginning of a name counts as one mistake. */
    private static int distance(String word, String name) {
        int edits = DidYouMean.distance(word, name);
        return word.length() > 2 && name.startsWith(word) ? Math.min(edits, 1) : edits;
    }
}
