package io.qonnect.cli.command;

import io.qonnect.cli.command.admin.SetTenantCommand;
import io.qonnect.cli.command.application.SetPlacementCommand;
import io.qonnect.cli.command.application.SetQosCommand;
import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.cluster.SetClusterCommand;
import io.qonnect.cli.console.ExitCode;
import picocli.CommandLine.Command;

@Command(
        name = "set",
        header = "Change weights, placement, cluster values or tenant limits",
        description = {
            "Changes the weights or the placement rules of an application, the declared values of a"
                    + " cluster, or the limits of a tenant."
        },
        subcommands = {SetQosCommand.class, SetPlacementCommand.class, SetClusterCommand.class, SetTenantCommand.class},
        footer = {
            "",
            "Examples:",
            "  qonnect set qos bookinfo energy=1 cost=0 performance=0",
            "  qonnect set cluster fog-cost price=\"0.5 EUR/h\""
        })
final class SetCommand extends BaseCommand {
    @Override
    public Integer call() {
        spec.commandLine().usage(console().err());
        return ExitCode.USAGE;
    }
}
