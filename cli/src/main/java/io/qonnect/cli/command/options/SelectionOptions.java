package io.qonnect.cli.command.options;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.select.LabelSelector;
import io.qonnect.client.store.ApplicationLookup;
import io.qonnect.client.store.CurrentSpec;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.client.store.Visibility;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.name.AppKey;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options {@code -n}, {@code -A} and {@code -l} of the commands that show several applications or clusters. */
public final class SelectionOptions {
    @Mixin
    NamespaceOption given = new NamespaceOption();

    @Option(
            names = {"-A", "--all-namespaces"},
            description = "All namespaces (the default); overrides -n.")
    boolean everywhere;

    @Option(
            names = {"-l", "--selector"},
            paramLabel = "SELECTOR",
            converter = SelectorConverter.class,
            description =
                    "Only applications or clusters with these labels, such as 'team=retail,env in (prod,test),!canary'.")
    @Nullable
    LabelSelector selector;

    static final class SelectorConverter implements CommandLine.ITypeConverter<LabelSelector> {
        @Override
        public LabelSelector convert(String text) {
            try {
                return LabelSelector.parse(text);
            } catch (RequestFailed invalid) {
                throw new CommandLine.TypeConversionException(String.join(" ", invalid.sentences()));
            }
        }
    }

    /** Returns the namespace in effect, which {@code -A} clears. */
    public NamespaceOption namespace() {
        return everywhere ? new NamespaceOption() : given;
    }

    public boolean hasSelector() {
        return selector != null && !selector.matchesAll();
    }

    /** Whether any of the options was given. */
    public boolean isGiven() {
        return everywhere || given.name != null || selector != null;
    }

    public boolean matches(Map<String, String> labels) {
        return selector == null || selector.matches(labels);
    }

    /** Whether an application is selected. The view must have the applications if there is a selector. */
    public boolean matches(FederationView view, AppKey application) {
        return namespace().matches(application) && matches(labels(view, application));
    }

    /** Returns the test for a command that does not read the applications itself. They are read only for a selector. */
    public Predicate<AppKey> applications(ConnectionOptions connection) {
        FederationView view = hasSelector() ? connection.view(ViewTopic.Applications) : new FederationView();
        Visibility visibility = connection.federation().visibility();
        return application -> visibility.shows(application) && matches(view, application);
    }

    /** Returns the application that a name stands for, which need not exist. Fails if the name is that of others in several namespaces. */
    public AppKey find(String name, ConnectionOptions connection) {
        if (hasSelector()) {
            throw RequestFailed.usage("Give a name or -l, not both.");
        }
        ApplicationName typed = namespace().parse(name);
        FederationView view = connection.view(ViewTopic.Applications);
        AppKey key = typed.toRead(view).application();
        if (!view.visibility().shows(key)
                || (!ApplicationLookup.isKnown(view, key)
                        && ApplicationLookup.elsewhere(view, key).isPresent())) {
            throw ApplicationLookup.notFound(view, key);
        }
        return key;
    }

    public static Map<String, String> labels(FederationView view, AppKey application) {
        return CurrentSpec.of(application, view.wishes())
                .map(ApplicationSpec::labels)
                .orElse(Map.of());
    }

    /** Returns the words that say what is selected, such as {@code " in namespace shop"}; empty = everything. */
    public String describe() {
        return (hasSelector() ? " with these labels" : "")
                + (namespace().name == null ? "" : " in namespace " + DisplayFormatter.plain(namespace().name));
    }
}
