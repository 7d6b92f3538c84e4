package io.qonnect.cli.command.keys;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import picocli.CommandLine.Command;

@Command(
        name = "keys",
        description = "Creates, rotates, lists and backs up the keys that open sealed Secrets.",
        subcommands = {
            CreateKeysCommand.class,
            RotateKeysCommand.class,
            ListKeysCommand.class,
            PublicKeyCommand.class,
            ExportKeysCommand.class,
            ImportKeysCommand.class
        },
        footer = {"", "Examples:", "  qonnect keys list", "  qonnect keys rotate --secret qonnect-keys -n qonnect"})
public final class KeysCommand extends BaseCommand {
    @Override
    public Integer call() {
        spec.commandLine().usage(console().err());
        return ExitCode.USAGE;
    }

    static RequestFailed notSealing() {
        return RequestFailed.notAccepted(
                "The federation has announced no key: sealing is off, or Streams has not read its keys yet. See docs/sealing.md.");
    }
}
