package io.qonnect.cli.command.cluster;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ClusterNameConverter;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.changes.operation.UncordonCluster;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "uncordon",
        header = "Allow placements on a cluster again, and end its drain",
        description = {
            "Allows new placements on a cluster again, and ends its drain. A component moves back only if"
                    + " that improves its score enough."
        },
        footer = {"", "Example:", "  qonnect uncordon fog-cost"})
public final class UncordonCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "NAME", converter = ClusterNameConverter.class, description = "The cluster.")
    String name = "";

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        var at = connection.run(new UncordonCluster(name));
        console().data(name + " is open: components may be placed there again. Recorded: " + at);
        console().suggestNext("get clusters " + name);
        return ExitCode.OK;
    }
}
