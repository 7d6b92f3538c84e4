package io.qonnect.cli.command.options;

import io.qonnect.client.store.ApplicationLookup;
import io.qonnect.client.store.CurrentSpec;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.DnsLabel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An application or component as a user has named it. A text can often be read in several ways: {@code app/web} is the
 * application {@code web} in the namespace {@code app}, or kubectl's KIND/NAME, or a component of the application
 * {@code app}. The first reading that exists counts.
 */
public final class ApplicationName {
    private static final Pattern KIND = Pattern.compile("^(apps?|applications?(\\.qonnect\\.io)?|components?)/");

    /** The kinds of things that a name may stand for. */
    public enum Form {
        Application,
        ApplicationOrComponent,
        ComponentOrApplication,
        Component
    }

    /**
     * What a name stands for.
     *
     * @param component null = the whole application
     */
    public record Target(AppKey application, @Nullable String component) {}

    /** One way to read a text. It is {@code bare} if neither the text nor {@code -n} gives the namespace. */
    private record Reading(Target target, boolean bare) {}

    private final List<Reading> readings = new ArrayList<>();

    /**
     * Reads a name, and fails if it cannot be that of an application.
     *
     * @param namespace the value of {@code -n}; null = not given
     */
    public ApplicationName(String text, @Nullable String namespace, Form form) {
        String withoutKind = KIND.matcher(text).replaceFirst("");
        // -o name prints application/namespace/name, which must not be taken for a component
        (text.startsWith("application/") && withoutKind.contains("/")
                        ? Stream.of(withoutKind, text)
                        : Stream.of(text, withoutKind))
                .distinct()
                .forEach(one -> addReadings(List.of(one.split("/", -1)), namespace, form));
        if (readings.isEmpty()) {
            readings.add(new Reading(
                    new Target(
                            ArgumentParser.app(namespace == null || text.contains("/") ? text : namespace + "/" + text),
                            null),
                    false));
        }
    }

    private void addReadings(List<String> parts, @Nullable String namespace, Form form) {
        if (form == Form.ComponentOrApplication || form == Form.Component) {
            addComponent(parts, namespace);
        }
        if (form != Form.Component) {
            add(parts, null, namespace);
        }
        if (form == Form.ApplicationOrComponent) {
            addComponent(parts, namespace);
        }
    }

    private void addComponent(List<String> parts, @Nullable String namespace) {
        add(parts.subList(0, parts.size() - 1), parts.getLast(), namespace);
    }

    private void add(List<String> parts, @Nullable String component, @Nullable String namespace) {
        if (parts.isEmpty() || parts.size() > 2) {
            return;
        }
        String own = parts.size() == 2 || namespace == null ? parts.get(0) : namespace;
        String name = parts.getLast();
        if (DnsLabel.is(own) && DnsLabel.is(name)) {
            readings.add(
                    new Reading(new Target(new AppKey(own, name), component), parts.size() == 1 && namespace == null));
        }
    }

    /** Returns the first reading, for use before the applications are known. */
    public AppKey asWritten() {
        return readings.get(0).target().application();
    }

    /** Returns what a command that changes something acts on, which need not exist. A namespace is never guessed. */
    public Target toChange(FederationView view) {
        return existing(view, readings.stream().map(Reading::target).toList())
                .or(() -> readings.stream()
                        .map(Reading::target)
                        .filter(target -> !ApplicationLookup.namesakes(view, target.application())
                                .isEmpty())
                        .findFirst())
                .orElse(readings.get(0).target());
    }

    /** Returns what a command that only reads shows, which need not exist. A bare name also finds the only application of that name. */
    public Target toRead(FederationView view) {
        Stream<Target> found = readings.stream()
                .filter(Reading::bare)
                .map(Reading::target)
                .flatMap(target -> {
                    List<AppKey> others = ApplicationLookup.namesakes(view, target.application());
                    return others.size() == 1
                            ? Stream.of(new Target(others.get(0), target.component()))
                            : Stream.empty();
                });
        return existing(
                        view,
                        Stream.concat(readings.stream().map(Reading::target), found)
                                .toList())
                .orElseGet(() -> toChange(view));
    }

    /** Returns the first target that exists, or else the first one whose application exists. */
    private static Optional<Target> existing(FederationView view, List<Target> targets) {
        List<Target> known = targets.stream()
                .filter(target -> ApplicationLookup.isKnown(view, target.application()))
                .toList();
        return known.stream()
                .filter(target -> target.component() == null
                        || CurrentSpec.of(target.application(), view.wishes())
                                .flatMap(spec ->
                                        Optional.ofNullable(target.component()).flatMap(spec::component))
                                .isPresent())
                .findFirst()
                .or(() -> known.stream().findFirst());
    }
}
