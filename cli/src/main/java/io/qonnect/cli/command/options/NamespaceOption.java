package io.qonnect.cli.command.options;

import io.qonnect.kb.name.AppKey;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --namespace}, as in kubectl. */
public final class NamespaceOption {
    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NS",
            description = "The namespace of the applications.")
    public @Nullable String name;

    /** Parses the name of an application, which may contain its namespace. */
    public AppKey app(String text) {
        return ArgumentParser.app(name == null || text.contains("/") ? text : name + "/" + text);
    }

    public boolean matches(AppKey application) {
        return name == null || name.equals(application.namespace());
    }

    /** Reads the name of an application in any of the forms that kubectl's users type. */
    public ApplicationName parse(String text) {
        return parse(text, ApplicationName.Form.Application);
    }

    public ApplicationName parse(String text, ApplicationName.Form form) {
        return new ApplicationName(text, name, form);
    }

    /** Reads {@code APP COMPONENT}, or without a second word {@code APP} or {@code APP/COMPONENT}. */
    public ApplicationName parse(String text, @Nullable String component) {
        return component == null
                ? parse(text, ApplicationName.Form.ApplicationOrComponent)
                : parse(text + "/" + component, ApplicationName.Form.Component);
    }
}
