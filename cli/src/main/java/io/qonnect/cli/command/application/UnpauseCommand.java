package io.qonnect.cli.command.application;

import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.AppKey;
import picocli.CommandLine.Command;

@Command(
        name = "unpause",
        header = "End the pause of an application",
        description = {
            "Ends the pause that `pause` began. Changes by hand that contradict the manifests are then"
                    + " reverted, so first publish any repair that you want to keep."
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
