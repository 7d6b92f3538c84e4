package io.qonnect.cli.command.keys;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.keys.KeyringEditor;
import io.qonnect.client.keys.KeyringStore;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.seal.Keyring;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "export",
        header = "Copy the private keys to a file",
        description = "Copies the private keys to a file that only you can read. Keep it apart from backups.",
        footer = {"", "Example:", "  qonnect keys export --secret qonnect-keys -n qonnect --to keys-backup.json"})
final class ExportKeysCommand extends BaseCommand {
    @Mixin
    KeyringStoreOptions place = new KeyringStoreOptions();

    @Option(
            names = "--to",
            required = true,
            paramLabel = "FILE",
            description = "A new file, or an earlier copy of the same keys.")
    Path to = Path.of("");

    @Override
    public Integer call() {
        KeyringStore copy = KeyringStoreOptions.fileStore("--to", to);
        Keyring keys = new KeyringEditor(copy).copy(place.editor().keys()).keys();
        console()
                .data("Saved " + DisplayFormatter.count(keys.keyIds().size(), "key") + " in " + copy.name() + ": "
                        + String.join(", ", keys.keyIds()) + ".");
        return ExitCode.OK;
    }
}
