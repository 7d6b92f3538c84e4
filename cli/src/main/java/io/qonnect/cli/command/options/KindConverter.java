package io.qonnect.cli.command.options;

import io.qonnect.client.RequestFailed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses the kind that a command acts on, as kubectl does: singular or plural, or KIND/NAME as {@code -o name} prints
 * it. Iterates over the kinds for shell completion.
 *
 * @param <E> the kinds that the command accepts
 */
public abstract class KindConverter<E extends Enum<E>>
        implements ITypeConverter<KindConverter.KindAndName<E>>, Iterable<String> {
    private final E[] known;

    /**
     * The parsed argument.
     *
     * @param <E> the kinds that the command accepts
     * @param name null = only the kind was given, and names may follow
     */
    public record KindAndName<E>(E kind, @Nullable String name) {}

    public KindConverter(E[] known) {
        this.known = known.clone();
    }

    @Override
    public KindAndName<E> convert(String text) {
        int slash = text.indexOf('/');
        E kind = kind(slash < 0 ? text : text.substring(0, slash))
                .orElseThrow(() -> new TypeConversionException(
                        "expected one of " + Arrays.toString(known) + " but was '" + text + "'"));
        return new KindAndName<>(kind, slash < 0 ? null : text.substring(slash + 1));
    }

    private Optional<E> kind(String text) {
        return Arrays.stream(known)
                .filter(k -> singularOf(k.name()).equals(singularOf(text)))
                .findFirst();
    }

    private static String singularOf(String kind) {
        String singular = kind.toLowerCase(Locale.ROOT).replaceFirst("s$", "");
        return switch (singular) {
            case "application", "applications.qonnect.io", "application.qonnect.io" -> "app";
            case "po" -> "pod";
            case "pvc", "persistentvolumeclaim" -> "claim";
            default -> singular;
        };
    }

    /**
     * Returns the resource names on a command line. Both {@code app a b} and {@code app/a app/b} give {@code [a, b]}.
     *
     * @param more the further arguments; after a KIND/NAME, each must be a KIND/NAME of the same kind
     */
    public List<String> names(KindAndName<E> first, List<String> more) {
        if (first.name() == null) {
            return more;
        }
        List<String> all = new ArrayList<>(List.of(first.name()));
        for (String text : more) {
            int slash = text.indexOf('/');
            if (slash < 0 || !kind(text.substring(0, slash)).equals(Optional.of(first.kind()))) {
                throw RequestFailed.usage("After " + first.kind() + "/" + first.name() + " comes \"" + text
                        + "\"; it must be " + first.kind() + "/NAME, too.");
            }
            all.add(text.substring(slash + 1));
        }
        return all;
    }

    /** Returns all names; fails when there is none. */
    public List<String> requireNames(KindAndName<E> first, List<String> more) {
        List<String> names = names(first, more);
        if (names.isEmpty()) {
            throw RequestFailed.usage("Which " + singularOf(first.kind().name()) + "? Give its name.");
        }
        return names;
    }

    @Override
    public Iterator<String> iterator() {
        return Arrays.stream(known).map(Enum::name).iterator();
    }
}
