package io.qonnect.cli.command.application;

import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.AppKey;
import picocli.CommandLine.Command;

@Command(
        name = "pause",
        description = {
            "Leaves an application alone while you repair it by hand.",
            "Until unpause, changes in the clusters are not reverted, and no component moves for a better score or a"
                    + " drain without --force. Failovers and fencing go on. A roll-out begins no further wave."
        },
        footer = {"", "Example:", "  qonnect pause bookinfo"})
public final class PauseCommand extends PauseOrderCommand {
    @Override
    public Integer call() {
        AppKey paused = setPaused(true);
        console().suggestNext("unpause " + DisplayFormatter.app(paused));
        return ExitCode.OK;
    }
}
