package io.qonnect.cli.command.inspect;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ApplicationName;
import io.qonnect.cli.command.options.ClusterNameConverter;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.KindConverter;
import io.qonnect.cli.command.options.SelectionOptions;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.page.AppDescriptionFormatter;
import io.qonnect.cli.page.ClusterDescriptionFormatter;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.status.ClusterStatus;
import io.qonnect.client.store.ApplicationLookup;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "describe",
        header = "Show the details of an application or a cluster",
        description = {
            "Shows an application (its spec, where it runs and why) or a cluster (its values and what runs"
                    + " there), with its events."
        },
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

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "NAME",
            description = "One or more names; none with -n, -A or -l.")
    public List<String> more = List.of();

    @Mixin
    SelectionOptions selection = new SelectionOptions();

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        ResourceType.Converter kinds = new ResourceType.Converter();
        List<String> names = selection.isGiven() ? kinds.names(what, more) : kinds.requireNames(what, more);
        if (selection.hasSelector() && !names.isEmpty()) {
            throw RequestFailed.usage("Give names or -l, not both.");
        }
        if (what.kind() == ResourceType.app) {
            describeApplications(
                    names.stream().map(selection.namespace()::parse).toList());
        } else {
            describeClusters(names);
        }
        return ExitCode.OK;
    }

    private void describeApplications(List<ApplicationName> names) {
        FederationView view = connection.view(ViewTopic.values());
        List<AppKey> apps = names.isEmpty()
                ? view.wishes().values().stream()
                        .filter(wish -> !wish.deleted())
                        .map(Wish::application)
                        .filter(key -> selection.matches(view, key))
                        .sorted()
                        .toList()
                : names.stream().map(name -> name.toRead(view).application()).toList();
        apps.forEach(key -> show(application(view, key)));
        if (apps.isEmpty()) {
            console().message("There are no apps" + selection.describe() + ".");
        }
        console()
                .suggestNext(
                        apps.isEmpty() ? "get apps --show-labels" : "explain " + DisplayFormatter.app(apps.get(0)));
    }

    private void describeClusters(List<String> names) {
        FederationView view = connection.view(ViewTopic.values());
        List<String> clusters = names.isEmpty()
                ? ClusterStatus.all(view).stream()
                        .filter(cluster -> selection.matches(cluster.labels()))
                        .map(ClusterStatus::cluster)
                        .toList()
                : names.stream().map(new ClusterNameConverter()::convert).toList();
        clusters.forEach(name -> show(cluster(view, name)));
        if (clusters.isEmpty()) {
            console().message("There are no clusters" + selection.describe() + ".");
        }
        console().suggestNext(clusters.isEmpty() ? "get clusters --show-labels" : "get components");
    }

    private void show(String page) {
        console().page(page);
    }

    private String application(FederationView view, AppKey key) {
        if (!ApplicationLookup.isKnown(view, key)) {
            throw ApplicationLookup.notFound(view, key);
        }
        return AppDescriptionFormatter.text(view, key, console().commands());
    }

    private static String cluster(FederationView view, String name) {
        return ClusterDescriptionFormatter.text(view, name, Instant.now())
                .orElseThrow(() ->
                        RequestFailed.notAccepted("There is no cluster \"" + DisplayFormatter.plain(name) + "\"."));
    }
}
