package io.qonnect.cli.command.inspect;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ApplicationName;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.NamespaceOption;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.page.PlacementExplanationFormatter;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.status.explain.AppExplanation;
import io.qonnect.client.store.ApplicationLookup;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.AppKey;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "explain",
        header = "Say why each component runs where it does",
        description = {
            "Says why each component runs where it does: the deciding objective, the values that were"
                    + " compared, the runner-up, and each objective's part of the score.",
            "An asterisk marks the chosen cluster. Each part is shown as: value (normalised x weight ="
                    + " contribution)."
        },
        footer = {"", "Example:", "  qonnect explain bookinfo reviews"})
public final class ExplainCommand extends BaseCommand {
    enum Output {
        text,
        json,
        yaml
    }

    @Parameters(index = "0", paramLabel = "APP", description = "The application: name or namespace/name.")
    String name = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "COMPONENT", description = "Only this component.")
    @Nullable
    String component;

    @Mixin
    NamespaceOption namespace = new NamespaceOption();

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "text",
            description = "One of ${COMPLETION-CANDIDATES}; default ${DEFAULT-VALUE}.")
    Output output = Output.text;

    @Override
    public Integer call() {
        ApplicationName typed = namespace.parse(name, component);
        FederationView view = connection.view(
                ViewTopic.Applications,
                ViewTopic.Decisions,
                ViewTopic.Sheets,
                ViewTopic.Clusters,
                ViewTopic.Profiles,
                ViewTopic.Reports);
        ApplicationName.Target target = typed.toRead(view);
        AppKey key = target.application();
        AppExplanation explanation =
                AppExplanation.at(Instant.now(), view, key, Optional.ofNullable(target.component()));
        if (explanation.components().isEmpty()) {
            boolean known =
                    !AppExplanation.of(view, key, Optional.empty()).components().isEmpty();
            throw known
                    ? RequestFailed.notAccepted("There is no component \"" + target.component() + "\" in application \""
                            + DisplayFormatter.app(key) + "\".")
                    : ApplicationLookup.notFound(view, key);
        }
        switch (output) {
            case text ->
                console()
                        .raw(PlacementExplanationFormatter.text(
                                explanation, console().width()));
            case json -> console().raw(DisplayFormatter.json(explanation));
            case yaml -> console().raw(DisplayFormatter.yaml(explanation));
        }
        console().suggestNext("describe app " + DisplayFormatter.app(key));
        return ExitCode.OK;
    }
}
