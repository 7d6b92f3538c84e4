package io.qonnect.cli.command.application;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ApplicationName;
import io.qonnect.cli.command.options.ClusterNameConverter;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.NamespaceOption;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.operation.MoveByHand;
import io.qonnect.client.changes.operation.VersionPreview;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.EntrySplitter;
import io.qonnect.kb.name.AppKey;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "move",
        header = "Move a component to a cluster of your choice",
        description = {
            "Moves a component to a cluster of your choice. It stays there until you run the command with"
                    + " --hand-back. If that cluster is lost or drained, the component runs elsewhere and returns"
                    + " afterwards.",
            "If the component runs in several clusters, the copy in the worst cluster moves. A component"
                    + " that runs at every site (clusters: All) cannot be moved."
        },
        footer = {
            "",
            "Examples:",
            "  qonnect move bookinfo/details fog-cost --wait",
            "  qonnect move retail/shop web fog-2 --dry-run=server",
            "  qonnect move bookinfo/details --hand-back"
        })
public final class MoveCommand extends BaseCommand {
    @Parameters(
            index = "0",
            paramLabel = "APP/COMPONENT",
            description =
                    "The component; also APP COMPONENT, or NAMESPACE/APP/COMPONENT. APP alone if it has only one.")
    String name = "";

    @Parameters(
            index = "1..2",
            arity = "0..2",
            paramLabel = "CLUSTER",
            description = "The cluster; none with --hand-back.")
    List<String> more = List.of();

    @Option(names = "--hand-back", description = "Let QONNECT choose the cluster again.")
    boolean handBack;

    @Mixin
    NamespaceOption namespace = new NamespaceOption();

    @Mixin
    RepublishOptions options = new RepublishOptions("where each component would go, and why");

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        options.check();
        if (more.size() == (handBack ? 2 : 0)) {
            throw RequestFailed.usage(
                    handBack
                            ? "--hand-back takes no cluster."
                            : "To which cluster? Name it after the component, or give --hand-back.");
        }
        String cluster = handBack ? null : new ClusterNameConverter().convert(more.getLast());
        ApplicationName typed = more.size() == (handBack ? 1 : 2)
                ? namespace.parse(name, more.get(0))
                : namespace.parse(name, ApplicationName.Form.ComponentOrApplication);
        ChangeContext context = options.change(connection);
        ApplicationName.Target target = typed.toChange(context.viewForDryRun());
        AppKey key = target.application();
        MoveByHand move = new MoveByHand(
                key,
                target.component() == null ? onlyComponent(key, context.written(key)) : target.component(),
                cluster);
        if (move.changesNothing(context)) {
            console().message(move.component() + " was not moved by hand, so nothing changes.");
            return ExitCode.OK;
        }
        if (options.isDryRun()) {
            VersionPreview preview = move.preview(context);
            ChangePreviewPrinter.showPlaces(console(), options.output, preview.outlook());
            preview.warnings().forEach(console()::message);
            console().message("Nothing was published. To do it, leave out --dry-run.");
            return ExitCode.OK;
        }
        return options.publisher(connection, console(), context).publish(move, move.prepare(context));
    }

    /** Returns the component that can be meant when only the application is named. */
    private String onlyComponent(AppKey key, ApplicationSpec spec) {
        List<String> names = handBack && !spec.movesByHand().isEmpty()
                ? List.copyOf(spec.movesByHand().keySet())
                : spec.components().stream()
                        .filter(component -> !EntrySplitter.isSplitOff(component))
                        .map(ComponentSpec::name)
                        .toList();
        if (names.size() > 1) {
            throw RequestFailed.usage("Which component of " + DisplayFormatter.app(key) + "? Name one of "
                    + String.join(", ", names) + ", such as " + DisplayFormatter.app(key) + "/" + names.get(0) + ".");
        }
        return names.get(0);
    }
}
