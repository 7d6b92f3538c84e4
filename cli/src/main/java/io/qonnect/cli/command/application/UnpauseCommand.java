package io.qonnect.cli.command.application;

import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.AppKey;
import picocli.CommandLine.Command;

@Command(
        name = "unpause",
        description = {
            "Ends the pause of an application.",
            "Changes by hand that contradict the manifests are then reverted, so publish a repair that is to stay."
        },
        footer = {"", "Example:", "  qonnect unpause bookinfo"})
public final class UnpauseCommand extends PauseOrderCommand {
    @Override
    public Integer call() {
        AppKey unpaused = setPaused(false);
        console().suggestNext("describe app " + DisplayFormatter.app(unpaused));
        return ExitCode.OK;
    }
}
