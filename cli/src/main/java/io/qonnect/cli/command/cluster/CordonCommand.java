package io.qonnect.cli.command.cluster;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ClusterNameConverter;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.changes.operation.CordonCluster;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "cordon",
        header = "Place nothing new on a cluster",
        description = {"Places nothing new on a cluster. What runs there stays and is still managed."},
        footer = {"", "Example:", "  qonnect cordon fog-cost"})
public final class CordonCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "NAME", converter = ClusterNameConverter.class, description = "The cluster.")
    String name = "";

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        var at = connection.run(new CordonCluster(name));
        console().data(name + " is cordoned: it keeps what runs there, and gets nothing new. Recorded: " + at);
        console().suggestNext("drain " + name + " --wait        # moves away what runs there");
        return ExitCode.OK;
    }
}
