package io.qonnect.cli.help;

import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.EtcdOption;
import java.lang.reflect.Field;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Sorts the options of a command for its help, so that the usual ones come first. */
public final class OptionSorter {
    /** The options that are usual in every command that has them. */
    private static final Set<String> COMMON = Set.of("--namespace", "--output", "--wait", "--watch", "--dry-run");

    private static final Set<Class<?>> CONNECTION_MIXINS = Set.of(ConnectionOptions.class, EtcdOption.class);

    private enum Rank {
        Required,
        Usual,
        Other,
        Help,
        Connection
    }

    private OptionSorter() {}

    /**
     * Returns the visible options: the required ones, the usual ones, the others, and those that select a federation.
     * An option is usual if it is a common one, or if an example of the command uses it. Within a rank, options keep
     * the order of their declaration, so that related ones stay together.
     */
    public static List<OptionSpec> sorted(CommandSpec command) {
        Set<String> usual = Stream.concat(
                        COMMON.stream(),
                        Stream.of(command.usageMessage().footer())
                                .flatMap(example -> Stream.of(example.split("[ =]", -1))))
                .collect(Collectors.toSet());
        return command.options().stream()
                .filter(option -> !option.hidden())
                .sorted(Comparator.comparing(option -> rank(option, usual)))
                .toList();
    }

    /** Whether an option selects the federation. The name does not tell: {@code install --context} names a new one. */
    static boolean isConnection(OptionSpec option) {
        return option.userObject() instanceof Field field && CONNECTION_MIXINS.contains(field.getDeclaringClass());
    }

    private static Rank rank(OptionSpec option, Set<String> usual) {
        if (isConnection(option)) {
            return Rank.Connection;
        }
        if (option.usageHelp()) {
            return Rank.Help;
        }
        if (option.required()) {
            return Rank.Required;
        }
        return Stream.of(option.names()).anyMatch(usual::contains) ? Rank.Usual : Rank.Other;
    }
}
