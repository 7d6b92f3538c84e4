package io.qonnect.cli.command.application;

import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.AppKey;
import picocli.CommandLine.Command;

@Command(
        name = "pause",
        header = "Leave an application alone while you repair it by hand",
        description = {
            "Leaves an application alone while you repair it by hand. Its pods keep running. To end the"
                    + " pause, run `unpause`, not `resume`.",
            "During the pause, changes in the clusters are not reverted, and a roll-out begins no further"
                    + " wave. No component moves for a better score, or for a drain without --force. Failovers and"
                    + " fencing go on."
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
