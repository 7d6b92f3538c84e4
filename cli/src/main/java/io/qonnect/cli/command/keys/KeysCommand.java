package io.qonnect.cli.command.keys;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import picocli.CommandLine.Command;

@Command(
        name = "keys",
        header = "Manage the keys that encrypt Secrets",
        description = {"Creates, rotates, lists and backs up the keys that encrypt (seal) and decrypt Secrets."},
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
                "The federation has announced no key: sealing is off, or Streams has not read its keys yet. See docs/tasks/encrypt-secrets.md.");
    }
}
