package io.qonnect.cli.command.keys;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.keys.KeyringEditor;
import io.qonnect.client.text.DisplayFormatter;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "import",
        header = "Add the keys of an exported file",
        description = "Adds the keys of a copy to the file or Secret, which is created if need be. No key is removed.",
        footer = {"", "Example:", "  qonnect keys import --secret qonnect-keys -n qonnect --from keys-backup.json"})
final class ImportKeysCommand extends BaseCommand {
    @Mixin
    KeyringStoreOptions place = new KeyringStoreOptions();

    @Option(
            names = "--from",
            required = true,
            paramLabel = "FILE",
            description = "A file that `keys export` has written.")
    Path from = Path.of("");

    @Override
    public Integer call() {
        KeyringEditor editor = place.editor();
        List<String> added = editor.merge(new KeyringEditor(KeyringStoreOptions.fileStore("--from", from)).keys())
                .added();
        console()
                .data(
                        added.isEmpty()
                                ? "All keys are in " + editor.store().name() + " already. Nothing was changed."
                                : "Added " + DisplayFormatter.count(added.size(), "key") + " to "
                                        + editor.store().name() + ": " + String.join(", ", added) + ".");
        return ExitCode.OK;
    }
}
