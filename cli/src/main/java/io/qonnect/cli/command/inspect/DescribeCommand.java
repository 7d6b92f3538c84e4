package io.qonnect.cli.command.inspect;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ArgumentParser;
import io.qonnect.cli.command.options.ClusterNameConverter;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.KindConverter;
import io.qonnect.cli.command.options.NamespaceOption;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.page.AppDescriptionFormatter;
import io.qonnect.cli.page.ClusterDescriptionFormatter;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.view.FederationView;
import io.qonnect.kb.name.AppKey;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "describe",
        description = {"Shows an application (wish, copies, reasons) or a cluster (values, copies), with its events."},
        footer = {"", "Examples:", "  qonnect describe app bookinfo", "  qonnect describe cluster fog-cost"})
public final class DescribeCommand extends BaseCommand {
    public enum ResourceType {
        app,
        cluster;

        public static final class Converter extends KindConverter<ResourceType> {
            public Converter() {
                super(values());
            }
        }
    }

    @Parameters(
            index = "0",
            paramLabel = "WHAT",
            converter = ResourceType.Converter.class,
            completionCandidates = ResourceType.Converter.class,
            description = "One of ${COMPLETION-CANDIDATES}; or KIND/NAME.")
    public KindConverter.KindAndName<ResourceType> what = new KindConverter.KindAndName<>(ResourceType.app, null);

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "NAME", description = "One or more names.")
    public List<String> more = List.of();

    @Mixin
    NamespaceOption namespace = new NamespaceOption();

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        List<String> names = new ResourceType.Converter().requireNames(what, more);
        List<AppKey> apps = what.kind() == ResourceType.app
                ? names.stream().map(namespace::app).toList()
                : List.of();
        FederationView view = connection.view(ConnectionOptions.ViewTopic.values());
        apps.forEach(key -> show(application(view, key)));
        if (what.kind() == ResourceType.cluster) {
            names.forEach(name -> show(cluster(view, new ClusterNameConverter().convert(name))));
        }
        console()
                .suggestNext(
                        what.kind() == ResourceType.app
                                ? "explain " + DisplayFormatter.app(apps.get(0))
                                : "get components");
        return ExitCode.OK;
    }

    private void show(String page) {
        console().page(page);
    }

    private String application(FederationView view, AppKey key) {
        if (!view.wishes().containsKey(key)
                && view.decisionState().decision(key).isEmpty()) {
            throw RequestFailed.notAccepted(ArgumentParser.noApplication(DisplayFormatter.app(key)));
        }
        return AppDescriptionFormatter.text(view, key, console().commands());
    }

    private static String cluster(FederationView view, String name) {
        return ClusterDescriptionFormatter.text(view, name, Instant.now())
                .orElseThrow(() ->
                        RequestFailed.notAccepted("There is no cluster \"" + DisplayFormatter.plain(name) + "\"."));
    }
}
