package io.qonnect.cli.command.application;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.NamespaceOption;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.input.PlacementChange;
import io.qonnect.client.changes.operation.SetPlacement;
import io.qonnect.kb.name.AppKey;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "placement",
        header = "Change the tiers, affinity or constraints of an application",
        description = {"Publishes an application again with other tiers, or without an affinity or a constraint."},
        footer = {
            "",
            "Examples:",
            "  qonnect set placement bookinfo --component reviews --tier fog,cloud",
            "  qonnect set placement bookinfo --tier any --dry-run=server",
            "  qonnect set placement bookinfo --no-constraint latency --wait"
        })
public final class SetPlacementCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "APP", description = "The application: name or namespace/name.")
    String name = "";

    @Mixin
    NamespaceOption namespace = new NamespaceOption();

    @Option(
            names = "--component",
            paramLabel = "NAME",
            split = ",",
            description = "The components whose tiers or affinity change; default all.")
    List<String> components = new ArrayList<>();

    @Option(
            names = "--tier",
            paramLabel = "TIER",
            split = ",",
            description =
                    "any, or some of cloud, fog and edge. A later tier is used only if no cluster of an earlier one fits.")
    List<String> tiers = new ArrayList<>();

    @Option(names = "--no-affinity", description = "Remove the clusterAffinity. A tenant's clusters still hold.")
    boolean noAffinity;

    @Option(names = "--no-constraint", paramLabel = "METRIC", description = "Remove the constraints on this metric.")
    @Nullable
    String noConstraint;

    @Mixin
    RepublishOptions options = new RepublishOptions("where each component would go now, and why");

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        options.check();
        if (tiers.isEmpty() && !noAffinity && noConstraint == null) {
            throw RequestFailed.usage(
                    "Say what changes, with --tier, --no-affinity or --no-constraint. For example: set placement bookinfo --tier any");
        }
        AppKey key = namespace.app(name);
        PlacementChange placement = new PlacementChange(key.toString(), components, tiers, noAffinity, noConstraint);
        return options.publishOrPreview(
                connection, console(), options.change(connection), new SetPlacement(key, placement));
    }
}
